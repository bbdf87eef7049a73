import { expect, test } from 'vitest';
import type { GrpcResponse } from './messages.ts';
import { MvccStore } from './store.ts';
import { Watches } from './watches.ts';

/** A store, and a client that reads only as many answers as it's told to. */
function watched() {
  const store = new MvccStore();
  const answers: GrpcResponse<'Watch'>[] = [];
  let room = Infinity;
  const watches = new Watches(store, {
    answer: (answer) => void answers.push(answer),
    isFull: () => answers.length >= room,
  });
  const read = (most = Infinity) => {
    answers.length = 0;
    room = most;
    watches.tell();
    const told = answers.splice(0);
    room = 0;
    return told;
  };
  return { store, watches, answers, read };
}

const ALL = { key: '\0', rangeEnd: '\0' };
const KEYS = Array.from({ length: 10_000 }, (_, i) => `key ${i}`);
const keysIn = (answers: readonly GrpcResponse<'Watch'>[]) =>
  answers.flatMap(({ events = [] }) => events.map(({ kv }) => kv?.key));

test('keeps nothing for a client that does not read, and catches up in small answers', () => {
  const { store, watches, answers, read } = watched();
  watches.asked({ create: ALL });
  read();
  for (const key of KEYS) {
    store.put({ key });
    watches.tell();
  }
  watches.tellProgress();
  watches.asked({ progress: {} });
  expect(answers).toEqual([]);

  const first = read(1);
  expect(keysIn(first).length).toBeLessThan(KEYS.length / 2);
  // A client that reconnects goes on after the revision in the header.
  expect(first[0]?.header?.revision).toBe(first[0]?.events?.at(-1)?.kv?.modRevision);
  const rest = read();
  expect(keysIn([...first, ...rest])).toEqual(KEYS);
  expect(rest.at(-1)).toEqual({ watchId: -1 });
});

test('cancels a watcher whose news were compacted, and not one that has missed nothing', () => {
  const { store, watches, read } = watched();
  for (const key of ['busy', 'quiet']) watches.asked({ create: { key } });
  read();
  for (const value of 'abc') store.put({ key: 'busy', value });
  watches.tell();
  store.compact({ revision: 4 });
  for (const key of ['busy', 'quiet']) store.put({ key });
  expect(read()).toMatchObject([
    { watchId: 0, canceled: true, compactRevision: 4 },
    { watchId: 1, events: [{ kv: { key: 'quiet' } }] },
  ]);
});

test.each([
  [2, { events: [{ type: 0 }, { type: 1 }] }],
  [4, { canceled: true, compactRevision: 4 }],
])(
  'goes on after a snapshot that was compacted at %i, or says that it cannot',
  (revision, told) => {
    const { store, watches, read } = watched();
    watches.asked({ create: { key: 'a' } });
    const other = new MvccStore();
    other.put({ key: 'a' });
    other.deleteRange({ key: 'a' });
    other.put({ key: 'b' });
    other.compact({ revision });
    store.restore(other.save());
    expect(read()).toMatchObject([told]);
  },
);

test('has 10,000 keys, each with its own lease and its own watcher', () => {
  const { store, watches, read } = watched();
  read();
  for (const [i, key] of KEYS.entries()) {
    watches.asked({ create: { key } });
    store.put({ key, lease: store.grant({ id: `${i + 1}`, ttl: 60 }).id });
  }
  expect(store.range({ ...ALL, limit: 1 })).toMatchObject({ count: KEYS.length, more: true });
  expect(keysIn(read())).toEqual(KEYS);
  const gone = KEYS.flatMap((_, i) => {
    store.revoke({ id: `${i + 1}` });
    return keysIn(read());
  });
  expect(gone).toEqual(KEYS);
  store.compact({ revision: store.revision });
  expect(store.save().versions.length).toBeLessThan(3);
});
