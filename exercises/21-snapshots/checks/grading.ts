// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy, percentsOf } from '#harness';
import { formatter } from './formatter.ts';
import {
  confirmsSnapshot,
  cutsItsLog,
  keepsLogShort,
  savesSnapshot,
  sendsWhatIsNeeded,
  sendsWhatItHas,
} from './obligations.ts';
import { situations } from './runs.ts';
import { SNAPSHOT_SENT } from './small-systems.ts';

drawnAs(formatter);

const covers = percentsOf(situations);

// The names in quotes are invariants: `stateIsReplay` is in the test file, and the others are in invariants.ts.
// The optional rules in quotes are those of obligations.ts and exchange.ts.
gradedBy({
  compact: { explains: ['snapshotIsReplay', 'lowWaterMark', savesSnapshot] },
  'short-log': { judges: [cutsItsLog] },
  restart: { explains: ['stateIsReplay', 'logFitsState', 'termNeverGoesBack'] },
  send: {
    explains: [sendsWhatItHas, sendsWhatIsNeeded, 'snapshotIsReplay'],
    judges: ['avoidsNeedlessSnapshots', 'resendsSoon'],
  },
  install: {
    invariants: ['dropsConflicts', 'confirmsWhatItHas'],
    explains: [
      confirmsSnapshot,
      'stateIsReplay',
      'logFitsState',
      'lowWaterMark',
      'termNeverGoesBack',
    ],
  },
  'late-snapshot': {
    invariants: ['staysOnMajority', 'neverGoesBack'],
    explains: [confirmsSnapshot, 'lowWaterMark'],
  },
  'half-installed': { invariants: ['logFitsState'], explains: ['stateIsReplay'] },

  replay: { invariants: ['stateIsReplay', 'snapshotIsReplay', 'lowWaterMark'], covers },
  'catches-up': {
    explains: [confirmsSnapshot],
    // Only its runs show whether a server still compacts after restarts and installs.
    judges: [{ name: cutsItsLog.name, applies: keepsLogShort }],
    covers,
  },

  'every-order': { invariants: ['leaderCompleteness'], covers: [SNAPSHOT_SENT] },
});
