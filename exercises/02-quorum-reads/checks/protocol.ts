// How this exercise's tables are played. Their verbs are in exercises/shared/register/, because exercise 03 has them, too.
import type { Trace } from '#harness';
import { majorityOf, quorumInvariants } from '../../shared/quorum-invariants.ts';
import {
  type RegisterDefinition,
  registerDrawing,
  registerExamples,
} from '../../shared/register/protocols.ts';
import { type Message, type Operation, operationTimeoutMs } from '../quorum-reads.ts';
import { beginRequest, cluster, messages, OVERTIME_MS, quorumOf, REPLICAS } from './cluster.ts';
import { keeps, OBSERVED, readsAreFresh, showDisk } from './invariants.ts';
import { VARIANTS } from './variants.ts';

/** All invariants of clients. They judge generated runs, the examples and the game. */
export const clients = quorumInvariants(quorumOf, { fresh: readsAreFresh });
export type ClientMonitor = ReturnType<typeof quorumInvariants>;

export const definition: Omit<RegisterDefinition<Message>, 'monitor'> = {
  // Only r1 to r3 keep the keys. r4 and r5 are there to catch a client that asks all processes.
  cluster: () => cluster(REPLICAS),
  quorumOf: () => majorityOf(REPLICAS.slice(0, 3)),
  sizes: [3],
  key: 'x',
  messages,
  observes: OBSERVED,
  invariants: { keeps },
  showDisk,
  patienceMs: operationTimeoutMs,
  overtimeMs: OVERTIME_MS,
  writesBack: false,
  begin: (client, request, quorum) => beginRequest(request as Operation, quorum)(client),
};

/** `schedule` plays the table of an example in all variants. `drawing` plays a run of the game, just as it's drawn. */
export function tablesJudgedBy(invariants: ClientMonitor) {
  const monitor = (trace: Trace) => invariants.following(trace);
  return {
    schedule: registerExamples({ ...definition, monitor }, VARIANTS),
    // In the game, x is a value.
    drawing: registerDrawing({ ...definition, monitor, key: 'a' }),
  };
}
