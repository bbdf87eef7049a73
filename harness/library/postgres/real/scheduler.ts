import type { Client } from '../driver.ts';
import { codeOf } from '../sql.ts';
import {
  errorIn,
  type Frame,
  query,
  reportIn,
  type Statement,
  valuesIn,
  withSql,
} from '../wire.ts';
import type { Backend } from './backend.ts';
import { CHANGES_SCHEMA, WRITES } from './snapshot.ts';
import { setClock, TIMEOUTS, withStandIns } from './stand-ins.ts';

/** A statement, with its connection's settings, and the time and the seed that the simulation gives it. */
export interface Job extends Statement {
  readonly settings: string;
  readonly nowMs: number;
  readonly seed: number;
}

/** With 0, a timeout is off. */
type Timeouts = Readonly<Record<'statementMs' | 'lockMs' | 'idleMs', number>>;

export type Outcome = { readonly session: number } & (
  | { readonly answer: readonly Frame[]; readonly idleTimeoutMs: number }
  | { readonly blockers: readonly number[]; readonly timeouts: Timeouts }
);

interface Session {
  readonly index: number;
  readonly backend: Backend;
  /** Its latest statement. */
  job: Job;
  /** Set while the backend works on the statement, or waits for a lock. */
  answer?: Promise<Frame[]> | undefined;
  blockers: readonly number[];
  timeouts: Timeouts;
  /** Whether it has ever named a timeout. Only then are they read again after each statement. */
  setsTimeouts?: boolean;
  beganMs: number;
  hasUncommittedWrites?: boolean;
}

/**
 * Runs statements so that the real server has no choice to make. Each method resolves when every statement has its
 * answer, or waits for a lock according to `pg_blocking_pids`. Nothing is concluded from elapsed time.
 *
 * If one COMMIT woke two backends, they would race. So only one statement waits in the server. Any other that gets
 * blocked is withdrawn, and sent again when its blocker has moved, as if the network had held it up.
 */
export class Scheduler {
  /** The oids of the tables that statements have written to. */
  readonly written = new Set<string>();
  /** Grows whenever the committed rows may have changed. */
  version = 0;
  readonly #admin: Client;
  readonly #connect: (settings: string) => Promise<Backend>;
  /** By their settings. A new backend costs as much as a whole run. */
  readonly #idle = new Map<string, Backend[]>();
  readonly #defaultTimeouts = new Map<string, Timeouts>();
  readonly #sessions = new Map<number, Session>();
  /** In the order of their statements. */
  readonly #blocked = new Set<Session>();
  readonly #outcomes: Outcome[] = [];

  constructor(admin: Client, connect: (settings: string) => Promise<Backend>) {
    this.#admin = admin;
    this.#connect = connect;
  }

  async run(index: number, job: Job): Promise<Outcome[]> {
    const session = this.#sessions.get(index) ?? (await this.#open(index, job));
    session.job = job;
    if (session.backend.status === 'I') session.beganMs = job.nowMs;
    await this.#attempt(session);
    return this.#wakeOthers();
  }

