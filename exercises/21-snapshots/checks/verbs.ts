// What the rows of a schedule mean, whether they're drawn or generated. A leader only sends to the servers that have a
// cell in the row.
import {
  ANY,
  type Fact,
  GRACE_MS,
  hangs,
  impossible,
  LEAP_MS,
  type ProcessId,
  stuck,
  verbsFor,
} from '#harness';
import { waitForWork } from '../../shared/deferred-work.ts';
import type { Message } from '../snapshots.ts';
import { KEYS, remove, servers, write } from './cluster.ts';
import {
  actAndReplicate,
  bestCandidate,
  callServer,
  campaign,
  DELAYED,
  deliver,
  HEARTBEAT_MS,
  leaderOf,
  sendHeartbeat,
  UNHEARD,
} from './exchange.ts';
import { endOf, type SnapshotRun } from './state.ts';

/**
 * Heartbeats until a follower counts as stuck. A leader may wait a second before it resends a snapshot, and a crash
 * that was planned earlier may still destroy one, so this allows for three such waits.
 */
const MAX_ROUNDS = 75;

/** After this round of heartbeats, `replicateUntilApplied` also lets time pass between rounds. */
const LAST_QUICK_ROUND = 3;

const verb = verbsFor<SnapshotRun>({ key: [...KEYS, 'all'] });

/** `entries` and `snapshot` both deliver whatever the leader sends, because a right one may choose otherwise than ours. */
const REPLICATION = { cells: ['entries', 'snapshot', DELAYED, UNHEARD] };

export const verbs = [
  // A leader appends so many entries, and sends a heartbeat.
  verb('{who} writes {count:number}', REPLICATION, (run, row) =>
    actAndReplicate(
      run,
      row,
      `appends ${row.count} ${row.count === 1 ? 'entry' : 'entries'}`,
      (server) => write(server, row.count),
    ),
  ),

  verb('{who} deletes {key}', REPLICATION, (run, row) =>
    actAndReplicate(run, row, `deletes ${row.key}`, (server) =>
      remove(server, row.key === 'all' ? KEYS : [row.key]),
    ),
  ),

  // A leader appends a retry of Alice's first request.
  verb('{who} repeats', REPLICATION, (run, row) =>
    actAndReplicate(run, row, 'repeats a=2', (server) =>
      server.append([{ client: 'alice', seq: 2, key: 'a', value: 2 }]),
    ),
  ),

  verb('{who} sends', REPLICATION, (run, row) => actAndReplicate(run, row, 'heartbeat')),

  // The next row waits for a server that compacts in the background.
  verb('{who} compacts', (run, { who }) => {
    const news = run.history.since({ index: run.trace.length - 1 });
    callServer(run, who, 'compacts', (server) => server.compact());
    waitForWork(run, who, () => news.last('write', { by: who, key: 'log' }));
  }),

  // A leader has a heartbeat each second. It needn't send anything.
  verb('{who} tries for {seconds:number} seconds', REPLICATION, (run, row) => {
    for (let left = row.seconds; left > 0; left--) {
      sendHeartbeat(run, row);
      run.leap(LEAP_MS.seconds);
    }
  }),

  // `peer` needs a snapshot. The leader's heartbeats go on until it has sent one there.
  verb('{who} reaches {peer:process}', REPLICATION, (run, row) => {
    const { who, peer } = row;
    const news = run.history.since({ index: run.trace.length - 1 });
    for (let beats = 0; beats < MAX_ROUNDS; beats++) {
      sendHeartbeat(run, row);
      // A leader may find out in another way that the follower has the entries that are cut.
      const confirmed = news.last('got Confirm', { peer })?.upTo ?? -1;
      if (confirmed >= run.history.state.written[who]!.log.offset) return;
      const sent = () => news.last('InstallSnapshot', { peer });
      if (run.until(sent, HEARTBEAT_MS, who)) return;
    }
    failNeverSent(run, who, peer, news.last('InstallSnapshot'));
  }),

  verb('{who} campaigns', { cells: ['votes'] }, (run, { who, answers }) => {
    if (who === leaderOf(run)) impossible(`${who} leads already`);
    campaign(run, who, [...answers.keys()]);
  }),

  verb('elect a leader', (run) => {
    if (leaderOf(run)) impossible('there is a leader');
    campaign(run, bestCandidate(run), servers);
  }),

  // The last such message to a server arrives, late or once more. Or the first snapshot that was ever sent to it.
  verb(
    '{who} gets the {message:entries|snapshot|first snapshot}',
    { own: [UNHEARD] },
    (run, { who: peer, message, answers }) => {
      const all = run.history.all(message === 'entries' ? 'Append' : 'InstallSnapshot', { peer });
      const sent = all.at(message === 'first snapshot' ? 0 : -1) ?? impossible('none was sent');
      deliver(run, sent, answers.get(peer));
    },
  ),

  // The last snapshot that was sent to a server arrives, and its term ends before it can do anything in the background.
  verb('{who} gets the snapshot, and times out', (run, { who }) => {
    run.arrive(run.history.last('InstallSnapshot', { peer: who }) ?? impossible('none was sent'));
    callServer(run, who, 'times out', (server) => server.campaign());
    run.runFor(GRACE_MS);
  }),

  // The faults end. Each server has to apply all entries, and then a new one.
  verb('all catch up', (run) => {
    replicateUntilApplied(run);
    replicateUntilApplied(run, { writesFirst: true });
  }),
];

