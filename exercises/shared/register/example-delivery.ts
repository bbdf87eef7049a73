// How held messages arrive in the examples of a replicated register: once, or in some variants again and again.
import { GRACE_MS, neverReplied, type ProcessId, talk, waitUntil } from '#harness';
import { lastOf } from '../client-operations.ts';
import type { ExampleRun } from './example-state.ts';
import { isRequest, type RegisterMessage, type RegisterRun, SILENCE_MS } from './exercise.ts';

/** To deliver messages, a run needn't be able to wait for a client's timers. */
type DeliveringRun = RegisterRun<ExampleRun['context']>;

type Filter = (message: RegisterMessage) => boolean;

/** These replicas get a client's new messages, and their replies arrive. Returns the replicas that got any. */
export function exchange(
  run: DeliveringRun,
  client: ProcessId,
  replicas: readonly ProcessId[],
  only?: Filter,
): readonly ProcessId[] {
  repeatOldReplies(run, client);
  const reached = replicas.filter((to) => deliverNew(run, client, to, only));
  deliverReplies(run, client, reached);
  return reached;
}

/**
 * Lets a client talk with these replicas until a goal is reached, or its operation has ended. It may need several round
 * trips, and may wait for a timer before it turns to a replica. Of its messages, `only` some may get through.
 */
export function talkUntil(
  run: ExampleRun,
  client: ProcessId,
  replicas: readonly ProcessId[],
  isReached: () => boolean = () => false,
  only?: Filter,
): void {
  const isOver = () => isReached() || lastOf(run.trace, client)?.end !== undefined;
  let rounds = 0;
  const playRound = () => {
    const reached = replicas.filter(
      (id) => !isOver() && exchange(run, client, [id], only).length > 0,
    );
    if (reached.length > 0 && rounds < MAX_ROUND_TRIPS) rounds++;
    return String(rounds);
  };
  talk(run, client, { isOver, playRound, patienceMs: SILENCE_MS });
}

/** Further round trips in one row don't count as progress, so that a client which asks for ever is stopped. */
const MAX_ROUND_TRIPS = 10;

/** Delivers the replies of these replicas, once each has had time to send one. @throws Broken if one stays silent */
export function deliverReplies(
  run: DeliveringRun,
  client: ProcessId,
  replicas: readonly ProcessId[],
): void {
  const findSilent = () => replicas.find((from) => nextMessage(run, from, client) === undefined);
  waitUntil(run, () => findSilent() === undefined, GRACE_MS);
  run.settle();
  const silent = findSilent();
  if (silent !== undefined) {
    const asked = run.trace
      .all('deliver')
      .findLast(({ from, to }) => from === client && to === silent);
    if (asked !== undefined) neverReplied(run, asked);
  }
  for (const from of replicas) deliverNew(run, from, client);
  run.settle();
}

/** Delivers the new messages on a link. Returns whether there were any. */
export function deliverNew(
  run: DeliveringRun,
  from: ProcessId,
  to: ProcessId,
  only?: Filter,
): boolean {
  const { oldMessages, repeatsReplies } = run.context;
  const first = nextMessage(run, from, to, only);
  for (let message = first; message !== undefined; message = nextMessage(run, from, to, only)) {
    oldMessages.add(message);
    if (repeatsReplies) run.deliverCopy(from, to, exactly(message));
    else run.deliver(from, to, exactly(message));
    if (repeatsReplies && !isRequest(message)) run.deliverCopy(from, to, exactly(message));
  }
  return first !== undefined;
}

/** The first held message on a link that hasn't arrived, and doesn't belong to an earlier operation. */
export function nextMessage(
  run: DeliveringRun,
  from: ProcessId,
  to: ProcessId,
  only: Filter = () => true,
): RegisterMessage | undefined {
  const held = run.held(from, to) as readonly RegisterMessage[];
  return held.find((each) => !run.context.oldMessages.has(each) && only(each));
}

/** If the variant repeats replies, a client's old ones arrive again. The network drops each after two such calls. */
export function repeatOldReplies(run: DeliveringRun, client: ProcessId): void {
  const { repeatsReplies, oldMessages, repeatedReplies } = run.context;
  if (!repeatsReplies) return;
  for (const from of run.ids) {
    for (const reply of run.held(from, client)) {
      const isLastTime = repeatedReplies.has(reply);
      repeatedReplies.add(reply);
      if (!oldMessages.has(reply)) continue;
      if (isLastTime) run.deliver(from, client, exactly(reply));
      else run.deliverCopy(from, client, exactly(reply));
    }
  }
}

const exactly = (message: unknown) => (other: unknown) => other === message;
