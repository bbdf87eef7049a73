import { crashAnywhere, LARGE, MANNERS, play } from '#harness';
import {
  Desk,
  effectsIn,
  figure,
  newWorld,
  rowsOf,
  TEXTS,
  withLoss,
  type World,
} from './figures.ts';

// More schedules for the guarantees that have a figure.

/** Values can look like anything that fits on a line, even like a part of a record. */
export const withOtherTexts = figure(`
                            db
    alice sets a=dark green
    bob sets b=
    db flushes              saved
    alice sets a=a=1, b=2
    bob sets b=12
    db flushes              saved
    alice sets c={"n":1}
    alice sets a=dark green
    db flushes              saved
    db crashes              recovers a=dark green, b=, a=a=1, b=2, b=12, c={"n":1}, a=dark green
    bob gets a              dark green`);

/** A space at the end is a part of the entry. And é is one character, but two bytes. */
export const withSpacesAndAccents = figure(`
                            db
    alice sets a=café␣
    bob sets b=red
    db flushes              saved
    alice rewinds to 1      rewound
    alice sets c=green
    db flushes              saved
    db crashes              recovers a=café␣, c=green`);

/** The codes of line breaks, and of what some languages take for them. No entry has one. */
const BREAKS = [10, 11, 12, 13, 28, 29, 30, 133, 0x2028, 0x2029];
const UNUSUAL = String.fromCharCode(
  ...[...Array(256).keys()].filter((code) => !BREAKS.includes(code)),
);

/** No character is free to be padding or a marker. Each is in a value, also at its end. */
export function withUnusualCharacters(): void {
  const desk = new Desk(newWorld());
  for (const value of ['\0blue\0', '\ufeff\u200b\ufffd\u00a0', UNUSUAL]) {
    desk.plays(`alice sets a=${value}`, 'db flushes', 'db crashes');
  }
}

/**
 * Each odd value stays when the next entry is cut off: in the life that appended it, and after a restart. If a store
 * miscounts its length, the entry that follows the cut is in the wrong place.
 */
export function withACutAfterAnyText(): void {
  // An emoji is one code point, but two characters of a string. The last value only brings one more cut.
  const values = new Set(['🙂', ...TEXTS.filter((text) => text !== undefined), UNUSUAL, 'blue']);
  const desk = new Desk(newWorld());
  for (const value of values) {
    desk.plays(`alice sets a=${value}`, 'bob sets b=red', 'bob rewinds by 1');
    desk.plays('bob sets c=green', 'db flushes', 'db crashes');
  }
}

/** A checksum can be 0000: of the entry alone, after its length and a colon or a space, and as JSON. */
export function withAChecksumOfZero(): void {
  const sets = ['a=avfl', 'a=aruj', 'a=bmyu', 'a=bhwi'].map((entry) => `alice sets ${entry}`);
  new Desk(newWorld()).plays(...sets, 'db flushes', 'db crashes');
}

/** Its own separators can be in a value, too, and all else that it writes. */
export const withARecordInside = figure(`
                            db
    alice sets a=blue
    db flushes              saved
    bob copies a record to b
    alice sets c=green
    db flushes              saved
    db crashes
    bob copies a record to b
    db flushes              saved
    db crashes`);

/** An entry can be longer than its length has room for. */
export const withALongText = figure(`
                            db
    alice sets a=blue
    bob sets b=${'long'.repeat(25)}
    alice sets c=green
    db flushes              saved
    db crashes
    db crashes`);

/** The brief's limit, in characters. */
const LONGEST = 20_000;
const huge = (length: number) => `a=${'long'.repeat(length / 4)}`.slice(0, length);

/** The longest entry shares a flush with short ones. */
export function withAHugeText(): void {
  new Desk(newWorld())
    .plays('bob sets b=red', `alice sets ${huge(LONGEST)}`, 'bob sets c=green', 'db flushes')
    .plays('db crashes', 'bob rewinds by 1', 'bob sets d=gold', 'db flushes', 'db crashes');
}

/** More entries than a batch or a cache holds share a flush. Then nearly all of them are removed. */
export function withManyEntries(): void {
  new Desk(newWorld())
    .plays('bob sets b=red', `alice makes ${LARGE.many} writes`, 'db flushes')
    .plays('bob rewinds to 2', 'bob sets c=green', 'db flushes', 'db crashes');
}

/** Each cut moves the place of the next entry, and so does a torn write. No two entries have the same length. */
export const withCutAfterCut = figure(`
                            db
    alice sets a=blue
    bob sets b=red
    alice rewinds to 1      rewound
    alice sets c=dark green
    bob sets d=golden
    alice rewinds to 2      rewound
    db crashes              recovers a=blue, c=dark green
    bob sets e=light yellow
    db crashes                              in the middle of the write
    alice sets f=black
    bob sets g=1
    alice rewinds by 1      rewound
    bob sets h=12
    db flushes              saved
    db crashes
    alice rewinds to 0      rewound
    alice sets i=purple
    bob sets j=dark red
    alice rewinds to 1      rewound
    db crashes              recovers i=purple`);

