// Stops code under test that loops for ever, recurses without end or fills the memory, and names the line to blame.
// teaching/attempt/instrument.ts inserts calls of `turn`, `call` and `grew` into that code, and these throw `Runaway` at a
// limit. Most limits are counts, so that the verdict is the same on every machine. As a backstop, a `Meter` is sampled
// for CPU time and memory. In this file, a "turn" is one iteration of a loop, a "step" is one execution of a handler,
// and a "look" is one reading of the meter.
import { excessIn } from './payloads.ts';
import { culprit, inHandler, publishGuard, running } from './running.ts';
import { RuleBroken } from './rule-broken.ts';
import { count } from './show.ts';
import { findRunningLine } from './stack.ts';
import type { Trace } from './trace.ts';

/** The code under test doesn't come to an end, or keeps growing. Each try is expensive, so it's not tried again. */
export class Runaway extends RuleBroken {
  constructor(...args: ConstructorParameters<typeof RuleBroken>) {
    super(...args);
    // Whichever limit ends a slow loop, the next check shouldn't wait for it as long.
    for (const place of [slowLoop?.at, this.where]) if (place !== undefined) endless.add(place);
  }
}

/**
 * Reads what the code under test uses up. Most limits are counts, which are the same on every machine. But no count
 * shows how much one turn of a loop costs. Only a worker has a meter.
 */
export interface Meter {
  /** Any clock, in ms. It's read very often. */
  nowMs(): number;
  /** The time that the processor has spent on this process, in ms. */
  workedMs(): number;
  /** The memory in use, including garbage. */
  bytes(): number;
  collectGarbage(): void;
  /** Called long before a limit is reached, while one step takes far more time or memory than is usual. */
  onSuspicion?(): void;
}

/** Sets the meter for new code under test, and forgets the endless loops of the code before. */
export function measureWith(newMeter: Meter | undefined): void {
  meter = newMeter;
  hitMachineLimit = false;
  endless.clear();
}

/** Whether the meter has stopped this code for its time or its memory. Unlike the counts, those depend on the machine. */
export function hasHitMachineLimit(): boolean {
  return hitMachineLimit;
}

/** Called before each run. `isSearch`: it's model checking, which needs more memory. */
export function beginRun(isSearch: boolean): void {
  forgetStep();
  linesLeft = MAX_LINES;
  largest = NOTHING_LARGE;
  trace = undefined;
  maxBytes = isSearch ? SEARCH_BYTES : RUN_BYTES;
}

/** Called before each handler. */
export function beginStep(): void {
  effort += turns + calls;
  forgetStep();
  if (linesLeft < MAX_LINES) linesLeft += LINES_PER_STEP;
}

function forgetStep(): void {
  turns = calls = 0;
  step = slowLoop = undefined;
  seeksLoop = false;
}

/** Called before each input, if a check tries many. The limit on loops is for one input, not for hundreds. */
export function beginInput(): void {
  turns = 0;
  step = undefined;
}

/** Whether the code under test has gone through a loop in this check. If so, very large inputs may take it too long. */
export function hasLooped(): boolean {
  return turns > 0;
}

/**
 * Returns a function that tells how many loop iterations and calls the code under test has made since this call. That
 * count is the same on every machine, so a very long run can use it to end early for code that gets slower and slower.
 */
export function effortFromNow(): () => number {
  const before = effort + turns + calls;
  return () => effort + turns + calls - before;
}

/**
 * For a run in which thousands of messages arrive at once. Code that queues them does the work for all in one step, so
 * while `play` runs, a step may take more loop iterations and calls before it counts as endless.
 */
export function withLongSteps(play: () => void): void {
  maxTurns = LONG_STEP * MAX_TURNS;
  maxCalls = LONG_STEP * MAX_CALLS;
  try {
    play();
  } finally {
    maxTurns = MAX_TURNS;
    maxCalls = MAX_CALLS;
  }
}

/** Counts a line of console.log, in a handler or while the file loads. @throws Runaway */
export function countLine(): void {
  if (--linesLeft >= 0) return;
  linesLeft = MAX_LINES;
  throw new Runaway(
    `${culprit()} printed more than ${count(MAX_LINES)} lines. Print less, or look for an infinite loop.`,
  );
}

/**
 * Whether a handler has done something, such as sending, more than `most` times. The send is often in a helper
 * function, so from half the limit on, we look for the loop that repeats it.
 */
export function isTooMany(times: number, most: number): boolean {
  if (times > most / 2) seeksLoop = true;
  return times > most;
}

/**
 * The place to blame after `isTooMany` has returned true: the repeating loop if one was found, or else the current
 * line.
 */
export function repeatingPlace(): ConstructorParameters<typeof Runaway>[1] {
  return slowLoop?.at ? { at: slowLoop.at } : 'here';
}

