// Prints a failed run of `fuzz` as a table that fits on one screen, for runs that are too long for a sequence diagram.
// rows.ts turns the events into rows, and folding.ts folds repeats and ranks the rest. This file picks the most
// important rows that fit, and lays them out.
import { count } from '../../engine/simulator/show.ts';
import type { Trace } from '../../engine/simulator/trace.ts';
import { plural } from '../../engine/text/plural.ts';
import { shorten, wrap } from '../../engine/text/wrap.ts';
import { startMs } from '../stand-ins/start-date.ts';
import { abridge } from './abridge.ts';
import { withConnectionClues } from './connection-clues.ts';
import type { Exchanges } from './exchanges.ts';
import { foldRepeats, type RankedRow, RANKS, type MarkedFailure } from './folding.ts';
import { roundsIn } from './rounds.ts';
import { buildTimelineRows } from './rows.ts';

/** A run as a list, which is denser than a diagram: repeats are folded, and a request shares a row with its answer. */
export class Timeline {
  readonly #rows: readonly RankedRow[];
  readonly #marked: ReadonlySet<RankedRow | undefined>;
  readonly #width: number;
  readonly #clockLetters: number;
  readonly #whoLetters: number;
  /** The number of rows that were folded away. */
  readonly folded: number;

  constructor(trace: Trace, exchanges: Exchanges, violation: MarkedFailure, width: number) {
    const { marks } = violation;
    const all = withConnectionClues(buildTimelineRows(trace, exchanges, marks), trace);
    const folded = foldRepeats(all, roundsIn(trace, exchanges), violation);
    // If a run is stuck, the poll that never finds its work is half of the cause.
    const poll = marks.length === 0 && mostRepeated(folded);
    const rows = folded.map((row) => (row === poll ? { ...row, rank: RANKS.mishap } : row));
    this.#rows = rows;
    this.#marked = new Set(
      marks.map((mark) =>
        rows.find(({ event, step }) => event.index === mark || step.index === mark),
      ),
    );
    this.#width = width;
    this.#clockLetters = Math.max(4, `${Math.round(rows.at(-1)?.event.at ?? 0)}`.length);
    this.#whoLetters = Math.min(
      MAX_WHO_COLUMN,
      rows.reduce((most, { who }) => Math.max(most, who.length), 3),
    );
    this.folded = all.length - rows.length;
  }

  /**
   * Renders the timeline in at most `height` lines. A tighter layout is only used if rows of the rank `work` or better
   * would be left out otherwise.
   */
  lines(height: number): readonly string[] {
    const best = this.#byImportance().slice(0, height);
    const work = best.filter(({ rank }) => rank <= RANKS.work);
    const layout = LAYOUTS.find((each) => this.#table(work, each).length <= height) ?? TIGHTEST;
    while (best.length > 0 && this.#table(best, layout).length > height) best.pop();
    return this.#table(best, layout);
  }

  #table(chosen: readonly RankedRow[], layout: Layout): readonly string[] {
    const rows = this.#rows.filter((row) => chosen.includes(row));
    const body = rows.flatMap((row) =>
      this.#draw(layout.isTight ? withDitto(row, rows) : row, this.#marked.has(row), layout),
    );
    const what = rows.some(({ answer }) => answer) ? 'what ⇒ answer' : 'what';
    const legend = LEGENDS.find(([mark]) => body.some((line) => mark.test(line)))?.[1] ?? '';
    const head = `${this.#gutter(' ', 'ms')}${'who'.padEnd(this.#whoLetters)}  ${what}${legend}`;
    return [head, ...body, ...this.#foot(rows)];
  }

  /** The footer, which counts the dropped and folded rows, and names the most repeated request if no shown row does. */
  #foot(shown: readonly RankedRow[]): readonly string[] {
    const dropped = this.#rows.length - shown.length;
    const most = mostRepeated(this.#rows);
    const example = most && !shown.includes(most) ? `, as ${most.who} ${most.text}` : '';
    const missing = [
      dropped > 0 && `${plural(dropped, 'event')} left out`,
      this.folded > 0 && `${plural(this.folded, 'repeat')} folded${example}`,
    ].filter(Boolean);
    return missing.length > 0 ? [shorten(`  … ${missing.join(', ')}`, this.#width)] : [];
  }

  /** Sorts the rows with the most important first: by rank, then the rarest, then the latest. */
  #byImportance(): RankedRow[] {
    const rankOf = (row: RankedRow) => (this.#marked.has(row) ? -1 : row.rank);
    return this.#rows
      .toReversed()
      .toSorted((a, b) => rankOf(a) - rankOf(b) || a.frequency - b.frequency);
  }

  #draw(row: RankedRow, isMarked: boolean, { letters, isTight }: Layout): readonly string[] {
    const { event, who, text, answer, repeats } = row;
    const last = repeats.at(-1);
    const gutter = this.#gutter(isMarked ? '✗' : ' ', Math.round(event.at));
    const head = `${gutter}${shorten(who, 2 * MAX_WHO_COLUMN).padEnd(this.#whoLetters)}  `;
    const said = [
      abridge(withShortDates(text), letters),
      answer && `⇒ ${abridge(withShortDates(answer), letters / 2)}`,
      last && `(+${count(repeats.length)} similar until ${Math.round(last.event.at)})`,
    ]
      .filter(Boolean)
      .join(' ');
    const [first = ''] = wrap(said, this.#width - head.length);
    const rest = said.slice(first.length).trim();
    const margin = ' '.repeat(gutter.length + (isTight ? 1 : this.#whoLetters + 3));
    return [
      head + first,
      ...(rest ? wrap(rest, this.#width - margin.length) : []).map((line) => margin + line),
    ];
  }

  #gutter(mark: string, at: number | string): string {
    return `${mark} ${String(at).padStart(this.#clockLetters)}  `;
  }
}

function mostRepeated(rows: readonly RankedRow[]): RankedRow | undefined {
  return rows
    .filter(({ repeats }) => repeats.length > 0)
    .toSorted((a, b) => b.repeats.length * b.text.length - a.repeats.length * a.text.length)[0];
}

/** Shortens a long request that an earlier row spells out to a reference, such as "the same as shop's #3". */
function withDitto(row: RankedRow, rows: readonly RankedRow[]): RankedRow {
  const [, request = '', id] = /^(.*)( #\d+.*)$/.exec(row.text) ?? [];
  const first = rows.find(({ text }) => text.startsWith(`${request} #`)) ?? row;
  if (first === row || request.length < MIN_DITTO_LETTERS) return row;
  const source = `${first.who.split('→')[0]}'s ${first.text.slice(request.length + 1).split(' ')[0]}`;
  return { ...row, text: `${request.split(' ')[0]} (the same as ${source})${id}` };
}

/** Writes a timestamp as `@3230`, so that a deadline can be compared with the times of the rows. */
function withShortDates(text: string): string {
  return text.replaceAll(/\b\d{13}\b/g, (digits) => {
    const ms = Number(digits) - startMs;
    return ms >= 0 && ms < DAY_MS ? `@${ms}` : digits;
  });
}

interface Layout {
  /** The limit for the text of a row. */
  readonly letters: number;
  /** Text continues below the names, and no long request is spelt out twice. */
  readonly isTight: boolean;
}

const TIGHTEST: Layout = { letters: 120, isTight: true };
/** The layouts in the order in which they're tried, from roomy to tight. */
const LAYOUTS: readonly Layout[] = [
  { letters: 400, isTight: false },
  { letters: 400, isTight: true },
  { letters: 180, isTight: true },
];
/** Explanations of notation, each with the pattern that shows the need for it. The heading has room for only one. */
const LEGENDS = [
  [/\B@\d/, '   (@n is Date.now() at n ms)'],
  [/ {2}\[2\] [a-z]/i, '   ([2] is a second connection)'],
] as const;
const MIN_DITTO_LETTERS = 50;
const DAY_MS = 86_400_000;
/** Longer names push their own row's text to the right. */
const MAX_WHO_COLUMN = 16;
