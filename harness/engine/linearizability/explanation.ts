// Puts the verdict "not linearizable" (linearizability.ts) into words and a picture. It works from the verdict's
// `witness`, a small part of the history that's already wrong, and `blocked`, the operation that no order can explain.
import { show } from '../simulator/show.ts';
import { describeOperation, type Operation } from './history.ts';
import type { Linearizability } from './linearizability.ts';

/**
 * Explains why a history isn't linearizable, with a sentence and a picture of a small part that's already wrong.
 * In the picture, time runs to the right, but it isn't to scale.
 */
export function explainHistory({ blocked, witness }: Extract<Linearizability, { verdict: 'no' }>): {
  readonly sentence: string;
  readonly picture: readonly string[];
} {
  return { sentence: sentenceFor(blocked, witness), picture: pictureOf(blocked, witness) };
}

function sentenceFor(blocked: Operation, witness: readonly Operation[]): string {
  const what = inShort(blocked);
  if (witness.length === 1)
    return `Nothing that was invoked by ${blocked.respondedAt} explains ${what}.`;
  const why = `No order of these ${witness.length} operations explains`;
  const before = lastBefore(blocked, witness);
  return before === undefined
    ? `${why} ${what}.`
    : `${what} can't come after ${inShort(before)}. ${why} it.`;
}

/**
 * The last operation before a read of a register that read or wrote another value. This doesn't work for other
 * objects.
 */
function lastBefore({ op, result, invokedAt }: Operation, witness: readonly Operation[]) {
  const isRegister = witness.every((each) => each.op === 'read' || each.op === 'write');
  if (op !== 'read' || !isRegister) return undefined;
  return witness
    .filter(({ respondedAt = Infinity }) => respondedAt < invokedAt)
    .filter((each) => show(each.op === 'read' ? each.result : each.argument) !== show(result))
    .toSorted((a, b) => (b.respondedAt as number) - (a.respondedAt as number))[0];
}

function pictureOf(blocked: Operation, witness: readonly Operation[]): readonly string[] {
  const names = witness.map(inShort);
  const longest = Math.max(...names.map(({ length }) => length));
  const times = witness.flatMap(({ invokedAt, respondedAt = invokedAt }) => [
    invokedAt,
    respondedAt,
  ]);
  const events = [...new Set(times)].toSorted((a, b) => a - b);
  const step = Math.min(3, (WIDTH - longest) / events.length);
  const column = (time: number) => Math.floor(events.indexOf(time) * step);
  return witness.map((each, i) => {
    const { invokedAt, respondedAt } = each;
    const from = column(invokedAt);
    const length = (respondedAt === undefined ? events.length * step : column(respondedAt)) - from;
    const bar = '├'.padEnd(length, '─') + (respondedAt === undefined ? '…' : '┤');
    const name = (names[i] as string).padEnd(longest);
    return `${each === blocked ? '✗' : ' '} ${name}  ${' '.repeat(from)}${bar}`;
  });
}

function inShort(operation: Operation): string {
  const text = describeOperation(operation);
  return text.length <= LONGEST ? text : `${text.slice(0, LONGEST - 1)}…`;
}

/** The most characters for one operation, and for a line without its margins. */
const LONGEST = 50;
const WIDTH = 72;
