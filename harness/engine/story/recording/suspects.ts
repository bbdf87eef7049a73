import type { Trace, TraceEvent, TraceKind } from '../../simulator/trace.ts';
import { culpritOf } from '../culprit.ts';
import type { Finding } from '../report.ts';
import type { Call, Site } from './recorder.ts';

export type Run = Pick<Finding, 'trace' | 'marks'>;

/**
 * The attendee's calls that explain a failure, one for each branch of a function. The first decided a marked event, and the
 * others gave it what it decided on. Only what the calls did counts, never their names.
 */
export function suspectsAmong(
  calls: readonly Call[],
  { trace, marks }: Run,
  own: ReadonlySet<Site>,
): readonly Call[] {
  const culprit = trace && culpritOf(trace, marks);
  const mine = calls.filter(({ site }) => own.has(site)).toReversed();
  const main = deciderOf(culprit, mine);
  if (main === undefined) return [];

  const local = mine.filter(({ process, from }) => process === main.process && from <= main.to);
  const callers = chainOf(main).filter(({ site }) => own.has(site));
  const inHandler = local.filter((call) => chainOf(call).at(-1) === chainOf(main).at(-1));
  const callees = inHandler.filter((call) => chainOf(call).includes(main)).toReversed();
  const earlier = local.slice(local.indexOf(main) + 1);
  const read = fieldsOf(main, 'reads');
  const writers = earlier.filter((call) => fieldsOf(call, 'sets').some((it) => read.includes(it)));
  const marked = marks.toReversed().flatMap((mark) => deciderOf(trace?.at(mark), mine) ?? []);
  // A check marks an earlier arrival if that did the damage. The last mark then only brings it to light.
  const damaging = marks
    .map((mark) => trace?.at(mark))
    .flatMap((entry) => (entry?.kind === 'deliver' && deciderOf(entry, mine)) || [])
    .findLast((call) => addsTo([main], call) && addsTo([call], main) && writers.includes(call));
  const others = [
    ...marked.filter(({ site }) => site === main.site),
    ...(trace ? saversAmong(local, trace, main) : []),
    ...callers.filter(decides),
    ...writers.filter((call) => inHandler.includes(call)),
    ...callees.filter(decides),
    ...marked,
    ...writers,
    ...callees,
    ...local,
    ...mine,
  ];
  const all = [damaging ?? main, main, ...others.filter(works), ...others];
  const kept: Call[] = [];
  for (const call of all) if (kept.length < MAX_SUSPECTS && addsTo(kept, call)) kept.push(call);
  return kept;
}

/** Whether a call shows code that the others don't. One `receive` may handle all types of message, each in a branch. */
function addsTo(shown: readonly Call[], call: Call): boolean {
  const same = shown.filter(({ site }) => site === call.site);
  const isNew = (site: Site) => !same.some(({ statements }) => statements.has(site));
  return same.length === 0 || workOf(call).some(isNew);
}

/**
 * The innermost call that made an entry of the trace, and didn't just pass its arguments on. If no call made the
 * entry, it's the last handler of that process.
 *
 * @param calls the latest first
 */
function deciderOf(entry: TraceEvent | undefined, calls: readonly Call[]): Call | undefined {
  const index = entry?.index ?? Infinity;
  const makers = makersOf(index, calls);
  if (makers.length > 0) return makers.find(decides) ?? makers.find(works) ?? makers[0];
  const before = calls.filter(({ from }) => from <= index + 1);
  const last = before.find(({ process }) => process === entry?.process) ?? before[0];
  const chain = last ? chainOf(last).filter((call) => calls.includes(call)) : [];
  return chain.findLast(works) ?? last;
}

/** If a process has restarted, its last calls that wrote to the disk before that. */
function saversAmong(calls: readonly Call[], { events }: Trace, { process, from }: Call) {
  const lastOf = (kinds: readonly TraceKind[], until: number) =>
    events.findLastIndex((it, i) => i < until && it.process === process && kinds.includes(it.kind));
  return makersOf(lastOf(['write', 'append'], lastOf(['restart'], from)), calls);
}

/** The calls that were running when the trace got an entry. */
function makersOf(index: number, calls: readonly Call[]): readonly Call[] {
  return calls.filter(({ from, to }) => from <= index && index < to);
}

/** Whether a call tested or computed something. */
function decides(call: Call): boolean {
  return workOf(call).some(({ text }) => /^(const|let)\b|\b(if|return)\b/.test(text));
}

/** Whether a call is more than a dispatcher. An empty function is: it may lack its work. */
function works(call: Call): boolean {
  return workOf(call).length > 0 || call.statements.size === 0;
}

/** The statements that did more than choose another function, and call it. */
function workOf({ statements }: Call): readonly Site[] {
  return [...statements.keys()].filter(({ text }) => !PASSES_ON.test(text));
}

const PASSES_ON =
  /^switch\b|^(} )?(else\s*)?(if \((?!this\.)[\w.]+ === ['"][^'"]*['"]\)\s*)?({|break|return|(return )?this\.#?\w+\([\w\s.,]*\))?;?$/;

function fieldsOf({ statements }: Call, role: 'reads' | 'sets'): readonly string[] {
  return [...statements.values()]
    .flatMap(({ values }) => [...values.keys()])
    .filter((probe) => (probe.role === 'was' ? 'sets' : probe.role) === role)
    .flatMap(({ text }) => /^this\.#?\w+/.exec(text) ?? []);
}

/** More rarely fit in a window, and hide the first in text that scrolls. */
const MAX_SUSPECTS = 4;

/** A call, its caller, and so on. */
export function chainOf(call: Call): readonly Call[] {
  const chain = [call];
  for (let { caller } = call; caller; { caller } = caller) chain.push(caller);
  return chain;
}
