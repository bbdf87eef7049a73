// One run of a handler in a real process, and all that the handler asks for. Nothing is carried out before it returns.
import type { ProcessId } from '../../../engine/simulator/process.ts';
import { machineMs, type NodeEvent } from '../node-event.ts';

/** An event that may leave out its process, its time and its cause. Those of its step fill them in. */
export type StepEvent = Partial<NodeEvent> & Pick<NodeEvent, 'kind'>;

export class LiveStep {
  /** The key of the step's first event, which is the cause of its other events. */
  readonly key: string;
  /** When it began, on the monotonic clock that orders the events of all processes. */
  readonly atMs = machineMs();
  /** When it began, on the wall clock that the attendee's code reads. */
  readonly wallClockMs = Date.now();
  readonly events: NodeEvent[] = [];
  /** Effects that no other process can see: timers, and messages to itself. They happen when the handler returns. */
  readonly localEffects: (() => void)[] = [];
  /** Effects that others can see: messages, and replies to clients. The `Reporter` says when they happen. */
  readonly outputs: (() => void)[] = [];
  readonly #process: ProcessId;

  /** `trigger` is why the handler runs, such as a delivery or a timeout. */
  constructor(process: ProcessId, key: string, trigger: StepEvent) {
    this.#process = process;
    this.key = key;
    this.record({ ...trigger, key });
  }

  record(event: StepEvent): void {
    this.events.push({ process: this.#process, at: this.atMs, cause: this.key, ...event });
  }
}
