// Delivers messages in scripted tests. There, the network holds every message back until the script lets it through, so
// the script decides who hears what, and in which order.
import { type Process, type ProcessId, type Run, says, type Simulation } from '#harness';
import type { MessagePattern } from '../../harness/engine/simulator/message-pattern.ts';
import type { Stamp, Typed } from '../../harness/teaching/scripted/protocol/history.ts';

/** Makes a stub peer send a message, and delivers it at once. For a network that holds back all messages. */
export function tells<P extends Process<never>>(
  world: Simulation<P>,
  from: ProcessId,
  to: ProcessId,
  message: { readonly type: string; readonly [field: string]: unknown },
): void {
  says(world, from, to, message);
  world.deliver(from, to, message).runFor(0);
}

/** Delivers the held messages from some processes to others, and those that they send in the meantime. */
export function flow<P extends Process<never>>(
  world: Simulation<P>,
  from: readonly ProcessId[],
  to: readonly ProcessId[],
  pattern?: MessagePattern,
): void {
  for (const a of from) {
    for (const b of to) while (world.holds(a, b, pattern)) world.deliver(a, b, pattern);
  }
}

/** Messages, by the trace entries of their sending. */
export type Sent = readonly Pick<Stamp, 'index'>[];

/** These messages of `who` arrive. Each answer comes back, except for those to the last message, which are returned. */
export function roundTrip<M extends Typed, S>(
  run: Run<M, S>,
  who: ProcessId,
  requests: Sent,
): Sent {
  let answers: Sent = [];
  for (const request of requests) {
    deliverEach(run, [...answers, request]);
    const sent = run.trace.at(request.index);
    answers = sent.kind === 'send' ? run.waiting(sent.to, who) : [];
  }
  return answers;
}

/** The messages arrive one by one, and the run is judged after each. */
export function deliverEach<M extends Typed, S>(run: Run<M, S>, messages: Sent): void {
  for (const each of messages) {
    run.arrive(each);
    run.settle();
  }
}
