import { timeLine } from '../../harness/web/stage/time-line.ts';

/** Pictures of runs as time lines, by name. */
export const runs: Readonly<Record<string, string>> = {
  'happened-before': timeLine({
    rows: ['athens', 'byzantium', 'corinth'],
    shapes: { x: 'burst' },
    marks: [
      ['athens', 10, 'a'],
      ['athens', 35, 'b'],
      ['byzantium', 60, 'c'],
      ['corinth', 85, 'd'],
      ['corinth', 35, 'x'],
    ],
    letters: [
      ['athens', 35, 'byzantium', 60],
      ['byzantium', 60, 'corinth', 85],
    ],
  }),
  'missing-transfer': timeLine({
    rows: ['jepsen', 'database'],
    letters: [
      ['jepsen', 6, 'database', 16],
      ['database', 18, 'jepsen', 28, 'good'],
      ['jepsen', 58, 'database', 70],
      ['database', 72, 'jepsen', 86, 'bad'],
    ],
    words: [
      ['jepsen', 6, 'a transfer'],
      ['jepsen', 30, 'stored', 'good'],
      ['jepsen', 58, 'find it'],
      ['jepsen', 86, '✗ no results', 'bad'],
    ],
  }),
  'which-time': timeLine({
    rows: ['athens', 'byzantium'],
    marks: [
      ['athens', 10, '1'],
      ['athens', 30, '2'],
      ['athens', 55, '3'],
      ['byzantium', 40, '1'],
      ['byzantium', 85, '?'],
    ],
    letters: [['athens', 55, 'byzantium', 85]],
  }),
  linearizable: timeLine({
    rows: ['carol', 'alice', 'bob'],
    spans: [
      ['carol', 0, 100, 'writes new …', 'good'],
      ['alice', 12, 45, 'reads new', 'good'],
      ['bob', 58, 92, 'reads ?'],
    ],
  }),
  'old-leader': timeLine({
    rows: ['east', 'r1', 'west'],
    shapes: { 2: 'burst' },
    marks: [
      ['east', 5, '1'],
      ['r1', 20, '1'],
      ['west', 35, '2'],
      ['r1', 50, '2'],
      ['east', 65, '1'],
    ],
    letters: [
      ['east', 5, 'r1', 20],
      ['west', 35, 'r1', 50],
      ['east', 65, 'r1', 82, 'lost'],
    ],
    words: [
      ['east', 5, 'leads'],
      ['west', 35, 'leads', '', 'below'],
      ['r1', 84, '✗ no: I know 2', 'bad', 'below'],
    ],
  }),
  'two-holders': timeLine({
    rows: ['anna', 'ledger', 'ben'],
    shapes: { 2: 'burst' },
    marks: [
      ['anna', 5, '1'],
      ['ledger', 17, '1'],
      ['ben', 45, '2'],
      ['ledger', 57, '2'],
    ],
    spans: [['anna', 22, 70, 'stands still', 'bad']],
    letters: [
      ['anna', 5, 'ledger', 17],
      ['ben', 45, 'ledger', 57],
      ['anna', 74, 'ledger', 86, 'lost'],
    ],
    words: [
      ['ben', 45, 'takes over', '', 'below'],
      ['ledger', 86, '✗ no: I know 2', 'bad', 'below'],
    ],
  }),
  'lazy-flush': timeLine({
    rows: ['client', 'server', 'disk'],
    letters: [
      ['client', 4, 'server', 14],
      ['server', 14, 'client', 24, 'bad'],
      ['server', 88, 'disk', 95],
    ],
    words: [
      ['client', 30, '“saved”', 'bad'],
      ['disk', 84, '2 minutes later', '', 'below'],
      ['server', 51, 'only in memory'],
    ],
  }),
  // A lock that's a file in a store.
  's3-lock': timeLine({
    rows: ['anna', 'S3', 'ben'],
    letters: [
      ['anna', 2, 'S3', 11],
      ['S3', 11, 'anna', 20, 'good'],
      ['ben', 30, 'S3', 39],
      ['S3', 39, 'ben', 48, 'bad'],
      ['ben', 60, 'S3', 69],
      ['S3', 69, 'ben', 78, 'good'],
    ],
    spans: [
      ['anna', 20, 56, "anna's lock", 'good'],
      ['ben', 78, 100, "ben's lock"],
    ],
    words: [
      ['anna', 63, 'expires'],
      ['ben', 48, '✗ “taken”', 'bad', 'below'],
    ],
  }),
  'out-of-the-log': timeLine({
    rows: ['alice', 'bob'],
    shapes: { '+5': 'burst' },
    marks: [
      ['alice', 8, '+10 #1'],
      ['bob', 28, '+5 #1'],
      ['alice', 48, '+20 #3'],
      ['alice', 68, '−10 #2'],
      ['alice', 92, '+10 #1', 'taken'],
    ],
    words: [['alice', 92, 'the reply?']],
  }),
  'is-b-safe': timeLine({
    rows: ['s1', 's2', 's3'],
    shapes: { b: 'burst', c: 'box' },
    marks: [
      ['s1', 10, 'a 1'],
      ['s1', 30, 'b 2'],
      ['s2', 10, 'a 1'],
      ['s2', 50, 'b 2'],
      ['s3', 10, 'a 1'],
      ['s3', 30, 'c 3'],
    ],
    letters: [['s1', 30, 's2', 50]],
    spans: [['s1', 70, 100, 'crashes', 'bad']],
    words: [
      ['s1', 48, 'leads term 4'],
      ['s3', 30, 'c, from term 3', '', 'below'],
    ],
  }),
  'same-reply': timeLine({
    rows: ['s1', 'alice', 's2'],
    letters: [
      ['alice', 5, 's1', 17],
      ['s1', 17, 'alice', 29, 'lost'],
      ['alice', 52, 's2', 66],
      ['s2', 66, 'alice', 82, 'good'],
    ],
    spans: [['s1', 38, 100, 'crashed', 'bad']],
    words: [
      ['s1', 17, 'adds 10'],
      ['alice', 52, 'request 1 again'],
      ['s2', 66, 'knows request 1', 'good', 'below'],
    ],
  }),
  'own-lock': timeLine({
    rows: ['client', 's1', 's2'],
    letters: [
      ['client', 5, 's1', 17],
      ['s1', 17, 'client', 29, 'lost'],
      ['client', 52, 's2', 68],
      ['s2', 68, 'client', 84, 'bad'],
    ],
    words: [
      ['client', 8, 'lock, please'],
      ['client', 48, 'lock, please'],
      ['client', 86, '✗ “taken”', 'bad'],
    ],
  }),
  campaign: timeLine({
    rows: ['s2', 's1', 's3'],
    marks: [['s1', 50, '4']],
    letters: [
      ['s1', 8, 's2', 26],
      ['s1', 8, 's3', 26],
      ['s2', 26, 's1', 50, 'good'],
      ['s3', 26, 's1', 50, 'good'],
      ['s1', 50, 's2', 80],
      ['s1', 50, 's3', 80],
    ],
    words: [
      ['s2', 26, 'RequestVote 4: yes', 'good'],
      ['s3', 26, 'RequestVote 4: yes', 'good', 'below'],
      ['s2', 80, 'heartbeat'],
      ['s3', 80, 'heartbeat', '', 'below'],
      ['s1', 88, 'leads term 4'],
    ],
  }),
  'older-photo': timeLine({
    rows: ['paris', 'alice', 'tokyo'],
    shapes: { 8: 'burst' },
    marks: [
      ['paris', 32, '9'],
      ['tokyo', 80, '8'],
    ],
    letters: [
      ['alice', 16, 'paris', 32],
      ['paris', 32, 'alice', 48],
      ['alice', 64, 'tokyo', 80],
    ],
    words: [
      ['alice', 18, 'no boss', '', 'below'],
      ['alice', 62, 'beach photo'],
      ['tokyo', 80, '✗ the photo is older', 'bad', 'below'],
    ],
  }),
  // From left to right, it's 90 to 110 ms.
  'true-time': `${timeLine({
    rows: ['paris', 'tokyo'],
    spans: [
      ['paris', 50, 90, '100 to 108'],
      ['tokyo', 10, 50, '92 to 100'],
    ],
  })}<path class="line cut" d="M664 52V432"/><text class="words" x="664" y="34">the true time</text>`,
  // From left to right, it's 99 to 119 ms.
  'four-looks': timeLine({
    rows: ['x arrives', '4 ms later', '8 ms later', '9 ms later'],
    spans: [
      ['x arrives', 5, 45, '100 to 108'],
      ['4 ms later', 25, 65, '104 to 112'],
      ['8 ms later', 45, 85, '108 to 116'],
      ['9 ms later', 50, 90, '109 to 117'],
    ],
  }),
  // From left to right, it's 98 to 118 ms.
  'commit-wait': `${timeLine({
    rows: ['paris', 'tokyo'],
    spans: [
      ['paris', 55, 95, '109 to 117'],
      ['tokyo', 15, 55, '101 to 109'],
    ],
    words: [
      ['paris', 75, '✓ replies now', 'good', 'below'],
      ['tokyo', 75, '✓ y gets 109', 'good', 'below'],
    ],
  })}<path class="line cut" d="M664 52V432"/><text class="words" x="664" y="34">x has 108</text>`,
  'foo-bar-foo': timeLine({
    rows: ['s1', 'client', 's2'],
    shapes: { bar: 'burst' },
    marks: [
      ['s1', 14, 'foo'],
      ['s2', 48, 'bar'],
      ['client', 94, 'foo', 'taken'],
    ],
    letters: [
      ['client', 4, 's1', 14],
      ['s1', 14, 'client', 24],
      ['client', 38, 's2', 48],
      ['s2', 48, 'client', 58],
      ['client', 72, 's1', 82],
      ['s1', 82, 'client', 94, 'bad'],
    ],
    words: [
      ['s1', 14, 'leads'],
      ['s2', 48, 'leads now', '', 'below'],
      ['client', 72, 'reads', '', 'below'],
      ['s1', 80, '✗ “I still lead.”', 'bad'],
    ],
  }),
  'two-logs': timeLine({
    rows: ["s1's log", "s2's log"],
    spans: [
      ["s1's log", 2, 28, 'term 1'],
      ["s1's log", 32, 58, 'term 1'],
      ["s1's log", 62, 88, 'term 1'],
      ["s2's log", 2, 28, 'term 1'],
      ["s2's log", 32, 58, 'term 3', 'good'],
    ],
  }),
  'new-leaders-log': timeLine({
    rows: ["s2's log"],
    shapes: { y: 'burst', '–': 'box' },
    marks: [
      ["s2's log", 15, 'x'],
      ["s2's log", 50, 'y'],
      ["s2's log", 85, '–'],
    ],
    words: [
      ["s2's log", 15, 'entry 1'],
      ["s2's log", 50, 'entry 2'],
      ["s2's log", 85, 'entry 3'],
      ["s2's log", 15, 'committed, applied', 'good', 'below'],
      ["s2's log", 50, '?', '', 'below'],
      ["s2's log", 85, 'its empty entry', '', 'below'],
    ],
  }),
  'read-index': timeLine({
    rows: ['bob', 's2', 's3'],
    shapes: { y: 'burst' },
    marks: [
      ['s2', 76, 'y'],
      ['bob', 92, 'y'],
    ],
    letters: [
      ['bob', 4, 's2', 14],
      ['s2', 26, 's3', 38],
      ['s3', 38, 's2', 50, 'good'],
      ['s2', 76, 'bob', 92],
    ],
    words: [
      ['bob', 4, 'reads'],
      ['s2', 8, 'notes index 3', '', 'below'],
      ['s3', 38, '“You still lead.”', '', 'below'],
      ['s2', 50, 'a majority ✓', 'good'],
      ['s2', 76, 'entry 3 is applied ✓', 'good', 'below'],
    ],
  }),
  'two-phases': timeLine({
    rows: ['flight', 'agency', 'hotel'],
    letters: [
      ['agency', 2, 'flight', 16],
      ['agency', 2, 'hotel', 16],
      ['flight', 36, 'agency', 50],
      ['hotel', 36, 'agency', 50],
      ['agency', 74, 'flight', 88, 'good'],
      ['agency', 74, 'hotel', 88, 'good'],
    ],
    spans: [
      ['flight', 17, 35, 'saves'],
      ['hotel', 17, 35, 'saves'],
      ['agency', 51, 73, 'saves', 'good'],
    ],
    words: [
      ['agency', 17, 'prepare'],
      ['agency', 37, 'yes', '', 'below'],
      ['agency', 89, 'commit', 'good'],
      ['flight', 88, 'finishes'],
      ['hotel', 88, 'finishes', '', 'below'],
    ],
  }),
  'half-a-trip': timeLine({
    rows: ['flight', 'agency', 'hotel'],
    letters: [
      ['agency', 6, 'flight', 22],
      ['agency', 50, 'hotel', 66],
    ],
    spans: [
      ['flight', 23, 100, 'booked', 'good'],
      ['hotel', 67, 100, '✗ full', 'bad'],
    ],
    words: [
      ['agency', 22, 'book it'],
      ['agency', 46, 'book it', '', 'below'],
    ],
  }),
  'lost-decision': timeLine({
    rows: ['agency', 'hotel'],
    letters: [
      ['hotel', 2, 'agency', 12],
      ['agency', 18, 'hotel', 30, 'lost'],
      ['hotel', 58, 'agency', 70],
      ['agency', 76, 'hotel', 88, 'good'],
    ],
    words: [
      ['hotel', 3, 'yes', '', 'below'],
      ['agency', 22, 'decision: commit'],
      ['hotel', 56, 'inquiry', '', 'below'],
      ['agency', 78, 'decision: commit', 'good'],
      ['hotel', 88, 'finishes', 'good', 'below'],
    ],
  }),
  blocked: timeLine({
    rows: ['flight', 'agency', 'hotel'],
    letters: [
      ['flight', 4, 'agency', 14],
      ['hotel', 4, 'agency', 14],
      ['agency', 82, 'flight', 94, 'good'],
      ['agency', 82, 'hotel', 94, 'good'],
    ],
    spans: [
      ['flight', 11, 87, 'in doubt, holds its locks'],
      ['agency', 20, 78, 'down', 'bad'],
      ['hotel', 11, 87, 'in doubt, holds its locks'],
    ],
    words: [
      ['flight', 3, 'yes'],
      ['hotel', 3, 'yes', '', 'below'],
      ['flight', 96, 'decision', 'good'],
    ],
  }),
  'one-cart-wins': timeLine({
    rows: ['east', 'west'],
    marks: [
      ['east', 8, 'tea'],
      ['west', 26, 'ham'],
      ['east', 76, 'ham', 'taken'],
    ],
    letters: [['west', 26, 'east', 76, 'bad']],
    words: [
      ['east', 8, 'adds tea'],
      ['west', 26, 'adds ham, a bit later', '', 'below'],
      ['east', 76, '✗ the tea is gone', 'bad'],
    ],
  }),
  'swapping-carts': timeLine({
    rows: ['east', 'west'],
    marks: [
      ['east', 4, 'tea'],
      ['west', 20, 'tea'],
      ['west', 62, 'ham'],
      ['east', 92, 'ham'],
    ],
    letters: [
      ['east', 4, 'west', 20],
      ['west', 62, 'east', 92],
    ],
    words: [
      ['east', 4, 'adds'],
      ['east', 29, '“my cart: tea”', '', 'below'],
      ['west', 20, 'merges', '', 'below'],
      ['west', 62, 'adds', '', 'below'],
      ['east', 62, '“my cart: tea, ham”', '', 'below'],
      ['east', 88, 'merges: has both'],
    ],
  }),
  'two-carts': timeLine({
    rows: ['east', 'west'],
    marks: [
      ['east', 6, 'tea'],
      ['west', 22, 'tea'],
      ['west', 58, 'ham'],
      ['east', 88, '?'],
    ],
    letters: [
      ['east', 6, 'west', 22],
      ['west', 58, 'east', 88],
    ],
    words: [
      ['east', 6, '{ east: 1 }'],
      ['east', 48, 'removes tea: { east: 2 }'],
      ['west', 58, 'adds ham: { east: 1, west: 1 }', '', 'below'],
      ['east', 60, '“tea, ham”', '', 'below'],
      ['east', 88, 'merges'],
    ],
  }),
  'adding-a-server': timeLine({
    rows: ['s2', 's1', 's4'],
    letters: [
      ['s1', 22, 's2', 42],
      ['s1', 22, 's4', 42],
      ['s2', 58, 's1', 76, 'good'],
      ['s4', 58, 's1', 76, 'good'],
    ],
    words: [
      ['s1', 8, 'appends'],
      ['s1', 8, '{s1 s2 s3 s4}', '', 'below'],
      ['s2', 34, 'Append: my log'],
      ['s4', 34, 'Append: my log', '', 'below'],
      ['s2', 66, 'Appended', 'good'],
      ['s4', 66, 'Appended', 'good', 'below'],
      ['s1', 90, 'commits', 'good'],
      ['s1', 90, '3 of 4', 'good', 'below'],
    ],
  }),
  'leader-leaves': timeLine({
    rows: ['s2', 's1', 's3'],
    letters: [
      ['s1', 18, 's2', 34],
      ['s1', 18, 's3', 34],
      ['s2', 44, 's1', 58, 'good'],
      ['s3', 62, 's1', 76, 'good'],
    ],
    words: [
      ['s1', 6, 'appends'],
      ['s1', 6, '{s2 s3}', '', 'below'],
      ['s2', 26, 'Append'],
      ['s3', 26, 'Append', '', 'below'],
      ['s2', 52, 'Appended: 1 of 2', 'good'],
      ['s3', 66, 'Appended: 2 of 2', 'good', 'below'],
      ['s1', 90, 'commits', 'good'],
      ['s1', 90, 'steps down', '', 'below'],
    ],
  }),
};
