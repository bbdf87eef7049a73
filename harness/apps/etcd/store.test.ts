import { expect, test } from 'vitest';
import { type SavedStore, MvccStore } from './store.ts';

const ALL = { key: '\0', rangeEnd: '\0' };

test.each([0, 3, 5, 6])('a store that was compacted at %i is the same once restored', (at) => {
  const store = new MvccStore();
  store.grant({ id: '7', ttl: 60 });
  store.put({ key: 'old', value: '\0\xff', lease: '7' });
  store.put({ key: 'b', value: '1' });
  store.txn({ success: [{ put: { key: 'b', value: '2' } }, { put: { key: 'a' } }] });
  store.deleteRange({ key: 'a' });
  store.put({ key: 'b', value: '3' });
  if (at > 0) store.compact({ revision: at });

  const other = new MvccStore();
  other.grant({ id: '8', ttl: 60 });
  other.put({ key: 'gone', lease: '8' });
  other.restore(JSON.parse(JSON.stringify(store.save())) as SavedStore);

  const [expected, restored] = [store, other].map((each) => ({
    compacted: each.compacted,
    before: each.range({ ...ALL, revision: at }),
    now: each.range(ALL),
    events: [...each.changesFrom(at)],
    leases: [...each.leases],
    attached: [each.keysOf('7'), each.keysOf('8')],
  }));
  expect(restored).toEqual(expected);
});
