// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { writeAheadLog } from './formatter.ts';
import { covers } from './runs.ts';

drawnAs(writeAheadLog);

// protocol.ts gives the invariants these names.
gradedBy({
  'flush-first': { invariants: ['early'], explains: ['shown'] },
  'survives-crashes': { explains: ['early', 'recovered'] },
  'torn-write': { explains: ['recovered'] },
  'damage-is-reported': { explains: ['recovered'] },
  'goes-back': { invariants: ['cut'], explains: ['early', 'shown', 'recovered'] },

  'any-crash': { invariants: ['cut', 'early', 'shown', 'recovered'], covers },

  'every-effect': {
    explains: ['cut', 'early', 'shown', 'recovered'],
    covers: ['entries were recovered'],
  },
});
