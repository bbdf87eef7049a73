// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { tries } from './formatter.ts';

drawnAs(tries);

// rules.ts has these rules.
gradedBy({
  'backs-off': { explains: ['delay'], judges: ['delayLimit'] },
  goodput: { explains: ['next'], judges: ['staysBusy'] },
  // An idle server can keep a system from recovering, and this rule's sentence names that cause.
  'any-trouble': { judges: ['staysBusy'] },
  // A guarantee without an entry would judge 'staysBusy', too.
  jitter: {},
  recovers: {},
  budget: {},
  'lost-message': {},
  bounded: {},
  bursts: {},
});
