// What `npm run live` shows in the terminal. Sentences about the clusters scroll by with their times, and below them a
// scoreboard is redrawn at each tick, with a row for each participant. commentary.ts supplies the contents.
import type { ChalkInstance } from 'chalk';
import { wrap } from '../../engine/text/wrap.ts';
import { paint } from '../../workspace/terminal/paint.ts';
import { isPlain, width } from '../../workspace/terminal/plain.ts';
import { visible } from '../../workspace/terminal/visible.ts';
import type { Commentary, Tone } from './commentary.ts';
import { Scoreboard } from '../../workspace/terminal/scoreboard.ts';

/** A sentence about one cluster. */
interface News {
  readonly column: number;
  readonly at: number;
  readonly text: string;
  readonly tone: Tone;
}

/** The terminal view: a column for each cluster, with news above and the scoreboard below. */
export class LiveScreen {
  readonly #names: readonly string[];
  readonly #keys: string;
  readonly #strips: readonly Strip[];
  #beganMs: number | undefined;
  readonly #colour = paint();
  readonly #board: Scoreboard | undefined;
  #news: News[] = [];

  /** `keys` are what somebody can press, in words. Empty without a terminal. */
  constructor(names: readonly string[], keys: string) {
    this.#names = names;
    this.#keys = keys;
    this.#strips = names.map(() => new Strip());
    if (keys === '') return;
    if (isPlain()) process.stdout.write(` ${keys}\n`);
    else this.#board = new Scoreboard();
  }

  /** Times are counted from the first event, as in the picture. */
  begin(at: number): void {
    this.#beganMs ??= at;
  }

  say(column: number, at: number, text: string, tone: Tone = 'plain'): void {
    this.#news.push({ column, at, text: visible(text), tone });
  }

  tick(commentaries: readonly Commentary[]): void {
    commentaries.forEach((each, i) =>
      this.#strips[i]?.add(each.cells(), this.#width - STATE_COLUMNS),
    );
    this.#printNews();
    this.#board?.draw(this.#scores(commentaries));
  }

  /** Removes the scoreboard, and leaves the news on the screen. */
  end(): void {
    this.#board?.end();
  }

  /** Prints the queued news in order of time. What happened in two clusters at the same moment stands side by side. */
  #printNews(): void {
    const news = this.#news.toSorted((a, b) => a.at - b.at);
    this.#news = [];
    for (let first = news.shift(); first !== undefined; first = news.shift()) {
      const { at, column } = first;
      const moment = this.#names.map((_, other) => {
        if (other === column) return first;
        const next = news.findIndex((each) => each.column === other);
        const isNow = next >= 0 && (news[next] as News).at - at < ONE_MOMENT_MS;
        return isNow ? news.splice(next, 1)[0] : undefined;
      });
      const texts = moment.map((each) => wrap(each?.text ?? '', this.#width));
      const time = (Math.max(0, at - (this.#beganMs ?? at)) / 1000).toFixed(2);
      for (let i = 0; i < Math.max(...texts.map(({ length }) => length)); i++) {
        const cells = texts.map((text, other) => this.#cell(text[i] ?? '', moment[other]?.tone));
        const line = this.#line(this.#colour.dim((i === 0 ? time : '').padStart(MARGIN)), cells);
        if (this.#board === undefined) process.stdout.write(`${line.trimEnd()}\n`);
        else this.#board.say(line);
      }
    }
  }

  #scores(commentaries: readonly Commentary[]): readonly string[] {
    const margin = ' '.repeat(MARGIN);
    const rows = commentaries[0]?.rows().map(({ id }, row) => {
      const cells = commentaries.map((commentary, column) => {
        const { words = '', tone = 'plain' } = commentary.rows()[row] ?? {};
        const strip =
          this.#strips[column]?.row(row, this.#width - STATE_COLUMNS, this.#colour) ?? '';
        return `${inTone(this.#colour, tone)(words.padEnd(STATE_COLUMNS))}${strip}`;
      });
      return this.#line(id.padStart(MARGIN), cells);
    });
    const line = (texts: readonly string[]) =>
      this.#line(
        margin,
        texts.map((text) => this.#cell(text, 'quiet')),
      );
    const scores = commentaries.map((commentary) => commentary.score());
    return [
      '',
      ...(this.#names.length > 1 ? [line(this.#names)] : []),
      ...(rows ?? []),
      line(scores.map(([first]) => first)),
      line(scores.map(([, second]) => second)),
      ` ${this.#keys}`,
    ];
  }

  #line(margin: string, cells: readonly string[]): string {
    return ` ${margin}  ${cells.join('  ')}`;
  }

  #cell(text: string, tone: Tone = 'plain'): string {
    return inTone(this.#colour, tone)(text) + ' '.repeat(Math.max(0, this.#width - text.length));
  }

  get #width(): number {
    return Math.floor((width() - MARGIN - 2) / this.#names.length) - 2;
  }
}

/** What each row has been doing: a character for each tick. */
class Strip {
  #ticks: (readonly string[])[] = [];
  #quiet = 0;

  /** While nothing changes, the strip stands still, so that the last change stays in sight. */
  add(cells: readonly string[], length: number): void {
    this.#quiet = cells.join() === this.#ticks.at(-1)?.join() ? this.#quiet + 1 : 0;
    if (this.#quiet > length / 3 && this.#ticks.length >= length) return;
    this.#ticks = [...this.#ticks, cells].slice(-length);
  }

  row(row: number, length: number, { dim, green }: ChalkInstance): string {
    return this.#ticks
      .slice(-length)
      .map((tick) => tick[row] ?? ' ')
      .join('')
      .padStart(length)
      .replaceAll(/[─.]+/g, (part) => dim(part))
      .replaceAll(/█+/g, (part) => green(part));
  }
}

function inTone(colour: ChalkInstance, tone: Tone): (text: string) => string {
  if (tone === 'plain') return (text) => text;
  if (tone === 'quiet') return colour.dim;
  return tone === 'good' ? colour.green.bold : colour.red;
}

/** News this close together shares a line, because one key kills the leaders of two clusters within a few ms. */
const ONE_MOMENT_MS = 20;
const MARGIN = 7;
/** The width of a participant's state on the scoreboard, with a space. */
const STATE_COLUMNS = 13;
