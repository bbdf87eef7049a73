import { crashAnywhere, MANNERS, play } from '#harness';
import { Desk, figure, LOSSES, newWorld, rowsOf } from './figures.ts';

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

/** Its length has five digits. */
export function withAHugeText(): void {
  new Desk(newWorld()).plays(`alice sets a=${'long'.repeat(2_500)}`, 'db flushes', 'db crashes');
}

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
      desk.plays('db crashes', 'db crashes');
    }
  }
}

/** Damage far from both ends of the log, and damage that a lenient comparison overlooks. */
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
  return () =>
    crashAnywhere(
      'db',
      (prepared) => {
        play(rows, [() => new Desk(prepared(newWorld()), { isRough: true })]);
      },
      LOSSES,
    );
}
