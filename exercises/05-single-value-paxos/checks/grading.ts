// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { formatter } from './formatter.ts';
import { aloneCovers } from './stable-runs.ts';
import { covers } from './timed-runs.ts';

drawnAs(formatter);

const OF_ACCEPTORS = ['keepsPromises', 'reportsHighestVote', 'inventsNoVote'];

// The names are those of the functions in the test file, knowledge.ts and obligations.ts. Only 'retries' and 'livelock'
// are reported by wording.ts and stable-runs.ts.
gradedBy({
  promise: { explains: ['keepsPromises', 'acceptorAnswers'] },
  accept: { explains: [...OF_ACCEPTORS, 'acceptorAnswers'], judges: ['acceptsWithoutPromise'] },
  'late-accept': { explains: ['reportsHighestVote'] },
  restart: { explains: OF_ACCEPTORS },

  'one-proposer': { explains: ['proposerProposes', 'proposerLearns'], judges: ['stopsWhenDone'] },
  latecomer: { explains: ['p2c', 'learnedIsChosen'] },
  'one-voice-each': { explains: ['waitsForMajority', 'learnedIsChosen', 'learnsFromMajority'] },
  'value-trap': { explains: ['p2c', 'picksHighestReport'] },
  ballots: { invariants: ['oneValuePerBallot'], explains: ['ballotsRise', 'ballotsDiffer'] },

  'kept-promises': { invariants: OF_ACCEPTORS, covers: covers.anyRun },
  p2c: {
    invariants: ['p2c', 'picksHighestReport'],
    explains: ['waitsForMajority'],
    covers: covers.anyRun,
  },
  agreement: {
    invariants: ['agreement', 'validity'],
    restsOn: [
      'late-accept',
      'restart',
      'one-voice-each',
      'value-trap',
      'ballots',
      'kept-promises',
      'p2c',
    ],
    covers: covers.anyRun,
  },
  'learned-is-chosen': {
    invariants: ['learnedIsChosen', 'learnsFromMajority'],
    covers: covers.learning,
    // No other guarantee rests on this one, so code that's only unsafe here would lose no more than five points.
    marking: { capIfUnsafe: 90 },
  },
  alone: { explains: ['retries'], covers: aloneCovers },
  duel: { explains: ['livelock'] },

  'every-order': { covers: ['a value was learned', "a proposer sent out another one's value"] },
});
