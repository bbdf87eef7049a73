// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { leasesAndTokens } from './formatter.ts';
import { type Limit, LIMITS } from './limits.ts';
import { isInTime } from './lone-worker/walks.ts';
import { leases } from './protocol.ts';
import { covers } from './runs.ts';

drawnAs(leasesAndTokens);

/**
 * A worker that misses a limit even in a calm run only loses the guarantee that states that limit. The later guarantees
 * are about keeping it after a restart, a failed request or a pause, so they leave such a worker alone.
 */
const afterTrouble = (name: Limit) => ({ name, applies: () => isInTime(leases, name) });

// protocol.ts and invariants.ts have the invariants with these names.
gradedBy({
  'newest-token': { explains: ['ledger', 'refusals'] },
  'survives-a-crash': { explains: ['ledger', 'refusals'] },
  'only-one': { explains: ['tokens', 'holders'], judges: ['takesFreeLease'] },
  'stays-yours': { explains: ['patience'] },
  'taken-over': { explains: ['patience'], judges: ['takesOver', afterTrouble('takesFreeLease')] },
  'next-token': {
    explains: ['tokens', 'reuse'],
    judges: ['givesUp', afterTrouble('takesFreeLease'), afterTrouble('takesOver')],
  },
  'no-answer': { explains: ['holders'], judges: LIMITS.map(afterTrouble) },
  'not-yours': { explains: ['tokens'], judges: LIMITS.map(afterTrouble) },

  'any-trouble': { invariants: ['tokens'], covers },

  'every-order': {
    invariants: ['tokens', 'ledger'],
    restsOn: ['survives-a-crash', 'only-one'],
    covers: ['a second worker got the lease'],
  },
});
