import type { Still } from '../../harness/web/stage/still.ts';
import type { TimeLine } from '../../harness/web/stage/time-line.ts';

type WorkingRun = (Still | TimeLine) & {
  /** The exercise and the guarantee whose last run has this excerpt. Otherwise the run is in `staged-runs.ts`. */
  readonly from?: readonly [exercise: string, guarantee: string];
  /** What the picture's words claim, in order. Each is how an event of the run begins, after its process. */
  readonly events: readonly string[];
};

/** Pictures of solutions at work, for the briefs. A test compares them with their runs. */
export const workingRuns: Readonly<Record<string, WorkingRun>> = {
  'written-back': {
    events: [
      'r1 writes',
      'alice reads',
      'r2 writes',
      "alice gets 'new'",
      'bob reads',
      "bob gets 'new'",
    ],
    people: ['alice', 'bob'],
    servers: ['r1', 'r2', 'r3'],
    has: { alice: 'new', bob: 'new', r1: 'new', r2: 'new', r3: 'new' },
    shapes: { new: 'burst' },
    heard: { alice: ['r1', 'r2'], bob: ['r2', 'r3'] },
    order: { word: '✓ same', look: 'good' },
  },
  'won-campaign': {
    events: [
      'r1 prepare',
      'r2 prepare',
      'east promise',
      'east promise',
      'east leads 1',
      'east accepted',
      'east accepted',
    ],
    rows: ['r1', 'east', 'r2'],
    letters: ['r1', 'r2'].flatMap(
      (replica) =>
        [
          ['east', 2, replica, 12],
          [replica, 28, 'east', 38, 'good'],
          ['east', 60, replica, 70],
          [replica, 86, 'east', 96, 'good'],
        ] as const,
    ),
    spans: [['east', 40, 58, 'leads 1', 'good']],
    words: [
      ['r1', 8, 'prepare 1', '', 'close'],
      ['r1', 32, 'promise 1', 'good', 'close'],
      ['r1', 66, 'accept 1 x', '', 'close'],
      ['r1', 90, 'accepted', 'good', 'close'],
    ],
  },
  'majority-answers': {
    events: ["n2 writes 'new'", "n3 gets 'new'", 'n1 gives up', "n1 gets 'new'"],
    rows: ['n1', 'n2', 'n3'],
    spans: [
      ['n2', 0, 23, 'writes new', 'good'],
      ['n3', 25, 47, 'reads new', 'good'],
      ['n1', 25, 66, 'reads: no answer', 'bad'],
      ['n1', 76, 100, 'reads new', 'good'],
    ],
    words: [
      ['n1', 34, 'n1 is cut off', 'bad'],
      ['n1', 88, 'the cut heals'],
    ],
  },
  'taking-a-lease': {
    from: ['09-lease-fencing', 'only-one'],
    events: [
      'anna 200 nobody 8',
      'store PUT anna 9',
      'anna holds 9',
      'ledger read with 9',
      'anna balance 0',
    ],
    rows: ['store', 'anna', 'ledger'],
    letters: [
      ['anna', 0, 'store', 8],
      ['store', 12, 'anna', 20],
      ['anna', 30, 'store', 38],
      ['store', 42, 'anna', 50, 'good'],
      ['anna', 72, 'ledger', 80],
      ['ledger', 88, 'anna', 96, 'good'],
    ],
    spans: [['anna', 52, 70, 'holds 9', 'good']],
    words: [
      ['store', 10, 'free, token 8', '', 'close'],
      ['store', 41, 'anna, token 9', '', 'close'],
      ['anna', 8, 'reads the lock', '', 'below'],
      ['anna', 38, 'writes it', '', 'below'],
      ['ledger', 84, 'serves token 9', 'good', 'below'],
    ],
  },
  'flush-then-answer': {
    from: ['10-write-ahead-log', 'flush-first'],
    events: [
      'db set a=blue',
      'db appends',
      'bob nothing for a',
      'db flushes',
      'alice saved a=blue',
      'bob a=blue',
    ],
    rows: ['alice', 'db', 'bob'],
    letters: [
      ['alice', 2, 'db', 10],
      ['bob', 28, 'db', 35],
      ['db', 37, 'bob', 44],
      ['db', 68, 'alice', 76, 'good'],
      ['bob', 78, 'db', 85],
      ['db', 87, 'bob', 94, 'good'],
    ],
    spans: [
      ['db', 12, 31, 'appends'],
      ['db', 47, 66, 'flushes', 'good'],
    ],
    words: [
      ['alice', 10, 'sets a=blue', '', 'close'],
      ['alice', 76, '“It’s saved.”', 'good', 'close'],
      ['bob', 36, 'reads nothing', '', 'below'],
      ['bob', 86, 'reads blue', 'good', 'below'],
    ],
  },
  'waited-out': {
    from: ['13-commit-wait', 'real-time-order'],
    events: [
      "paris it's 9985 to 9993",
      "alice committed 'x' at 9993",
      "tokyo it's 9986 to 9994",
      "alice committed 'y' at 9994",
    ],
    rows: ['paris', 'alice', 'tokyo'],
    letters: [
      ['alice', 0, 'paris', 7],
      ['paris', 41, 'alice', 48, 'good'],
      ['alice', 52, 'tokyo', 59],
      ['tokyo', 93, 'alice', 100, 'good'],
    ],
    spans: [
      ['paris', 8, 40, 'x at 9993: waits'],
      ['tokyo', 60, 92, 'y at 9994: waits'],
    ],
    words: [
      ['paris', 10, 'it’s 9985 to 9993'],
      ['tokyo', 62, 'it’s 9986 to 9994', '', 'below'],
      ['alice', 32, 'committed', 'good', 'close'],
      ['alice', 90, 'committed', 'good', 'close'],
    ],
  },
  'confirmed-read': {
    from: ['14-linearizable-reads', 'gets-a-value'],
    events: ['s1 read 0', 's2 do I still lead term 1?', 's1 yes to round 1', 'kiosk1 read 0:'],
    rows: ['kiosk1', 's1', 's2'],
    letters: [
      ['kiosk1', 4, 's1', 14],
      ['s1', 20, 's2', 32],
      ['s2', 54, 's1', 66, 'good'],
      ['s1', 78, 'kiosk1', 88, 'good'],
    ],
    words: [
      ['kiosk1', 6, 'reads', '', 'close'],
      ['s2', 24, '“Do I still lead?”', '', 'below'],
      ['s2', 56, '“Yes.”', 'good', 'below'],
      ['s1', 64, 'a majority', 'good', 'close'],
      ['kiosk1', 88, 'gets the value', 'good', 'close'],
    ],
  },
  'merged-carts': {
    from: ['17-version-vectors', 'stays-removed'],
    events: [
      'west my cart has jam and tea',
      'west adds ham',
      'east removes tea',
      'east my cart has ham, jam and tea',
      'east merges, has jam (east 2), ham (west 1);',
    ],
    rows: ['east', 'west'],
    letters: [
      ['east', 6, 'west', 22],
      ['west', 64, 'east', 86, 'good'],
    ],
    spans: [
      ['west', 26, 50, 'adds ham'],
      ['east', 32, 60, 'removes tea'],
    ],
    words: [
      ['east', 8, 'sends tea, jam'],
      ['west', 66, 'sends tea, jam, ham', '', 'below'],
      ['east', 85, '✓ has jam, ham', 'good'],
    ],
  },
  'added-member': {
    from: ['18-membership-change', 'one-at-a-time'],
    events: [
      's1 uses {s1 s2 s3 s5}',
      's1 I have 2 from s2',
      's1 I have 2 from s3',
      's1 commits entry 2',
    ],
    rows: ['s2', 's1', 's3'],
    letters: [
      ['s1', 42, 's2', 50],
      ['s2', 54, 's1', 62, 'good'],
      ['s1', 42, 's3', 63],
      ['s3', 67, 's1', 75, 'good'],
    ],
    spans: [
      ['s1', -2, 40, 'uses {s1 s2 s3 s5}'],
      ['s1', 78, 100, 'commits', 'good'],
    ],
    words: [
      ['s2', 52, 'has it: 2 of 4', '', 'close'],
      ['s3', 65, 'has it: 3 of 4', 'good', 'below'],
    ],
  },
  'store-goes-on': {
    from: ['22-key-value-store', 'minority-lost'],
    events: ["clients ok 'ACDE'", 's1 crashes', 's2 crashes', 's5 x += F', "clients ok 'ACDEF'"],
    rows: ['clients', 'servers'],
    spans: [
      ['clients', 0, 30, 'get x → ACDE', 'good'],
      ['servers', 34, 100, 'two of five have crashed', 'bad'],
      ['clients', 48, 98, 'append F to x → ACDEF', 'good'],
    ],
  },
};