/** The log already has many entries, and most of them look odd. */
const before = Math.max(...MANNERS.map((manner) => manner.before)) + 10;
export const inALongLog = figure(
  `
                            db
    db has ${before} entries
    alice sets a=blue
    bob sets b=red
    db flushes              saved
    db crashes
    alice rewinds to ${before + 1}
    alice sets c=green
    db flushes              saved
    db crashes
    alice rewinds to ${before / 2}
    bob sets b=blue
    db flushes              saved
    db crashes`,
  ['torn-tail'],
);

/** The store draws a number. After a restart, it's still the same one. */
export const withDraws = figure(`
                            db
    alice draws n
    db flushes              saved
    db crashes
    bob gets n              nothing yet`);

/** Entries can be the same, even twice in a row. If you look for the second one, you find the first. */
export const withEqualEntries = figure(`
                            db
    alice sets a=blue
    bob sets b=red
    alice sets a=blue
    db flushes              saved
    alice rewinds to 2      rewound
    alice sets b=red
    alice sets a=blue
    db flushes              saved
    db crashes              recovers a=blue, b=red, b=red, a=blue`);

/** A torn line looks like the beginning of an older one. */
export const withEqualBeginnings = figure(`
                            db
    alice sets a=blue
    bob sets b=red
    db flushes              saved
    alice sets a=blue
    db crashes
    db crashes`);

/** What's left of a torn write may contain a whole record. */
export const withATornCopy = figure(`
                            db
    alice sets a=blue
    db flushes              saved
    bob copies a record to b
    db crashes
    alice sets c=green
    db flushes              saved
    db crashes`);

/** The disk damages any one character, be it in an entry, in a checksum, a length or a line break. */
export function withAnyCharacter(): void {
  const start = () =>
    new Desk(newWorld()).plays('alice sets b=red', 'bob sets a=blue', 'db flushes');
  for (const at of start().file.split('').keys()) {
    for (const into of [undefined, '\n', at % 2 === 0 ? '▒' : '9']) {
      const desk = start().plays('alice sets c=green', 'db flushes');
      desk.damagesCharacter(at, into);
      desk.plays('db crashes');
    }
  }
}

/** Damage that a lenient comparison overlooks, also far from both ends of the log. */
export function withSlightDamage(): void {
  for (const [others, damage] of [
    [25, 'blue into glue'],
    [0, 'blue into Blue'],
    [0, 'blue  into blue\t'],
  ] as const) {
    const many = `db has ${others} entries`;
    new Desk(newWorld()).plays(
      many,
      'alice sets a=blue ',
      many,
      'bob sets b=red',
      'db flushes',
      `its disk turns ${damage}`,
      'db crashes',
    );
  }
}

/** The damaged entry repeats a good one, so its checksum has been right before. */
export function withADamagedRepeat(): void {
  for (const entry of ['a=blue', `${huge(150)}blue${'long'.repeat(30)}`]) {
    const desk = new Desk(newWorld());
    desk.plays(`alice sets ${entry}`, `alice sets ${entry}`, 'bob sets b=red', 'db flushes');
    desk.damages('the second blue into glue', (text) => text.replace(/(.*)blue/s, '$1glue'));
    desk.plays('db crashes');
  }
}

/**
 * In a long log, one early character is damaged. Then all is garbage but the last entry, which is huge. Separators
 * stay, because a search in one huge line would hit the limit on loops.
 */
export function withALongLog(): void {
  const desk = new Desk(newWorld()).plays('bob sets b=red', 'alice sets a=blue');
  desk.plays(`alice makes ${LARGE.many} writes`, 'db flushes', 'db crashes');
  desk.plays('bob rewinds by 1', 'bob sets c=green', 'db flushes');
  const { file } = desk.plays(`alice sets ${huge(LONGEST)}`, 'db flushes');
  desk.plays('its disk turns blue into glue', 'db crashes');
  const end = file.lastIndexOf('c=green') + 'c=green'.length;
  desk.damages(
    `its first ${end} characters into garbage`,
    () => file.slice(0, end).replaceAll(/\w/g, '▒') + file.slice(end),
  );
  desk.plays('db crashes');
}

/**
 * Damage deep inside a huge entry. A search of that line would hit the limit on loops. So it's only played if it
 * leaves a file that the store could have written itself, with another entry.
 */
export function withDeepDamage(): void {
  const start = (entry: string) =>
    new Desk(newWorld()).plays(`alice sets ${entry}`, 'bob sets b=red', 'db flushes');
  const entry = huge(LONGEST);
  const desk = start(entry);
  const { file } = desk;
  const typo = (text: string, at: number) => `${text.slice(0, at)}x${text.slice(at + 1)}`;
  for (const at of [LONGEST / 2 + 1, LONGEST - 2]) {
    const damaged = typo(file, file.indexOf(entry) + at);
    if (damaged !== start(typo(entry, at)).file) continue;
    desk.damages(`character ${at + 1} of an entry into “x”`, () => damaged);
    desk.plays('db crashes');
    return;
  }
}

