// Patches the project's `pg` package. In a simulated process, a client reaches the test's database under any host's name,
// and a pool or client that outlives its process is refused. Outside the simulation, the patches only watch over
// migrations, so that those can't reach another database than the test's.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
import type { Machine } from '../../engine/simulator/machine.ts';
import { RuleBroken } from '../../engine/simulator/rule-broken.ts';
import { Runaway } from '../../engine/simulator/runaway.ts';
import { running } from '../../engine/simulator/running.ts';
import { isSimulated } from '../stand-ins/stand-ins.ts';
import { withOwnCarrier } from '../tcp/node-net.ts';
import { type PgClient, loadDriver, watchDrivers } from './driver.ts';
import { DatabaseLink } from './link.ts';
import { DatabaseSessions } from './sessions.ts';
import { hasDroppedBytes, refuseRealSocket } from '../barrier/exits.ts';
import { checkBefore } from '../barrier/intercept.ts';

/** Diverts the project's `pg` at this path, and every other copy. */
export function divertDrivers(path: string): void {
  hasDatabase = true;
  guardDrivers();
  divertDriver(path);
}

/** Makes each copy of `pg` refuse a process that uses a real pool or client, also in a test without `postgres()`. */
export function guardDrivers(): void {
  if (!isWatching) watchDrivers(divertDriver);
  isWatching = true;
}

let isWatching = false;
/** Until `postgres()` is called, a client connects like any other socket. */
let hasDatabase = false;

/** Leads `pg` to the test's database within processes. Its pool, parser and errors stay as they are, and so does all of it elsewhere. */
function divertDriver(path: string): void {
  if (diverted.has(path)) return;
  diverted.add(path);
  const pg = loadDriver(path);
  checkBefore(pg.Pool.prototype, 'connect', (pool) => {
    if (!isSimulated()) return;
    // A full pool would keep the query, and send it when the test's own code releases a client.
    for (const client of pool._clients) refuseRealSocket(client.connection?.stream);
    claim(pool);
    if (pool.idleCount === 0 && pool.totalCount >= pool.options.max)
      (running.host as Machine).remark(
        `waits for its pool: ${pool.totalCount} of ${pool.totalCount} clients are checked out`,
      );
  });
  checkBefore(pg.Pool.prototype, 'end', (pool) => {
    if (isSimulated()) return;
    // A pool waits for all its clients, but one that the barrier has cut off, or whose run has ended, never comes back.
    pool._clients = pool._clients.filter(
      (client) => !hasDroppedBytes(client.connection?.stream) && !owners.has(client),
    );
  });
  checkBefore(pg.Client.prototype, 'connect', (client) => {
    if (!isSimulated()) return checkReal(client);
    claim(client);
    if (!hasDatabase) return;
    client.ssl = client.connection.ssl = false;
    const sessions = DatabaseSessions.current as DatabaseSessions;
    client.connection.stream = withOwnCarrier(
      new Socket(),
      (end) => new DatabaseLink(sessions, end, client.host),
    );
  });
  checkBefore(pg.Client.prototype, 'query', (client, args) => {
    if (!isSimulated()) {
      args[0] = rewriteQuery(client, args[0]);
      return checkReal(client);
    }
    refuseRealSocket(client.connection.stream);
    claim(client);
  });
  checkBefore(pg.Client.prototype, 'emit', checkListener);
  checkBefore(pg.Pool.prototype, 'emit', checkListener);
}

const diverted = new Set<string>();

/** A pool or a client belongs to the first process that uses it, until that crashes. */
function claim(used: object): void {
  const machine = running.host as Machine;
  if (machine.hasCrashed) return;
  const owner = owners.get(used);
  if (owner === undefined) owners.set(used, { machine, crashes: machine.crashes });
  else if (owner.machine !== machine || owner.crashes !== machine.crashes) refuseSharing();
}

const owners = new WeakMap<object, { readonly machine: Machine; readonly crashes: number }>();

function refuseSharing(): never {
  throw new Runaway(
    `${running.host?.id} uses a pool or a client of pg that outlives its process. Make it in a field, or load its module with isolate().`,
  );
}

/**
 * Fails the run if `pg` emits an 'error' event that has no listener. Node would throw the bare error, which looks like
 * a rejection that `mayReject` could allow.
 */
function checkListener(emitter: EventEmitter, [event, error]: unknown[]): void {
  if (event !== 'error' || !isSimulated() || emitter.listenerCount('error') > 0) return;
  const { id, hasCrashed } = running.host as Machine;
  if (hasCrashed) return;
  throw new RuleBroken(
    `pg emitted "${(error as Error).message}" in ${id}, and an 'error' event without a listener ends Node. A pool and its clients each need one: pool.on('error', log).on('connect', (client) => client.on('error', log)). If a package makes the pool, see "Packages over pg" in docs/library/postgres.md.`,
    'nowhere',
  );
}

/**
 * Runs a migration, and stops it if it ignores the URL and turns to the database of `DATABASE_URL`, say. The SQL that it
 * sends with `pg` goes through `rewrite`.
 */
export async function onlyReaching(
  url: string,
  setUp: (url: string) => unknown,
  rewrite: (sql: string) => string,
): Promise<void> {
  const database = new URL(url).pathname.slice(1);
  const scope = new AsyncLocalStorage<string>();
  scopes.add(scope);
  rewrites.set(database, rewrite);
  try {
    await scope.run(database, setUp, url);
  } finally {
    scope.disable();
    scopes.delete(scope);
    rewrites.delete(database);
  }
}

const scopes = new Set<AsyncLocalStorage<string>>();
/** The function that rewrites SQL, for each database whose migration is running. */
const rewrites = new Map<string, (sql: string) => string>();

/**
 * Applies the running migration's rewrite to a query. `pg` takes a string, an object with `text`, or an object that
 * submits itself, such as a cursor. The last kind stays as it is.
 */
function rewriteQuery({ database }: PgClient, query: unknown): unknown {
  const rewrite = rewrites.get(database);
  if (rewrite === undefined) return query;
  if (typeof query === 'string') return rewrite(query);
  const { text, submit } = Object(query);
  if (typeof text !== 'string' || submit) return query;
  const rewritten = rewrite(text);
  return rewritten === text ? query : { ...Object(query), text: rewritten };
}

/** Throws if a running migration uses a client of another database than its own. */
function checkReal({ database }: PgClient): void {
  for (const scope of scopes)
    if ((scope.getStore() ?? database) !== database)
      throw new Error(
        `schema or seed turned to the database "${database}", which isn't the test's. Connect to the URL that the function is given.`,
      );
}
