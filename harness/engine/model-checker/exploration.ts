// The input of the model checker (explore.ts): a small system, the calls and faults that may happen in it, and a
// monitor that judges its runs. In the types, `P` is the class of the processes, and `Seen` the monitor's state.
import type { DiskLoss } from '../simulator/disk.ts';
import type { Maker } from '../simulator/host.ts';
import type { Process, ProcessId } from '../simulator/process.ts';
import type { Trace, TraceEvent } from '../simulator/trace.ts';

/** A model: a small system whose every order of events is checked, within its budgets. */
export interface Exploration<
  P extends Process<never> = Process<never>,
  Seen = unknown,
  Kind extends UntimedEvent['kind'] = UntimedEvent['kind'],
> extends Budgets {
  /** Tells a reader how this system differs from the check's first one: `Here, there are two servers.` */
  readonly about?: string;
  /** The system as an older release had it, if a stored route with these steps needs that, such as for its calls' values. */
  readonly formerFor?: (path: readonly string[]) => Exploration<P, Seen, Kind> | undefined;
  /** The processes of the cluster, which may be of different classes. */
  readonly processes: Readonly<Record<ProcessId, Maker<P> | Maker<Process<never>>>>;
  /** Processes outside the cluster, as in a simulation. */
  readonly clients?: Exploration<P>['processes'];
  readonly calls?: Readonly<Record<ProcessId, readonly Call<P>[]>>;
  /** Stops after this many states, those nearest to the start, once it's deep enough. Default: 500,000. */
  readonly firstStates?: number;
  /**
   * The length of the runs that must all be tried, even beyond `firstStates`. Code that keeps more data than our
   * implementation has more states, so its first states cover only shorter runs. Take the number of steps that the deepest
   * known mistake needs. Default: 0 if `firstStates` is given. With neither, only a search that ends by itself is a
   * pass.
   */
  readonly deepEnough?: number;
  /** The processes that may crash. Default: all. */
  readonly mayCrash?: readonly ProcessId[];
  /** The data that a crash may take from a disk. Default: nothing, or all that isn't flushed. */
  readonly losses?: readonly DiskLoss[];
  /** The timers that run out without using up `timeouts`. Default: none. */
  readonly freeTimers?: TimerFilter;
  /**
   * For a system whose code may leave work to short timers. If it sets any that `isDeferred`, a guarantee searches the
   * system a second time with those as its `freeTimers`, so that a message, a timeout or a crash can come first.
   */
  readonly deferredWork?: {
    readonly isDeferred: TimerFilter;
    /** The processes for the second search, if those of the first one do their deferred work at once. */
    readonly processes?: Exploration<P>['processes'];
  };
  readonly watch?: StateMonitor<Seen, Kind>;
}

/** Picks timers by their name, and by the time that they were set to. */
export type TimerFilter = (timer: string, ms: number) => boolean;

/** The number of faults and timeouts in one run. Default: 0. */
export interface Budgets {
  /**
   * Messages that are lost. This matters to a monitor that has an `end`, or looks at losses. For any other, a lost
   * message is one that arrives too late, and that is tried anyway.
   */
  readonly loses?: number;
  /** Messages that arrive twice. `Infinity`: every message can arrive again and again. */
  readonly copies?: number;
  /** Crashes with a restart, also in the middle of a handler. Unflushed data may be lost. */
  readonly crashes?: number;
  /** Timers that run out. */
  readonly timeouts?: number;
}

/** Something that a process does by itself at any moment, such as a client's request. */
export interface Call<P> {
  readonly label: string;
  readonly act: (process: P) => void;
  /** Lets the call happen any number of times. Default: it happens once, after the calls that are listed before it. */
  readonly again?: boolean;
}

type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;

/** An event, as in a trace. It has no time and no index during the search, only when a counterexample is replayed. */
export type UntimedEvent = Without<TraceEvent, 'index' | 'at' | 'cause' | 'nth'> &
  Partial<Pick<TraceEvent, 'index' | 'at'>>;

/** A monitor: checks invariants as a fold over a run's events. It keeps plain data, Map and Set. */
export interface StateMonitor<Seen, Kind extends UntimedEvent['kind'] = UntimedEvent['kind']> {
  /** The kinds of events that it looks at. Fewer are faster. Default: all. */
  readonly kinds?: readonly Kind[];
  /** The monitor's state before the first event. */
  readonly start: Seen;
  /**
   * Returns its state after one more event, or throws if the event breaks the property. It must not change its
   * arguments. The less it remembers, the fewer states there are. `at`, `index` and `trace` are undefined during the
   * search, and only given when a counterexample is told.
   */
  readonly next: (seen: Seen, event: Extract<UntimedEvent, { kind: Kind }>, trace?: Trace) => Seen;
  /**
   * Liveness: throws if a run must not end like this, in a deadlock (within the budgets) or a livelock. So code can't
   * pass by doing nothing.
   */
  readonly end?: (seen: Seen) => void;
  /**
   * Throws if the processes' fields are in a forbidden state. It's slower than `next`, and depends on how they're
   * written.
   */
  readonly state?: (
    processes: Readonly<Record<ProcessId, Process>>,
    moment: MonitoredMoment,
  ) => void;
}

/**
 * Why a monitor's `state` is called. `any` is for every state. A monitor with an `end` is also asked about states
 * without a running timer: with `last` if nothing can follow, and with `goal` in the search for a livelock, in which no
 * run gets to a state that may be the last.
 */
export type MonitoredMoment = 'any' | 'last' | 'goal';
