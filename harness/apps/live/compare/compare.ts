// `npm run etcd -- --compare` measures etcd on the attendee's log against the real etcd. Each side in turn gets a
// benchmark of writes (speed.ts), and then kills and partitions (faults.ts), whose history is checked for
// linearizability (verdict.ts). report.ts prints the results.
import { plural } from '../../../engine/text/plural.ts';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { etcdVersion, howToInstall } from '../real/etcd.ts';
import { paragraph } from '../../../workspace/terminal/paragraph.ts';
import { visible } from '../../../workspace/terminal/visible.ts';
import { WRITE_EVERY_MS } from './clients.ts';
import { interleaveFaults, injectFaults } from './faults.ts';
import { type Column, CROWDS, story, formatComparison } from './report.ts';
import {
  type ServersMaker,
  makeRealServers,
  ComparedServers,
  Stuck,
  makeOwnServers,
} from './servers.ts';
import { speedOf } from './speed.ts';
import { verdictOn } from './verdict.ts';
import { withProgress } from '../../../base/progress.js';

export interface ComparisonOptions {
  readonly kills: number;
  readonly cuts: number;
  /** How long the benchmark lasts for each number of clients. */
  readonly seconds: number;
  readonly serializable?: true;
  readonly onlyYours?: true;
}

/** Measures the attempt, then the real etcd, and prints a table. Returns whether both got through, and were right. */
export async function compare(exercise: Exercise, attempt: string, asked: ComparisonOptions) {
  const version = asked.onlyYours ? undefined : etcdVersion();
  const sides = [await measure('yours', makeOwnServers(exercise, attempt), asked)];
  if (version !== undefined) sides.push(await measure(`etcd ${version}`, makeRealServers, asked));
  say(formatComparison(sides));
  if (version !== undefined) say(paragraph(DIFFERENCES));
  else if (!asked.onlyYours) {
    say(` For a column with the real one, install etcd 3.4 or later:\n ${howToInstall()}`);
  }
  const problems = sides.map(problemsOf);
  for (const problem of problems.flat()) say(problem);
  if (asked.serializable) say(paragraph(SERIALIZABLE));
  else if (problems[0]?.length !== 0) say(' Next: npm test 11');
  return problems.flat().length === 0;
}

function measure(name: string, make: ServersMaker, asked: ComparisonOptions): Promise<Column> {
  return withProgress(`${name}: starting`, (update) => measureColumn(name, make, asked, update));
}

async function measureColumn(
  name: string,
  make: ServersMaker,
  asked: ComparisonOptions,
  showProgress: (sentence: string) => void,
): Promise<Column> {
  const column: Column = { name, speeds: new Map() };
  const kinds = interleaveFaults(asked.kills, asked.cuts);
  const timeStart = ({ leaders, startedMs }: ComparedServers) => {
    column.firstLeaderMs ??= (leaders[0]?.sinceMs ?? NaN) - startedMs;
  };
  try {
    if (asked.seconds > 0 || kinds.length === 0) {
      await ComparedServers.during(make, false, async (servers) => {
        timeStart(servers);
        for (const crowd of asked.seconds > 0 ? CROWDS : []) {
          showProgress(`${name}: writes of ${plural(crowd, 'client')}`);
          column.speeds.set(crowd, await speedOf(servers, crowd, asked.seconds));
        }
      });
    }
    if (kinds.length === 0) return column;
    // The faults get fresh servers, because otherwise the faster side would have the longer log to restart from.
    const suffered = await ComparedServers.during(make, true, (servers) => {
      timeStart(servers);
      return injectFaults(servers, kinds, asked.serializable === true, (done) =>
        showProgress(`${name}: ${kinds[done]}, round ${done + 1} of ${kinds.length}`),
      );
    });
    showProgress(`${name}: judging ${plural(suffered.history.length, 'operation')}`);
    column.judged = { ...suffered, ...verdictOn(suffered.history) };
    column.trouble = suffered.trouble;
  } catch (error) {
    if (!(error instanceof Stuck)) throw error;
    column.trouble = error.message;
  }
  return column;
}

function problemsOf(side: Column): readonly string[] {
  const isUndecided = side.judged?.verdict === 'not decided';
  const sentences = [side.trouble, isUndecided ? UNDECIDED : undefined];
  const told = sentences.map((each) => each && paragraph(`${side.name}: ${visible(each)}`));
  return [story(side), ...told].filter((each) => each !== undefined);
}

function say(text: string): void {
  process.stdout.write(`\n${text}\n`);
}

const DIFFERENCES = [
  'The same on both sides: the clients, three servers on this machine, synced disks, elections after 150 to 300 ms.',
  'One cluster runs at a time. A single client asks the leader, and 50 ask all servers.',
  `After a kill or a cut, a new write is sent every ${WRITE_EVERY_MS} ms.`,
  "What differs: etcd's heartbeat is 30 ms, and yours is 50.",
  "For kills and cuts, but not for writes a second, etcd's servers talk through a relay in this command. A cut closes their connections, while yours drop messages.",
].join(' ');
const SERIALIZABLE =
  "With --serializable, a server answers reads from its own copy. So stale reads are expected, and they aren't the log's fault.";
const UNDECIDED =
  'Too many operations overlap, so the checker gave up. Try again when the machine is less busy.';
