// Lists each single fault that could have struck a run without faults.
import type { FaultPlan } from '../engine/faults/plan.ts';
import { shapeOf } from '../engine/faults/shape.ts';
import type { AnySystem } from '../engine/guarantee/system.ts';
import { crashPoints, EFFECTS } from '../engine/scripted/crashes.ts';
import { faultNameOf, symptomsFor } from '../engine/simulator/connection-faults.ts';
import { CALM_LATENCY_MS } from '../engine/simulator/network.ts';
import type { Trace, TraceEvent } from '../engine/simulator/trace.ts';

export interface FaultPoint {
  /** One fault. A crash may come with what it takes from the disk. */
  readonly plan: FaultPlan;
  /** It's equal for points that are alike, such as the heartbeats on one link. */
  readonly shape: string;
}

/**
 * The faults that the system allows: each message lost, each hang and gateway's error, each crash point, and each
 * message's link cut as it arrives.
 */
export function faultPoints(trace: Trace, system: AnySystem, maxFaultMs: number): FaultPoint[] {
  const { faults = [], mayCrash = Object.keys(system.processes) } = system;
  return [
    ...(faults.includes('lose') ? messagesOf(trace).map(lossOf) : []),
    ...messagesOf(trace).flatMap((sent) => connectionFaultsOf(sent, faults)),
    ...(faults.includes('crash') ? mayCrash.flatMap((id) => crashesOf(trace, id)) : []),
    ...(faults.includes('partition') && maxFaultMs >= CUT_MS ? messagesOf(trace).map(cutOf) : []),
  ];
}

/** The loss and the hang of each HTTP response that has a body. */
export function bodyLosses(trace: Trace, { faults = [] }: AnySystem): FaultPoint[] {
  const hasBody = ({ message }: Sent) =>
    ['$response', 'statusText', 'body'].every((field) => field in Object(message));
  const responses = messagesOf(trace).filter(hasBody);
  return [
    ...(faults.includes('lose') ? responses.map(lossOf) : []),
    ...(faults.includes('hang')
      ? responses.flatMap((sent) => connectionFaultsOf(sent, ['hang']))
      : []),
  ];
}

type Sent = Extract<TraceEvent, { kind: 'send' }>;

/** No fault hits what a process sends to itself. */
function messagesOf(trace: Trace): readonly Sent[] {
  return trace.all('send').filter(({ from, to }) => from !== to);
}

function lossOf(sent: Sent): FaultPoint {
  const { from, to, nth } = sent;
  return { plan: [{ kind: 'lose', from, to, nth }], shape: shapeOfEffect(sent) };
}

function connectionFaultsOf(sent: Sent, allowed: readonly string[]): FaultPoint[] {
  const { from, to, nth, message } = sent;
  return symptomsFor(message)
    .filter((symptom) => allowed.includes(faultNameOf(symptom)))
    .map((symptom) => ({
      plan: [{ kind: 'lose', from, to, nth, symptom }],
      shape: `${symptom} ${shapeOfEffect(sent)}`,
    }));
}

/** A cut is much like a loss, but a connection then times out instead of being reset. */
function cutOf(sent: Sent): FaultPoint {
  const { from, to, at } = sent;
  const atMs = at + CALM_LATENCY_MS - CUT_MS / 2;
  return { plan: [{ kind: 'cut', from, to, atMs, forMs: CUT_MS }], shape: shapeOfEffect(sent) };
}

/** A commit needs no point of its own: its client sends the statement, and its database sends the answer. */
function crashesOf(trace: Trace, process: string): FaultPoint[] {
  const effects = trace.events.filter((each) => each.process === process && EFFECTS.has(each.kind));
  return crashPoints(trace, process, 0).map(({ afterEffect, nthCrash, loss }) => {
    const crash = { kind: 'crash-mid-step', process, afterEffect, downMs: 1 } as const;
    const losesData = loss === 'unflushed' || loss === 'torn-tail';
    return {
      plan: losesData ? [crash, { kind: 'disk-loss', process, crash: nthCrash, loss }] : [crash],
      shape: `${loss} ${shapeOfEffect(effects[afterEffect - 1] as TraceEvent)}`,
    };
  });
}

function shapeOfEffect(effect: TraceEvent): string {
  if (effect.kind === 'send') return `${effect.from} ${effect.to} ${shapeOf(effect.message)}`;
  return `${effect.process} ${effect.kind} ${'key' in effect ? shapeOf(effect.key) : ''}`;
}

/** A cut lasts from just before a message would arrive until just after. */
const CUT_MS = 2;
