import { EventEmitter } from 'node:events';
import { Runaway } from '../../engine/simulator/runaway.ts';
import { culprit } from '../../engine/simulator/running.ts';
import { withoutStack } from '../../engine/simulator/stack.ts';
import { isSimulated } from '../stand-ins/stand-ins.ts';
import {
  type ClientEnd,
  type ConnectionFailure,
  type DatabaseSession,
  DatabaseSessions,
} from './sessions.ts';
import { whyRefused } from './sql.ts';
import { type Frame, framesIn, settingsIn, statementIn } from './wire.ts';
import { statementText } from './wording.ts';

/**
 * The socket that `pg` gets in a simulated process, with as much of `net.Socket` as `pg` uses. It collects the protocol
 * messages that `pg` writes into whole statements, and hands one at a time to the run's `DatabaseSessions`.
 */
export class SimulatedSocket extends EventEmitter implements ClientEnd {
  writable = true;
  destroyed = false;
  readonly #host: string;
  readonly #sessions = DatabaseSessions.current as DatabaseSessions;
  #session: DatabaseSession | undefined;
  #frames: Frame[] = [];
  /** The SQL of prepared statements, by their names. */
  readonly #prepared = new Map<string, string>();
  /** A queue of functions that each send one unanswered statement. Only the first of them has been called. */
  readonly #unanswered: (() => void)[] = [];

  constructor(host: string) {
    super();
    this.#host = host;
  }

  connect(): void {
    process.nextTick(() => this.destroyed || this.emit('connect'));
  }

  write(bytes: Buffer, done?: () => void): boolean {
    if (done) process.nextTick(done);
    if (!isSimulated()) return true;
    if (this.#session) for (const frame of framesIn(bytes)) this.#collect(frame, this.#session);
    else this.#session = this.#sessions.open(this, this.#host, settingsIn(bytes));
    return true;
  }

  #collect(frame: Frame, session: DatabaseSession): void {
    // Flush asks for a part of an answer. Query and Sync ask for all of it.
    if (frame.type === 'H') refuse("a cursor of pg can't be simulated. Use DECLARE and FETCH");
    this.#frames.push(frame);
    if (frame.type !== 'Q' && frame.type !== 'S') return;
    const frames = this.#frames.splice(0);
    const { sql, parameters } = statementIn(frames, this.#prepared);
    const why = whyRefused(sql);
    if (why !== undefined) refuse(why);
    const text = statementText(sql, parameters);
    const send = () => this.#sessions.send(session, text, { sql, frames });
    if (this.#unanswered.push(send) === 1) send();
  }

  receive(bytes: Buffer): void {
    this.#unanswered.shift();
    this.#unanswered[0]?.();
    this.emit('data', bytes);
  }

  fail(failure: ConnectionFailure): void {
    const message = ERRORS[failure];
    if (message === undefined) return this.destroy();
    const [syscall, code] = message.split(' ');
    this.destroy(withoutStack(() => Object.assign(new Error(message), { syscall, code })));
  }

  end(): void {
    this.destroy();
  }

  destroy(error?: Error): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.writable = false;
    if (this.#session) this.#sessions.hangUp(this.#session);
    process.nextTick(() => {
      if (error) this.emit('error', error);
      this.emit('close');
    });
  }

  setNoDelay(): void {}
  setKeepAlive(): void {}
  ref(): void {}
  unref(): void {}
}

function refuse(why: string): never {
  throw new Runaway(`${culprit()} sent a statement that fuzz refuses: ${why}.`);
}

/** Node's message for each failure. If the other end closes a socket, there's no error, and `pg` makes its own. */
const ERRORS: Record<ConnectionFailure, string | undefined> = {
  'connection refused': 'connect ECONNREFUSED',
  'connection reset': 'read ECONNRESET',
  'connection timed out': 'read ETIMEDOUT',
  'connection closed': undefined,
};
