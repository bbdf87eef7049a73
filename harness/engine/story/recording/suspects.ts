// Guesses which of the attendee's functions caused a failure, so that the report can list them. It first finds the
// `main` call, which threw or led to the entry that the check marked. A call that threw comes first, or else one that
// left something undone (omissions.ts). clues.ts ranks the rest.
import type { Trace, TraceEvent } from '../../simulator/trace.ts';
import { culpritOf } from '../culprit.ts';
import { chainOf, decides, handlerOf, makersOf, workOf, works } from './calls.ts';
import { type CallEvidence, rankByClues } from './clues.ts';
import { omissionIn } from './omissions.ts';
import type { FunctionCall, ProbeSite } from './recorder.ts';

export interface FailedRunFacts extends Pick<CallEvidence, 'isStuck' | 'sentence'> {
  readonly trace?: Trace | undefined;
  readonly marks: readonly number[];
  /** The line of the attempt that threw, if any. */
  readonly line?: number | undefined;
}

export interface SuspectCall {
  readonly call: FunctionCall;
  /** Why it's suspected, if its lines don't show that. */
  readonly remark?: string | undefined;
}

/**
 * The attendee's calls that explain a failure, one for each branch of a function, the likeliest first. Only what the calls
 * did counts, never their names.
 */
export function suspectsAmong(
  calls: readonly FunctionCall[],
  { trace, marks, line, isStuck, sentence }: FailedRunFacts,
  own: ReadonlySet<ProbeSite>,
): readonly SuspectCall[] {
  const culprit = trace && culpritOf(trace, marks);
  const mine = calls.filter(({ site }) => own.has(site)).toReversed();
  const thrower = mine.find(
    ({ statements }) => [...statements.keys()].at(-1)?.line === (line ?? 0),
  );
  const main = thrower ?? deciderOf(culprit, mine);
  if (main === undefined) return [];

  const marked = marks.toReversed().flatMap((mark) => deciderOf(trace?.at(mark), mine) ?? []);
  const evidence = {
    calls: mine,
    main,
    marked,
    marks,
    isStuck,
    sentence,
    events: trace?.events ?? [],
  };
  // An exception has its line, and a check without a run has only its last call.
  const isCertain = trace === undefined || culprit?.kind === 'throw';
  const omission = isCertain ? undefined : omissionIn(evidence);
  const first = isCertain ? main : omission?.call;
  const all = [...(first ? [first] : []), ...rankByClues(evidence)];
  const kept: FunctionCall[] = [];
  for (const call of all) if (kept.length < MAX_SUSPECTS && addsTo(kept, call)) kept.push(call);
  return kept.map((call) => (call === omission?.call ? omission : { call }));
}

/** Whether a call shows code that the others don't. One `receive` may handle all types of message, each in a branch. */
function addsTo(shown: readonly FunctionCall[], call: FunctionCall): boolean {
  const same = shown.filter(({ site }) => site === call.site);
  const isNew = (site: ProbeSite) => !same.some(({ statements }) => statements.has(site));
  return same.length === 0 || workOf(call).some(isNew);
}

/**
 * The innermost call that made an entry of the trace, and didn't just pass its arguments on. If no call made the
 * entry, it's the last handler of that process.
 *
 * @param calls the latest first
 */
function deciderOf(
  entry: TraceEvent | undefined,
  calls: readonly FunctionCall[],
): FunctionCall | undefined {
  const index = entry?.index ?? Infinity;
  const makers = makersOf(index, calls);
  if (makers.length > 0) return makers.find(decides) ?? makers.find(works) ?? makers[0];
  const before = calls.filter(({ from }) => from <= index + 1);
  const begun = before.find(({ process }) => process === entry?.process) ?? before[0];
  // A given handler may call several of the attendee's functions in a row, and the last of them finishes its work.
  const isMarked = begun !== undefined && handlerOf(begun).from === index + 1;
  const last = isMarked ? calls.find((call) => handlerOf(call) === handlerOf(begun)) : begun;
  const chain = last ? chainOf(last).filter((call) => calls.includes(call)) : [];
  return chain.findLast(works) ?? last;
}

/** More rarely fit in a window, and hide the first in text that scrolls. */
const MAX_SUSPECTS = 4;
