// Plays what the test file's properties generate, and says which situations those runs have to cover.
import {
  cover,
  type FaultPlan,
  GRACE_MS,
  percentsOf,
  type ProcessId,
  StubPeer,
  says,
  type Situations,
  type Trace,
} from '#harness';
import { type Answer, answerTimeoutMs } from '../majority-quorum.ts';
import { askingCall, cluster, Replica } from './cluster.ts';
import { outcomesOf, stepsOf } from './state.ts';

export { rivals } from './rivals.ts';

// ── Any answers, over any network ────────────────────────────────────────────────────────────────

interface TimedAnswer {
  readonly waitMs: number;
  readonly replica: ProcessId;
  readonly answer: Answer;
}

/** anna's question has reached the replicas by this time. An answer's `waitMs` counts from here. */
const ASKED_MS = 20;

export const inWords = ({ waitMs, replica, answer }: TimedAnswer) =>
  `${replica} answers ${answer} at ${ASKED_MS + waitMs} ms`;

/** Coverage: each situation, with the percentage of runs that must have it. */
const situations: Situations<Trace> = {
  'a request was reached': [15, (trace) => outcomesOf(trace, 'anna')[0]?.text === 'reached'],
  // This goes by the answers, since a collector that fails too late may still have exactly one outcome.
  'a request failed': [
    15,
    (trace) => stepsOf(trace, 'anna').some(({ n, no, isTimeUp }) => no >= n / 2 && !isTimeUp),
  ],
  'a request timed out': [
    30,
    (trace) => (outcomesOf(trace, 'anna')[0]?.at ?? 0) >= answerTimeoutMs,
  ],
  'an answer came after the outcome': [
    40,
    (trace) => {
      const last = trace.all('deliver').findLast(({ process }) => process === 'anna');
      return (last?.index ?? 0) > (outcomesOf(trace, 'anna')[0]?.index ?? 0);
    },
  ],
};

export const covers = percentsOf(situations);

/** anna asks some of the replicas. Any of the seven may answer. */
export function annaAsks(
  { faults, answers }: { readonly faults: FaultPlan; readonly answers: readonly TimedAnswer[] },
  asked: readonly ProcessId[],
) {
  const world = cluster(StubPeer, faults).call('anna', ...askingCall(asked));
  for (const { waitMs, replica, answer } of answers.toSorted((a, b) => a.waitMs - b.waitMs)) {
    world.runFor(ASKED_MS + waitMs - world.nowMs);
    says(world, replica, 'anna', { type: 'answer', answer });
  }
  const { trace } = world.run();
  cover(situations, trace);
  return { world, trace, outcomes: outcomesOf(trace, 'anna') };
}

// ── A calm network, and one or two replicas down ─────────────────────────────────────────────────

const ROUND_TRIP_MS = 20;

/** The replicas that are not `down` say yes to anna, who comes first, and no to ben. Each gets one round trip, and time to react. */
export function bothAsk(
  { down }: { readonly down: readonly { readonly id: ProcessId }[] },
  asked: readonly ProcessId[],
) {
  const world = cluster(Replica);
  for (const { id } of down) world.crash(id);
  for (const id of ['anna', 'ben'])
    world.call(id, ...askingCall(asked)).runFor(ROUND_TRIP_MS + GRACE_MS);
  return world;
}
