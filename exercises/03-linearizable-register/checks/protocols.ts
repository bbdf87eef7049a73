// Puts the test file's invariant together with the cluster, so that it judges the tables. Their verbs are in
// exercises/shared/register/, because exercise 02 has them, too.
import type { HistoryInvariant } from '../../shared/linearizable-history.ts';
import { majorityOf } from '../../shared/quorum-invariants.ts';
import {
  type RegisterDefinition,
  registerDrawing,
  registerExamples,
} from '../../shared/register/protocols.ts';
import { type Message, operationTimeoutMs, type Value } from '../linearizable-register.ts';
import { beginRequest, cluster, messages, OVERTIME_MS } from './cluster.ts';
import { monitorClients } from './monitor.ts';
import { VARIANTS } from './variants.ts';

/** How tables are played, without the monitor that judges them. */
export const unjudged: Omit<RegisterDefinition<Message>, 'monitor'> = {
  cluster: (columns) => cluster(columns.length),
  quorumOf: majorityOf,
  sizes: [3, 4, 5],
  messages,
  // The replicas are given, so only the clients are judged, by the monitor.
  observes: [],
  invariants: {},
  patienceMs: operationTimeoutMs,
  overtimeMs: OVERTIME_MS,
  writesBack: true,
  begin: (client, { op, value = null }) => beginRequest(op, value as Value)(client),
};

/** `schedule` plays the table of an example in all variants. `drawing` plays a run of the game, just as it's drawn. */
export function protocolsWith(invariant: HistoryInvariant) {
  const definition: RegisterDefinition<Message> = {
    ...unjudged,
    monitor: (trace, quorum) => monitorClients(trace, quorum, invariant),
  };
  return { schedule: registerExamples(definition, VARIANTS), drawing: registerDrawing(definition) };
}
