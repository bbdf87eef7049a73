// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { declareRules, drawnAs, gradedBy } from '#harness';
import { inSyncReplicas } from './formatter.ts';
import { STEADY_MARKS } from './invariants.ts';
import { JUSTIFIED_DECISIONS } from './run.ts';

drawnAs(inSyncReplicas);

// Declared here, because a file such as `mine.test.ts` may import run.ts without a guarantee that judges these rules.
declareRules({ optional: [JUSTIFIED_DECISIONS, STEADY_MARKS] });

/** If one of these rules breaks in an example, `npm run hint` gives that example's hints. */
const explains = ['isrHasCommitted', 'leaderRules'];

gradedBy({
  'acks-all': { explains, judges: [STEADY_MARKS] },
  'shrink-and-grow': { explains },
  failover: { explains },
  restart: { explains },
  epochs: { explains },
  rejoin: { explains },

  'isr-has-committed': {
    invariants: ['isrHasCommitted'],
    explains: ['leaderRules'],
    covers: { 'a confirmed record': 20 },
  },
  recovers: { explains: ['leaderRules'], judges: [JUSTIFIED_DECISIONS, STEADY_MARKS] },
});
