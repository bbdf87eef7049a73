// @ts-check
// The one way in which commands show what they're doing while people wait. A terminal gets a line that replaces itself,
// and is gone when the work is. A pipe or a screen reader can't take a line back, so it gets a new one now and then, and
// none at all for short work. Progress goes to stderr, and `KATA_PROGRESS=off` turns it off.
import { invocation, oncePerCommand } from './invocation.js';

/** @import { Invocation } from './invocation.js' */
/** @typedef {{ sentence: string, readonly beganMs: number }} Task */

/**
 * Shows a sentence, such as "Testing exercise 3 of 28", for as long as `work` takes. If work that shows progress is part
 * of other such work, only the outer sentence appears, because it knows how far the whole is. One that doesn't know can
 * end in a colon, and is then followed by the inner one.
 *
 * The sentence has no full stop. `work` calls `update` to say how far it is. No timer can run while it blocks the thread,
 * so it has to do that before each long step.
 *
 * @type {<Result>(sentence: string, work: (update: (sentence: string) => void) => Result | Promise<Result>) => Promise<Result>}
 */
export async function withProgress(sentence, work) {
  const progress = progressOfCommand();
  const task = { sentence, beganMs: performance.now() };
  progress.begin(task);
  try {
    return await work((next) => progress.update(task, next));
  } finally {
    progress.end(task);
  }
}

/** For a command that draws the whole window: `show` gets each new line of progress, and the terminal gets none. */
export function divertProgress(/** @type {(line: string) => void} */ show) {
  progressOfCommand().divert(show);
}

function progressOfCommand() {
  return oncePerCommand('progress', () => new Progress(invocation()));
}

class Progress {
  /** The work that's going on, the oldest first. @type {Set<Task>} */
  #tasks = new Set();
  /** @type {NodeJS.Timeout | undefined} */
  #timer;
  /** @type {((line: string) => void) | undefined} */
  #diverted;
  /** The line that's in the terminal, or that was diverted last. */
  #shown = '';
  /** When a pipe gets its next line, unless the command prints something before. */
  #dueMs = performance.now() + FIRST_SILENCE_MS;
  #isOff;
  #redraws;
  #stderr;
  /** Whether the text that's being written is our own. */
  #isWriting = false;

  constructor(/** @type {Invocation} */ { argv, env, stdout, stderr }) {
    const isPlain =
      env['KATA_PLAIN'] ||
      env['npm_config_plain'] ||
      argv.includes('--plain') ||
      env['TERM'] === 'dumb';
    // In `npm test | less`, another program writes to the terminal, and we can't erase our line before it does.
    this.#redraws = stdout.isTTY && stderr.isTTY && !isPlain;
    // A program that reads JSON may read both streams.
    const isForProgram = !stderr.isTTY && (argv.includes('--json') || env['npm_config_json']);
    this.#isOff = env['KATA_PROGRESS'] === 'off' || isForProgram;
    this.#stderr = stderr;
    if (!this.#isOff) for (const stream of new Set([stdout, stderr])) this.#makeWayFor(stream);
  }

  divert(/** @type {(line: string) => void} */ show) {
    this.#erase();
    this.#diverted = show;
  }

  begin(/** @type {Task} */ task) {
    if (this.#isOff) return;
    this.#tasks.add(task);
    this.#timer ??= setInterval(() => this.#tick(), TICK_MS).unref();
    this.#draw();
  }

  update(/** @type {Task} */ task, /** @type {string} */ sentence) {
    task.sentence = sentence;
    this.#draw();
  }

  end(/** @type {Task} */ task) {
    this.#tasks.delete(task);
    if (this.#tasks.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#erase();
  }

  /** Drawing a whole window takes a while, so that only happens here, and not for each update. */
  #tick() {
    const line = this.#line();
    if (this.#diverted === undefined) this.#draw();
    else if (line !== this.#shown) this.#diverted((this.#shown = line));
  }

  #draw() {
    const line = this.#line();
    if (line === '' || line === this.#shown || this.#diverted) return;
    if (this.#redraws) {
      this.#write(`${this.#shown && ERASE}${NO_WRAPPING} ${line}${WRAPPING}`);
      this.#shown = line;
    } else if (performance.now() >= this.#dueMs) {
      this.#write(` ${line}\n`);
      this.#dueMs = performance.now() + Math.max(SILENCE_MS, this.#waitedMs() * SILENT_SHARE);
    }
  }

  #erase() {
    if (this.#shown !== '' && this.#diverted === undefined) this.#write(ERASE);
    this.#shown = '';
  }

  #write(/** @type {string} */ text) {
    this.#isWriting = true;
    this.#stderr.write(text);
    this.#isWriting = false;
  }

  /** The sentence with its seconds. In a narrow terminal, the sentence loses its end. */
  #line() {
    const [outer, inner] = [...this.#tasks].map(({ sentence }) => sentence);
    if (outer === undefined) return '';
    const sentence = outer.replace(/:$/, () => (inner ? `. ${inner}` : ''));
    const seconds = Math.floor(this.#waitedMs() / 1_000);
    const time = seconds > 0 ? ` (${seconds} s)` : '';
    const room = (this.#stderr.columns || Infinity) - time.length - MARGINS;
    return (sentence.length > room ? `${sentence.slice(0, room - 3)}...` : sentence) + time;
  }

  #waitedMs() {
    const [task] = this.#tasks;
    return task === undefined ? 0 : performance.now() - task.beganMs;
  }

  /** Erases the line before anything else is written to a stream. The next tick draws it again, below that text. */
  #makeWayFor(/** @type {NodeJS.WriteStream} */ stream) {
    const write = /** @type {(text: unknown, ...rest: unknown[]) => boolean} */ (
      stream.write.bind(stream)
    );
    stream.write = (/** @type {unknown} */ text, /** @type {unknown[]} */ ...rest) => {
      if (this.#isWriting || this.#diverted) return write(text, ...rest);
      this.#erase();
      this.#dueMs = Math.max(this.#dueMs, performance.now() + FIRST_SILENCE_MS);
      return write(text, ...rest);
    };
  }
}

const TICK_MS = 250;
/** A pipe gets a line of progress if the command has said nothing for this long. */
const FIRST_SILENCE_MS = 1_500;
/** Further lines come after this long, or after this share of the wait so far, so that they don't flood a log. */
const SILENCE_MS = 5_000;
const SILENT_SHARE = 0.1;
/** The columns that stay empty: the first and the last. */
const MARGINS = 2;
const ERASE = '\r\u001B[K';
/** Wide letters could still make a line wrap, and only its second row would be erased. */
const NO_WRAPPING = '\u001B[?7l';
const WRAPPING = '\u001B[?7h';
