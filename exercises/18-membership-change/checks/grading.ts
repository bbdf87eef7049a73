// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { changingCluster } from './formatter.ts';
import { covers } from './runs.ts';
import { NEW_LEADER_CHANGED } from './small-systems.ts';

drawnAs(changingCluster);

// 'complete' is `leadersHaveAll`, and the other names are those of the `supporting` invariants in invariants.ts.
// verbs.ts reports `changesDuringWrites`.
gradedBy({
  majority: { invariants: ['majority'] },
  'one-at-a-time': { invariants: ['one-change'], judges: ['changesDuringWrites'] },
  'every-order': { invariants: ['complete'], covers: [NEW_LEADER_CHANGED] },
  growing: { explains: ['complete'] },
  leaders: { invariants: ['one-leader', 'complete'], covers },
  completes: { covers },
});
