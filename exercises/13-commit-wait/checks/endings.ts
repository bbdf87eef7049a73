// How the generated runs of the guarantee 'in-time' end: with traffic that tempts a store to keep a client waiting.
import { LARGE } from '../../shared/variants.ts';
import { IDLE_MS, sendCrowd } from './long-run.ts';
import { expectReplies, idle, read, reread, wait, write, writeBurst } from './moves.ts';
import { type StoreRun, unanswered } from './state.ts';

export interface Ending {
  /** The first three are streams of bob's requests. `ENDINGS` below describes the others. */
  readonly kind:
    | 'writes'
    | 'reads'
    | 'rereads'
    | 'distant'
    | 'ahead'
    | 'vigil'
    | 'crowd'
    | 'silences';
  /** The ms between two requests of a stream. It isn't `pauseMs`, because the harness would shrink such a field to 0. */
  readonly pause: number;
  /** How many ms ahead a distant read asks. */
  readonly distance: number;
}

export function playEnding(run: StoreRun, ending: Ending): void {
  ENDINGS[ending.kind](run, ending);
}

/** An ending in words, for a counterexample. */
export function describeEnding({ kind, pause }: Ending): string {
  if (kind === 'vigil' || kind === 'ahead')
    return 'bob asks for times that are still to come, and alice writes';
  if (kind === 'distant') return 'bob asks for a distant time, then alice writes and carol reads';
  if (kind === 'crowd') return 'alice writes, and bob sends hundreds of reads';
  if (kind === 'silences') return 'carol writes after long silences';
  return `bob ${kind} every ${pause} ms, while others wait`;
}

/** The requests whose waits are tested: a write, and reads of an existing version, the present, and the near future. */
const PROBES: readonly ((run: StoreRun) => void)[] = [
  (run) => write(run, 'alice', 'tokyo', 'x'),
  (run) => reread(run, 'carol', 'tokyo'),
  (run) => read(run, 'carol', 'tokyo', run.nowMs),
  (run) => read(run, 'carol', 'tokyo', run.nowMs + 10),
];

/** How long a stream of requests lasts at most: longer than a client may have to wait. */
const STREAM_MS = 150;
/** Ends a long wait early. A store that looks at its clock in every ms gets through seconds, and any other through all. */
const LONG_WAIT_EVENTS = 4_000;

const ENDINGS: Readonly<Record<Ending['kind'], (run: StoreRun, ending: Ending) => void>> = {
  writes: (run, { pause }) => probeDuringStream(run, pause, (ms) => write(run, 'bob', 'tokyo', ms)),
  rereads: (run, { pause }) => probeDuringStream(run, pause, () => reread(run, 'bob', 'tokyo')),
  reads: (run, { pause }) => {
    // A right store may put off all reads by 3 ms with each new one. So at that rate, only a write waits.
    const probes = pause > 3 ? PROBES : PROBES.slice(0, 1);
    probeDuringStream(run, pause, () => read(run, 'bob', 'tokyo', run.nowMs + pause), probes);
  },
  // Only a distant read waits, so the store may sleep. Each kind of request has to wake it without help.
  distant: (run, { distance }) => {
    read(run, 'bob', 'tokyo', run.nowMs + distance);
    for (const probe of PROBES) {
      wait(run, 2);
      probe(run);
      expectReplies(run);
    }
  },
  // A store may answer reads of the near future early, and give later writes higher timestamps. But those mustn't wait too long then.
  ahead: (run) => {
    for (let ms = 50; ms < STREAM_MS; ms += 3) read(run, 'bob', 'paris', run.nowMs + ms);
    writeBurst(run, 'alice', 'paris', 3);
  },
  // Three reads wait for over a minute, and no request wakes the store. A write comes between the times of the last two.
  vigil: (run) => {
    const { nowMs } = run;
    for (const ms of [0, 350, 1_000]) read(run, 'bob', 'paris', nowMs + LARGE.quietMs + ms);
    idle(run, LARGE.quietMs + 700, LONG_WAIT_EVENTS);
    write(run, 'alice', 'paris', 'x');
  },
  crowd: sendCrowd,
  silences: (run) => {
    for (const ms of IDLE_MS) {
      idle(run, ms);
      writeBurst(run, 'carol', 'paris', 2);
      reread(run, 'bob', 'paris');
      expectReplies(run);
    }
  },
};

/** Bob's requests keep coming while the others wait, so a store can't wait for a pause. */
function probeDuringStream(
  run: StoreRun,
  pauseMs: number,
  sendNext: (ms: number) => void,
  probes = PROBES,
): void {
  write(run, 'alice', 'tokyo', 'y');
  expectReplies(run);
  const startMs = run.nowMs;
  for (const probe of probes) probe(run);
  const isWaiting = () =>
    unanswered(run.history.state).some(
      ({ client, asked }) => client !== 'bob' && asked.at === startMs,
    );
  for (let ms = 0; ms < STREAM_MS && isWaiting(); ms += pauseMs) {
    wait(run, pauseMs);
    sendNext(ms);
  }
}
