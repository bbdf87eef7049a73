// These types are published, so they import nothing: a project needn't have fast-check.

export interface FuzzOptions {
  /** The number of runs. A smaller budget plays the first runs of a larger one. Default: 3,000. It's 800 with PostgreSQL or Redis, and otherwise 8,000 for a replicated system. */
  readonly budget?: number;
  /** Another seed gives other runs. Default: always the same one. */
  readonly seed?: number;
  /** The virtual time of a plain run, and of the recovery after a storm's last fault. Default: 6,000. */
  readonly durationMs?: number;
  /** The longest outage that the code has to survive. Default: two minutes, or four times its longest timer. */
  readonly maxFaultMs?: number;
  /** Plays only this run: the `run` of an earlier failure's error. */
  readonly replay?: KeptRun;

  // Exact counts, in place of a budget. "Exact counts" in docs/library/reference.md has their defaults.
  /** The number of plain runs, and by default of each kind of storm. Prefer `budget`. */
  readonly runs?: number;
  /** The number of storms. Prefer `budget`. */
  readonly storms?: number;
  /** The number of aimed storms. Prefer `budget`. */
  readonly aimedStorms?: number;
  /** The number of quorum storms. Prefer `budget`. */
  readonly quorumStorms?: number;
  /** The most single faults. Prefer `budget`. */
  readonly singleFaults?: number;
}

/** A run of `fuzz` that was saved as JSON, to be replayed. */
export interface KeptRun {
  readonly seed: number;
  /** The kind of run, such as 'storm'. A run that was kept before version 0.11.0 lacks it. */
  readonly tactic?: string;
  /** Whether it has faults throughout, or waits for long timeouts as such a run does. */
  readonly isStorm: boolean;
  readonly durationMs: number;
  /** When the run begins, in ISO format. Only a run that was found at a mocked date has it. */
  readonly date?: string;
  /** Without it, each HTTP response is one message that arrives whole or not at all, as up to version 0.3.0. */
  readonly splitsResponses?: boolean;
  /** Without it, PostgreSQL has whole milliseconds, and a write outside a transaction is one step, as up to version 0.5.0. */
  readonly preciseSql?: boolean;
  /** With it, a database that's down refuses logins with the error 57P03 for most of that time. */
  readonly startsUpSlowly?: boolean;
  /** With it, the processes may change the schema, so a statement with an unknown name is no mistake in itself. */
  readonly changesSchema?: boolean;
  /** Without it, even a short partition breaks a connection, as up to version 0.11.0. */
  readonly retransmits?: boolean;
  /** Without it, `fetch` opens a connection for each request, as up to version 0.11.0. */
  readonly reusesConnections?: boolean;
  /** With it, the seed splits and joins a connection's chunks. A run only has it if its failure depends on that. */
  readonly variesChunks?: boolean;
  /** Without it, Redis's `SCAN` and its relatives return everything at once, as up to version 0.11.0. */
  readonly pagesScans?: boolean;
  /** Before version 0.11.0, this marked the first run of a search, which lasts until each timer has run out. */
  readonly awaitsTimers?: boolean;
  /** A steered run has these, in place of calls and faults. */
  readonly turns?: readonly object[];
  readonly calls: readonly object[];
  readonly faults: readonly object[];
}
