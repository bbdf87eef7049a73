// Puts the cluster, the invariants and the verbs together into the protocol that plays tables and judges runs.
import { optional, Protocol, type Schedule } from '#harness';
import { cluster, connectClients } from './cluster.ts';
import { faultVerbs } from './fault-verbs.ts';
import { invariants, leadershipConfirmed, linearizability } from './invariants.ts';
import { loadVerbs } from './load-verbs.ts';
import { messages } from './messages.ts';
import { collectsBriefly, forgetsAnsweredReads, noDiskWrites } from './obligations.ts';
import { initial, next, OBSERVED, type ReadProtocol } from './state.ts';
import { variants } from './variants.ts';
import { verbs } from './verbs.ts';

export const rules = [noDiskWrites, optional(collectsBriefly), forgetsAnsweredReads];
export const definition = {
  cluster,
  setUp: connectClients,
  sizes: [3, 4, 5],
  messages,
  observes: OBSERVED,
  state: { initial, next },
  invariants: { linearizable: linearizability },
  rules,
  obligations: [],
  verbs: [...verbs, ...faultVerbs, ...loadVerbs],
  variants: (table: Schedule) => variants(table, basics),
  scriptedTimers: [],
};

// Each of these two adds one condition of ReadIndex to the definition.
export const upToDate = { invariants: { ...definition.invariants, ...invariants } };
export const confirmed = { rules: [...rules, leadershipConfirmed] };

/** The whole protocol, with all invariants and rules. */
export const readIndex = new Protocol({ ...definition, ...upToDate, ...confirmed });
/** Judges what clients see, and the lesson's minor rules. */
export const basics: ReadProtocol = new Protocol(definition);
