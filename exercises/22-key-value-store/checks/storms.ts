// A storm is a generated run with real timers and many faults, which are aimed at what the servers are doing. The library's
// `fuzz` has the same ones. This file adds the store's requests, and judges their answers.
import fc from 'fast-check';
import {
  type FaultName,
  Lists,
  randomRuns,
  type Simulation,
  StormRuns,
  type TraceEvent,
} from '#harness';
import { type Ask, type Clients, SERVERS } from './clients.ts';
import {
  checkAnswers,
  clientsOf,
  cluster,
  PATIENCE_MS,
  type ServerClass,
  failUnanswered,
} from './invariants.ts';

const CHECK_EVERY_MS = 500;

/** A message takes 10 ms, so one that takes longer than this was delayed by a fault. */
export const MAX_UNDELAYED_MS = 11;

/** Returns a check that fails once a request has waited `PATIENCE_MS` without a fault. The library would wait longer. */
function progressCheck(): (world: Simulation) => void {
  let lookedMs = 0;
  return (world) => {
    if (world.nowMs < lookedMs + CHECK_EVERY_MS) return;
    lookedMs = world.nowMs;
    const sinceMs = world.nowMs - PATIENCE_MS;
    const open = clientsOf(world).all.find(({ answer }) => !answer);
    if (open === undefined || Math.max(open.atMs, clientsOf(world).lastAnswerMs) > sinceMs) return;
    const { trace } = world;
    const isFault = ({ kind, at, cause = 0 }: TraceEvent) =>
      FAULTS.includes(kind) || (kind === 'deliver' && at - trace.at(cause).at > MAX_UNDELAYED_MS);
    if ((trace.events.findLast(isFault)?.at ?? 0) < sinceMs) failUnanswered(world);
  };
}

const FAULTS = ['lose', 'crash', 'restart', 'cut', 'heal', 'pause', 'resume'];

/** The check for a guarantee: storms with these kinds of faults, on so many servers. */
export function storms(Server: ServerClass, size: number, faults: readonly FaultName[]) {
  const request = fc.record(
    {
      type: fc.constantFrom('get', 'append', 'append'),
      key: fc.constantFrom('x', 'x', 'x', 'y'),
      server: fc.nat(size - 1),
    },
    { noNullPrototype: true },
  );
  const system = {
    ...cluster(Server, size),
    calls: { clients: { ask: fc.array(request, { minLength: 4, maxLength: 16, size: 'max' }) } },
    faults,
    eventually: ({ clients }: { clients: Clients }) => clients.open === 0,
  } as never;
  const options = { durationMs: 1_500, maxFaultMs: 3_000 };
  // `values` generates and plays the storms. `plain` is the library's ordinary check, parts of which are replaced below. A
  // generated run is two lists: the calls, and the faults.
  const values = new StormRuns(system, options, () => false);
  const plain = randomRuns(system, options);
  const describe = ({ argument, atMs }: { argument: Required<Ask>; atMs: number }) =>
    `${SERVERS[argument.server]} is asked to ${argument.type} ${argument.key} at ${atMs} ms`;
  const run: typeof plain.run = (generated) => {
    const checkProgress = progressCheck();
    let world: Simulation | undefined;
    try {
      for ({ world } of values.events(generated)) {
        if (world.nowMs === 0) world.allowWorkFor(Math.max(1, generated[0]?.length ?? 0));
        world.checkFlood();
        checkProgress(world);
        checkAnswers(world);
      }
    } catch (error) {
      // The library's sentence names no request, and takes a client's timer for a sign of life.
      if (world && String(error).includes('eventually failed')) failUnanswered(world, 'in the end');
      throw error;
    }
  };
  // Every fault of a storm ends, so a store without failover would only have to wait. These first runs kill each
  // server for good.
  const call = {
    id: 'clients',
    method: 'ask',
    argument: { type: 'get', key: 'x', server: 0 },
    atMs: 1,
  };
  const examples = SERVERS.slice(0, size).map((process) => [
    [call],
    [{ kind: 'crash', process, atMs: 0 }],
  ]);
  return {
    ...plain,
    examples,
    // A counterexample lists the calls in the store's own words.
    lists: plain.lists.with(0, new Lists('request', describe, () => [])),
    values,
    // The simulator's work that an average run may take. A chatty design gets fewer runs.
    workPerRun: 8_000,
    run,
  };
}
