// One very long run of one store, to catch fixed-size buffers, lost precision, and values that are taken for each other.
import { checkShortest, type Protocol } from '#harness';
import type { Message } from '../commit-wait.ts';
import { stores, USUAL_UNCERTAINTY_MS } from './cluster.ts';
import {
  awaitReplies,
  expectRepliesPatiently,
  idle,
  pileUp,
  read,
  readAllVersions,
  startClock,
  wait,
  write,
  writeBurst,
} from './moves.ts';
import type { Context, State, StoreRun } from './state.ts';

/** Each value looks like the one before, or like a part of it. */
export const VALUES = [
  [{ a: 1, b: { c: 2 } }, { b: { d: 3 } }, { b: null }, {}, [], [[]], ['x', 'y'], ['y', 'x']],
  [['x'], 'x', 'X', ' x ', 0.3, 0.1 + 0.2, '1', 1, true, 'null', null, '', 0, false],
].flat();

/** The values that a counterexample has if it doesn't need odd ones, beginning with those of the lesson. */
export const LETTERS = [...'xyzabcdefghijklmnopqrstuvw'];

/** More requests than fit into a buffer of 256. */
const MANY = 260;
/** Silences after which times have more digits. At a real date, a tiny fraction in a timestamp would get lost. */
export const IDLE_MS = [2 ** 16, 2 ** 16, 2 ** 19, 2 ** 19, 2 ** 31];

/** Many reads of the next 20 ms wait together with a write. */
export function sendCrowd(run: StoreRun): void {
  write(run, 'alice', 'paris', 'y');
  for (let i = 0; i < MANY; i++) read(run, 'bob', 'paris', run.nowMs + (i % 20));
}

/** The phases of the run. A counterexample has only those that it needs. */
const PHASES: readonly ((run: StoreRun, letter?: string) => void)[] = [
  ...VALUES.map((value) => (run: StoreRun, letter?: string) => {
    write(run, 'alice', 'paris', letter ?? value);
    awaitReplies(run);
  }),
  (run) => {
    sendCrowd(run);
    expectRepliesPatiently(run);
  },
  // Many writes wait, and then the clock jumps ahead.
  (run) => {
    pileUp(run, 'alice', 'paris', MANY, USUAL_UNCERTAINTY_MS);
    expectRepliesPatiently(run);
  },
  ...IDLE_MS.map((ms) => (run: StoreRun) => {
    idle(run, ms);
    writeBurst(run, 'carol', 'paris', 2);
    expectRepliesPatiently(run);
  }),
];

/** Plays all phases, and then reads every version. The protocol's invariants judge the run. @throws Broken */
export function playLongRun(protocol: Protocol<Message, string, State, Context>): void {
  // If the failure doesn't need the odd values, shrinking drops them like a phase.
  checkShortest([...PHASES, 'odd values' as const], (kept) => {
    const phases = kept.filter((each) => each !== 'odd values');
    const letters = kept.includes('odd values') ? [] : LETTERS;
    const run = protocol.start(stores({ paris: USUAL_UNCERTAINTY_MS }));
    startClock(run, 'paris', -USUAL_UNCERTAINTY_MS);
    wait(run, 100);
    for (const [i, playPhase] of phases.entries()) playPhase(run, letters[i]);
    readAllVersions(run);
    expectRepliesPatiently(run);
  });
}
