import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { serialize } from 'node:v8';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { NothingToJudge } from '../../engine/guarantee/nothing-to-judge.ts';
import { Runaway } from '../../engine/simulator/runaway.ts';
import { warnings } from '../test-lifecycle.ts';
import type { KeeperOrder, KeeperReport } from './real/keeper.ts';
import type { Actions, ThreadReply, ThreadData } from './real/thread.ts';
import { unsimulatedIn } from './sql.ts';

/**
 * The simulator's synchronous handle on a real PostgreSQL database. A worker thread (real/thread.ts) has the sockets,
 * and the simulator's thread blocks until the worker answers. So to the simulator, a statement is a computation that
 * takes no time, and an invariant can read rows without `await`. A child process, the keeper (real/keeper.ts), creates
 * the database and removes it in the end.
 */
export class Database {
  readonly url: string;
  readonly #keeper: ChildProcess;
  readonly #thread: Worker;
  readonly #channel = new MessageChannel();
  readonly #hasReplied = new Int32Array(new SharedArrayBuffer(4));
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
  #version = 0;
  /** Set once the database is stopped or has hung. Each later action fails with this sentence. */
  #whyGone: string | undefined;

  /**
   * Creates a scratch database on the server at `url`, or else on a throwaway server. `driver` is the path of `pg`.
   * @throws Error with one sentence, if there's no server
   */
  static async create(driver: string, url: string | undefined): Promise<Database> {
    // Detached, so that Ctrl-C doesn't end it before it has cleaned up.
    const keeper = spawn(process.execPath, [beside('keeper')], {
      detached: true,
      windowsHide: true,
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      env: { ...process.env, NODE_OPTIONS: '' },
    });
    keeper.send({ driver, url } satisfies KeeperOrder);
    const report = await new Promise<KeeperReport>((resolve, reject) => {
      keeper.on('message', resolve).on('error', reject);
      keeper.on('disconnect', () => resolve({ error: 'The start of PostgreSQL was interrupted.' }));
    });
    if ('error' in report) throw new Error(report.error);
    keeper.unref();
    keeper.channel?.unref();
    const database = new Database(keeper, { driver, ...report });
    await once(database.#thread, 'message');
    database.#thread.unref();
    return database;
  }

  private constructor(keeper: ChildProcess, data: Omit<ThreadData, 'port' | 'hasReplied'>) {
    this.url = data.url;
    this.#keeper = keeper;
    const port = this.#channel.port2;
    this.#thread = new Worker(beside('thread'), {
      workerData: { ...data, port, hasReplied: this.#hasReplied } satisfies ThreadData,
      transferList: [port],
      execArgv: [],
    });
  }

  /**
   * Runs one of the worker thread's actions, and blocks until it has the result.
   * @throws Runaway if the action fails. An error that a process's statement gets is an answer, and no failure.
   */
  ask<Name extends keyof Actions>(
    name: Name,
    ...args: Parameters<Actions[Name]>
  ): Awaited<ReturnType<Actions[Name]>> {
    if (this.#whyGone === undefined) {
      Atomics.store(this.#hasReplied, 0, 0);
      this.#channel.port1.postMessage([name, args]);
    }
    // A wake-up may still be meant for the last reply.
    while (this.#whyGone === undefined && Atomics.load(this.#hasReplied, 0) === 0)
      if (Atomics.wait(this.#hasReplied, 0, 0, PATIENCE_MS) === 'timed-out')
        this.#whyGone = `PostgreSQL hasn't answered for ${PATIENCE_MS / 1_000} s. Look for a statement that never ends.`;
    if (this.#whyGone !== undefined) throw new Runaway(this.#whyGone, 'nowhere');
    const reply = receiveMessageOnPort(this.#channel.port1)?.message as ThreadReply;
    if ('error' in reply) throw new Runaway(reply.error);
    if (reply.version !== this.#version) this.#rows.clear();
    if (name !== 'rows') for (const key of this.#fleetingKeys.splice(0)) this.#rows.delete(key);
    this.#version = reply.version;
    return reply.value as never;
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
    this.#whyGone = 'This database has been stopped. Make another with postgres().';
    await this.#thread.terminate();
    if (!this.#keeper.connected) return;
    this.#keeper.ref();
    this.#keeper.disconnect();
    await once(this.#keeper, 'exit');
  }
}

/** Warns that the test uses this feature of PostgreSQL, which isn't simulated. It does nothing for undefined. */
export function warnOf(unsimulated: string | undefined): void {
  if (unsimulated !== undefined)
    warnings.add(
      `Warning: PostgreSQL's ${unsimulated} isn't simulated, so a run may differ from a real one, or not replay.`,
    );
}

/** The build puts the programs of `real/` next to the library's bundle. */
function beside(name: 'keeper' | 'thread'): string {
  return fileURLToPath(new URL(`postgres-${name}.js`, import.meta.url));
}

/** How long to wait for the worker thread, in real time. The limit only serves to report a server that hangs. */
const PATIENCE_MS = 120_000;