/** Plays heartbeats, and elections if there's no leader, until all servers have applied the leader's log. */
function replicateUntilApplied(run: SnapshotRun, { writesFirst = false } = {}): void {
  const answers = new Map(servers.map((id) => [id, ANY]));
  for (let round = 0; round === 0 || laggingServers(run).length > 0; round++) {
    if (round === MAX_ROUNDS) failNeverCaughtUp(run);
    const who = leaderOf(run);
    if (who === undefined) campaign(run, bestCandidate(run), servers);
    else if (writesFirst && round === 0)
      actAndReplicate(run, { who, answers }, 'writes 1', (server) => write(server, 1));
    else actAndReplicate(run, { who, answers }, 'heartbeat');
    // A leader that takes longer than ours may be waiting for a timer.
    if (round > LAST_QUICK_ROUND) run.settle().until(() => false, HEARTBEAT_MS, ...servers);
  }
}

/** The servers that haven't applied the leader's whole log. Without a leader, that's all of them. */
function laggingServers(run: SnapshotRun): readonly ProcessId[] {
  const leader = leaderOf(run);
  const { applied, flushed } = run.history.state;
  return servers.filter((id) => !leader || applied[id]! < endOf(flushed[leader]!.log));
}

function failNeverCaughtUp(run: SnapshotRun): never {
  const id = laggingServers(run).find((each) => each !== leaderOf(run))!;
  const { applied, committed } = run.history.state;
  const got = run.history.last('got Append', { by: id });
  const last = got ? ` The last entries from ${got.peer} begin at ${got.part.offset + 1}.` : '';
  const sentence = `${id} is still at entry ${applied[id]} of ${committed.length - 1}, after ${MAX_ROUNDS} heartbeats without a fault.`;
  hangs(run, id, sentence + last);
}

/** @param instead a snapshot that the leader sent to the other follower in that time */
function failNeverSent(
  run: SnapshotRun,
  by: ProcessId,
  peer: ProcessId,
  instead?: Fact<Message>,
): never {
  const earlier = run.history.all('InstallSnapshot', { by, peer });
  const why = instead
    ? `It only sent snapshots to ${instead.peer}, which doesn't answer.`
    : `It had sent ${earlier.length} before, and has to go on until one is confirmed, however long that takes.`;
  const sentence = `${peer} needs entries that ${by} has cut, but ${by} sent it no snapshot in the last ${MAX_ROUNDS} heartbeats. ${why}`;
  const marks = [instead ?? earlier.at(-1), run.history.last('call', { by })];
  stuck(sentence, run.trace, ...marks.map((fact) => fact && run.trace.at(fact.index)));
}
