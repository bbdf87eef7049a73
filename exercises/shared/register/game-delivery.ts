// How messages arrive in the game of a replicated register. The network keeps each one, because a row may repeat it.
import { GRACE_MS, impossible, neverReplied, type ProcessId, violated, waitUntil } from '#harness';
import { crashesAtOnce } from '../crashes-at-once.ts';
import { lastOf } from '../client-operations.ts';
import { isRequest, isStore, type RegisterMessage } from './exercise.ts';
import { answerersOf, type GameRun, hasQuorum, isOver, operationOf } from './game-state.ts';

/** Enough to ask again, write back again, and ask once more. */
const MAX_EXTRA_ROUNDS = 4;

/** A request arrives. Returns the reply, which is still on its way. @throws Broken if there's none */
export function deliverRequest(
  run: GameRun,
  client: ProcessId,
  replica: ProcessId,
  request: RegisterMessage,
): RegisterMessage {
  const since = run.trace.length;
  deliver(run, client, replica, request);
  const reply = () => sentSince(run, since, replica, client)[0];
  if (!waitUntil(run, () => reply() !== undefined, GRACE_MS)) {
    const asked = run.trace.all('deliver').find(({ index }) => index >= since);
    if (asked !== undefined) neverReplied(run, asked);
  }
  run.settle();
  return reply() ?? violated(`${replica} never replied to ${client}.`, run.trace);
}

/** A replica gets a value, crashes after the first thing that it writes or sends, and restarts. */
export function deliverAndCrash(
  run: GameRun,
  client: ProcessId,
  replica: ProcessId,
  store: RegisterMessage,
): void {
  const countCrashes = () =>
    run.trace.all('crash').filter(({ process }) => process === replica).length;
  const before = countCrashes();
  crashesAtOnce(run, replica);
  deliver(run, client, replica, store);
  waitUntil(run, () => countCrashes() > before, GRACE_MS);
  run.crash(replica).restart(replica);
}

/** The last `reply` or `ack` of each of these replicas arrives. It only counts if it's for the client's open operation. */
export function deliverAnswers(
  run: GameRun,
  client: ProcessId,
  kinds: ReadonlyMap<ProcessId, string>,
): void {
  const operation = operationOf(run, client);
  const since = run.trace.length;
  for (const [from, kind] of kinds) {
    const answer =
      run.context.lastAnswers.get(`${from} ${client} ${kind}`) ??
      impossible(`${from} has sent ${client} no ${kind} so far`);
    if (answer.message !== undefined) deliver(run, from, client, answer.message);
    if (answer.operation !== operation || isOver(operation)) continue;
    if (kind === 'ack') operation.acks.add(from);
    else if (operation.replies.size < operation.R) operation.replies.set(from, answer.message);
  }
  playOwnRound(run, client, since);
  if (hasQuorum(operation)) playExtraRounds(run, client, since);
}

/** Some right programs ask the replicas a question of their own before they send a value. No row draws those messages. */
function playOwnRound(run: GameRun, client: ProcessId, since: number): void {
  for (const to of run.context.replicas) {
    for (const question of sentSince(run, since, client, to).filter((each) => !isRequest(each))) {
      const askedAt = run.trace.length;
      deliver(run, client, to, question);
      for (const answer of sentSince(run, askedAt, to, client)) deliver(run, to, client, answer);
    }
  }
}

/** Some right programs talk to their quorum once more before they respond. No row draws those messages. */
function playExtraRounds(run: GameRun, client: ProcessId, since: number): void {
  const { context, trace } = run;
  for (let round = 0; round < MAX_EXTRA_ROUNDS; round++) {
    for (const to of answerersOf(operationOf(run, client))) {
      if (lastOf(trace, client)?.end !== undefined) return;
      const request = sentSince(run, since, client, to).find((each) => !context.arrived.has(each));
      if (request === undefined) continue;
      context.hasDeviated ||= isStore(request);
      deliver(run, to, client, deliverRequest(run, client, to, request));
    }
  }
}

function deliver(run: GameRun, from: ProcessId, to: ProcessId, message: RegisterMessage): void {
  run.context.arrived.add(message);
  run.deliverCopy(from, to, (each: unknown) => each === message).settle();
}

/** What a process has sent from an entry of the trace on: to one process, or to any. */
export function sentSince(
  { trace }: GameRun,
  since: number,
  from: ProcessId,
  to?: ProcessId,
): readonly RegisterMessage[] {
  return trace
    .all('send')
    .filter((each) => each.index >= since && each.from === from && each.to === (to ?? each.to))
    .map(({ message }) => message as RegisterMessage);
}
