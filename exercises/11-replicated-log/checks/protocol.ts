// Puts the cluster, the invariants and the verbs together into the protocol that plays tables and judges runs.
import { Protocol } from '#harness';
import { clusterWithAllSteps, messages } from './cluster.ts';
import { deviatesFromTables } from './deviations.ts';
import { gameVerbs } from './game-verbs.ts';
import * as invariants from './invariants.ts';
import * as obligations from './obligations.ts';
import { initial, next, OBSERVED } from './state.ts';
import { variants } from './variants.ts';
import { roles, verbs } from './verbs.ts';

/** The test file also builds smaller protocols from this definition, for the earlier steps. */
export const definition = {
  cluster: clusterWithAllSteps,
  sizes: [3, 3, 5, 3, 4],
  messages,
  observes: OBSERVED,
  state: { initial, next },
  invariants: { staysDone: invariants.staysDone, ...invariants.all },
  ...obligations.all,
  verbs: [...verbs, ...gameVerbs],
  roles,
  variants,
  scriptedTimers: ['election'],
  isExcused: deviatesFromTables,
};

export const raft = new Protocol(definition);
