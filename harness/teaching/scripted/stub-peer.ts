import { Process, type ProcessId } from '../../engine/simulator/process.ts';
import type { Simulation } from '../../engine/simulator/simulation.ts';

/** A stub peer: sends what the script tells it to, and ignores all messages. */
export class StubPeer<Message = unknown> extends Process<Message> {
  receive(): void {}

  say(to: ProcessId, message: Message): void {
    this.send(to, message);
  }
}

/** Makes a stub peer send a message. It arrives when the world runs. A protocol's run first checks its `causes`. */
export function says<P extends Process<never>>(
  world: Simulation<P> & { requireCause?(from: ProcessId, to: ProcessId, message: never): void },
  from: ProcessId,
  to: ProcessId,
  message: { readonly type: string; readonly [field: string]: unknown },
): void {
  world.requireCause?.(from, to, message as never);
  world.call(from, `sends ${message.type}`, (process) => {
    if (process instanceof StubPeer) process.say(to, message);
  });
}
