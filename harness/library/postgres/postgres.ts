// The library's `postgres()`, and the entry to this folder. It creates a real scratch database, runs the user's schema
// and seed, and takes the snapshot from which each run starts. In a run, a statement goes from a driver through link.ts
// and the simulated network (sessions.ts) to database.ts, and from there to the real server (real/).
import { refuse } from '../../engine/system/system.ts';
import { IS_DATABASE, IS_REAL_SERVER } from '../../engine/simulator/connection-faults.ts';
import type { Machine } from '../../engine/simulator/machine.ts';
import { Process, type ProcessId } from '../../engine/simulator/process.ts';
import { running } from '../../engine/simulator/running.ts';
import { messageOf } from '../../engine/simulator/show.ts';
import { whereIn } from '../../engine/simulator/stack.ts';
import { shorten } from '../../engine/text/wrap.ts';
import { readMockedDate } from '../stand-ins/mocked-date.ts';
import { dateOf, withStandingDate } from '../stand-ins/stand-ins.ts';
import {
  checkDateForServers,
  EPOCH_MS,
  isAboutStart,
  showDate,
  startMs,
} from '../stand-ins/start-date.ts';
import { TcpNetwork } from '../tcp/network.ts';
import { withRoleCalls } from './created-roles.ts';
import { Database } from './database.ts';
import { divertDrivers, onlyReaching } from './divert-driver.ts';
import { findDriver } from './driver.ts';
import { DatabaseLink } from './link.ts';
import { adviceOnPrivileges, withMigrationRole } from './migration-role.ts';
import { withStandIns } from './real/stand-ins.ts';
import { DatabaseSessions } from './sessions.ts';
import { checkKnown } from '../../engine/simulator/known-names.ts';
import { runBetweenTests } from '../test-lifecycle.ts';
import { warnings } from '../warnings.ts';

/** SQL, or a function that connects to the new database at this URL. */
type Setup = string | ((url: string) => unknown);

export interface PostgresOptions {
  /** Makes the tables, once. */
  readonly schema: Setup;
  /** Inserts the rows with which each run begins. */
  readonly seed?: Setup | undefined;
  /** A server on which to make a scratch database. Default: a throwaway server from the installed programs. */
  readonly url?: string | undefined;
}

/** A database, as invariants see it. */
export interface Postgres extends Process {
  /** The committed rows that a query finds, also while the database is down. */
  // oxlint-disable-next-line typescript/no-explicit-any
  rows<Row = any>(sql: string, parameters?: readonly unknown[]): Row[];
}

/**
 * Makes a real PostgreSQL database, and resolves with its class for the `processes` of `fuzz`. Each statement that
 * another process sends is then a simulated message. The database is removed by `stop()`, or when Node ends.
 */
export async function postgres(
  options: PostgresOptions,
): Promise<(new () => Postgres) & { stop(): Promise<void> }> {
  checkKnown('option', Object.keys(typeof options === 'object' ? options : {}), OPTIONS);
  const { schema, seed = '', url } = options ?? {};
  if (![schema, seed].every((each) => ['string', 'function'].includes(typeof each)))
    refuse("schema and seed are SQL or functions, as in postgres({ schema: 'create table …' }).");
  if (url !== undefined && !(/^postgres(ql)?:\/\//.test(url) && URL.canParse(url)))
    refuse('url has to look like postgres://user:password@host:5432/postgres.');
  const driver = findDriver();
  divertDrivers(driver);
  const database = await Database.create(driver, url);
  try {
    const setups = { schema, seed };
    await runBetweenTests(() => {
      const dateMs = readMockedDate()?.ms ?? EPOCH_MS;
      checkDateForServers(dateMs);
      database.installStandIns(dateMs);
      return url === undefined
        ? setUp(database, setups)
        : withMigrationRole(driver, database.url, () => setUp(database, setups, withRoleCalls));
    });
    database.ask('takeSnapshot');
  } catch (error) {
    await database.stop();
    throw error;
  }

  return class PostgresProcess extends Process {
    static readonly [IS_DATABASE] = true;
    static readonly [IS_REAL_SERVER] = true;
    static stop = () => database.stop();
    readonly #machine = running.host as Machine;

    override start(): void {
      const sessions = DatabaseSessions.current;
      if (sessions === undefined)
        refuse("A real database can't be copied for model checking, so use fuzz.");
      if (seed !== '' && !isAboutStart(database.seededAtMs))
        warnings.add(
          `Warning: the seed of postgres() ran at ${showDate(database.seededAtMs)}, but runs begin at ${showDate(startMs)}. If its rows depend on the date, call postgres() while that date is mocked.`,
        );
      sessions.listen(this.#machine, database);
      TcpNetwork.current?.addStore(this.#machine, {
        port: USUAL_PORT,
        open: (end) => new DatabaseLink(sessions, end, this.id),
      });
    }

    receive(_: unknown, from: ProcessId): void {
      refuse(`${from} sent ${this.id} a plain message, but a database only answers its drivers.`);
    }

    rows<Row>(sql: string, parameters: readonly unknown[] = []): Row[] {
      return database.rows(sql, parameters, dateOf(this.#machine)) as Row[];
    }
  };
}

async function setUp(
  database: Database,
  setups: Record<string, Setup>,
  rewrite = (sql: string) => sql,
): Promise<void> {
  for (const [name, setup] of Object.entries(setups)) {
    // A function gets the simulation's clock, both in JavaScript and in its SQL. With the real one, a migration's
    // timestamps would lie in the future of every run.
    if (typeof setup === 'function')
      await withStandingDate(database.seededAtMs, () =>
        onlyReaching(database.url, setup, (sql) => withStandIns(rewrite(sql))),
      ).catch((error: unknown) => {
        const where = error instanceof Error && whereIn(error.stack);
        // The error isn't attached as a cause, because Node would print all of pg's fields below the sentence.
        throw new Error(
          `The ${name} of postgres() failed${where ? ` at ${where}` : ''}: ${messageWithCauses(error)}.${adviceOnPrivileges(error)}`,
        );
      });
    database.ask('setUp', name, typeof setup === 'string' ? rewrite(setup) : '');
  }
}

/** An error's message on one line. drizzle's only quotes the statement, and has the server's reason as its `cause`. */
function messageWithCauses(error: unknown): string {
  const message = messageOf(error)
    .replaceAll(/\s+/g, ' ')
    .replace(/[.: ]+$/, '');
  const { cause } = Object(error);
  return cause ? `${shorten(message, MAX_WRAPPER_LETTERS)}: ${messageWithCauses(cause)}` : message;
}

const MAX_WRAPPER_LETTERS = 120;
const USUAL_PORT = 5432;
const OPTIONS = ['schema', 'seed', 'url'];
