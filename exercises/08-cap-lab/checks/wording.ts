// The sentences for the test file's assertions, each with the events that show it, and parts of other sentences.
import { type ClientOperation, list, type TraceEvent } from '#harness';
import { when } from '../../shared/wording.ts';
import { did } from '../../shared/client-operations.ts';
import { remarkOnWaits } from '../../shared/quorum-invariants.ts';
import { operationTimeoutMs } from '../cap-lab.ts';
import { isLocal, type NodeOperation } from './cluster.ts';
import { type PlayedRun, type Refusal, sideOf } from './observations.ts';

export type Objection = readonly [sentence: string, ...at: (TraceEvent | undefined)[]];

export function answeredTooEarly(played: PlayedRun, operation: NodeOperation): Objection {
  const others = othersInReach(played, operation);
  const reached =
    others.length === 0 ? "couldn't reach any other node" : `could only reach ${list(others)}`;
  const sentence = `${answeredInWords(operation)} without a majority: it ${reached}.`;
  return [sentence, ...eventsOf(played, operation)];
}

export function neverAnswered(played: PlayedRun, operation: NodeOperation): Objection {
  const { by, op, mode } = operation;
  const although = isLocal(mode, op)
    ? "it doesn't have to ask anybody"
    : `it could reach a majority: itself and ${list(othersInReach(played, operation))}`;
  const remark = remarkOnWaits(operation, played.trace, operationTimeoutMs);
  const sentence = `${by} didn't answer a ${op} in mode ${mode}, although ${although}.${remark}`;
  return [sentence, ...eventsOf(played, operation)];
}

export function stayedBusy({ trace }: PlayedRun, { node, atMs, last }: Refusal): Objection {
  const sentence = last
    ? stillBusyInWords(last, atMs)
    : `${node} didn't begin its first operation at ${atMs} ms.`;
  const refusal = trace.events.findLast((each) => each.process === node && each.at <= atMs);
  return [sentence, trace.events[last?.end?.index ?? -1], refusal];
}

function othersInReach({ run }: PlayedRun, { by }: NodeOperation): readonly string[] {
  return sideOf(by, run).filter((id) => id !== by);
}

function eventsOf({ trace }: PlayedRun, { index = 0, end }: NodeOperation) {
  return [trace.at(index), trace.events[end?.index ?? -1]];
}

/** `n1 answered a read in mode quorum`, and whether it did so only when it should have given up. */
export function answeredInWords({ by, op, mode, at = 0, end }: NodeOperation): string {
  const isLate = (end?.at ?? at) - at >= operationTimeoutMs;
  return `${by} answered a ${op} in mode ${mode}${isLate ? ' when its time was up,' : ''}`;
}

/** Why a node refused a request at this time. */
export function stillBusyInWords(last: ClientOperation, at: number): string {
  const { by, op, end } = last;
  if (end === undefined) {
    return `${by} was still busy at ${at} ms with an old operation: ${did(last)}. It should have given up after ${operationTimeoutMs} ms.`;
  }
  const ended = end.how === 'responded' ? 'answered' : 'gave up';
  return `${by} ${ended} its ${op}${when(end)}, but stayed busy. So it refused the next operation at ${at} ms.`;
}
