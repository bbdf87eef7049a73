// Who takes part in a run: servers with the attempt, the log that they share, and clients. And the calls that clients make.
import type { ProcessId, Row, Simulation } from '#harness';
import { Client, Log, Server } from './server.ts';

export type World = Simulation<Server | Log | Client>;

export const servers = ['s1', 's2', 's3'] as const;
export const clients = ['alice', 'bob'] as const;

/** The clients of a row `kiosks add …`. */
export const KIOSKS = Array.from({ length: 30 }, (_, i) => `kiosk${i + 1}`);

export function cluster(
  ids: readonly ProcessId[],
  clientIds: readonly ProcessId[],
  server = Server,
) {
  return {
    processes: Object.fromEntries(ids.map((id) => [id, server])),
    clients: { log: Log, ...Object.fromEntries(clientIds.map((id) => [id, Client])) },
  };
}

/** For a protocol: a table has a server for each column, and all 30 kiosks only if a row needs them. */
export function tableCluster(server: typeof Server, latencyMs: number) {
  return (size: number, rows: readonly Row[]) => {
    const kiosks = rows.some(({ deed }) => deed.startsWith('kiosks ')) ? KIOSKS : ['kiosk1'];
    // These names collide if a server joins name and number: 'kiosk' + 11 is 'kiosk1' + 1, and 11 + 'kiosk' is 1 +
    // '1kiosk'.
    const clientIds = [...clients, 'kiosk', '1kiosk', ...kiosks];
    return { ...cluster(servers.slice(0, size), clientIds, server), latencyMs, maxEvents: 50_000 };
  };
}

/** The label and the action of a call in which a client asks a server to add an amount. */
export function askingCall(server: ProcessId, seq: number, command: number) {
  const act = (process: Server | Log | Client): void => {
    if (process instanceof Client) process.ask(server, seq, command);
  };
  return [`request ${seq}`, act] as const;
}

/** What requests 1 to 3 of each client add. No two add the same, and after some of them the balance is 0. */
const AMOUNTS: Readonly<Record<string, readonly number[]>> = {
  alice: [10, -10, 5],
  bob: [20, -5, -20],
};

/** The call for one of the requests in `AMOUNTS`, sent for the first time or again. */
export function request(client: string, seq: number, server: ProcessId) {
  return askingCall(server, seq, AMOUNTS[client]?.[seq - 1] ?? 0);
}
