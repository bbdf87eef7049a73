// What an exercise passes to `new Protocol(…)` (protocol.ts): its processes, what must hold for them, and the language
// of its schedules. A schedule is a list of rows such as `p1 prepares`, either drawn by hand as a table (see verbs.ts)
// or generated at random. Playing it makes a `Run`, whose events become facts, such as "a1 sent a promise"
// (history.ts). The invariants, rules and obligations judge each fact. For a complete example, see
// exercises/05-single-value-paxos/checks/protocols.ts.
import type { SimulationOptions } from '../../../engine/simulator/event-loop.ts';
import type { Process, ProcessId } from '../../../engine/simulator/process.ts';
import type { TraceKind } from '../../../engine/simulator/trace.ts';
import type { ShowDisk } from '../invariants.ts';
import type { Row, Schedule } from '../schedule.ts';
import type { MessageCauses, Fact, Rule, Typed } from './history.ts';
import type { Run } from './run.ts';
import type { Verb } from './verbs.ts';

export type ClusterOptions = SimulationOptions<Process<never>>;

/**
 * All that an exercise says about its protocol. `M` is the union of its messages, `Name` that of its invariants' names,
 * `S` the type of its `state`, and `C` the type of its `context`.
 */
export interface ProtocolDefinition<
  M extends Typed,
  Name extends string,
  S = unknown,
  C = unknown,
> {
  // ── Who runs ───────────────────────────────────────────────────────────────────────────────────

  /**
   * Returns the processes for one run. For a table, `size` is the number of its `columns`. A generated schedule has no
   * columns, and takes its size from `sizes`. The `rows` are passed because some describe how the run begins, such as a
   * row that gives the servers their initial logs.
   */
  readonly cluster: (
    size: number,
    rows: readonly Row[],
    columns: readonly string[],
  ) => ClusterOptions;
  /** The cluster sizes with which generated schedules are played. */
  readonly sizes: readonly number[];
  /** One example message of each type, with the fields that such a message must have. */
  readonly messages: readonly M[];
  /**
   * Runs before the first row. All messages are held back at first, so this may release the links of clients, for
   * example.
   */
  readonly setUp?: (run: Run<M, S, C>) => void;
  /**
   * The names of the timers that only run out when a row lets them, such as an election timeout. Other timers run out
   * as time passes. Default: all timers that are longer than `GRACE_MS` (run.ts) are scripted.
   */
  readonly scriptedTimers?: readonly string[];

  // ── What must hold ─────────────────────────────────────────────────────────────────────────────

  /** The kinds of trace entries that become facts, such as `send`. Fewer kinds make runs faster. Default: all. */
  readonly observes?: readonly TraceKind[];
  /**
   * A summary of the facts so far for the invariants to read, such as the log on each disk. `initial` makes it from the
   * names of the cluster's processes, and `next` returns it after one more fact.
   */
  readonly state?: {
    readonly initial: (members: readonly ProcessId[]) => S;
    readonly next: (state: S, fact: Fact<M>) => S;
  };
  /**
   * The safety properties, by name. Each gets a fact and the history before it, and returns a sentence if that's
   * unsafe.
   */
  readonly invariants: Readonly<Record<Name, Rule<M, S>>>;
  /**
   * Describes, for a failure's message, the disk that a process found at a restart. It returns undefined to leave the
   * disk out. Default: all keys are shown.
   */
  readonly showDisk?: ShowDisk;
  /**
   * What the lesson forbids, although it's not unsafe by itself. Code that breaks such a rule fails, but isn't called
   * unsafe. A rule only judges schedules. List it in `invariants`, too, to have it judge model checking and other runs.
   */
  readonly rules?: readonly Rule<M, S>[];
  /**
   * The progress properties. Each gets a fact, and returns a sentence for as long as the fact's process still owes
   * something because of it, such as a reply. The check fails if that lasts for `GRACE_MS`, unless the process crashes.
   */
  readonly obligations: readonly Rule<M, S>[];
  /**
   * Called whenever the run settles, which it does between rows. It lets a monitor of `exercises/shared/` judge the
   * run, too. Keep that monitor in the `context`.
   */
  readonly onSettle?: (run: Run<M, S, C>) => void;

  // ── What rows mean ─────────────────────────────────────────────────────────────────────────────

  /** The kinds of rows that schedules may have, besides those of common-verbs.ts. Declare them with `verbsFor`. */
  readonly verbs: readonly Verb<Run<M, S, C>>[];
  /**
   * For each type of message that a stub peer sends in reaction to something: whether that has happened in this run. A
   * row in which a stub peer would send a message without its cause is skipped, as after a crash that kept a request from
   * going out. A table then ends without a verdict at the first row that no longer fits.
   */
  readonly causes?: MessageCauses<M, S>;
  /**
   * The lesson's names for the values x, y and z, such as pizza. Generated schedules use them, and so does each table that
   * mentions one. Add them to the vocabulary of `verbsFor` as `value`.
   */
  readonly valueNames?: readonly string[];
  /** Makes `run.context`, in which verbs can keep data from row to row that the facts don't show. */
  readonly context?: (run: Run<M, S>, rows: readonly Row[]) => C;
  /**
   * Names such as `leader` that a row may use in place of a process. Each function finds the process that has the role
   * when the row is played, which a generator can't know in advance.
   */
  readonly roles?: Readonly<Record<string, (run: Run<M, S, C>) => ProcessId>>;
  /**
   * The versions of a table that `Protocol.schedule` plays, such as one with the roles swapped. Default: only the
   * table.
   */
  readonly variants?: (table: Schedule) => readonly (readonly Row[])[];
  /**
   * Asked when a table's row can't happen. It returns true if the attempt has departed from the table in a way that the
   * lesson allows. The table then ends there, instead of failing.
   */
  readonly isExcused?: (run: Run<M, S, C>) => boolean;
}
