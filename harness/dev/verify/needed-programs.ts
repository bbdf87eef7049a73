// The programs that some slow tests need. Those tests skip themselves without their program, so `npm run verify` names
// what's missing, and in CI that's a failure.
import { pythonWithBerkeleyDb } from '../../apps/live/real/berkeley-db.ts';
import { etcdVersion } from '../../apps/live/real/etcd.ts';
import { findPrograms } from '../../library/postgres/real/server.ts';
import { sandbox } from '../../workspace/runner/sandbox.ts';
import { findChromium } from '../../workspace/system/find-chromium.ts';
import { hasAllReleases, hasEtcdctl, hasIproute, hasRedis, hasTmux } from './installed.ts';

/** For each program: what finds it, and how to get it. */
const NEEDED = {
  Chromium: [
    findChromium,
    correct('KATA_CHROMIUM') ?? `${install('chromium')}, or set KATA_CHROMIUM`,
  ],
  PostgreSQL: [findPrograms, correct('PG_BIN') ?? install('postgresql')],
  Redis: [hasRedis, correct('REDIS_SERVER') ?? install('redis-server', 'redis')],
  tmux: [hasTmux, install('tmux')],
  etcd: [() => etcdVersion() && hasEtcdctl(), install('etcd-server etcd-client', 'etcd')],
  bubblewrap: [
    async () => (await sandbox()).execPath === 'bwrap',
    `${onLinux('bubblewrap')}, and allow user namespaces`,
  ],
  iproute2: [hasIproute, onLinux('iproute2')],
  'Berkeley DB': [pythonWithBerkeleyDb, onLinux('python3-bsddb3')],
  "git's history": [hasAllReleases, 'git fetch --unshallow, or git clone in place of a ZIP'],
} as const;

type NeededProgram = keyof typeof NEEDED;

/** A line for each of these programs that's missing, with the way to get it. */
export async function findMissingPrograms(
  names = Object.keys(NEEDED) as readonly NeededProgram[],
): Promise<readonly string[]> {
  const lines = [];
  for (const name of names) {
    const [find, how] = NEEDED[name];
    if (!(await find())) lines.push(`${name}: ${how}`);
  }
  return lines;
}

/** The advice if a variable is set that overrules the search for a program. */
function correct(variable: string): string | undefined {
  return process.env[variable] ? `correct the variable ${variable}, or unset it` : undefined;
}

function install(debian: string, homebrew = debian): string {
  return process.platform === 'darwin' ? `brew install ${homebrew}` : onLinux(debian);
}

function onLinux(debian: string): string {
  return `${process.platform === 'linux' ? '' : 'on Linux, '}sudo apt-get install ${debian}`;
}
