// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { transactions } from './formatter.ts';
import { covers } from './runs.ts';

drawnAs(transactions);

// rules.ts reports a failure under these names.
gradedBy({
  'own-appends': { explains: ['answers', 'lists'] },
  'read-committed': { invariants: ['no dirty read'], explains: ['newest version'], covers },
  'snapshot-reads': { invariants: ['one snapshot'], covers },
  'snapshot-isolation': { explains: ['first committer wins'], covers },
  serializable: { covers },
  'no-needless-abort': { explains: ['needless abort'], judges: ['overcautious abort'], covers },
});
