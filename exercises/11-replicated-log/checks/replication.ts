// What `s1 replicates until …` does: a leader sends its log with each heartbeat, until a goal is reached. Right
// leaders differ in how many heartbeats they need, so the test only fails if the goal is still missed after many.
import { breaksRule, declareRules, impossible, list, type PlayedRow, stuck } from '#harness';
import type { Sent } from '../../shared/deliveries.ts';
import { patienceMs } from '../replicated-log.ts';
import {
  awaitHeartbeat,
  catchUp,
  knowsLaterTerm,
  MAX_IDLE_HEARTBEATS,
  reached,
  requireLeader,
} from './exchange.ts';
import { expectLog, expectWrites, writesInTerm } from './expectations.ts';
import { deliverEach } from './reactions.ts';
import {
  isCopyOrOvertaken,
  isMajority,
  lastIndexIn,
  type RaftFact,
  type RaftRun,
  withoutNoOps,
} from './state.ts';
import { showCommand, showLog, whyUninformed } from './wording.ts';

declareRules({ rules: ['sendsOnlyNews'] });

export const REPLICATE_UNTIL = {
  /** The leader has told the row's followers that its whole log is committed. */
  announced(run: RaftRun, row: PlayedRow): void {
    const complaint = replicateWhile(run, row, unannounced);
    if (complaint) stuck(...withEvents(run, complaint));
  },

  /** The leader and the row's followers have applied all that they can. */
  applied(run: RaftRun, row: PlayedRow): void {
    const complaint = replicateWhile(run, row, unapplied);
    if (complaint) stuck(...withEvents(run, complaint));
  },

  /** Each write that the leader got is in the log, applied and answered. */
  answered(run: RaftRun, row: PlayedRow): void {
    const complaint = replicateWhile(run, row, () => unapplied(run, row) ?? unanswered(run, row));
    expectWrites(run, row.who, reached(row)[0]);
    if (complaint) stuck(...withEvents(run, complaint));
  },

  /** The followers have everything, and the leader's heartbeats have no entries any more. */
  idle(run: RaftRun, row: PlayedRow): void {
    const complaint = replicateWhile(run, row, stillSent);
    if (complaint) breaksRule('sendsOnlyNews', ...withEvents(run, complaint));
  },
};

/** A leader sends its whole log to the row's followers, whose cells are checked. Returns their last replies, undelivered. */
export function sendLog(run: RaftRun, row: PlayedRow): Sent {
  requireLeader(run, row.who);
  return reached(row).flatMap((id) => {
    const replies = catchUp(run, row.who, id);
    expectLog(run, id, row);
    return replies;
  });
}

/** A leader and its followers talk while there's a complaint. Returns the one that's left in the end. */
function replicateWhile(run: RaftRun, row: PlayedRow, complaint: typeof unapplied): Complaint {
  for (let beats = 0; beats < MAX_IDLE_HEARTBEATS; beats++) {
    deliverEach(run, sendLog(beats === 0 ? run : awaitHeartbeat(run), row));
    requireLeader(run, row.who);
    const ahead = reached(row).find((id) => knowsLaterTerm(run, id, row.who));
    if (ahead) impossible(`${ahead} is in a later term than ${row.who}`);
    if (!complaint(run, row)) return;
  }
  return complaint(run, row);
}

/** A complaint as the arguments of `stuck` and `breaksRule`. */
const withEvents = ({ trace }: RaftRun, [sentence, ...facts]: NonNullable<Complaint>) =>
  [sentence, trace, ...facts.map((fact) => fact && trace.at(fact.index))] as const;

/** Why a goal isn't reached yet: a sentence, and the facts to mark in the diagram, the decisive one last. */
type Complaint = readonly [string, ...(RaftFact | undefined)[]] | undefined;

/** Complains if the leader's last message to one of the row's followers had entries. */
export function stillSent({ history }: RaftRun, row: PlayedRow): Complaint {
  const last = reached(row).map((peer) => history.last('AppendEntries', { by: row.who, peer }));
  const request = last.find((each) => each?.entries.length);
  if (!request) return;
  const { by, peer, term, entries } = request;
  // The diagram marks the first needless message, because all later ones look the same.
  const sent = history.all('AppendEntries', { by, peer, term });
  const yes = history
    .since(sent.findLast((each) => each.entries.length !== entries.length))
    .all('got AppendEntriesReply', { by, peer, term, success: true })
    .find(({ matchIndex }) => matchIndex >= lastIndexIn(request));
  return [
    `${by} keeps sending ${showLog(entries)} to ${peer}, although ${peer} has confirmed its whole log. So the repair never ends.`,
    yes,
    sent.find(({ index }) => yes && index > yes.index) ?? request,
  ];
}

/** Complains if the leader's last message to the row's first follower doesn't call that follower's whole log committed. */
function unannounced({ history }: RaftRun, row: PlayedRow): Complaint {
  const [by, peer] = [row.who, reached(row)[0]!];
  const request = history.last('AppendEntries', { by, peer })!;
  const due = history.state.logs[peer]!.length;
  if (request.leaderCommit >= due) return;
  return [
    `${by} still sends the leaderCommit ${request.leaderCommit}, although ${list(reached(row))} confirmed entry ${due}. With ${by}, that's a majority.`,
    request,
  ];
}

/** Complains if a server of the row hasn't applied all that the row's servers can commit. */
function unapplied({ history }: RaftRun, row: PlayedRow): Complaint {
  const { logs, applied, leads } = history.state;
  const { who } = row;
  const group = [who, ...reached(row)];
  const hasWrites = withoutNoOps(logs[who]!).at(-1)?.term === leads[who];
  // With a majority and a write of its own term, a leader can commit its whole log. Otherwise followers only have to
  // apply what it has applied.
  const due = hasWrites && isMajority(group, history.state) ? logs[who]!.length : applied[who]!;
  const late = group.find((id) => applied[id]! < due);
  if (!late) return;
  return [
    `${late} has only applied ${applied[late]} of ${due} entries, although ${list(group)} have them, and all their messages arrive.${whyUninformed(who, history)}`,
    late === who
      ? history.last('got AppendEntriesReply', { by: who })
      : history.last('AppendEntries', { by: who, peer: late }),
  ];
}

/** Complains if a leader with a majority owes a client its 'done'. A write that has timed out needs none. */
function unanswered(run: RaftRun, row: PlayedRow): Complaint {
  const { history } = run;
  if (!isMajority([row.who, ...reached(row)], history.state)) return;
  const open = writesInTerm(run, row.who).find((write) => {
    const { id, peer, at } = write;
    if (
      history.last('WriteReply', { id, peer, outcome: 'done' }) ||
      isCopyOrOvertaken(write, history)
    )
      return false;
    const reply = history.last('WriteReply', { id, peer });
    return !reply || reply.at - at < patienceMs;
  });
  if (!open) return;
  return [
    `${row.who} has applied ${open.peer}'s write ${showCommand(open.command)}, but didn't answer 'done'.`,
    open,
  ];
}
