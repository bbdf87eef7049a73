import type { SimulationOptions } from '../simulator/event-loop.ts';
import type { Machine } from '../simulator/machine.ts';
import type { Process } from '../simulator/process.ts';
import { Simulation } from '../simulator/simulation.ts';
import type { Timer } from '../simulator/timers.ts';

/**
 * A world in which no message arrives and no timer runs out until a script says so. A message is the index of its send.
 * Clocks are right, and a timer is late but never early. So a lease that reads the clock stays safe.
 */
export class Steered extends Simulation {
  /** All messages from one process to another, oldest first. */
  readonly sent: readonly number[] = this.network.divert();
  readonly machines: readonly Machine[] = this.ids.map((id) => this.machine(id));

  constructor(options: SimulationOptions<Process<never>>) {
    super({ maxEvents: MAX_EVENTS, ...options });
    for (const { contents } of this.machines) contents.freezes = false;
  }

  /** Delivers the messages that processes have sent to themselves. */
  settle(): void {
    do this.checkFlood();
    while (this.step(this.nowMs));
  }

  /** Delivers a message, maybe once more. */
  arrive(sent: number): void {
    this.arriveNow(sent);
  }

  arrivalMs(sent: number): number {
    return this.network.arrival(0, sent);
  }

  /** The timer that's due first, among those that were set for less than `belowMs`, and from an entry of the trace on. */
  nextTimer(machine: Machine, belowMs = Infinity, since = 0): Timer | undefined {
    let next: Timer | undefined;
    for (const timer of machine.timers.all()) {
      if (timer.setBy < since || this.trace.numberAt(timer.setBy) >= belowMs) continue;
      if (next === undefined || this.dueMs(timer) < this.dueMs(next)) next = timer;
    }
    return next;
  }

  dueMs({ setBy }: Timer): number {
    return this.trace.timeAt(setBy) + this.trace.numberAt(setBy);
  }

  /** Lets a timer run out, and first lets time pass until `atMs`. */
  waitFor(timer: Timer, atMs = this.dueMs(timer)): void {
    this.advanceTo(atMs);
    this.runOut(this.machines[this.trace.whereAt(timer.setBy)] as Machine, timer);
  }
}

/** A run may last minutes of virtual time. `checkFlood` ends a flood much sooner. */
const MAX_EVENTS = 150_000;
