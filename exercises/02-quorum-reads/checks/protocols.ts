// Puts the test file's invariants together with the cluster, so that they judge the tables. Their verbs are in
// exercises/shared/register/, because exercise 03 has them, too.
import type { Trace } from '#harness';
import { majorityOf } from '../../shared/quorum-invariants.ts';
import {
  type RegisterDefinition,
  registerDrawing,
  registerExamples,
} from '../../shared/register/protocols.ts';
import { type Message, type Operation, operationTimeoutMs } from '../quorum-reads.ts';
import { beginRequest, cluster, messages, OVERTIME_MS, REPLICAS } from './cluster.ts';
import { type ClientInvariants, monitorWith, withVersionRulesApart } from './observations.ts';
import {
  isRecovered,
  OBSERVED,
  type ReplicaInvariant,
  replicaRulesOf,
  showDisk,
} from './replica/observations.ts';
import { VARIANTS } from './variants.ts';
import { manyKeys, type QuorumWalks, walks } from './walks.ts';

/** How tables are played, without anything that judges them. */
export const unjudged: Omit<RegisterDefinition<Message>, 'monitor' | 'invariants'> = {
  // Only r1 to r3 keep the keys. r4 and r5 are there to catch a client that asks all processes.
  cluster: () => cluster(REPLICAS),
  quorumOf: () => majorityOf(REPLICAS.slice(0, 3)),
  sizes: [3],
  key: 'x',
  messages,
  observes: OBSERVED,
  showDisk,
  patienceMs: operationTimeoutMs,
  overtimeMs: OVERTIME_MS,
  writesBack: false,
  begin: (client, request, quorum) => beginRequest(request as Operation, quorum)(client),
};

/**
 * Returns the monitor `clients`, which judges by the test file's invariants, and the functions that play tables and
 * walks. `drawing` plays a run of the game just as it's drawn, and all rules judge it.
 */
export function protocolsWith(ofReplicas: ReplicaInvariant, ofClients: ClientInvariants) {
  const clients = monitorWith(ofClients);
  const inTables = withVersionRulesApart(clients);
  const definition = {
    ...unjudged,
    invariants: replicaRulesOf(ofReplicas, isRecovered),
    monitor: (trace: Trace) => inTables.following(trace),
  };
  const schedule = registerExamples(definition, VARIANTS);
  return {
    clients,
    /** For a table of your own, which all rules judge. */
    schedule,
    /** The checks of one guarantee, which only fail by these rules. grading.ts says which guarantee has the others. */
    judgedBy(...names: readonly string[]) {
      // No guarantee is about an operation that ends twice, so they all judge that.
      const rules = ['once', ...names];
      return {
        schedule: (table: string) => schedule(table, rules),
        walks: (options: QuorumWalks) => walks(options, rules),
        manyKeys: () => manyKeys(rules),
      };
    },
    // In the game, x is a value.
    drawing: registerDrawing({ ...definition, key: 'a' }),
  };
}
