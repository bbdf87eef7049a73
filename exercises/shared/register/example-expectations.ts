// Compares an example of a replicated register with what happened. The invariants judge first, because they can say why.
import {
  fails,
  hangs,
  impossible,
  list,
  type PlayedRow,
  type ProcessId,
  show,
  unexpected,
  waitUntil,
} from '#harness';
import { lastOf, named } from '../client-operations.ts';
import { hasRunOutOfTime } from '../quorum-invariants.ts';
import type { ExampleRun } from './example-state.ts';
import { isStore, type RegisterMessage, SOON_MS, TRY_ALL_HINT } from './exercise.ts';

/** Each replica whose cell names a value has replied with that value. */
export function expectReplies(run: ExampleRun, { who, answers }: PlayedRow): void {
  run.settle();
  const sent = duringLastOperation(run, who, 'send');
  for (const [from, cell] of answers) {
    const reply = sent.find(
      (each) => each.from === from && each.to === who && 'value' in (each.message as object),
    );
    const value = (reply?.message as RegisterMessage | undefined)?.value;
    const expected = run.context.values[cell];
    if (expected === undefined || value === expected) continue;
    const sentence = `${from} told ${who} that it has ${show(value)}. It should have ${show(expected)}.`;
    unexpected(sentence, run.trace, reply);
  }
}

/** A client that has heard from a quorum has responded, with the `expected` value if there is one. */
export function expectResponse(run: ExampleRun, client: ProcessId, expected?: unknown): void {
  run.settle();
  const last = lastOf(run.trace, client)!;
  if (last.end?.how !== 'responded') {
    endIfOutOfTime(run, client);
    const enough = `although ${list(repliersTo(run, client))} replied. That's enough`;
    const targets = storeTargetsOf(run, client);
    const isTooFew = targets.length > 0 && targets.length < run.context.quorum.W;
    const only = isTooFew ? ` It sent the value only to ${list(targets)}.` : '';
    hangs(run, client, `${named(last)} is still waiting, ${enough}.${only}`);
  }
  if (expected === undefined || last.end.value === expected) return;
  const returned = `${named(last)} returned ${show(last.end.value)}`;
  fails(run, client, `${returned}. It should have returned ${show(expected)}.`);
}

/** Read repair: a client soon sends the value that it read to a replica with an older one. */
export function expectRepair(
  run: ExampleRun,
  client: ProcessId,
  to: ProcessId,
  value: unknown,
): void {
  const since = lastOf(run.trace, client)?.index ?? 0;
  const repairs = () =>
    run.trace.all('send').filter((each) => {
      const message = each.message as RegisterMessage;
      return each.from === client && isStore(message) && message.value === value;
    });
  const isSent = () => repairs().some((each) => each.to === to && each.index > since);
  if (waitUntil(run, isSent, SOON_MS)) return;
  const sentence = `${client} never sent ${show(value)} to ${to}, which had replied with something older.`;
  const earlier = repairs().find(({ index }) => index < since);
  hangs(run, client, earlier ? `${sentence} An earlier read did repair ${earlier.to}.` : sentence);
}

/** Ends the check, because a write hasn't sent its value to these replicas. */
export function failUnsentValue(
  run: ExampleRun,
  client: ProcessId,
  missing: readonly ProcessId[],
): never {
  endIfOutOfTime(run, client);
  const value = show(lastOf(run.trace, client)?.value);
  const sentence =
    storeTargetsOf(run, client).length > 0
      ? `${client} didn't send ${value} to ${list(missing)} in time. ${TRY_ALL_HINT}`
      : `${client} never sent out ${value}, although ${list(repliersTo(run, client))} replied. That's enough.`;
  hangs(run, client, sentence);
}

/**
 * A table lets the replicas answer one after the other, so their waits add up more than they would in a real run. If
 * that uses up an operation's time, the table ends without a verdict, and `ends-in-time` judges the limit.
 */
function endIfOutOfTime({ trace, context }: ExampleRun, client: ProcessId): void {
  if (hasRunOutOfTime(lastOf(trace, client)!, trace, context.exercise.patienceMs))
    impossible(`${client} has run out of time`);
}

/** The messages that were sent or delivered since a client began its last operation. */
function duringLastOperation({ trace }: ExampleRun, client: ProcessId, kind: 'send' | 'deliver') {
  const since = lastOf(trace, client)?.index ?? 0;
  return trace.all(kind).filter(({ index }) => index > since);
}

/** The replicas to which a client has sent a value in its last operation. */
function storeTargetsOf(run: ExampleRun, client: ProcessId): readonly ProcessId[] {
  const stores = duringLastOperation(run, client, 'send').filter(
    ({ from, message }) => from === client && isStore(message as RegisterMessage),
  );
  return [...new Set(stores.map(({ to }) => to))];
}

/** The replicas that a client has heard from in its last operation. */
function repliersTo(run: ExampleRun, client: ProcessId): readonly ProcessId[] {
  const replies = duringLastOperation(run, client, 'deliver').filter(({ to }) => to === client);
  return [...new Set(replies.map(({ from }) => from))];
}
