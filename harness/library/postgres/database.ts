import { serialize } from 'node:v8';
import { NothingToJudge } from '../../engine/checks/nothing-to-judge.ts';
import { showDate } from '../stand-ins/start-date.ts';
import { BlockingThread, PATIENCE_S } from '../blocking-thread.ts';
import { type Keeper, startKeeper } from '../keeper.ts';
import { warnings } from '../warnings.ts';
import type { KeeperOrder, KeeperReport } from './real/keeper.ts';
import type { Actions, ThreadData } from './real/thread.ts';
import { unsimulatedIn } from './sql.ts';

/**
 * The simulator's synchronous handle on a real PostgreSQL database. Each action runs in a worker thread (real/thread.ts),
 * so an invariant can read rows without `await`. A keeper (real/keeper.ts) creates the database, and removes it in the end.
 */
export class Database {
  readonly url: string;
  /** The date at which the clock stood while the schema and the seed ran. */
  seededAtMs = NaN;
  /** Finds that date, as the server writes it in any time zone. */
  seedTime = /$^/;
  readonly #keeper: Keeper<KeeperReport>;
  readonly #thread: BlockingThread<Actions>;
  /**
   * The cached results of `rows`, because invariants ask after every step, but few steps commit anything. A result that
   * depends on the clock is only valid at `onlyAtMs`.
   */
  readonly #rows = new Map<
    string,
    { rows: readonly object[] | 'locked'; onlyAtMs: number | undefined }
  >();
  /** The keys of cached results about locks and other server state, which any statement may change. */
  readonly #fleetingKeys: string[] = [];

  /**
   * Creates a scratch database on the server at `url`, or else on a throwaway server. `driver` is the path of `pg`.
   * @throws Error with one sentence, if there's no server
   */
  static async create(driver: string, url: string | undefined): Promise<Database> {
    const order: KeeperOrder = { driver, url };
    const database = new Database(
      await startKeeper('postgres-keeper', 'PostgreSQL', order),
      driver,
    );
    await database.#thread.ready();
    return database;
  }

  private constructor(keeper: Keeper<KeeperReport>, driver: string) {
    this.url = keeper.report.url;
    this.#keeper = keeper;
    this.#thread = new BlockingThread(
      'postgres-thread',
      { driver, ...keeper.report } satisfies ThreadData,
      `PostgreSQL hasn't answered for ${PATIENCE_S} s. Look for a statement that never ends.`,
    );
  }

  /** Replaces the server's clock and its sources of chance. Until runs begin, the clock stands at `ms`. */
  installStandIns(ms: number): void {
    this.ask('installStandIns', ms);
    this.seededAtMs = ms;
    const days = [-1, 0, 1].map((nth) => showDate(ms + nth * 86_400_000).slice(0, 10));
    const seconds = showDate(ms)
      .slice(17)
      .replace(/(\.000|0*)Z/, '');
    this.seedTime = new RegExp(String.raw`(${days.join('|')}) \d\d:\d\d:${seconds}(?![.\d])`);
  }

  /**
   * Runs one of the worker thread's actions, and blocks until it has the result.
   * @throws Runaway if the action fails. An error that a process's statement gets is an answer, and no failure.
   */
  ask<Name extends keyof Actions>(
    name: Name,
    ...args: Parameters<Actions[Name]>
  ): Awaited<ReturnType<Actions[Name]>> {
    const { version } = this.#thread;
    const value = this.#thread.ask(name, ...args);
    if (this.#thread.version !== version) this.#rows.clear();
    if (name !== 'rows') for (const key of this.#fleetingKeys.splice(0)) this.#rows.delete(key);
    return value;
  }

  /**
   * The committed rows that an invariant's query finds at the virtual time `nowMs`, from the cache if possible.
   * @throws NothingToJudge while a transaction has locked one of its tables against readers
   */
  rows(sql: string, parameters: readonly unknown[], nowMs: number): object[] {
    const key = parameters.length > 0 ? sql + serialize(parameters).toString('latin1') : sql;
    let found = this.#rows.get(key);
    if (found === undefined || (found.onlyAtMs ?? nowMs) !== nowMs) {
      warnOf(
        unsimulatedIn(
          sql,
          parameters.filter((each) => typeof each === 'string'),
        ),
      );
      const { rows, readsClock, readsServerState } = this.ask('rows', sql, parameters, nowMs);
      if (readsServerState || rows === 'locked') this.#fleetingKeys.push(key);
      found = { rows, onlyAtMs: readsClock ? nowMs : undefined };
      this.#rows.set(key, found);
    }
    if (found.rows === 'locked')
      throw new NothingToJudge(
        "rows() can't read a table that a transaction has locked. Look for one that never commits.",
        { mayHideViolation: true },
      );
    return found.rows.map((row) => ({ ...row }));
  }

  async stop(): Promise<void> {
    await this.#thread.stop('This database has been stopped. Make another with postgres().');
    await this.#keeper.stop();
  }
}

/** Warns that the test uses this feature of PostgreSQL, which isn't simulated. It does nothing for undefined. */
export function warnOf(unsimulated: string | undefined): void {
  if (unsimulated !== undefined)
    warnings.add(
      `Warning: PostgreSQL's ${unsimulated} isn't simulated, so a run may differ from a real one, or not replay.`,
    );
}