/** Called between two steps. @throws Runaway if the memory is full, with the line where a value grew most */
export function checkMemory(ofRun?: Trace): void {
  if (meter !== undefined) trace = ofRun;
  step = undefined;
  if (readMeter(FIRST_PAUSE_MS) && isFull())
    throw outOfMemory('Your code', largest.at ? { at: largest.at } : 'nowhere');
}

// ── harness/teaching/attempt/instrument.ts puts calls of these three into the code under test ──────────────

/** One execution of a loop, with the counters as they were at its first turn. */
interface Loop {
  readonly turns: number;
  readonly calls: number;
  readonly ms: number;
  /** The loop's file and line. They're only looked up once the loop is slow, because that takes time. */
  at?: string;
}

/** Called at every turn of every loop. The loop keeps the result for its next turn. */
function turn(loop: Loop = { turns, calls, ms: spentMs }): Loop {
  // A loop that swallows broken rules would make one at every turn.
  if (running.broken !== undefined) throw running.broken;
  // A short loop inside the infinite one isn't to blame, so the infinite one gets some time to come round.
  if (++turns > maxTurns && (loop.turns < maxTurns / 2 || turns > maxTurns * GRACE)) {
    turns = 0;
    throw stuck(`We stopped it after ${count(maxTurns)} rounds.`);
  }
  if (calls - loop.calls > maxCalls) throw stuck(TOO_MANY_CALLS());
  if (spentMs > loop.ms || isTimeToLook(turns)) look();
  const ms = spentMs - loop.ms;
  const isSlow = ms > LOOP_AGAIN_MS;
  if (!isSlow && !(seeksLoop && loop.turns < turns / 2)) return loop;
  loop.at ??= findRunningLine() ?? '';
  slowLoop = loop;
  if (ms > LOOP_MS || (isSlow && endless.has(loop.at))) throw stuck(tookTooLong());
  if (ms > SUSPICIOUS_MS) meter?.onSuspicion?.();
  return loop;
}

/** Called where a function begins that can repeat without a loop: by recursion, or in `forEach`. */
function call(): void {
  if (running.broken !== undefined) throw running.broken;
  if (++calls > maxCalls * GRACE) throw keepsCalling(TOO_MANY_CALLS());
  if (isTimeToLook(calls)) look();
  if (step === undefined || step.ms === step.judgedMs) return;
  const ms = (step.judgedMs = step.ms) / GRACE;
  if (ms > LOOP_MS || (ms > LOOP_AGAIN_MS && endless.has(findRunningLine())))
    throw keepsCalling(tookTooLong());
  if (ms > SUSPICIOUS_MS) meter?.onSuspicion?.();
}

/** Called after a statement that may have made a value larger. */
function grew(value: unknown): void {
  const isText = typeof value === 'string';
  const isList = isText || Array.isArray(value);
  const size = isList
    ? value.length
    : value instanceof Map || value instanceof Set
      ? value.size
      : 0;
  if (!isList && size === 0) return;
  if (size > (isText ? MAX_CHARACTERS : MAX_ITEMS)) {
    const what = isText ? `a text of ${count(size)} characters` : `${count(size)} items`;
    throw new Runaway(`${culprit()} piled up ${what}${inHandler()}. ${KEEPS_GROWING}`);
  }
  if (size >= 2 * largest.size) largest = { size, at: findRunningLine() };
  look();
}

// ── The meter ────────────────────────────────────────────────────────────────────────────────────

/**
 * Whether to read the meter at the nth turn or call. Even a clock takes longer to read than most turns take, so most
 * are skipped. Fewer are skipped at first, because turns that fill the memory do so early.
 */
function isTimeToLook(nth: number): boolean {
  return nth % (nth < 128 ? 4 : 32) === 0;
}

/** Reads the meter from within the code under test. @throws Runaway if the memory is full */
function look(): void {
  const before = spentMs;
  if (!readMeter(step === undefined ? FIRST_PAUSE_MS : LONGEST_PAUSE_MS)) return;
  step ??= { ms: 0, judgedMs: 0, bytes };
  step.ms += spentMs - before;
  if (bytes - step.bytes > SUSPICIOUS_BYTES) meter?.onSuspicion?.();
  if (isFull()) throw outOfMemory(culprit(), 'here');
}

/** Brings `bytes` up to date, and `spentMs` by at most `mostMs`. False if that was done a moment ago. */
function readMeter(mostMs: number): boolean {
  if (meter === undefined) return false;
  const nowMs = meter.nowMs();
  if (nowMs - lookedMs < LOOK_MS) return false;
  lookedMs = nowMs;
  const before = workedMs;
  workedMs = meter.workedMs();
  spentMs += Math.min(Math.round(workedMs - before), mostMs);
  bytes = meter.bytes();
  return true;
}

function isFull(): boolean {
  if (meter === undefined || bytes < maxBytes + GARBAGE_BYTES) return false;
  meter.collectGarbage();
  return meter.bytes() > maxBytes;
}

