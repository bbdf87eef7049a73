// These types are published, so they import nothing: a project needn't have fast-check.

/** `fuzz` searches in five phases. The first five options set their sizes, in the order in which they run. */
export interface FuzzOptions {
  /** The number of plain runs, whose calls and faults all come early. Default: 1,000. */
  readonly runs?: number;
  /** The number of storms: runs with races, and with long and repeated faults throughout. Default: as many as `runs`. */
  readonly storms?: number;
  /**
   * The number of storms that test recovery. They hold calls back until a fault has just ended, or has provoked a kind
   * of step that seldom happens, such as an election. Default: as many as `storms`. With 0, the later phases are off by
   * default, too.
   */
  readonly aimedStorms?: number;
  /**
   * The number of storms in which each broadcast only reaches a bare majority of the replicas. Default: as many as
   * `storms`, if three of `processes` have one class, and messages may be lost or delayed.
   */
  readonly quorumStorms?: number;
  /**
   * The limit for systematic runs, which repeat small workloads with each message lost in turn, and with each possible
   * crash. Default: as many as `runs`, up to 250. It's 0 with `runs: 1`, or if you set a kind of storm to 0.
   */
  readonly singleFaults?: number;
  /** Another seed gives other runs. Default: always the same one. */
  readonly seed?: number;
  /** The virtual time of a plain run, and of the recovery after a storm's last fault. Default: 6,000. */
  readonly durationMs?: number;
  /** The longest outage that the code has to survive. Default: two minutes, or four times its longest timer. */
  readonly maxFaultMs?: number;
  /** Plays only this run: the `run` of an earlier failure's error. */
  readonly replay?: KeptRun;
}

/** A run of `fuzz` that was saved as JSON, to be replayed. */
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