/**
 * A damaged line break joins the last two records, and one of them is long. A right answer may try each place in that
 * line, as the solution does. From about 1,400 characters on, that would hit the limit on loops.
 */
export function withALongJoinedLine(): void {
  for (const [first, last] of [
    [huge(LARGE.many), 'b=red'],
    ['b=red', huge(LARGE.many)],
  ]) {
    const desk = new Desk(newWorld());
    const { length } = desk.plays(`alice sets ${first}`, 'db flushes').file;
    desk.plays(`bob sets ${last}`, 'db flushes').damagesCharacter(length - 1, 'x');
    desk.plays('db crashes');
  }
}

/**
 * A damaged line break joins the last two records, and one of them has parts that look like a checksum, a length or a
 * record. So the first or the last place that looks right isn't where the whole record begins.
 */
export function withDecoysInAJoinedLine(): void {
  const start = (entry: string) => new Desk(newWorld()).plays(`alice sets ${entry}`, 'db flushes');
  const record = start('c=tan')
    .file.split('')
    .filter((each) => !BREAKS.includes(each.charCodeAt(0)))
    .join('');
  for (const decoy of ['1f3c 2024 5 5:7|beef,', record]) {
    const entry = `a=${decoy} or ${decoy} or ${decoy}`;
    for (const [first, last] of [
      [entry, 'b=red'],
      ['b=red', entry],
    ] as const) {
      const desk = start(first);
      const { length } = desk.file;
      desk.plays(`bob sets ${last}`, 'db flushes').damagesCharacter(length - 1, 'x');
      desk.plays('db crashes');
    }
  }
}

/** A write can end after any character, and the rest may be garbage. */
export function withAnyTear(): void {
  for (const hasGarbage of [false, true]) {
    for (let kept = 0; ; kept++) {
      const desk = new Desk(newWorld()).plays('alice sets a=blue', 'db flushes', 'bob sets b=red');
      if (!desk.tears(kept, hasGarbage)) break;
      desk.plays('alice sets c=green', 'db flushes', 'db crashes');
    }
  }
}

/** Crash after crash tears a write, and a huge one at last. */
export function withManyTears(): void {
  const desk = new Desk(newWorld());
  for (let i = 1; i <= LARGE.setbacks; i++) {
    desk.plays(`alice sets a=${i}`, 'db flushes', 'bob sets b=red').tears(3, i % 2 === 0);
  }
  desk.plays(`alice sets ${huge(LONGEST)}`).tears(LONGEST, false);
  desk.plays('bob sets c=green', 'db flushes', 'db crashes');
}

/**
 * A later write reaches the disk, and an earlier one doesn't: in the first batch, and in a later one. The next entry
 * is as long as the hole, so that it fits if the store writes over it.
 */
export function withAHole(): void {
  for (const [saved, batch] of [
    [['alice sets a=blue', 'db flushes'], 2],
    [[], 2],
    [['alice sets a=blue', 'db flushes'], 4],
  ] as const) {
    for (const crashes of [['db crashes'], ['db crashes', 'db crashes']]) {
      const writes = ['b=red', 'c=tan', 'd=sky', 'e=ash'].slice(0, batch);
      const desk = new Desk(withLoss(newWorld(), 'hole'));
      desk.plays(...saved, ...writes.map((entry) => `bob sets ${entry}`), ...crashes);
      if (!desk.isAtHole) desk.plays('alice sets f=ink', 'db flushes', 'db crashes');
    }
  }
}

/** Two lines in a row are damaged, a good one follows, and a crash tears the last one. */
export const withTwoDamagedLines = figure(`
                            db
    alice sets a=blue
    bob sets b=blue
    alice sets c=green
    db flushes              saved
    its disk turns blue into glue
    its disk turns blue into glue
    bob sets d=gold
    db crashes              stops
    db crashes              stops`);

/** The plug is pulled after everything that the store writes, flushes or sends, and the schedule goes on. */
export function wherever(text: string): () => void {
  const rows = rowsOf(text);
  const played = (world: World) => {
    play(rows, [() => new Desk(world, { isRough: true })]);
    return world;
  };
  return () => {
    crashAnywhere('db', (prepared) => void played(prepared(newWorld())));
    for (const loss of ['torn-tail', 'garbage', 'last-character', 'hole'] as const) {
      const world = () => withLoss(newWorld(), loss);
      const plugAfter = (nth: number) => played(world().crashAfterEffect('db', nth, 1));
      // This one comes first, because it has the shortest story.
      plugAfter(1);
      for (const [i, { kind }] of effectsIn(played(world())).entries()) {
        // Right after a flush, or the messages that follow it, there's nothing to tear.
        if (i > 0 && (kind === 'append' || kind === 'write')) plugAfter(i + 1);
      }
    }
  };
}
