// Puts the cluster, the invariants and the verbs together into the protocol that plays tables and judges runs.
import { Protocol } from '#harness';
import { cluster } from './cluster.ts';
import { leadersHaveAll, supporting } from './invariants.ts';
import { initial, next } from './state.ts';
import { verbs } from './verbs.ts';

export const definition = {
  sizes: [5],
  messages: [],
  observes: ['note'] as const,
  scriptedTimers: [],
  state: { initial, next },
  invariants: { ...supporting, complete: leadersHaveAll },
  obligations: [],
  verbs,
};
export const raft = new Protocol({ ...definition, cluster: cluster(false) });
