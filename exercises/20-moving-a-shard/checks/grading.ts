// All that only serves marks, hints and diagrams. docs/checks.md describes the options.
import { drawnAs, gradedBy } from '#harness';
import { formatter } from './formatter.ts';
import { answersRequests, confirmsSteps, ownerServes } from './obligations.ts';

drawnAs(formatter);

// The names in quotes are invariants: `countsOnce` is in the test file, and the others are in invariants.ts.
// obligations.ts asks whether `servesOtherShards` is judged.
gradedBy({
  'own-shards': { explains: ['oneOwner', 'countsOnce', ownerServes, answersRequests] },
  retry: { explains: ['countsOnce', 'ownerKeepsData', answersRequests] },
  freeze: { explains: ['oneOwner', 'ownerKeepsData', ownerServes], judges: ['servesOtherShards'] },
  install: { explains: ['countsOnce', 'ownerKeepsData', ownerServes] },
  'there-and-back': { explains: ['oneOwner', 'countsOnce', 'ownerKeepsData', ownerServes] },
  'retry-after-move': { explains: ['countsOnce'] },

  'counts-once': {
    invariants: ['countsOnce', 'oneOwner', 'ownerKeepsData'],
    covers: { 'a shard moved twice': 20 },
  },
  'moves-end': { explains: [confirmsSteps] },

  'every-order': {
    explains: ['countsOnce', 'ownerKeepsData'],
    covers: ['the new owner replied', 'a drop arrived during the next move'],
  },
});
