import { invocation } from '../../base/invocation.js';

/**
 * A scrolling log with a status area below it. `say` queues a line for the log, and `draw` prints the queued lines and
 * redraws the status area in place. The screen is never cleared, so nothing flickers, and people can scroll back.
 */
export class Scoreboard {
  readonly #out = invocation().stdout;
  readonly #resized = (): void => this.#afresh();
  #waiting: string[] = [];
  #drawn: readonly string[] = [];

  constructor() {
    this.#out.on('resize', this.#resized);
  }

  say(line: string): void {
    this.#waiting.push(line);
  }

  draw(lines: readonly string[]): void {
    if (this.#waiting.length === 0 && lines.join('\n') === this.#drawn.join('\n')) return;
    const text = [...this.#waiting, ...lines].map((line) => `${line}${CLEAR_REST}`).join('\n');
    this.#out.write(`${BEGIN}\r${up(this.#drawn.length - 1)}${text}\x1b[J${END}`);
    this.#waiting = [];
    this.#drawn = lines;
  }

  /** Erases the status area. */
  end(): void {
    this.#out.off('resize', this.#resized);
    this.#out.write(`\r${up(this.#drawn.length - 1)}\x1b[J`);
    this.#drawn = [];
  }

  /**
   * After a resize, the terminal has wrapped the old lines anew, so their position is unknown. Drawing begins again
   * below.
   */
  #afresh(): void {
    this.#out.write('\n');
    this.#drawn = [];
  }
}

function up(lines: number): string {
  return lines > 0 ? `\x1b[${lines}A` : '';
}

const CLEAR_REST = '\x1b[K';
/** A terminal that knows these shows the frame at once, others ignore them. No line may wrap. */
const BEGIN = '\x1b[?2026h\x1b[?7l';
const END = '\x1b[?7h\x1b[?2026l';
