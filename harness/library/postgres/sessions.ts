// Simulates the connections between processes and a PostgreSQL database. Each statement and each answer is a simulated
// message, so faults can delay or lose it. When a statement arrives, the real server runs it (see database.ts), and
// either answers or reports which sessions block it. Everything that takes time happens here, in virtual time:
// timeouts, deadlock detection, and the moment between a write and its automatic commit.
import { isOrderlyShutdown, symptomOf } from '../../engine/simulator/connection-faults.ts';
import type { Machine } from '../../engine/simulator/machine.ts';
import { CUT, LOST } from '../../engine/simulator/network.ts';
import { Runaway } from '../../engine/simulator/runaway.ts';
import { running } from '../../engine/simulator/running.ts';
import { warnings } from '../warnings.ts';
import type { SimulationFeatures } from '../features.ts';
import { type ServiceMessage, nextRequestId } from '../service.ts';
import { firstFreeNumber, onConnection, serverOnConnection } from '../tcp/caption.ts';
import { NOTICE_MS, Transport } from '../transport.ts';
import { dateOf } from '../stand-ins/stand-ins.ts';
import { type Database, warnOf } from './database.ts';
import type { StatementOutcome } from './real/scheduler.ts';
import { CANCELLED, IDLE_TOO_LONG, loginErrorWhileDown, SHUT_DOWN } from './server-errors.ts';
import { unsimulatedIn } from './sql.ts';
import type { UnknownNames } from './unknown-names.ts';
import { findError, type Frame, type Statement, statementIn, WELCOME } from './wire.ts';
import { answerText, withoutValues } from './wording.ts';

export type ConnectionFailure = `connection ${'refused' | 'reset' | 'timed out' | 'closed'}`;

/** The client's socket, as a session sees it. */
export interface ClientEnd {
  receive(answer: readonly Frame[]): void;
  fail(failure: ConnectionFailure): void;
}

/** One connection of a client to a database. */
export interface DatabaseSession {
  readonly index: number;
  /** The session's number among the client's open connections, from 1. Diagrams show it to tell them apart. */
  readonly nth: number;
  readonly client: Machine;
  readonly server: Machine;
  readonly database: Database;
  readonly settings: string;
  /** Undefined once the client has hung up. */
  socket: ClientEnd | undefined;
  /**
   * The session's state on the server. It's `unknown` until the login arrives, and `abandoned` if the server knows that
   * the client is gone, but has a statement to finish.
   */
  onServer: 'unknown' | 'open' | 'abandoned' | 'closed';
  /**
   * Whether the fault 'hang' has struck. Neither end then learns that the other has gone, so an open transaction keeps
   * its locks until the server itself ends the session.
   */
  isHung: boolean;
  /** `latest` is the last exchange that the client has begun, and `lastRun` the last statement to reach the server. */
  latest?: Exchange;
  lastRun?: Exchange;
}

/** A statement or a login, and its answer. Their messages only carry what a diagram shows. */
interface Exchange {
  readonly id: string;
  readonly session: DatabaseSession;
  readonly statement: Statement | undefined;
  state: 'sent' | 'running' | 'answered' | 'over';
  answer?: readonly Frame[];
  /** The indexes of the sessions for whose locks the statement waits. */
  blockers?: readonly number[];
}

/** The database connections of one run. Like TCP, it hides duplicates, and turns losses and crashes into errors. */
export class DatabaseSessions extends Transport<Exchange> {
  /** The sessions of the run that is being played. */
  static current: DatabaseSessions | undefined;

  readonly #databases = new Map<Machine, Database>();
  readonly #all: DatabaseSession[] = [];
  readonly #preciseSql: boolean;
  readonly #startsUpSlowly: boolean;
  readonly #unknownNames: UnknownNames;
  /** Whether an answer had the seed's `now()`, which lacks microseconds because all kept runs share the seed. */
  #hasSentSeedTime = false;

  constructor(features: SimulationFeatures, unknownNames: UnknownNames) {
    super(features);
    const { preciseSql, startsUpSlowly } = features;
    this.#preciseSql = preciseSql === true;
    this.#startsUpSlowly = startsUpSlowly === true;
    this.#unknownNames = unknownNames;
  }

  /** Whether the run has a database, and is played with `preciseSql`. */
  get usesPreciseSql(): boolean {
    return this.#preciseSql && this.#databases.size > 0;
  }

