// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { declareRules, drawnAs, gradedBy } from '#harness';
import { LEADERLESS } from '../../shared/election/cluster.ts';
import { election } from './formatter.ts';
import { covers } from './play.ts';
import { OPTIONAL_RULES } from './random-walks.ts';

drawnAs(election);
declareRules({ optional: OPTIONAL_RULES });

// observations.ts has the ids of the test file's invariants.
gradedBy({
  'leader-alive': { judges: ['expiring'] },
  transfer: { judges: ['transferring'] },
  'ask-first': { explains: ['terms'] },
  'would-vote': { explains: ['terms'] },
  'pre-majority': { explains: ['terms'] },

  'no-term-for-nothing': { invariants: ['terms'], covers },
  'election-safety': { invariants: ['votes', 'leaders'], covers },
  'one-leader-stays': { covers: { [LEADERLESS]: 5 } },

  'every-order': {
    invariants: ['votes', 'leaders'],
    covers: ['a term had two candidates', 'a server won term 4'],
  },
});
