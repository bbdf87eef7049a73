// These types are published, so they import nothing: a project needn't have fast-check.

export interface FuzzOptions {
  /** The number of plain runs, whose calls and faults all come early. Default: 1,000. */
  readonly runs?: number;
  /** After those, so many runs with races, and with long and repeated faults throughout. Default: as many as `runs`. */
  readonly storms?: number;
  /**
   * After those, so many storms whose calls wait for the end of a fault or for a rare step. Default: as many as `storms`.
   * With 0, the search is that of version 0.1.0.
   */
  readonly aimedStorms?: number;
  /**
   * After those, so many storms in which each broadcast only reaches a bare majority of the replicas. Default: as many as
   * `storms`, if three of `processes` have one class, and messages may be lost or delayed.
   */
  readonly quorumStorms?: number;
  /**
   * At last, small workloads are played again with each of their messages lost, and with each possible crash: at most so
   * many runs. Default: as many as `runs`, up to 250. It's 0 with `runs: 1`, or if you set a kind of storm to 0.
   */
  readonly singleFaults?: number;
  /** Another seed gives other runs. Default: always the same one. */
  readonly seed?: number;
  /** The virtual time of a plain run, and of the calm after a storm. Default: 6,000. */
  readonly durationMs?: number;
  /** The longest outage that the code has to survive. Default: two minutes, or four times its longest timer. */
  readonly maxFaultMs?: number;
  /** Plays only this run: the `run` of an earlier failure's error. */
  readonly replay?: KeptRun;
}

/** A run of `fuzz`, as JSON can store it. */
export interface KeptRun {
  readonly seed: number;
  readonly isStorm: boolean;
  readonly durationMs: number;
  /** Without it, each HTTP response is one message that arrives whole or not at all, as up to version 0.3.0. */
  readonly splitsResponses?: boolean;
  /** Without it, PostgreSQL has whole milliseconds, and a write outside a transaction is one step, as up to version 0.5.0. */
  readonly preciseSql?: boolean;
  readonly calls: readonly object[];
  readonly faults: readonly object[];
}
