// `npm run doctor`: checks this machine and this checkout, with one function for each row of the report. A row is
// marked ✓ if all is well, ✗ if something has to be fixed, and · if the kata works anyway.
import { spawnSync } from 'node:child_process';
import { accessSync, constants, mkdirSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { environment, invocation, print, setExitCode } from '../../base/invocation.js';
import { wrap } from '../../engine/text/wrap.ts';
import { exercisesAndOutages } from '../../workspace/exercises/catalog.ts';
import { troubleWithFile } from '../../workspace/exercises/attempt-file.ts';
import { distrustOf } from '../../base/git.js';
import { countPackages, missingPackages, otherInstaller } from '../../base/packages.js';
import { readKataVersion } from '../../updater/upgrade-notice.js';
import { HALFWAY, reasonToUpdate } from '../new-version.ts';
import { watcherOf } from '../../workspace/system/watch-file.ts';
import { findChromium } from '../../workspace/system/find-chromium.ts';
import { paint } from '../../workspace/terminal/paint.ts';
import { ROOT, STATE_DIR } from '../../workspace/system/paths.js';

/** The result of one check. Only the mark ✗ makes the command fail. */
interface Finding {
  readonly what: string;
  readonly mark: '✓' | '✗' | '·';
  readonly says: string;
  /** A command that's too long to be wrapped with the rest. */
  readonly next?: string;
}

export const command = new Command()
  .description(
    'Says which version of the kata this is, and what this machine lacks. The exit code is 1 if something is missing that matters.',
  )
  .action(() => {
    setExitCode(doctor() ? 0 : 1);
  });

/** Prints all findings. Returns whether everything that the kata needs is there. */
function doctor(): boolean {
  const colour = paint();
  const findings = [
    [version(), node(), folder(), packages(), installer()],
    [stateFolder(), git(), files(), watching(), terminal(), chromium()],
  ].flat(2);
  const lines = findings.flatMap(({ what, mark, says, next }) =>
    [...wrap(says, 62), ...(next === undefined ? [] : [next])].map((line, i) => {
      const head = i === 0 ? `${mark} ${what}` : '';
      const painted = mark === '✗' ? colour.red : mark === '✓' ? colour.green : colour.dim;
      return ` ${painted(head.padEnd(13))}${line}`;
    }),
  );
  const ill = findings.some(({ mark }) => mark === '✗');
  print(`\n${lines.join('\n')}\n\n ${ill ? ILL : WELL}\n`);
  return !ill;
}

// A Node that doesn't fit never gets here: launch.js says so.
function node(): Finding {
  return { what: 'Node', mark: '✓', says: `${process.versions.node} on ${process.platform}` };
}

function folder(): Finding {
  if (ROOT.includes('#')) return { what: 'folder', mark: '✗', says: `${ROOT}: ${NO_HASH}` };
  return { what: 'folder', mark: '✓', says: ROOT };
}

function packages(): Finding {
  const what = 'packages';
  const missing = missingPackages(ROOT);
  if (missing === undefined) return { what, mark: '✗', says: NO_LOCK };
  if (missing.length === 0)
    return { what, mark: '✓', says: `all ${countPackages(ROOT)} are installed` };
  const some = `${missing.slice(0, 3).join(', ')}${missing.length > 3 ? ' and others' : ''}`;
  return { what, mark: '✗', says: `${some}: missing or old. Next: npm start` };
}

/** Settings that would get in the way of installing by hand. */
function installer(): readonly Finding[] {
  const other = otherInstaller();
  return [
    ...(other === undefined
      ? []
      : [`you use ${other}. That works, but the kata installs with npm`]),
    ...(environment()['NODE_ENV'] === 'production' ? [PRODUCTION] : []),
  ].map((says) => ({ what: 'npm', mark: '·', says }));
}

function version(): Finding {
  const what = 'version';
  const says = readKataVersion(ROOT) ?? 'package.json names none';
  const reason = reasonToUpdate();
  if (reason === undefined) return { what, mark: '✓', says };
  const mark = reason === HALFWAY ? '✗' : '·';
  return { what, mark, says: `${says}. ${reason} Next: npm run update` };
}

function files(): readonly Finding[] {
  const what = 'exercises';
  const troubles = exercisesAndOutages().flatMap(({ stub }) => troubleWithFile(stub) ?? []);
  if (troubles.length === 0) return [{ what, mark: '✓', says: 'all your files can be read' }];
  return troubles.map((says) => ({ what, mark: '✗', says }));
}

function watching(): Finding {
  const what = 'saving';
  const watcher = watcherOf(join(ROOT, 'exercises'), () => {});
  watcher?.close();
  if (watcher === undefined)
    return { what, mark: '·', says: `no file watchers are left, ${LOOKS}` };
  if (isShared()) return { what, mark: '·', says: `this disk is shared, ${LOOKS}` };
  return { what, mark: '✓', says: 'npm start notices it at once' };
}

/** Whether another system may save our files: a network disk, or a folder of the host in WSL or Docker. */
function isShared(): boolean {
  if (process.platform !== 'linux') return ROOT.startsWith('\\\\');
  return SHARED_DISKS.has(statfsSync(ROOT).type >>> 0);
}

function stateFolder(): Finding {
  try {
    mkdirSync(STATE_DIR, { recursive: true });
    accessSync(STATE_DIR, constants.W_OK);
    return { what: 'memory', mark: '✓', says: '.kata can be written' };
  } catch {
    return { what: 'memory', mark: '·', says: NO_MEMORY };
  }
}

function git(): Finding {
  const { status, stdout } = spawnSync('git', ['--version'], {
    encoding: 'utf8',
    env: environment(),
  });
  if (status !== 0) return { what: 'git', mark: '·', says: NO_GIT };
  const distrust = distrustOf(ROOT);
  if (distrust)
    return { what: 'git', mark: '✗', says: `${distrust.message} Next:`, next: distrust.next };
  return { what: 'git', mark: '✓', says: stdout.replace('git version ', '').trim() };
}

function terminal(): Finding {
  const { isTTY, columns } = invocation().stdout;
  if (isTTY !== true) return { what: 'terminal', mark: '·', says: NO_TERMINAL };
  const colours = paint().level > 0 ? 'in colour' : 'without colour';
  if (columns >= 80) return { what: 'terminal', mark: '✓', says: `${columns} columns, ${colours}` };
  return { what: 'terminal', mark: '·', says: `${columns} columns, ${colours}: ${TOO_NARROW}` };
}

function chromium(): Finding {
  const found = findChromium();
  if (found === undefined) return { what: 'Chromium', mark: '·', says: NO_CHROMIUM };
  return { what: 'Chromium', mark: '✓', says: `${found}, for npm run slides -- --pdf` };
}

const WELL = 'You have everything that matters. Next: npm start';
const ILL = 'Fix what is marked ✗, then: npm run doctor';
const NO_HASH =
  'the # in its name keeps the slides from being shown, and editors from running tests. Rename it';
const NO_LOCK = 'package-lock.json cannot be read. Next: git checkout HEAD package-lock.json';
const PRODUCTION = 'NODE_ENV is production. The kata installs all its packages anyway';
const LOOKS = 'so npm start may take a second to notice it';
/** NFS, SMB, CIFS, SMB2, 9p and FUSE, by their numbers in statfs(2). */
const SHARED_DISKS = new Set([0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0x01021997, 0x65735546]);
const NO_MEMORY =
  ".kata can't be written, so the board and the hints always start from the beginning";
const NO_GIT = 'not found. You need it for npm run reset, diff and update (https://git-scm.com)';
const NO_TERMINAL = 'this is a pipe: no colours, and npm start does not watch';
const TOO_NARROW = 'make it 80, or the diagrams break';
const NO_CHROMIUM = 'not found. You only need it to print slides';
