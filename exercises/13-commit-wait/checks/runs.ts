// Plays what the test file's properties generate in two stores, and counts whether the runs reach the situations that matter.
import { cover, listOf, percentsOf, type ProcessId, show, type Situations } from '#harness';
import { stores } from './cluster.ts';
import { type Ending, playEnding } from './endings.ts';
import { LETTERS } from './long-run.ts';
import {
  awaitCommit,
  awaitReplies,
  expectReplies,
  idle,
  pileUp,
  read,
  readAllVersions,
  reread,
  setBack,
  setClock,
  startClock,
  wait,
  watchWrite,
  write,
  writeBurst,
} from './moves.ts';
import { protocolWith } from './protocol.ts';
import { isBefore, type State, type StoreRun } from './state.ts';

type Place = 'paris' | 'tokyo';

/** The uncertainty of each clock, and the time at which a run starts. */
type Setting = Readonly<Record<Place | 'start', number>>;

/** In ms. A run starts near 0, or shortly before times get another digit (100, 1,000) or outgrow 32 bits. */
const SETTINGS = {
  usual: { paris: 4, tokyo: 7, start: 970 },
  early: { paris: 4, tokyo: 4, start: 8 },
  exact: { paris: 0, tokyo: 0, start: 0 },
  late: { paris: 4, tokyo: 4, start: 2 ** 32 - 10 },
  vague: { paris: 20, tokyo: 12, start: 50 },
};

/** Generates one of these settings. It shrinks to the usual one. */
export const settings = (...names: readonly (keyof typeof SETTINGS)[]) =>
  listOf(
    1,
    (draw): Setting => SETTINGS[draw.pick(names)],
    ({ paris, tokyo }) => `TrueTime allows for ${paris} ms in paris, and ${tokyo} in tokyo`,
  );

/** So many ms after the last step, a client sends a request to a store, or that store's clock jumps. */
export interface Step {
  readonly store: Place;
  readonly afterMs: number;
  readonly does:
    | 'writes'
    | 'bursts'
    | 'piles up'
    | 'reads'
    | 'rereads'
    | 'watches'
    | 'jumps'
    | 'sets back';
  readonly client: ProcessId;
  readonly value: unknown;
  /** Whether the next step waits until this write is committed. */
  readonly waits: boolean;
  /** The time that a read asks about, from now on. */
  readonly aheadMs: number;
  /** Where a clock jumps: as far back (-1) or forward (1) as TrueTime allows. */
  readonly side: number;
}

export function describeStep({ does, client, store, value, side }: Step): string {
  if (does === 'jumps') return `the clock in ${store} is set ${side < 0 ? 'back' : 'forward'}`;
  if (does === 'writes') return `${client} writes ${show(value)} in ${store}`;
  if (does === 'watches') return `${client} writes in ${store}, while bob reads in every ms`;
  if (does === 'sets back')
    return `bob reads ahead in ${store}, its clock is set back, and ${client} writes`;
  if (does === 'piles up')
    return `a jump ends the waits of ${BURST} writes and some reads in ${store}`;
  return `${client} ${does === 'bursts' ? `writes ${BURST} values` : 'reads'} in ${store}`;
}

/** For shrinking: gives one write a letter that no other write has. */
export function plainerSteps(steps: readonly Step[]): readonly (readonly Step[])[] {
  return steps.flatMap((step, i) => {
    if (step.does !== 'writes' || LETTERS.some((letter) => letter === step.value)) return [];
    const written = steps.filter(({ does }) => does === 'writes').map(({ value }) => value);
    const value = LETTERS.find((letter) => !written.includes(letter));
    return value === undefined ? [] : [steps.with(i, { ...step, value })];
  });
}

/** Seconds, minutes and months. A read that far ahead is still waiting when the run ends. */
export const DISTANT_MS = [3_000, 900_000, 2 ** 33];
/** The number of writes that a burst sends in one ms: too many for timestamps that are 0.1 ms apart. */
const BURST = 12;
/** In the usual setting, tokyo's clock drifts. `roomMs` of its uncertainty is reserved for that, enough for 20 seconds. */
const DRIFT = { ppm: 100, roomMs: 2 };

interface Generated {
  readonly setting: readonly Setting[];
  readonly steps: readonly Step[];
}

/** A protocol without invariants, because a property applies its own when the run is over. */
const unjudged = protocolWith({});

/** No clock is ever off by more than TrueTime says. At first, they're as far apart as they can be. */
function playSteps({
  setting: [{ start, ...maxOffMs } = SETTINGS.usual],
  steps,
}: Generated): StoreRun {
  const run = unjudged.start(stores(maxOffMs));
  if (maxOffMs.tokyo === SETTINGS.usual.tokyo) {
    run.driftClock('tokyo', DRIFT.ppm);
    maxOffMs.tokyo -= DRIFT.roomMs;
  }
  startClock(run, 'paris', maxOffMs.paris);
  startClock(run, 'tokyo', -maxOffMs.tokyo);
  if (start === SETTINGS.late.start) idle(run, start);
  else wait(run, start);
  for (const { store, afterMs, does, client, value, waits, aheadMs, side } of steps) {
    wait(run, afterMs);
    if (does === 'writes') write(run, client, store, value);
    if (does === 'writes' && waits) awaitCommit(run);
    if (does === 'bursts') writeBurst(run, client, store, BURST);
    if (does === 'piles up') pileUp(run, client, store, BURST, maxOffMs[store]);
    if (does === 'reads') read(run, client, store, run.nowMs + aheadMs);
    if (does === 'rereads') reread(run, client, store);
    if (does === 'watches') watchWrite(run, client, store, maxOffMs[store]);
    if (does === 'sets back') setBack(run, client, store, maxOffMs[store]);
    if (does === 'jumps') setClock(run, store, side * maxOffMs[store]);
  }
  return run;
}

/** Plays the steps in two stores. In the end, bob reads every version. */
export function inTwoStores(generated: Generated): StoreRun {
  const run = playSteps(generated);
  awaitReplies(run);
  cover(situations, run.history.state);
  readAllVersions(run);
  awaitReplies(run);
  return run;
}

/** Plays the steps, and then the endings. Each begins when the requests before it have their replies. */
export function withEndings(
  generated: Generated & { readonly endings: readonly Ending[] },
): StoreRun {
  const run = playSteps(generated);
  // Only shrinking gets here. If a lone write is late already, the ending isn't to blame, and drops out of the story.
  if (generated.steps.length === 0) write(run, 'alice', 'tokyo', 'x');
  expectReplies(run);
  cover(situations, run.history.state);
  for (const ending of generated.endings) {
    expectReplies(run);
    playEnding(run, ending);
  }
  return run;
}

/** What has to happen in so many of 100 runs, for the guarantees to mean anything. */
const situations: Situations<State> = {
  'a write began as soon as one elsewhere was committed': [
    1,
    ({ writes }) =>
      writes.some(({ store, asked }) =>
        writes.some((other) => other.store !== store && other.replied?.at === asked.at),
      ),
  ],
  'a read came while a write was waiting': [
    30,
    ({ reads, writes }) =>
      reads.some(({ store, asked }) =>
        writes.some(
          (each) =>
            each.store === store && isBefore(each.asked, asked) && !isBefore(each.replied, asked),
        ),
      ),
  ],
  'somebody read again before the first answer': [
    5,
    ({ reads }) =>
      reads.some(({ store, client, asked }) =>
        reads
          .filter((each) => each.store === store && each.client === client)
          .some((each) => isBefore(each.asked, asked) && !isBefore(each.replied, asked)),
      ),
  ],
};

export const covers = percentsOf(situations);
