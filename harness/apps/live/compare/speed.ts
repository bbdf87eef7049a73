// Measures the throughput and latency of writes, for `npm run etcd -- --compare`.
import { setTimeout as sleep } from 'node:timers/promises';
import { IDS } from '../real/etcd.ts';
import { machineMs } from '../node-event.ts';
import type { ComparedServers } from './servers.ts';

export interface Speed {
  readonly perSecond: number;
  /** How long each confirmed write took. */
  readonly ms: readonly number[];
}

/**
 * A closed-loop benchmark: each client has a connection and a key of its own, and writes again as soon as it has an
 * answer. The first one asks the leader, and the others are spread over all servers.
 */
export async function speedOf(
  servers: ComparedServers,
  clients: number,
  seconds: number,
): Promise<Speed> {
  const first = IDS.indexOf(servers.leader.id);
  const fromMs = machineMs() + seconds * 1_000 * WARM_UP;
  const endMs = fromMs + seconds * 1_000;
  const ms: number[] = [];
  const write = async (client: number) => {
    const id = IDS[(first + client) % IDS.length] as string;
    for (let askedMs = machineMs(); askedMs < endMs; askedMs = machineMs()) {
      const answer = await servers.ask(id, 'Put', { key: `speed/${client}`, value: VALUE }, client);
      const nowMs = machineMs();
      if (answer === undefined) await sleep(AFTER_ERROR_MS);
      else if (nowMs >= fromMs && nowMs < endMs) ms.push(nowMs - askedMs);
    }
  };
  for (let client = 0; client < clients; client++) void write(client);
  await sleep(endMs - machineMs());
  await servers.until('the end', () => machineMs() >= endMs);
  return { perSecond: ms.length / seconds, ms };
}

/** The share of the time that comes first and doesn't count: connections open, and Node compiles. */
const WARM_UP = 0.25;
const AFTER_ERROR_MS = 10;
const VALUE = 'sixteen letters.';
