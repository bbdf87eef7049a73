import type { SimulationOptions } from '../../simulator/event-loop.ts';
import type { Process, ProcessId } from '../../simulator/process.ts';
import type { TraceKind } from '../../simulator/trace.ts';
import type { ShowDisk } from '../invariants.ts';
import type { Row, Schedule } from '../schedule.ts';
import type { Fact, Rule, Typed } from './history.ts';
import type { Run } from './run.ts';
import type { Verb } from './verbs.ts';

export type ClusterOptions = SimulationOptions<Process<never>>;

/** All that an exercise says about its protocol. `M` are its messages, `S` its state, and `C` the context of a run. */
export interface ProtocolDefinition<
  M extends Typed,
  Name extends string,
  S = unknown,
  C = unknown,
> {
  // ── Who runs ───────────────────────────────────────────────────────────────────────────────────

  /**
   * The processes of a run. A table's size is the number of its columns, and a generated schedule has no columns. Rows
   * such as `logs` can say how a run begins.
   */
  readonly cluster: (
    size: number,
    rows: readonly Row[],
    columns: readonly string[],
  ) => ClusterOptions;
  /** The sizes of the cluster in generated schedules. */
  readonly sizes: readonly number[];
  /** One message of each type, with the fields that it must have. */
  readonly messages: readonly M[];
  /** Comes before the first row, for example to release the links of clients. */
  readonly setUp?: (run: Run<M, S, C>) => void;
  /** The timers that only run out when a verb lets them. Default: all that are longer than `GRACE_MS`. */
  readonly scriptedTimers?: readonly string[];

  // ── What must hold ─────────────────────────────────────────────────────────────────────────────

  /** The kinds of trace entries that become facts. Fewer are faster. Default: all. */
  readonly observes?: readonly TraceKind[];
  /** Variables that follow from the facts, such as the log on each disk. */
  readonly state?: {
    readonly initial: (members: readonly ProcessId[]) => S;
    readonly next: (state: S, fact: Fact<M>) => S;
  };
  /** Safety: may this fact happen, after this history? */
  readonly invariants: Readonly<Record<Name, Rule<M, S>>>;
  /** Words the disk that a process found at a restart, or returns undefined to leave it out. Default: all its keys. */
  readonly showDisk?: ShowDisk;
  /**
   * What the brief forbids, although it's not unsafe by itself. Code that breaks such a rule isn't called unsafe. A rule
   * only judges schedules, unless `invariants` lists it, too.
   */
  readonly rules?: readonly Rule<M, S>[];
  /** Progress: what does its process still owe, because of this fact? */
  readonly obligations: readonly Rule<M, S>[];
  /** Lets a monitor of `exercises/shared/` judge, too, whenever the run settles. Keep the monitor in the context. */
  readonly onSettle?: (run: Run<M, S, C>) => void;

  // ── What rows mean ─────────────────────────────────────────────────────────────────────────────

  /** A list from `verbsFor`. */
  readonly verbs: readonly Verb<Run<M, S, C>>[];
  /** Makes `run.context`, which keeps from row to row what no fact shows. */
  readonly context?: (run: Run<M, S>, rows: readonly Row[]) => C;
  /** Names for generated rows, which can't know who will be `leader`. */
  readonly roles?: Readonly<Record<string, (run: Run<M, S, C>) => ProcessId>>;
  /** The schedules that `schedule` makes of a table, such as one with the roles swapped. */
  readonly variants?: (table: Schedule) => readonly (readonly Row[])[];
  /** Whether the attempt has taken another way that's allowed. Then an impossible row just ends a table. */
  readonly isExcused?: (run: Run<M, S, C>) => boolean;
}