  /** Called at each start of a database's process. The first start of a run resets the database to its seed rows. */
  listen(server: Machine, database: Database): void {
    if (this.#databases.has(server)) return;
    if ([...this.#databases.values()].includes(database))
      throw new Runaway(`${server.id} needs a call of postgres() of its own.`, 'nowhere');
    this.#databases.set(server, database);
    for (const name of database.ask('reset', this.#preciseSql)) warnOf(name);
  }

  /** Opens a session from the running process to the database at `host`, and sends its login. */
  open(socket: ClientEnd, host: string, settings: string): DatabaseSession {
    const client = running.host as Machine;
    const [server, database] = this.#databaseAt(host);
    const others = this.#all.filter((each) => each.client === client && each.socket);
    const nth = firstFreeNumber(others);
    const ends = { client, server, database, socket: client.hasCrashed ? undefined : socket };
    const session: DatabaseSession = {
      index: this.#all.length,
      nth,
      ...ends,
      settings,
      onServer: 'unknown',
      isHung: false,
    };
    this.#all.push(session);
    this.send(session, 'connect');
    return session;
  }

  /** Sends a statement to the server, or a login if there's no `statement`. `text` is what diagrams show. */
  send(session: DatabaseSession, text: string, statement?: Statement): void {
    const { client, server, nth } = session;
    if (client.hasCrashed) return;
    const id = nextRequestId(client);
    session.latest = { id, session, statement, state: 'sent' };
    this.track(session.latest, client, server);
    const type = onConnection(nth, text);
    client.send(server.id, {
      type,
      shape: withoutValues(text),
      $request: id,
      ...minorIf(statement),
    });
  }

  /** Closes the client's end. As on a real server, a statement that's on its way or waits for a lock still runs. */
  hangUp(session: DatabaseSession): void {
    session.socket = undefined;
    const { client, server } = session;
    const isDue = () =>
      !session.isHung && (session.onServer === 'open' || session.onServer === 'abandoned');
    const label = `after ${session.latest?.id}: ${client.id} has hung up`;
    this.#after(NOTICE_MS, server, label, isDue, () => {
      session.onServer = 'abandoned';
      this.#closeIfAbandoned(session);
    });
  }

  #databaseAt(host: string): [Machine, Database] {
    const all = [...this.#databases];
    const found = all.length === 1 ? all[0] : all.find(([{ id }]) => id === host);
    if (found !== undefined) return found;
    throw new Runaway(
      `${running.host?.id} connects to PostgreSQL at '${host}', so processes needs the result of postgres() under that name.`,
      'nowhere',
    );
  }

  protected received(exchange: Exchange, { $response }: ServiceMessage): void {
    if (exchange.state === 'sent') this.#run(exchange);
    else if (exchange.state === 'answered' && $response) {
      exchange.state = 'over';
      exchange.session.socket?.receive(exchange.answer ?? []);
    }
  }

  #run(exchange: Exchange): void {
    const { session, statement } = exchange;
    const { index, client, server, database, settings } = session;
    if (session.onServer === 'closed')
      return server.remark(`${client.id}'s ${exchange.id} doesn't run: its connection has ended`);
    if (session.onServer === 'unknown') session.onServer = 'open';
    if (statement === undefined) return this.#answer(exchange, WELCOME, 'connected');
    exchange.state = 'running';
    session.lastRun = exchange;
    const { parameters } = statementIn(statement.frames, new Map());
    warnOf(unsimulatedIn(statement.sql, parameters));
    if (
      this.#hasSentSeedTime &&
      parameters.some((each) => Date.parse(`${each}`) === database.seededAtMs)
    )
      warnOf("microsecond in the seed's now() (insert such rows in a call)");
    const context = { settings, nowMs: dateOf(server), seed: server.random() };
    this.#report(database.ask('run', index, { ...statement, ...context }));
  }

  /** Sends the answers that the database has given, and schedules the timeouts and commits of the other statements. */
  #report(outcomes: readonly StatementOutcome[]): void {
    for (const outcome of outcomes) {
      const exchange = this.#all[outcome.session]?.latest as Exchange;
      if ('blockers' in outcome) this.#wait(exchange, outcome);
      else if ('awaitsCommit' in outcome) this.#commitLater(exchange);
      else {
        if (outcome.couldNotRace) warnings.add(ONE_STEP_WARNING);
        if (outcome.hasChangedSchema) this.#unknownNames.expect();
        this.#answer(exchange, outcome.answer, answerText(outcome.answer, exchange.statement));
        if (outcome.idleTimeoutMs > 0) this.#endWhenIdle(exchange, outcome.idleTimeoutMs);
      }
    }
    for (const { session } of outcomes)
      this.#closeIfAbandoned(this.#all[session] as DatabaseSession);
  }

  /** Commits a write outside a transaction after `COMMIT_MS`, so that other sessions can race with it. */
  #commitLater(exchange: Exchange): void {
    const { index, client, server, database } = exchange.session;
    exchange.blockers &&= [];
    const isDue = () => exchange.state === 'running';
    this.#after(COMMIT_MS, server, `commits ${client.id}'s ${exchange.id}`, isDue, () =>
      this.#report(database.ask('commit', index, dateOf(server))),
    );
  }

  #answer(exchange: Exchange, answer: readonly Frame[], type: string): void {
    const { client, server, database } = exchange.session;
    exchange.state = 'answered';
    exchange.answer = answer;
    this.#hasSentSeedTime ||= answer.some(({ body }) => database.seedTime.test(body));
    const code = findError(answer)?.code ?? '';
    if (exchange.statement)
      this.#unknownNames.judge(exchange.statement.sql, code, {
        client: client.id,
        id: exchange.id,
        type,
      });
    if (BAD_VALUE.test(code))
      warnings.add(
        `Warning: ${server.id} has refused a value of ${client.id} with the error ${code}.`,
      );
    server.send(client.id, {
      type,
      shape: withoutValues(type),
      $response: exchange.id,
      ...(code === '' && minorIf(exchange.statement)),
    });
  }

  /** Notes in the trace that a statement waits for a lock, and schedules the timeouts that may cancel it. */
  #wait(
    exchange: Exchange,
    { blockers, timeouts }: Extract<StatementOutcome, { blockers: unknown }>,
  ): void {
    const { id, session } = exchange;
    const { index, client, server, database } = session;
    const isFirstWait = exchange.blockers === undefined;
    if (`${exchange.blockers}` === `${blockers}`) return;
    exchange.blockers = blockers;
    if (/\b(lock|statement)_timeout\b/i.test(exchange.statement?.sql ?? ''))
      warnings.add(LATE_TIMEOUT_WARNING);
    const holders = new Set(blockers.map((each) => this.#all[each]?.client.id));
    server.remark(`${client.id}'s ${id} waits for a lock of ${[...holders].join(' and ')}`);
    const cancel = (afterMs: number, why: keyof typeof CANCELLED, isDue: () => boolean) =>
      afterMs > 0 &&
      this.#after(
        afterMs,
        server,
        `${client.id}'s ${id}: ${why}`,
        () => exchange.state === 'running' && isDue(),
        () => this.#report(database.ask('cancel', index, CANCELLED[why], dateOf(server))),
      );
    if (isFirstWait)
      cancel(timeouts.statementMs, 'statement_timeout', () => exchange.blockers?.length !== 0);
    cancel(timeouts.lockMs, 'lock_timeout', () => exchange.blockers === blockers);
    cancel(DEADLOCK_TIMEOUT_MS, 'deadlock', () => this.#waitsForItself(exchange));
  }

  /** Detects a deadlock: whether the wait-for graph leads from this statement back to its own session. */
  #waitsForItself({ session, blockers }: Exchange): boolean {
    // A set also visits what's added on the way.
    const reached = new Set(blockers);
    for (const index of reached) {
      const { latest } = this.#all[index] as DatabaseSession;
      if (latest?.state === 'running') latest.blockers?.forEach((each) => reached.add(each));
    }
    return reached.has(session.index);
  }

  #endWhenIdle(exchange: Exchange, afterMs: number): void {
    const { session } = exchange;
    const label = `${session.client.id}: idle_in_transaction_session_timeout`;
    const isIdle = () => session.onServer === 'open' && session.lastRun === exchange;
    this.#after(afterMs, session.server, label, isIdle, () => {
      this.#close(session);
      this.#fail(session, 'connection closed', NOTICE_MS, IDLE_TOO_LONG);
    });
  }

  #closeIfAbandoned(session: DatabaseSession): void {
    const isBusy = session.latest?.state === 'sent' || session.latest?.state === 'running';
    if (session.onServer === 'abandoned' && !isBusy) this.#close(session);
  }

  #close(session: DatabaseSession): void {
    session.onServer = 'closed';
    // An answer ends with the state of the transaction, and I means that there's none.
    if (session.lastRun && session.lastRun.answer?.at(-1)?.body !== 'I')
      session.server.remark(
        `rolls back ${session.client.id}'s transaction of ${session.lastRun.id}`,
      );
    this.#report(session.database.ask('close', session.index, dateOf(session.server)));
  }

  protected crashed(index: number): void {
    for (const [server, database] of this.#databases)
      if (server.index === index) database.ask('closeAll');
    for (const session of this.#all) {
      if (session.client.index === index && session.socket) this.hangUp(session);
      if (session.server.index !== index || session.onServer === 'unknown') continue;
      session.onServer = 'closed';
      const isOrderly = isOrderlyShutdown(this.world.trace, session.server.crashed);
      this.#fail(session, 'connection closed', NOTICE_MS, isOrderly ? SHUT_DOWN : undefined);
      if (session.latest?.state === 'running') session.latest.state = 'over';
    }
  }

  protected lost(exchange: Exchange, message: ServiceMessage, why: unknown): void {
    // Otherwise it was only a duplicate.
    if (exchange.state !== (message.$request ? 'sent' : 'answered')) return;
    exchange.state = 'over';
    const { session, statement } = exchange;
    const isRefused = why !== LOST && statement === undefined;
    const loginError =
      isRefused && this.#startsUpSlowly && loginErrorWhileDown(session.server, this.world);
    if (symptomOf(why) === 'hang') session.isHung = true;
    else if (session.socket === undefined) this.hangUp(session);
    else if (why === CUT) this.#fail(session, 'connection timed out', this.partitionNoticeMs);
    else if (loginError) this.#fail(session, 'connection closed', NOTICE_MS, loginError);
    else this.#fail(session, isRefused ? 'connection refused' : 'connection reset', NOTICE_MS);
  }

  /**
   * Breaks the client's socket after a delay, if the client is still there and can be reached. `lastWords` is an error
   * from the server, which the client gets first.
   */
  #fail(
    session: DatabaseSession,
    failure: ConnectionFailure,
    afterMs: number,
    lastWords?: Frame,
  ): void {
    const { client, server, latest } = session;
    const isThere = () => session.socket !== undefined && !session.isHung;
    const isAnswered = failure === 'connection closed' && latest?.answer !== undefined;
    const reason = lastWords ? ` with ${answerText([lastWords])}` : '';
    const name = serverOnConnection(session.nth, server.id);
    const label = `${name}${isAnswered ? '' : ` ${latest?.id}`}: ${failure}${reason}`;
    this.#after(afterMs, client, label, isThere, () => {
      if (lastWords) session.socket?.receive([lastWords]);
      session.socket?.fail(failure);
    });
  }

  /**
   * Schedules a step of a machine, which leaves nothing in the trace unless `isDue` still holds by then. `isDue` is
   * asked twice, because a paused machine runs the step even later.
   */
  #after(ms: number, machine: Machine, label: string, isDue: () => boolean, act: () => void): void {
    this.world.faultAt(this.world.nowMs + ms, () => {
      if (machine.up && isDue()) this.world.call(machine.id, label, () => isDue() && act());
    });
  }
}

/** The field that marks a message as no work, if its statement is only being prepared. */
function minorIf(statement: Statement | undefined): Pick<ServiceMessage, '$minor'> {
  return statement?.onlyPrepares ? { $minor: true } : {};
}

/** For this long, a write outside a transaction holds its locks, and no other session sees its rows. */
const COMMIT_MS = 5;
/** The SQLSTATE codes of a value that doesn't fit its type, or is missing. */
const BAD_VALUE = /^(22|23502)/;
/** PostgreSQL's default. A statement that has waited so long looks for a cycle, and gives way if it's in one. */
const DEADLOCK_TIMEOUT_MS = 1_000;
// These warnings only say what wasn't tested, because the SQL may be a package's, which people can't change.
const ONE_STEP_WARNING =
  "Warning: a query string that writes and commits by itself runs as one step here, so races within it weren't tested.";
const LATE_TIMEOUT_WARNING =
  'Warning: a query string sets a timeout and then waits for a lock. That timeout has no effect here, so the wait may last longer than on a real server.';
