import { spawnSync } from 'node:child_process';
import { environment } from '../../base/invocation.js';
import { ROOT } from './paths.js';

/** The address where people find this repository, or a hand-out, or '' if git has no remote for it. */
export function repository(root = ROOT): string {
  const { stdout } = spawnSync('git', ['remote', 'get-url', 'origin'], {
    cwd: root,
    env: environment(),
    encoding: 'utf8',
  });
  return webAddress((stdout ?? '').trim());
}

/** The web page of a remote. It leaves out a user name and a password, because attendees see it. */
export function webAddress(remote: string): string {
  const [, host, path] = REMOTE.exec(remote) ?? [];
  return host === undefined ? '' : `https://${host}/${path}`;
}

/** `https://host/path.git`, `ssh://git@host/path` or `git@host:path`. */
const REMOTE =
  /^(?:(?:https?|ssh):\/\/(?:[^@/]*@)?|[^@/:]+@)([\w.-]+)(?::\d+(?=\/))?[:/](.+?)(?:\.git)?\/?$/;
