// The errors that the simulation sends in the real server's place, because they depend on time or on a restart. Their
// codes and messages are PostgreSQL's own.
import type { Machine } from '../../engine/simulator/machine.ts';
import { isOrderlyShutdown } from '../../engine/simulator/connection-faults.ts';
import type { Simulation } from '../../engine/simulator/simulation.ts';
import { errorFrame, type Frame } from './wire.ts';

/** The reasons for which a statement stops waiting for a lock. */
export const CANCELLED = {
  deadlock: errorFrame('40P01', 'deadlock detected'),
  lock_timeout: errorFrame('55P03', 'canceling statement due to lock timeout'),
  statement_timeout: errorFrame('57014', 'canceling statement due to statement timeout'),
};

export const IDLE_TOO_LONG = errorFrame(
  '25P03',
  'terminating connection due to idle-in-transaction timeout',
  'FATAL',
);

/** What every open connection is told in an orderly shutdown. */
export const SHUT_DOWN = errorFrame(
  '57P01',
  'terminating connection due to administrator command',
  'FATAL',
);

/**
 * The error for a login that has just reached a server which is down. A restarting PostgreSQL listens on its port for
 * most of that time, and turns logins away. The result is undefined for the short time in which nothing listens.
 */
export function loginErrorWhileDown(
  server: Machine,
  { trace, nowMs }: Simulation,
): Frame | undefined {
  if (server.up || !server.downMs) return undefined;
  const progress = (nowMs - trace.timeAt(server.crashed)) / server.downMs;
  const closesAt = isOrderlyShutdown(trace, server.crashed) ? SHUTTING_DOWN_SHARE : 0;
  if (progress < closesAt)
    return errorFrame('57P03', 'the database system is shutting down', 'FATAL');
  if (progress < closesAt + CLOSED_SHARE) return undefined;
  return errorFrame('57P03', 'the database system is starting up', 'FATAL');
}

/** The parts of the downtime that a shutdown takes, and in which the port is closed. The rest is for starting up. */
const SHUTTING_DOWN_SHARE = 1 / 3;
const CLOSED_SHARE = 1 / 6;
