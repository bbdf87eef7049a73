import { invocation } from '../../base/invocation.js';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { isPlain, width } from '../../workspace/terminal/plain.ts';
import { explanation, type Source } from './explanation.ts';
import { BELOW_THE_STORY } from './screen.ts';

interface Screen {
  readonly isTTY: boolean;
  readonly rows: number;
  write(text: string): unknown;
}

/** Shows the first failure in a terminal, while the other guarantees are still being judged. */
export class FirstRed {
  readonly #screen: Screen;
  #lines = 0;

  constructor(screen: Screen = invocation().stdout) {
    this.#screen = screen;
  }

  /**
   * Shows a failure at the size that it will have in the final result, because lines that scroll out of the window
   * can't be erased.
   */
  show(failure: Outcome, source: Source): void {
    if (!this.#canErase()) return;
    const room = { rows: this.#screen.rows - BELOW_THE_STORY, columns: width() };
    const lines = ['', ...explanation(failure, source, room), ''];
    this.clear();
    this.#lines = lines.length;
    // Without wrapping, each line takes one row.
    this.#screen.write(`\u001B[?7l${lines.join('\n')}\n\u001B[?7h`);
  }

  /** A screen reader would read the story twice, and a pipe can't take it back. */
  #canErase(): boolean {
    return this.#screen.isTTY && !isPlain();
  }

  /** Erases what was shown, to make room for the whole result. */
  clear(): void {
    if (this.#lines > 0) this.#screen.write(`\r\u001B[${this.#lines}A\u001B[J`);
    this.#lines = 0;
  }
}
