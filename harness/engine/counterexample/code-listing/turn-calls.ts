// Selects the recorded calls that are shown for one turn of a counterexample. All servers run the same code, so a turn
// has many calls that are nearly equal, and those are folded into one.
import type { TurnSpan } from '../turn-list.ts';
import type { RecordedCall, Recording } from './recording.ts';

type Steps = Pick<Recording, 'steps'>;

export function allCallsIn({ steps }: Steps, { from, to }: TurnSpan): readonly RecordedCall[] {
  return steps.flat().filter(({ entry = -1 }) => entry >= from && entry < to);
}

/**
 * The calls of a turn that are worth reading, in their order. Of those that take the same branches on one server, or have
 * the same values on several, only the first stays. A call without effects may be a wrong refusal or a wrong sum, so it stays
 * once for all servers. But it goes if it only returns an expression, whose value its caller shows. Given code is only
 * shown if none of the reader's own ran.
 */
export function callsOfTurn(recording: Steps, turn: TurnSpan): readonly RecordedCall[] {
  const alike = new Map<string, { readonly first: RecordedCall; times: number }>();
  const all = allCallsIn(recording, turn);
  const own = all.filter(({ isOwn }) => isOwn);
  for (const call of own.length > 0 ? own : all) {
    const { name, lines, affects } = call;
    if (affects === '' && isGetter(call)) continue;
    const branches = lines.map(({ line, values }) => [line, BRANCH.exec(values)?.[1]]);
    const key = [affects, name, branches].join();
    const exact = JSON.stringify([name, lines]);
    const group = alike.get(key) ?? alike.get(exact) ?? { first: call, times: 0 };
    group.times++;
    alike.set(key, group).set(exact, group);
  }
  return [...new Set(alike.values())].map(({ first, times }) =>
    times > 1 ? { ...first, title: `(1st of ${times}) ${first.title}` } : first,
  );
}

/** The index of the turn in which the first suspect ran, or else that of the last turn. */
export function suspectedTurn({ turns = [], suspects }: Recording): number {
  const entry = suspects[0]?.entry ?? Infinity;
  return Math.max(
    0,
    turns.findLastIndex(({ from }) => from <= entry),
  );
}

/** The suspects that ran in a turn, and then its other calls. */
export function suspectsFirstIn(
  recording: Pick<Recording, 'steps' | 'suspects'>,
  turn: TurnSpan,
): readonly RecordedCall[] {
  const suspects = allCallsIn({ steps: [recording.suspects] }, turn);
  const isSuspect = ({ nth }: RecordedCall) => suspects.some((it) => it.nth === nth);
  return [...suspects, ...callsOfTurn(recording, turn).filter((call) => !isSuspect(call))];
}

/** All calls of a turn for an editor, which scrolls to the first. So the suspects come before the others. */
export function callsToLight(recording: Recording, turn: TurnSpan): readonly RecordedCall[] {
  return allCallsIn({ steps: [recording.suspects, ...recording.steps] }, turn);
}

function isGetter({ lines }: RecordedCall): boolean {
  return lines.every(({ values }) => values.startsWith('returns '));
}

/** The result of a line's condition, as `annotateCall` writes it. */
const BRANCH = /(?:^|; )(true|false)\b/;
