import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { urlOf } from '../../../workspace/system/localhost.ts';

/** A line of etcd's log. */
export interface EtcdLogLine {
  /** In ms since 1970. */
  readonly atMs: number;
  readonly text: string;
  /** Set if the line announces a port, with whom the server serves there: 'peer' or 'client'. */
  readonly serves: { readonly whom: string; readonly port: number } | undefined;
}

/** Starts an etcd server in a folder. The system picks its ports, and the log names them. */
export function startEtcd(
  folder: string,
  options: Readonly<Record<string, string | number | boolean>>,
  hear: (line: EtcdLogLine) => void,
): ChildProcess {
  const all = {
    'listen-peer-urls': urlOf(),
    'listen-client-urls': urlOf(),
    'advertise-client-urls': urlOf(),
    'enable-grpc-gateway': false,
    logger: 'zap',
    'log-outputs': 'stderr',
    ...options,
  };
  const args = Object.entries(all).map(([name, value]) => `--${name}=${value}`);
  const child = spawn('etcd', args, {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'pipe'],
    windowsHide: true,
  });
  createInterface(child.stderr).on('line', (line) => {
    const [, time = '', text = '', port] = LINE.exec(line) ?? [];
    const [, whom] = SERVES.exec(text) ?? [];
    const serves = whom === undefined ? undefined : { whom, port: Number(port) };
    hear({ atMs: Date.parse(time), text, serves });
  });
  return child;
}

/** Extracts the time and the text from one of etcd's JSON log lines, and the port if it names one. */
const LINE = /"ts":"(.*?)".*"msg":"(.*?)"(?:.*"address":".*:(\d+)")?/;
const SERVES = /^serving (peer|client) traffic/;
