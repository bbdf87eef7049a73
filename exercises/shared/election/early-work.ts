// A server needn't wait for its short timer. Many empty their queue whenever another timer runs out or an operator calls,
// so that they act on all that has arrived. Such a step has two parts, which this file tells apart.
import type { TraceEvent } from '#harness';
import { isWin } from './actions.ts';
import {
  type ElectionPost as Post,
  isElectionTimer,
  isReply,
  isRequestForVote,
} from './protocol.ts';
import type { ElectionStep } from './rules.ts';

/** What held around a step that a long timer or a call has triggered. */
export interface Backlog {
  /** The earlier steps that are waiting for a short timer. */
  readonly open: readonly ElectionStep[];
  /** The messages that may still have been in a queue. */
  readonly queued: readonly Post[];
  /** The highest term in which the server had sent anything. */
  readonly shownTerm: number;
  /** The event with which the step has cancelled a short timer. */
  readonly cancel: TraceEvent | undefined;
  /** Whether the step has set a short timer, so that its own messages may be yet to come. */
  readonly defers: boolean;
}

/** The part of a step that was owed to earlier steps. */
export interface EarlyWork extends Pick<ElectionStep, 'sent' | 'did'> {
  /** Whether the server did this part before it turned to the step's own trigger. */
  readonly comesFirst: boolean;
}

/** Finds what a step has done ahead of a short timer. Undefined if nothing shows that it has touched the backlog. */
export function findEarlyWork(step: ElectionStep, backlog: Backlog): EarlyWork | undefined {
  const sent = step.sent.filter((post) => isOwed(post, step, backlog));
  const wins = step.did.filter(isWin);
  const ownPost = step.sent.find((post) => !sent.includes(post));
  const timers = step.did.filter(isElectionTimer);
  const isTimeout = isElectionTimer(step.trigger);
  const deposal = !isTimeout && backlog.queued.some(deposes(backlog)) ? timers[0] : undefined;
  const start = firstIndex(sent[0], wins[0], backlog.cancel, deposal);
  if (start === Infinity) return undefined;

  // A PreVote is no reason to touch the timer 'election'.
  if (backlog.queued.every(({ message }) => message.type === 'PreVote'))
    return { sent, did: wins, comesFirst: start < firstIndex(ownPost, timers[0]) };

  const comesFirst = start < firstIndex(ownPost);
  const mayAskLater = backlog.defers && sent.length === 0 && wins.length === 0;
  // A server that asks for votes or pre-votes begins one new wait for that.
  const asks = ownPost ? isRequest(ownPost) : isTimeout && mayAskLater;
  const isOwn = (timer: TraceEvent) =>
    asks
      ? timer === timers.at(comesFirst ? -1 : 0)
      : comesFirst && timer.index > firstIndex(ownPost);
  return { sent, did: [...wins, ...timers.filter((each) => !isOwn(each))], comesFirst };
}

/** Whether an earlier step explains a message, and the step's own trigger doesn't. */
function isOwed(post: Post, step: ElectionStep, { open, queued }: Backlog): boolean {
  const { type, isTransfer } = post.message;
  if (isReply(post)) return true;
  if (type === 'AppendEntries') return [step, ...open].some(({ did }) => did.some(isWin));
  const isReason = ({ message }: Post) =>
    isTransfer
      ? message.type === 'TimeoutNow'
      : message.type === 'PreVoteReply' && message.voteGranted;
  if (isRequestForVote(post) && queued.some(isReason)) return true;
  const hasTimedOut = open.some(({ trigger }) => isElectionTimer(trigger));
  return isRequest(post) && hasTimedOut && !isElectionTimer(step.trigger);
}

/** Whether a message makes a leader step down without a word. A request would get a reply, or be ignored. */
function deposes({ shownTerm }: Backlog) {
  return (post: Post) => isReply(post) && (post.message.term ?? 0) > shownTerm;
}

const isRequest = (post: Post) => isRequestForVote(post) || post.message.type === 'PreVote';

function firstIndex(...events: readonly (TraceEvent | undefined)[]): number {
  return Math.min(...events.map((event) => event?.index ?? Infinity));
}
