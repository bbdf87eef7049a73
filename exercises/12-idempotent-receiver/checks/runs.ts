// Plays what the test file's property generates, and says which situations those runs have to cover.
import {
  cover,
  type FaultPlan,
  percentsOf,
  type ProcessId,
  simulate,
  type Situations,
} from '#harness';
import { clients, cluster, request, servers, type World } from './cluster.ts';
import type { Client, Log, Server } from './server.ts';
import { type AccountProtocol, isRetry, type Past, hasPair } from './state.ts';

interface Asked {
  readonly atMs: number;
  readonly client: ProcessId;
  readonly seq: number;
  readonly server: ProcessId;
}

export const inWords = ({ atMs, client, seq, server }: Asked) =>
  `at ${atMs} ms ${client} asks ${server}: request ${seq}`;

/** Three servers get the requests, under the faults. The run ends within the first second, so no server has to forget anything. */
export function inCluster(
  protocol: AccountProtocol,
  generated: { faults: FaultPlan; requests: readonly Asked[] },
): World {
  const world = simulate<Server | Log | Client>({
    ...cluster(servers, clients),
    faults: generated.faults,
  });
  for (const { atMs, client, seq, server } of generated.requests) {
    world.callAt(atMs, client, ...request(client, seq, server));
  }
  cover(retrying, protocol.check(world.runFor(900).trace, servers).state);
  return world;
}

/** Coverage: each situation, with the percentage of runs that must have it. */
const retrying: Situations<Past> = {
  'a retry went to another server': [
    25,
    (past) =>
      hasPair(past, (later, earlier) => isRetry(later, earlier) && later.via !== earlier.via),
  ],
  'a request was overtaken by the next one': [
    25,
    (past) =>
      hasPair(past, (later, earlier) => {
        const [a, b] = [later.request, earlier.request];
        const isNew = !past.some((each) => each.n < later.n && isRetry(later, each));
        return isNew && a.client === b.client && a.seq < b.seq;
      }),
  ],
};

/** For the `covers` of a guarantee. */
export const covers = percentsOf(retrying);
