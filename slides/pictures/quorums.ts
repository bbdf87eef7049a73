import { still } from '../../harness/web/stage/still.ts';

/** Pictures of quorums, by name: each process's value, and the servers that it has heard. */
export const quorums: Readonly<Record<string, string>> = {
  'read-misses-write': still({
    people: ['alice', 'bob'],
    servers: ['r1', 'r2', 'r3'],
    has: { alice: 'new', bob: 'old', r1: 'new 2', r2: 'new 2', r3: 'old 1' },
    shapes: { new: 'burst' },
    heard: { alice: ['r1', 'r2'], bob: ['r3'] },
    order: { word: '✗ nothing in common', look: 'bad' },
  }),
  'free-version': versionPuzzle(),
  'next-version': versionPuzzle('3'),
  substitutes: still({
    people: ['alice', 'bob'],
    servers: ['s1', 's2', 'r1', 'r2', 'r3'],
    has: { bob: 'old', alice: 'new', r1: 'old', r2: 'old', r3: 'old', s1: 'new', s2: 'new' },
    shapes: { new: 'burst' },
    heard: { bob: ['r1', 'r2'], alice: ['s1', 's2'] },
    order: { word: '✗ nothing in common', look: 'bad' },
  }),
  'two-readers': still({
    people: ['alice', 'bob'],
    servers: ['r1', 'r2', 'r3'],
    has: { alice: 'new', bob: 'old', r1: 'new 2', r2: 'old 1', r3: 'old 1' },
    shapes: { new: 'burst' },
    heard: { alice: ['r1', 'r2'], bob: ['r2', 'r3'] },
    order: { word: 'then' },
  }),
  'accepted-chosen-learned':
    still({
      people: ['p2'],
      servers: ['a1', 'a2', 'a3'],
      has: { p2: 'y', a1: 'y 1.p2', a2: 'y 1.p2', a3: 'x 1.p1' },
      shapes: { x: 'burst' },
      heard: { p2: ['a1', 'a2'] },
    }) +
    `<text class="words start" x="650" y="129">learned</text><text class="words" x="384" y="262">chosen</text><text class="words" x="960" y="284">accepted</text>`,
  lunch:
    still({
      people: ['p3'],
      servers: ['a1', 'a2', 'a3'],
      has: { a1: 'pizza 1', a2: 'sushi 2' },
      shapes: { pizza: 'burst' },
      heard: { p3: ['a1', 'a2'] },
    }) + `<text class="words start" x="650" y="129">wants tacos</text>`,
  'two-votes':
    still({
      people: ['s1', 's2'],
      servers: ['s3'],
      has: { s1: 'yes 1195', s2: 'yes 1195' },
    }) +
    `<text class="words bad" x="576" y="129">✗ two votes, one term</text><path class="line thin" d="M540 290L300 182M612 290L852 182"/>`,
  'who-knows': still({
    people: ['p2'],
    servers: ['a1', 'a2', 'a3'],
    has: { a1: 'y 1.p2', a2: 'y 1.p2' },
  }),
  'cut-off':
    still({
      people: ['alice', 'bob'],
      servers: ['n1', 'n2', 'n3'],
      has: { bob: 'old', n1: 'new', n2: 'old', n3: 'old' },
      shapes: { new: 'burst' },
    }) + `<path class="line cut" d="M384 20V470"/>`,
  'one-more': still({
    people: ['old', 'new'],
    servers: ['s1', 's2', 's3', 's4'],
    has: { old: '2/3', new: '3/4', s1: 'old', s2: 'new', s3: 'new', s4: 'new' },
    shapes: { new: 'burst', '3/4': 'burst' },
    heard: { old: ['s1', 's2'], new: ['s2', 's3', 's4'] },
    order: { word: '✓ both need s2', look: 'good' },
  }),
};

/** The puzzle of exercise 02. With the counter that Alice chooses, it's the answer. */
function versionPuzzle(counter?: string): string {
  return (
    still({
      people: ['alice'],
      servers: ['r1', 'r2', 'r3'],
      has: { ...(counter && { alice: counter }), r1: 'new', r2: 'old', r3: 'old' },
      shapes: { new: 'burst', 3: 'box' },
    }) +
    `<path class="line thin" d="M576 180V290M590 180L940 290"/><text class="words start" x="650" y="129">“newer”${counter ? ` gets ${counter}.alice` : ''}</text>
<text class="words" x="192" y="484">2.alice</text><text class="words" x="576" y="484">1.carol</text><text class="words" x="960" y="484">1.carol</text>`
  );
}
