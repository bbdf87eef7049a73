import { writeSync } from 'node:fs';
import { inCheck } from '../engine/simulator/running.ts';

/** Saved when this module loads, because a test may install fake timers. */
const { uptime } = process;

/** The real clock and the screen. Tests replace them. */
export const terminal = {
  nowMs: (): number => inCheck('', () => uptime() * 1_000),
  /**
   * Prints to stderr directly, because test runners hold back the output of `console`, and head it with the test's
   * name.
   */
  print(line: string): void {
    try {
      writeSync(2, `${line}\n`);
    } catch {
      // A full or closed pipe mustn't fail the search.
    }
  },
};

/**
 * Prints a line of progress every few seconds of a long search, and says when to pause so that it can be interrupted.
 */
export class Progress {
  readonly #startMs = terminal.nowMs();
  #printedMs = this.#startMs;
  #turnedMs = this.#startMs;

  /** Prints where the search is, if a line is due. */
  report(place: () => string): void {
    const nowMs = terminal.nowMs();
    if (nowMs - this.#printedMs < LINE_MS) return;
    this.#printedMs = nowMs;
    terminal.print(`${place()}, after ${Math.round((nowMs - this.#startMs) / 1_000)} s`);
  }

  /** True now and then, when Node's event loop should turn for signal handlers and a test runner's timeout. */
  isTurnDue(): boolean {
    const nowMs = terminal.nowMs();
    if (nowMs - this.#turnedMs < TURN_MS) return false;
    this.#turnedMs = nowMs;
    return true;
  }
}

const LINE_MS = 5_000;
const TURN_MS = 100;
