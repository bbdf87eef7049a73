import { alsoRight } from '#harness';

const MERGES = 'const seen = { ...a.seen };';
const ADDS = '[...cart.entries, { item, replica, counter }]';
const ENTRIES = '[...inBoth, ...newToB, ...newToA]';

export default alsoRight(
  {
    'only merges concurrent carts': [
      MERGES,
      `const relation = compare(a.seen, b.seen);
  if (relation !== 'concurrent') return relation === 'before' ? b : a;
  ${MERGES}`,
    ],
    'replaces the old entries of an item': [
      ADDS,
      '[{ item, replica, counter }, ...cart.entries.filter((entry) => entry.item !== item)]',
    ],
    'begins with counts of 0': [
      'seen: {}, entries: []',
      'seen: { north: 0, west: 0, east: 0 }, entries: []',
    ],
  },
  {
    'keeps tombstones, and never asks the vector': [
      ['readonly seen: Vector;', 'readonly seen: Vector;\n  readonly removed: readonly string[];'],
      ['seen: {}, entries: []', 'seen: {}, entries: [], removed: []'],
      [ADDS, `${ADDS},\n    removed: cart.removed`],
      [
        'cart.entries.filter((entry) => entry.item !== item),',
        `cart.entries.filter((entry) => entry.item !== item),
    removed: [...cart.removed, ...cart.entries.filter((e) => e.item === item).map((e) => e.replica + e.counter)],`,
      ],
      [
        `return { seen, entries: ${ENTRIES} };`,
        `const removed = [...new Set([...a.removed, ...b.removed])];
  const all = new Map([...a.entries, ...b.entries].map((e) => [e.replica + e.counter, e]));
  for (const tag of removed) all.delete(tag);
  return { seen, removed, entries: [...all.values()] };`,
      ],
    ],
  },
  {
    'keeps only the latest add of an item from each replica': [
      `return { seen, entries: ${ENTRIES} };`,
      `const latest: Record<string, Entry> = {};
  for (const entry of ${ENTRIES}) {
    const key = \`\${entry.item} \${entry.replica}\`;
    if (entry.counter > (latest[key]?.counter ?? 0)) latest[key] = entry;
  }
  return { seen, entries: Object.values(latest) };`,
    ],
    'compares by the signs of the differences': [
      "if (aIsAhead && bIsAhead) return 'concurrent';",
      `const signs = new Set<number>();
  for (const id in { ...a, ...b }) signs.add(Math.sign((a[id] ?? 0) - (b[id] ?? 0)));
  if (signs.has(1) && signs.has(-1)) return 'concurrent';`,
    ],
  },
);
