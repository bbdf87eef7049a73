import type { Outcome } from '../../engine/guarantee/judge.ts';
import { isRed } from '../../workspace/runner/focus.ts';
import { paint } from '../../workspace/terminal/paint.ts';
import { isPlain, width } from '../../workspace/terminal/plain.ts';
import { explanation } from './explanation.ts';

interface Screen {
  readonly isTTY: boolean;
  readonly rows: number;
  write(text: string): unknown;
}

/** Shows the first failure in a terminal while the other guarantees are still being judged. */
export class FirstRed {
  readonly #screen: Screen;
  #lines = 0;

  constructor(screen: Screen = process.stdout) {
    this.#screen = screen;
  }

  readonly heard = ({ verdict, story }: Outcome): void => {
    // A screen reader would read the story twice, and a pipe can't take it back.
    if (!isRed({ verdict }) || this.#lines > 0 || !this.#screen.isTTY || isPlain()) return;
    // Lines that have left the window can't be taken back either.
    const room = { rows: this.#screen.rows - 5, columns: width() };
    const lines = explanation({ story }, {}, room);
    const text = `\n${lines.join('\n')}\n\n ${paint().dim('The others are still running …')}\n`;
    this.#lines = lines.length + 3;
    // Without wrapping, each line takes one row.
    this.#screen.write(`\u001B[?7l${text}\u001B[?7h`);
  };

  /** Makes room for the whole result. */
  clear(): void {
    if (this.#lines > 0) this.#screen.write(`\r\u001B[${this.#lines}A\u001B[J`);
    this.#lines = 0;
  }
}