function stuck(stopped: string): Runaway {
  const place = inHandler() && `${inHandler()} or a function that it calls`;
  return new Runaway(`${culprit()} is stuck in an infinite loop${place}. ${stopped}`);
}

function keepsCalling(stopped: string): Runaway {
  forgetStep();
  return new Runaway(`${culprit()} keeps calling a function${inHandler()}. ${stopped}`);
}

function tookTooLong(): string {
  hitMachineLimit = true;
  return 'We stopped it, because it took too long.';
}

function outOfMemory(who: string, place: ConstructorParameters<typeof Runaway>[1]): Runaway {
  hitMachineLimit = true;
  const excess = trace && excessIn(trace, maxBytes * TRACE_SHARE);
  if (excess !== undefined) return new Runaway(excess, 'nowhere');
  const sentence = `${who} used more than ${maxBytes / MB} MB of memory${inHandler()}.`;
  return new Runaway(`${sentence} ${KEEPS_GROWING}`, place);
}

/** Far more than any honest code needs in one step. Code without an end gets here in a fraction of a second. */
const MAX_TURNS = 1_000_000;
const MAX_CALLS = 5_000_000;
/** By this factor, `withLongSteps` raises both limits. */
const LONG_STEP = 10;
let maxTurns = MAX_TURNS;
let maxCalls = MAX_CALLS;
/**
 * The factor by which a limit is higher for code inside a loop, so that the loop is stopped first: its line says more.
 */
const GRACE = 1.1;
/**
 * The largest size of one collection or string. Our checks ask for about a thousand items, of up to 9,000 characters.
 */
const MAX_ITEMS = 2_000_000;
const MAX_CHARACTERS = 30_000_000;
/** Lines of console.log at once. Each step allows a few more, so a long run may print in every handler. */
const MAX_LINES = 20_000;
const LINES_PER_STEP = 50;
/** The processor's time for one loop, from its first turn to its last. Honest ones take a few ms, clumsy ones some hundred. */
const LOOP_MS = 3_000;
/**
 * The CPU time for a loop that had to be stopped before. It's short, because a dozen checks may run into that loop.
 */
const LOOP_AGAIN_MS = 60;
/** Before a step's first look, more time than this was probably the harness's, so it doesn't count. */
const FIRST_PAUSE_MS = 50;
/** If more time passes between two later looks, it may be the garbage collector's, so it doesn't count. */
const LONGEST_PAUSE_MS = 400;
/** When to call `onSuspicion`. Four workers that all get this far have used 2 s, and less than 1 GB. */
const SUSPICIOUS_MS = 500;
const SUSPICIOUS_BYTES = 60_000_000;
/** The shortest time between two looks. No code fills more than some dozen MB in this time. */
const LOOK_MS = 10;
const MB = 1_000_000;
/**
 * The memory limits of a run and of model checking. With garbage, Node itself and the command, both stay below 1 GB.
 */
const RUN_BYTES = 200 * MB;
const SEARCH_BYTES = 500 * MB;
/** Without this margin, code just below the limit would wait for the garbage collector at every look. */
const GARBAGE_BYTES = 80 * MB;
/** With this share of the limit, the trace is what fills the memory. Its estimate leaves out the engine's overhead. */
const TRACE_SHARE = 0.25;
const TOO_MANY_CALLS = () => `We stopped it after ${count(maxCalls)} calls.`;
const KEEPS_GROWING = 'Look for something that keeps growing.';
/** The initial `largest`. Small values aren't suspects, because finding the line that made them takes time. */
const NOTHING_LARGE = { size: 32, at: undefined };

let meter: Meter | undefined;
let hitMachineLimit = false;
/** The trace of this run, which shares the memory with the code under test. */
let trace: Trace | undefined;
/** In this step: the turns and calls that were counted. */
let turns = 0;
let calls = 0;
/** Since this step's first look: the time that it took, how much of that `call` has seen, and the memory at that look. */
let step: { ms: number; judgedMs: number; readonly bytes: number } | undefined;
/** The slow loop that turned last in this step. */
let slowLoop: Loop | undefined;
/** Whether a loop that has made most of this step's turns counts as slow. */
let seeksLoop = false;
/** The turns and calls of all earlier steps. */
let effort = 0;
let linesLeft = MAX_LINES;
let maxBytes = SEARCH_BYTES;
/** The places of loops that had to be stopped. */
const endless = new Set<string | undefined>();
/** The largest value of this run, and the line that made it. */
let largest: { readonly size: number; readonly at: string | undefined } = NOTHING_LARGE;
/** What the meter showed at the last look. */
let lookedMs = 0;
let workedMs = 0;
let bytes = 0;
/** The processor's time up to the last look, without long pauses. */
let spentMs = 0;

for (const [name, guard] of Object.entries({ turn, call, grew })) publishGuard(name, guard);
