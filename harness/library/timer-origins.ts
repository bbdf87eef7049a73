import { packageIn } from '../engine/simulator/stack.ts';
import type { Trace, TraceEvent } from '../engine/simulator/trace.ts';
import { captureCallSite } from './outside.ts';

/**
 * Finds out which package has set a timer, because a counterexample has to say whether a retry is a package's or the
 * user's own. That takes a stack for each timer, so it's only done for the run that's reported.
 */
export class TimerOrigins {
  /** By a timer's process and length. A timer that no package has set, or that several have, has the empty name. */
  readonly #packages = new Map<string, string>();

  /** The callback for `settings.onTimer`. */
  readonly onTimer = (process: string, ms: number): void => {
    const key = `${process} ${ms}`;
    // The empty name is final, and a poller may set its timer thousands of times.
    if (this.#packages.get(key) === '') return;
    const name = packageIn(captureCallSite().stack)?.name ?? '';
    this.#packages.set(key, (this.#packages.get(key) ?? name) === name ? name : '');
  };

  /** Makes `ownerOfTimer` work for this trace. */
  attachTo(trace: Trace): void {
    byTrace.set(trace, this.#packages);
  }
}

const byTrace = new WeakMap<Trace, ReadonlyMap<string, string>>();

/** Words such as ` of got` for an event that sets a timer, or in which one runs out. They're empty unless a package has set it. */
export function ownerOfTimer(trace: Trace, event: TraceEvent | undefined): string {
  const set = event?.kind === 'timeout' ? trace.events[event.cause ?? -1] : event;
  const name = set?.kind === 'timer-set' && byTrace.get(trace)?.get(`${set.process} ${set.ms}`);
  return name ? ` of ${name}` : '';
}
