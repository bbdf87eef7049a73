// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { formatter } from './formatter.ts';
import { generationClock } from './protocol.ts';
import { covers } from './timed-runs.ts';

drawnAs(formatter);

const KEEPING_ITS_WORD = ['keepsPromises', 'promisesOnce', 'rejectIsTrue'];
const ANSWERING = [...KEEPING_ITS_WORD, 'answerFits', 'replicaAnswers'];

// The names are those of the functions in invariants.ts and obligations.ts.
gradedBy({
  'higher-only': { explains: ANSWERING },
  'nothing-below': { explains: ANSWERING },
  'survives-a-crash': { explains: KEEPING_ITS_WORD },

  'majority-leads': {
    explains: ['oneLeader', 'onlyLeadersWrite', 'asksEveryReplica', 'leadsWithMajority'],
  },
  'steps-down': {
    explains: ['stepsDown', 'leaderWrites', 'leadsWithMajority'],
    judges: ['stepsDown'],
  },
  'jumps-ahead': { invariants: ['generationsRise'], explains: ['jumpsAhead'] },

  'one-coordinator': { invariants: ['oneLeader'], restsOn: ['survives-a-crash'], covers },
  'two-tries': { covers },

  'every-order': {
    invariants: generationClock.modelChecked,
    covers: ['a generation had a leader'],
  },
});
