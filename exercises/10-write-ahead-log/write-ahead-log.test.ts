import { drawnAs, example, exhaustive, safety, yourRuns } from '#harness';
import { drawing, figure } from './checks/figures.ts';
import { smallSystems } from './checks/runs.ts';
import * as also from './checks/variations.ts';
import { anyRun, covers } from './checks/walk.ts';
import { writeAheadLog } from './checks/whiteboard.ts';

drawnAs(writeAheadLog);

// An example shows one run. Time runs down, and the column on the right says what `db`, the store, answers or
// notes. Each example is played several times. A crash takes everything that wasn't flushed, or nothing, or it
// tears the last write: half of it is on disk, and sometimes garbage is where the rest would be.

example(
  'flush-first',
  "No client sees an entry before it's flushed. After that, all of them can.",
  { points: 15, laws: ['early'] },
  figure(`
                            db
    alice sets a=blue
    bob gets a              nothing yet
    db flushes              saved
    bob gets a              blue
    bob sets a=red
    bob gets a              not red yet
    db flushes              saved
    bob gets a              red`),
);

example(
  'goes-back',
  'truncateFrom removes an entry and all after it. The others stay, and new ones follow them.',
  { points: 10 },
  figure(`
                            db
    alice sets a=blue
    bob sets b=red
    bob sets b=pink
    alice sets c=green
    db flushes              saved
    alice rewinds to 2      rewound
    bob gets b              red
    bob gets c              nothing
    alice rewinds to 0      rewound
    bob gets a              nothing`),
);

example(
  'survives-crashes',
  'An entry that counts survives every crash, and nothing else comes back.',
  { points: 15 },
  figure(`
                            db
    alice sets a=blue
    bob sets b=red
    db flushes              saved
    db crashes              recovers a=blue, b=red
    alice rewinds to 1      rewound
    alice sets c=green
    db flushes              saved
    db crashes              recovers a=blue, c=green`),
  also.withOtherTexts,
  also.withSpacesAndAccents,
  also.withDraws,
  also.withEqualEntries,
  also.withARecordInside,
  also.withALongText,
  also.withAHugeText,
  also.inALongLog,
  also.withCutAfterCut,
  also.withManyEntries,
  also.withUnusualCharacters,
  also.withAChecksumOfZero,
  also.withACutAfterAnyText,
);

example(
  'torn-write',
  'A torn write leaves no trace: the next entry follows the last one that was whole.',
  { points: 20 },
  also.wherever(`
                            db              the plug is also pulled after each write, flush and message
    alice sets a=dark blue
    db flushes
    bob sets b=red
    db crashes                              in the middle of the write
    alice sets c=green
    db flushes
    db crashes`),
  also.withEqualBeginnings,
  also.withATornCopy,
  also.withAnyTear,
  also.withManyTears,
  also.withAHole,
);

example(
  'damage-is-reported',
  'If the middle of the log is damaged, the store stops. It never cuts off what comes after that.',
  { points: 15 },
  figure(`
                            db
    alice sets b=red
    bob sets a=blue
    alice sets c=green
    db flushes              saved
    its disk turns blue into glue
    db crashes              stops
    db crashes              stops           and nothing was cut off`),
  also.withAnyCharacter,
  also.withTwoDamagedLines,
  also.withSlightDamage,
  also.withADamagedRepeat,
  also.withALongLog,
  also.withDeepDamage,
  also.withALongJoinedLine,
  also.withDecoysInAJoinedLine,
);

safety(
  'any-crash',
  'Whatever clients do and whenever the store crashes, all of this holds.',
  { points: 10, laws: ['early', 'shown', 'recovered'], runs: 40, covers },
  anyRun,
);

exhaustive(
  'every-effect',
  'We pull the plug after every write, flush and message, twice, and all of this still holds.',
  { points: 15, covers: ['entries were recovered'] },
  smallSystems,
);

// Have you caught bugs with `npm run catch 10`? Paste your run between the backticks.
yourRuns(drawing, ``);
