// The rows in which a client asks a node to read or write, such as `n1 writes new by quorum`. Examples and the game have both.
import { hangs, type PlayedRow, type ProcessId, type Run, verbsFor } from '#harness';
import type { Variant } from '../../shared/variants.ts';
import { lastOf } from '../../shared/client-operations.ts';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import { unansweredLocally } from '../../shared/quorum-invariants.ts';
import { type Message, type Mode, operationTimeoutMs } from '../cap-lab.ts';
import { type NodeOperation, request } from './cluster.ts';
import { stillBusyInWords } from './wording.ts';

/** A read or a write, as a row draws it. */
export interface OperationRow extends PlayedRow {
  /** `locally`, `by quorum` or `atomically`. */
  readonly how: string;
  /** The word for the value of a write. A read has none. */
  readonly value?: string;
}

const MODE_OF: Readonly<Record<string, Mode>> = {
  locally: 'local',
  'by quorum': 'quorum',
  atomically: 'atomic',
};
/** The most round trips that a row plays. An operation needs two, but an attempt's nodes may never stop sending. */
const MAX_ROUNDS = 10;

/**
 * The verbs `reads` and `writes`, with these words for values. Another node `answers` every message, or only `replies`
 * with its value and stores nothing. The column `client` says what the client hears.
 */
export function operationVerbs<R>(
  values: readonly string[],
  play: (run: R, row: OperationRow) => void,
) {
  const verb = verbsFor<R>({ value: values, how: Object.keys(MODE_OF) });
  const cellsWith = (result: string) => ({
    cells: ['answers', 'replies'],
    in: { client: [result, 'no answer'] },
  });
  return [
    verb('{who} reads {how}', cellsWith('{value}'), play),
    verb('{who} writes {value} {how}', cellsWith('done'), play),
  ];
}

/**
 * Plays a row until its operation ends, or its time is up. What didn't arrive in an earlier row is lost. Played
 * backwards, old answers also come again, and the nodes that aren't drawn answer late.
 */
export function playOperation(
  run: Run<Message>,
  { who, how, value, answers }: OperationRow,
  { values, isBackwards }: Pick<Variant, 'values' | 'isBackwards'>,
): NodeOperation {
  const { trace, ids } = run;
  const mode = MODE_OF[how]!;
  const { label, act } = request(mode, value && values[value]);
  for (const from of ids)
    for (const to of ids) run.held(from, to).forEach(() => run.lose(from, to));
  const oldAnswers = trace
    .all('send')
    .filter(({ to, message }) => to === who && isAnswer(message as Message));

  const before = lastOf(trace, who);
  const last = () => lastOf(trace, who) as NodeOperation;
  run.call(who, label, act).runFor(0);
  if (last().index === before?.index) hangs(run, who, stillBusyInWords(last(), run.nowMs));
  if (mode === 'local' && !awaitDeferredWork(run, () => last().end !== undefined))
    hangs(run, who, unansweredLocally(who, last().op));

  const others = othersIn(answers, who);
  if (isBackwards) for (const { index } of oldAnswers) run.deliverAgain(index).runFor(0);
  const exchangeWith = (id: ProcessId) => {
    deliverHeld(run, who, id, answers.get(id) === 'answers');
    deliverHeld(run, id, who, false);
  };
  const order = isBackwards ? others.toReversed() : others;
  const isAnyWaiting = () =>
    others.some(
      (id) =>
        heldOn(run, who, id, answers.get(id) === 'answers').length > 0 ||
        heldOn(run, id, who, false).length > 0,
    );
  // Round trips with all nodes of the row, until no more messages come.
  for (let i = 0; i < MAX_ROUNDS && awaitDeferredWork(run, isAnyWaiting); i++)
    for (const id of order) exchangeWith(id);
  if (isBackwards) for (const id of ids) deliverHeld(run, who, id, false);
  run.runFor(last().end === undefined ? operationTimeoutMs : 1);
  return last();
}

const isAnswer = ({ type }: Message) => type === 'fetched' || type === 'stored';

/** The other nodes that a row reaches. */
export const othersIn = (answers: PlayedRow['answers'], who: ProcessId) =>
  [...answers.keys()].filter((id) => id !== 'client' && id !== who);

/** Waits for something that a node may have left to a short timer, if one is running. Returns whether it has happened. */
export function awaitDeferredWork(run: Run<Message>, hasHappened: () => boolean): boolean {
  run.until(() => hasHappened() || !run.ids.some((id) => findDeferredWork(run, id)));
  return hasHappened();
}

function heldOn(run: Run<Message>, from: ProcessId, to: ProcessId, withStores: boolean) {
  const held = run.held(from, to) as readonly Message[];
  return held.filter(({ type }) => withStores || type !== 'store');
}

function deliverHeld(run: Run<Message>, from: ProcessId, to: ProcessId, withStores: boolean): void {
  for (const one of heldOn(run, from, to, withStores))
    run.deliver(from, to, (each) => each === one).runFor(0);
}