  /** Ends a statement that waits, with this error. */
  async cancel(index: number, error: Frame): Promise<Outcome[]> {
    const session = this.#sessions.get(index) as Session;
    if (session.answer === undefined) this.#send(session, false);
    const answer =
      (await this.#settle(session)) ??
      (await this.#interrupt(session)).map((each) => (each.type === 'E' ? error : each));
    await this.#finish(session, answer);
    return this.#wakeOthers();
  }

  async close(index: number): Promise<Outcome[]> {
    const session = this.#sessions.get(index);
    if (session !== undefined) await this.#release(session);
    return this.#wakeOthers();
  }

  async closeAll(): Promise<void> {
    // These go first, or they would get their locks and commit.
    for (const session of [...this.#blocked].toReversed())
      if (session.answer) await this.#interrupt(session);
    this.#blocked.clear();
    this.#outcomes.length = 0;
    await Promise.all([...this.#sessions.values()].map((session) => this.#release(session)));
  }

  async #open(index: number, job: Job): Promise<Session> {
    const { settings, nowMs } = job;
    const backend = this.#idle.get(settings)?.pop() ?? (await this.#connect(settings));
    const timeouts = this.#defaultTimeouts.get(settings) ?? (await timeoutsOf(backend));
    this.#defaultTimeouts.set(settings, timeouts);
    const session = { index, backend, job, blockers: [], timeouts, beganMs: nowMs };
    this.#sessions.set(index, session);
    return session;
  }

  async #release(session: Session): Promise<void> {
    const { index, backend, job } = session;
    this.#sessions.delete(index);
    if (backend.status !== 'I') await backend.query('rollback');
    await backend.query(FORGET_SESSION);
    this.#idle.set(job.settings, [...(this.#idle.get(job.settings) ?? []), backend]);
    this.#hasMoved(session);
  }

  /** Afterwards, the session's statement has its answer, waits in the server, or has been withdrawn. */
  async #attempt(session: Session): Promise<void> {
    const { backend, job } = session;
    const mayWait =
      ![...this.#blocked].some(({ answer }) => answer) || CANNOT_BE_WITHDRAWN.test(codeOf(job.sql));
    const hasSavepoint = !mayWait && backend.status === 'T';
    this.#send(session, hasSavepoint);
    const answer = await this.#settle(session);
    if (answer !== undefined) {
      // An error has to fail the client's own transaction, which also frees its locks.
      if (hasSavepoint)
        await backend.query(backend.status === 'E' ? `${UNDO}; select 1/0` : 'release kata');
      return this.#finish(session, answer);
    }
    this.#blocked.add(session);
    if (mayWait) return;
    await this.#interrupt(session);
    if (hasSavepoint) await backend.query(UNDO);
    // A statement can't be prepared twice under one name.
    const parse = job.frames.find(({ type }) => type === 'P');
    if (parse)
      await backend.send([{ type: 'C', body: `S${parse.body.split('\0')[0]}\0` }, query('')]);
  }

  #send(session: Session, hasSavepoint: boolean): void {
    const { backend, job, beganMs } = session;
    // Unlike a SELECT, a SET doesn't take the transaction's snapshot.
    const prelude = `${setClock(job.nowMs, beganMs)}; set seed = ${job.seed}`;
    if (backend.status !== 'E')
      backend.query(hasSavepoint ? `${prelude}; savepoint kata` : prelude).catch(() => {});
    session.answer = backend
      .send(job.frames.map((frame) => withSql(frame, withStandIns)))
      .then((frames) => frames.filter((frame) => !this.#takeNotice(session, frame)));
    session.answer.catch(() => {});
  }

  #takeNotice(session: Session, frame: Frame): boolean {
    const notice = frame.type === 'N' ? reportIn(frame) : undefined;
    if (notice?.code !== WRITES) return false;
    this.written.add(notice.message);
    session.hasUncommittedWrites = true;
    return true;
  }

  /** Resolves with the answer, or with undefined once the statement waits for another session. */
  async #settle(session: Session): Promise<Frame[] | undefined> {
    const answer = session.answer as Promise<Frame[]>;
    if (this.#sessions.size === 1) return answer;
    for (let waitMs = this.#blocked.has(session) ? 0 : POLL_MS; ; waitMs += POLL_MS) {
      const frames = waitMs > 0 ? await within(waitMs, answer) : undefined;
      if (frames !== undefined) return frames;
      const { rows } = await this.#admin.query<{ pids: number[] }>(blockersOf(session.backend.pid));
      session.blockers = [...this.#sessions.values()]
        .filter(({ backend }) => rows[0]?.pids.includes(backend.pid))
        .map(({ index }) => index);
      if (session.blockers.length > 0) return undefined;
    }
  }

  async #interrupt(session: Session): Promise<Frame[]> {
    const answer = session.answer as Promise<Frame[]>;
    session.answer = undefined;
    await this.#admin.query(`select pg_cancel_backend(${session.backend.pid})`);
    return answer;
  }

  async #finish(session: Session, answer: readonly Frame[]): Promise<void> {
    const { index, backend, job } = session;
    session.answer = undefined;
    this.#blocked.delete(session);
    this.#hasMoved(session);
    const error = errorIn(answer);
    if (error?.code === CHANGES_SCHEMA)
      throw new Error(
        `A process sent ${error.message}, which would outlive its run. Move it to the schema of postgres().`,
      );
    const isIdle = backend.status === 'I';
    if (session.hasUncommittedWrites && (isIdle || answer.some(({ body }) => body === 'COMMIT\0')))
      this.version++;
    session.hasUncommittedWrites &&= !isIdle;
    session.setsTimeouts ||= /_timeout/i.test(job.sql);
    if (session.setsTimeouts && backend.status !== 'E')
      session.timeouts = await timeoutsOf(backend);
    this.#outcomes.push({
      session: index,
      answer,
      idleTimeoutMs: isIdle ? 0 : session.timeouts.idleMs,
    });
  }

  /** Marks the statements that may get their locks now. */
  #hasMoved({ index }: Session): void {
    for (const session of this.#blocked)
      if (session.blockers.includes(index)) session.blockers = [];
  }

  async #wakeOthers(): Promise<Outcome[]> {
    for (;;) {
      const waiting = [...this.#blocked].filter(({ answer }) => answer);
      const answers = this.#outcomes.length;
      for (const session of waiting) {
        const answer = await this.#settle(session);
        if (answer !== undefined) await this.#finish(session, answer);
      }
      if (this.#outcomes.length > answers) continue;
      const withdrawn = [...this.#blocked].find(({ blockers }) => blockers.length === 0);
      if (withdrawn === undefined) break;
      await this.#attempt(withdrawn);
    }
    for (const { index, blockers, timeouts } of this.#blocked)
      this.#outcomes.push({ session: index, blockers, timeouts });
    return this.#outcomes.splice(0);
  }
}

function within<T>(ms: number, promise: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), ms);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

async function timeoutsOf(backend: Backend): Promise<Timeouts> {
  const frames = await backend.query(TIMEOUTS.map((name) => `show kata.${name}`).join(';'));
  const [statementMs = 0, lockMs = 0, idleMs = 0] = frames
    .filter(({ type }) => type === 'D')
    .map(({ body }) => {
      const [value] = valuesIn(body);
      const [, amount, unit = 'ms'] = /^\s*([\d.]+)\s*(\w+)?\s*$/.exec(`${value}`) ?? [];
      const ms = Math.round(Number(amount) * Number(UNIT_MS[unit]));
      if (Number.isNaN(ms)) throw new Error(`'${value}' is no timeout of PostgreSQL. Write '2s'.`);
      return ms;
    });
  return { statementMs, lockMs, idleMs };
}

const UNIT_MS: Record<string, number> = { us: 1e-3, ms: 1, s: 1e3, min: 6e4, h: 36e5, d: 864e5 };
/** How often to ask whether a statement is blocked. That changes the speed, but no result. */
const POLL_MS = 1;
const blockersOf = (pid: number) =>
  `select pg_blocking_pids(${pid}) || pg_safe_snapshot_blocking_pids(${pid}) as pids`;
const UNDO = 'rollback to kata; release kata';
const CANNOT_BE_WITHDRAWN =
  /(^|;)\s*(begin|start|commit|end|rollback|abort|savepoint|release|set|call|do|fetch|move)\b/i;
/** DISCARD ALL, but it keeps the plans of triggers and functions. */
const FORGET_SESSION = `close all; set session authorization default; reset role; reset all; deallocate all;
  discard temp; discard sequences; select pg_advisory_unlock_all()`;
