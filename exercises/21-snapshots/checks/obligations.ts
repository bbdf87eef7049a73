// What a server still owes (obligations), and what the lesson forbids although it isn't unsafe (rules). Each function
// gets a fact and the history, and returns a sentence if it objects.
// A fact is an event at the server `by`, and `peer` is a message's other end. A log has been cut up to its `offset`.
import { declareRules, GRACE_MS, isJudged, type ProcessId, simulate } from '#harness';
import type { RaftServer } from '../snapshots.ts';
import { heartbeat, MAX_KEPT, serverWith, write } from './cluster.ts';
import { type SnapshotRule, termLedBy, termOf } from './state.ts';

declareRules({ optional: ['avoidsNeedlessSnapshots'] });

/** Obligation: a leader that's asked to compact saves a snapshot. Without one, there would be nothing to test. */
export const savesSnapshot: SnapshotRule = (fact, history) => {
  if (fact.type !== 'call' || fact.label !== 'compacts') return;
  const { by } = fact;
  const applied = history.stateBefore(fact).applied[by]!;
  const saved = history.state.flushed[by]!.snapshot.index;
  if (applied - saved <= MAX_KEPT || termLedBy(history, by) === undefined) return;
  const has = saved === 0 ? "nothing under 'snapshot'" : `only a snapshot up to ${saved}`;
  return [`${by} was asked to compact at entry ${applied}, but it has flushed ${has}.`];
};

/** Obligation: a server that's asked to compact removes the applied entries from its log on disk. */
export const cutsItsLog: SnapshotRule = (fact, history) => {
  if (fact.type !== 'call' || fact.label !== 'compacts') return;
  const { by } = fact;
  const before = history.stateBefore(fact);
  const applied = before.applied[by]!;
  if (applied <= before.flushed[by]!.snapshot.index) return;
  const kept = applied - history.state.flushed[by]!.log.offset;
  if (kept <= MAX_KEPT) return;
  return [
    `${by} was asked to compact, but the log on its disk still has ${kept} entries that it has applied. It may keep ${MAX_KEPT}, even if a follower needs more.`,
  ];
};

let isLogKeptShort: boolean | undefined;

/**
 * Whether the attempt cuts its log when nothing goes wrong. One that doesn't has chosen to keep more, and only fails
 * `short-log`. If one that does stops cutting in a longer run, it has a bug that `short-log` can't see.
 */
export const keepsLogShort = () => (isLogKeptShort ??= cutsInCalmRun());

/** Enough for a round trip in which both servers take their time. */
const COMMIT_MS = 3 * GRACE_MS;

function cutsInCalmRun(): boolean {
  const Server = serverWith(1);
  const world = simulate<RaftServer>({ processes: { s1: Server, s2: Server, s3: Server } });
  const cuts = (id: ProcessId) => {
    world.call('s1', 'writes', (leader) => {
      write(leader, MAX_KEPT + 2);
      heartbeat(leader, ['s2']);
    });
    world.runFor(COMMIT_MS).call(id, 'compacts', (server) => server.compact());
    const { lastApplied, log } = world.runFor(GRACE_MS).machine(id).instance as RaftServer;
    return lastApplied - log.offset <= MAX_KEPT;
  };
  return ['s1', 's1', 's2'].every(cuts);
}

/** Obligation: a follower confirms each snapshot from a current leader, even one that it doesn't need. */
export const confirmsSnapshot: SnapshotRule = (fact, history) => {
  if (fact.type !== 'got InstallSnapshot') return;
  const { by, peer, term, snapshot } = fact;
  if (termOf(history, by) > term) return;
  const answer = history.since(fact).last('Confirm', { by, peer });
  if (answer && answer.upTo >= snapshot.index) return;
  const did = answer ? `only confirmed up to entry ${answer.upTo}` : 'did not confirm it';
  return [
    `${by} got a snapshot up to entry ${snapshot.index}, and ${did}. Until ${peer} hears that ${by} has all of it, ${peer} sends it again and again.`,
  ];
};

/** Rule: a leader doesn't try to send entries that it has cut. The server of cluster.ts notes such a try. */
export const sendsWhatItHas: SnapshotRule = (fact, { state }) => {
  // `isGone` is the index of the first entry that it tried to send.
  const { isGone } = (fact.type === 'note' ? (fact.about ?? {}) : {}) as { isGone?: number };
  if (isGone === undefined) return;
  const { offset } = state.written[fact.by]!.log;
  return [
    `${fact.by} tried to send the entries from ${isGone} on, but it has cut its log up to entry ${offset}. Only its snapshot has entry ${isGone}.`,
  ];
};

/** Rule: a leader sends no snapshot to a follower that has confirmed all of it. */
export const sendsWhatIsNeeded: SnapshotRule = (fact, history) => {
  if (fact.type !== 'InstallSnapshot') return;
  const { by, peer, term, snapshot } = fact;
  const heard = history.all('got Confirm', { by, peer, term }).map(({ upTo }) => upTo);
  const has = Math.max(-1, ...heard);
  const saved = history.state.written[by]!.snapshot.index;
  if (has < Math.min(snapshot.index, saved)) return;
  // An outdated snapshot leaves the follower behind, whereas a needless one only wastes the network.
  if (has >= saved && !isJudged('avoidsNeedlessSnapshots')) return;
  const better =
    has < saved ? `disk has one up to ${saved}` : `log has the entries from ${has + 1} on`;
  return [
    `${by} sent ${peer} a snapshot up to entry ${snapshot.index}, although ${peer} had confirmed up to ${has}, and ${by}'s ${better}.`,
  ];
};
