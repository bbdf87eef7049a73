// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { replicatedLog } from './formatter.ts';
import { covers } from './timed-runs.ts';

drawnAs(replicatedLog);

const RULES_FOR_CLIENTS = ['namesTheLeader', 'redirectsClients'];

// `staysDone` is the id of the test file's `appliedEntriesStay`. The names that the test file doesn't have are those of
// further-invariants.ts and obligations.ts, and replication.ts reports `sendsOnlyNews`.
gradedBy({
  'takes-writes': { explains: ['onlyLeadersSendEntries'] },
  'one-log': {
    explains: [
      'logMatching',
      'sendsFromItsLog',
      'confirmsOnlySaved',
      'answersItsLeader',
      'confirmsWhatFits',
      'staysInOffice',
    ],
  },
  repair: { explains: ['logMatching', 'confirmsOnlySaved', 'confirmsWhatFits', 'sendsOnlyNews'] },
  'late-messages': { explains: ['refusesOldTerms', 'removesOnlyConflicts', 'sendsOnlyNews'] },
  'commit-index': { explains: ['announcesOnlyMajorities'] },
  committed: {
    explains: ['commitNeedsMajority', 'stateMachineSafety', 'appliesInOrder'],
    judges: ['followerApplies', 'leaderCommits'],
  },
  'figure-8': {
    explains: ['leaderCompleteness', 'lateYesKeepsItsTerm'],
    judges: ['countsOnlyOwnTerm'],
  },
  'survives-crash': {
    explains: ['staysDone', 'confirmsOnlySaved', 'oneVotePerTerm', 'termSurvivesCrash'],
  },
  'honest-answers': {
    explains: ['answersAreTrue', 'onlyLeadersSendEntries', 'termsOnlyRise'],
    judges: RULES_FOR_CLIENTS,
  },

  'log-matching': { invariants: ['logMatching'], covers },
  'nothing-lost': {
    invariants: [
      'staysDone',
      'commitNeedsMajority',
      'leaderCompleteness',
      'confirmsOnlySaved',
      'removesOnlyConflicts',
    ],
    restsOn: ['figure-8', 'survives-crash', 'log-matching'],
    covers,
  },
  'same-order': { invariants: ['stateMachineSafety', 'appliesInOrder'], covers },
  // Only its flood shows whether a busy leader sends clients away.
  'famous-failures': { judges: [...RULES_FOR_CLIENTS, 'outlastsShortSilence'] },

  'every-order': { covers: ['a new leader committed a write'] },
});
