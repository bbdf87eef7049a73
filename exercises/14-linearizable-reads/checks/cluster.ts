// Who takes part in a schedule: Raft servers with the attendee's code for reads, and their clients.
import type { ProcessId, Row } from '#harness';
import { clients, LoadClient, KIOSKS, NoTimeoutClient } from './client.ts';
import { RejectsOldTerms } from './partners.ts';
import { ScriptedServer } from './server.ts';
import type { ReadRun } from './state.ts';

export const FIVE = ['s1', 's2', 's3', 's4', 's5'];
export const THREE = FIVE.slice(0, 3);
/** The limit on events in a run: enough for thousands of reads. */
const MAX_EVENTS = 300_000;

export function clusterOf(
  servers: readonly ProcessId[],
  users: readonly ProcessId[],
  latencyMs: number,
  serverFor = (_id: ProcessId) => ScriptedServer,
) {
  const clientFor = (id: ProcessId) =>
    KIOSKS.some((it) => it === id) ? LoadClient : NoTimeoutClient;
  return {
    processes: Object.fromEntries(servers.map((id) => [id, serverFor(id)])),
    clients: Object.fromEntries(users.map((id) => [id, clientFor(id)])),
    latencyMs,
    maxEvents: MAX_EVENTS,
  };
}

/**
 * The cluster for a table. Its rows `with …` choose the order and the class of the servers. `with partners`, they act
 * like another right implementation, which says no to a leader of an old term.
 */
export function cluster(size: number, rows: readonly Row[]) {
  const has = (words: string) => rows.some(({ deed }) => deed.endsWith(words));
  const servers = FIVE.slice(0, size);
  if (has('with the servers reversed')) servers.reverse();
  const Server = has('with partners') ? RejectsOldTerms : ScriptedServer;
  // With a row `leads at once`, messages take no time. That catches a leader that relies on a lease, however short.
  return clusterOf(servers, clients, has('leads at once') ? 0 : 1, () => Server);
}

export const gameCluster = (size: number) => clusterOf(FIVE.slice(0, size), clients, 0);

/** Lets messages to and from clients arrive by themselves. Only those between servers wait for the schedule. */
export function connectClients(run: ReadRun): void {
  for (const id of run.ids.slice(run.history.members.length))
    run.release(id).release(undefined, id);
}
