// The safety properties of Raft with snapshots. Each function gets what a server does now, the history before that,
// and the state after it. For a violation, it returns a sentence. `stateIsReplay` is in the test file.
// A log has been cut up to the index `offset`, and `termIn` is negative for an entry that it lacks. In the state,
// `committed[i]` is the right snapshot at entry i. `written` has each disk with all writes, and `flushed` only with those
// that are safe from a crash. `notedIn` gives the fields that a server reports after a step.
import { list, show } from '#harness';
import { type Snapshot, termIn } from '../snapshots.ts';
import { servers } from './cluster.ts';
import { endOf, holds, notedIn, type SnapshotRule } from './state.ts';
import { describeCommitted, describeDifference, describeMoment, showRange } from './wording.ts';

export const invariants = {
  /**
   * A snapshot that's saved or sent has the state of a replay of the committed log up to its index, and that entry's
   * term.
   */
  snapshotIsReplay(fact, { state }) {
    const isSaved = fact.type === 'write' && fact.key === 'snapshot';
    if (!isSaved && fact.type !== 'InstallSnapshot') return;
    const snapshot = (fact.type === 'write' ? fact.value : fact.snapshot) as Snapshot;
    const did = `${fact.by} ${isSaved ? 'saved' : 'sent'}`;
    if (!Number.isInteger(snapshot?.index) || !snapshot.values || !snapshot.replies)
      return [`${did} ${show(snapshot)}, but a snapshot has an index, a term, values and replies.`];
    const { index, term } = snapshot;
    const right = state.committed[index];
    const what = `${did} a snapshot up to entry ${index}`;
    if (right === undefined) return [`${what}, but ${describeCommitted(state)}.`];
    if (term !== right.term)
      return [`${what} with term ${term}, but that entry is of term ${right.term}.`];
    const wrong = describeDifference(snapshot, right);
    return wrong ? [`${what} with ${wrong}.`] : undefined;
  },

  /** The log only begins where a flushed snapshot ends, or earlier. */
  lowWaterMark(fact, { state }, next) {
    if (fact.type !== 'write') return;
    const { by } = fact;
    const { log, snapshot } = next.written[by]!;
    if (log.offset > snapshot.index && fact.key === 'snapshot')
      return [
        `${by} replaced its snapshot up to entry ${state.written[by]!.snapshot.index} with an older one up to ${snapshot.index}. But its log only begins after entry ${log.offset}, so its disk has a gap.`,
      ];
    const safe = state.flushed[by]!.snapshot.index;
    if (log.offset <= safe) return;
    const why =
      snapshot.index >= log.offset
        ? 'before it had flushed the snapshot. They are two files, so a crash now may keep the cut and lose the snapshot'
        : `while its disk had ${safe === 0 ? "nothing under 'snapshot'" : `only a snapshot up to ${safe}`}. A crash now would lose ${showRange(safe + 1, log.offset)}`;
    return [`${by} cut its log up to entry ${log.offset} ${why}.`];
  },

  /** After a step, the log has the last applied entry, or begins right after it. */
  logFitsState(fact, _, { committed }) {
    const noted = notedIn(fact);
    const right = noted && committed[noted.applied];
    if (!right || termIn(noted.log, noted.applied) === right.term) return;
    const { log, applied } = noted;
    const is = `${describeMoment(noted)}, ${fact.by}'s lastApplied is ${applied}`;
    if (applied < log.offset)
      return [
        `${is}, but its log only begins after entry ${log.offset}. It can never apply ${showRange(applied + 1, log.offset)}.`,
      ];
    const has =
      applied > endOf(log)
        ? `its log still ends at entry ${endOf(log)}`
        : `its log says that this entry is of term ${termIn(log, applied)}, and the committed one is of term ${right.term}`;
    return [`${is}, but ${has}. So the entries after ${applied} will never fit.`];
  },

  /** Log Matching: entries that followed an overwritten one go with it. */
  dropsConflicts(fact, { state }, next) {
    if (fact.type !== 'write' || fact.key !== 'log') return;
    const [old, log] = [state.written[fact.by]!.log, next.written[fact.by]!.log];
    const was = termIn(old, log.offset);
    if (was === log.offsetTerm || log.entries.length === 0) return;
    const had = was < 0 ? 'did not have that entry' : `had one of term ${was} there`;
    return [
      `${fact.by} kept ${showRange(log.offset + 1, endOf(log))} after entry ${log.offset} of term ${log.offsetTerm}, although its log ${had}. They belong to another history.`,
    ];
  },

  /** Only a restart lowers a server's `lastApplied`. */
  neverGoesBack(fact, { state }) {
    const noted = notedIn(fact);
    const before = state.applied[fact.by]!;
    if (!noted || noted.does === 'recovers' || noted.applied >= before) return;
    return [
      `${describeMoment(noted)}, ${fact.by} is back at entry ${noted.applied}, although it had applied up to ${before}. Its state has lost ${showRange(noted.applied + 1, before)}.`,
    ];
  },

  /**
   * A server's term never decreases. It's also the record of its vote, because it only votes when it enters a term. A
   * message with an older term proves nothing, because it may have waited in an outbox.
   */
  termNeverGoesBack(fact, { state }) {
    const isSaved = fact.type === 'write' && fact.key === 'term';
    const noted = notedIn(fact);
    const term = isSaved ? Number(fact.value) : noted?.term;
    const before = state.terms[fact.by]!;
    if (term === undefined || term >= before) return;
    const did = noted
      ? `${describeMoment(noted)}, ${fact.by} is in term ${term}`
      : `${fact.by} saved term ${term}`;
    return [
      `${did}, although it had reached term ${before}. A server whose term goes back can vote twice in one term, or follow a leader that has been replaced.`,
    ];
  },

  /** A follower only confirms an index if its flushed log or snapshot has the leader's entry there. */
  confirmsWhatItHas(fact, { state }) {
    if (fact.type !== 'Confirm') return;
    const { by, peer, upTo: index } = fact;
    // The log with which this term's leader began. Any entry beyond it is of the leader's own term.
    const leaderLog = state.leaders[fact.term];
    if (leaderLog === undefined) return;
    const inherited =
      index <= leaderLog.offset ? state.committed[index]?.term : termIn(leaderLog, index);
    const term = index > endOf(leaderLog) ? fact.term : (inherited ?? -1);
    const disk = state.flushed[by]!;
    if (holds(disk, { index, term })) return;
    const own = termIn(disk.log, index);
    const why =
      own < 0
        ? 'neither its log nor a flushed snapshot has that entry'
        : `its own is of term ${own}, and ${peer}'s of term ${term}`;
    return [`${by} confirmed up to entry ${index}, but ${why}. ${peer} counts on that copy.`];
  },

  /** A committed entry is always on two disks of the three. */
  staysOnMajority(fact, history, next) {
    const isCommit = next.committed !== history.state.committed;
    if (!isCommit && fact.type !== 'write') return;
    // A disk that has an entry has all before it, so the last one decides.
    const last = next.committed.at(-1)!;
    const holders = servers.filter((id) => holds(next.written[id]!, last));
    if (holders.length > 1) return;
    const { index, note } = last;
    const left = holders.length === 0 ? 'No server has it' : `Only ${list(holders)} has it`;
    const risk = `${left} now, so the next leader may lack it.`;
    if (isCommit) {
      const { peer = 'A follower' } = history.causeOf(fact, 'got Confirm') ?? {};
      const drop = history.last('write', { by: peer, key: 'log' });
      const sentence = `${peer} confirmed entry ${index} and then dropped it, so ${note.by} committed it with a copy that is gone.`;
      return [`${sentence} ${risk}`, ...(drop ? [drop] : [])];
    }
    const got = history.causeOf(fact, 'got InstallSnapshot');
    const did = got
      ? `got a snapshot up to entry ${got.snapshot.index} and dropped entry ${index}`
      : `dropped entry ${index} without a snapshot of it`;
    const counted =
      note.by === fact.by ? 'it had committed it' : `${note.by} had committed it with this copy`;
    return [`${fact.by} ${did}, although ${counted}. ${risk}`, note];
  },

  /** A new leader has every entry that was committed in an earlier term. */
  leaderCompleteness(fact, _, { committed, written }) {
    const noted = notedIn(fact);
    if (noted?.does !== 'leads') return;
    const last = committed.findLast(({ inTerm }) => inTerm < noted.term)!;
    if (holds(written[fact.by]!, last)) return;
    return [
      `${fact.by} became leader of term ${noted.term} without entry ${last.index}, which ${last.note.by} had committed. A server that had confirmed this entry has dropped it.`,
      last.note,
    ];
  },
} satisfies Record<string, SnapshotRule>;
