// The call that decided a failure is often right: it acted on what another call had set, saved or left undone.
// Each clue is one way in which a call can be that other one.
import type { TraceEvent } from '../../simulator/trace.ts';
import { chainOf, fieldsOf, handlerOf, makersOf, returnsValue } from './calls.ts';
import type { Call } from './recorder.ts';

export interface Evidence {
  /** The attendee's calls, the latest first. */
  readonly calls: readonly Call[];
  /** The call that decided the failure. */
  readonly main: Call;
  /** The call that decided each marked event. */
  readonly marked: readonly Call[];
  readonly marks: readonly number[];
  readonly events: readonly TraceEvent[];
}

/**
 * How much each clue counts. The weights are fitted to mistakes in the core.
 * `npm run bench suspects` shows the effect of a change.
 */
const WEIGHTS = {
  'left a change unsaved': 55,
  'last wrote to the disk before the restart': 50,
  'ran between the marks': 30,
  'was called by main after the marks': 30,
  'decided a marked event': 20,
  'made a marked event': 14,
  'called main': 11,
  'made the latest change': 5,
  'ran in the same process': 4,
  'last set what was read': 2,
  'restored what was read': 2,
  'set the timer or sent the message': 2,
  'was called by main': 2,
  'gave main a value': 1,
};

type Clue = keyof typeof WEIGHTS;

/** All calls, those with the weightiest clues first. Of equal ones, the latest comes first. */
export function rankByClues(evidence: Evidence): readonly Call[] {
  const weights = new Map<Call, number>();
  for (const [clue, calls] of Object.entries(callsByClue(evidence)))
    for (const call of new Set(calls))
      weights.set(call, (weights.get(call) ?? 0) + WEIGHTS[clue as Clue]);
  return evidence.calls.toSorted((a, b) => (weights.get(b) ?? 0) - (weights.get(a) ?? 0));
}

function callsByClue({
  calls,
  main,
  marked,
  marks,
  events,
}: Evidence): Record<Clue, readonly Call[]> {
  const handler = handlerOf(main);
  const local = calls.filter(({ process, from }) => process === main.process && from <= handler.to);
  const inHandler = local.filter((call) => handlerOf(call) === handler);
  const callees = inHandler.filter((call) => call.caller === main);
  const read = new Set(chainOf(main).flatMap((call) => fieldsOf(call, 'reads')));
  const changers = local
    .slice(local.indexOf(main) + 1)
    .filter((call) => call.site !== main.site && fieldsOf(call, 'sets').length > 0);
  const lastWriters = [...read].flatMap(
    (field) => changers.find((call) => fieldsOf(call, 'sets').includes(field)) ?? [],
  );
  const history = events.slice(0, main.from).filter(({ process }) => process === main.process);
  const restart = history.findLast(({ kind }) => kind === 'restart')?.index ?? -1;
  const pastLives = history.filter(({ index }) => index < restart);
  const restorers = local.filter(
    ({ site, from }) => !site.params && restart >= 0 && from > restart,
  );
  const savers = makersOf(pastLives.findLast(isWrite)?.index ?? -1, local);
  return {
    'ran in the same process': local,
    'called main': chainOf(main),
    'was called by main': callees,
    'was called by main after the marks': callees.filter(({ from }) => from > Math.max(...marks)),
    'gave main a value': inHandler.filter(
      (call) => chainOf(call).includes(main) && returnsValue(call),
    ),
    'decided a marked event': marked,
    'made a marked event': marks.flatMap((mark) => makersOf(mark, calls)),
    'ran between the marks': local.filter(
      ({ from }) => from > Math.min(...marks) && from <= Math.max(...marks),
    ),
    'last set what was read': lastWriters.flatMap(chainOf),
    'made the latest change': changers.slice(0, 1).flatMap(chainOf),
    'set the timer or sent the message': makersOf(events[handler.from - 1]?.cause ?? -1, calls),
    'last wrote to the disk before the restart': savers.slice(0, 1),
    'left a change unsaved': unsavedAmong(
      local.filter(({ from }) => from <= restart),
      restorers,
      pastLives,
    ),
    'restored what was read': restorers.filter((call) => read.has(fieldOf(call))),
  };
}

/** The calls that wrote to the disk, or set a field that a restart restores, in a handler that flushed nothing after that. */
function unsavedAmong(
  calls: readonly Call[],
  restorers: readonly Call[],
  events: readonly TraceEvent[],
): readonly Call[] {
  const durable = new Set(restorers.map(fieldOf));
  return calls.filter((call) => {
    const { to } = handlerOf(call);
    const rest = events.filter(({ index }) => index >= call.from && index < to);
    const write = rest.findLast(isWrite);
    if (write === undefined) return fieldsOf(call, 'sets').some((field) => durable.has(field));
    const isFlushed = rest.some(({ kind, index }) => kind === 'flush' && index > write.index);
    return write.index < call.to && !isFlushed;
  });
}

/** The field to which an initializer gives its first value, as `fieldsOf` names it. */
function fieldOf({ site }: Call): string {
  return `this.${site.name?.split('.').at(-1)}`;
}

function isWrite({ kind }: TraceEvent): boolean {
  return kind === 'write' || kind === 'append';
}
