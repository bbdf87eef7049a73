// Which operations have to get a response, and which must not, in a run with a network partition (the cut).
import { type ClientOperation, list, type ProcessId, stuck, type Trace, violated } from '#harness';
import { operations } from '../../shared/client-operations.ts';
import { type Mode, operationTimeoutMs, type Run } from '../cap-lab.ts';
import { isLocal } from './cluster.ts';
import { answeredInWords, stillBusyInWords } from './wording.ts';

/** A trace, and its conditions: the mode, the sides and times of the cut, and the nodes that failed. */
export interface PlayedRun {
  readonly trace: Trace;
  readonly run: Run;
}

/** Whether an operation must get a response on a calm network. Undefined if the cut begins or ends during it. */
function mustRespond({ by, op, at = 0 }: ClientOperation, run: Run): boolean | undefined {
  const { mode, cutAtMs, healedAtMs } = run;
  if (isLocal(mode, op) || hasMajority(by, run)) return true;
  const untilMs = at + operationTimeoutMs;
  if (untilMs < cutAtMs || at >= healedAtMs) return true;
  return at >= cutAtMs && untilMs <= healedAtMs ? false : undefined;
}

function sideOf(id: ProcessId, { sides }: Run): readonly ProcessId[] {
  return sides.find((side) => side.includes(id)) ?? [];
}

export function hasMajority(id: ProcessId, run: Run): boolean {
  return 2 * sideOf(id, run).length > run.sides.flat().length;
}

/** Nodes that need a majority respond if they reach one, and not if they don't. With `onlySafety`, a node may always stay silent. */
export function checkResponses({ trace, run }: PlayedRun, { onlySafety = false } = {}): void {
  for (const each of operations<{ readonly mode: Mode }>(trace)) {
    const { by, op, end } = each;
    const must = mustRespond(each, run);
    const isExcused = run.failed.includes(by) || onlySafety;
    if (must === (end?.how === 'responded') || must === undefined || (must && isExcused)) continue;
    const others = sideOf(by, run).filter((id) => id !== by);
    const name = `a ${op} in mode ${run.mode}`;
    const reached =
      others.length === 0 ? "couldn't reach any other node" : `could only reach ${list(others)}`;
    const fail = must ? stuck : violated;
    fail(
      isLocal(run.mode, op)
        ? `${by} didn't answer ${name}, although it doesn't have to ask anybody.`
        : must
          ? `${by} didn't answer ${name}, although it could reach a majority: itself and ${list(others)}.`
          : `${answeredInWords(each)} without a majority: it ${reached}.`,
      trace,
      trace.at(each.index ?? 0),
      trace.events[end?.index ?? -1],
    );
  }
}

/** A node does one operation at a time, for 200 ms at most. Then it has to accept the next one. */
export function checkAcceptsRequests({ trace }: PlayedRun): void {
  const all = operations(trace);
  for (const { process, at } of trace.all('step')) {
    const last = all.findLast((each) => each.by === process && (each.at ?? 0) <= at);
    if (last !== undefined && at - (last.at ?? 0) <= operationTimeoutMs) continue;
    const index = trace.events.findLastIndex((each) => each.process === process && each.at <= at);
    stuck(
      last
        ? stillBusyInWords(last, at)
        : `${process} didn't begin its first operation at ${at} ms.`,
      trace,
      trace.events[last?.end?.index ?? -1],
      trace.at(index),
    );
  }
}
