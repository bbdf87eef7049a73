import {
  cover,
  covered,
  type Exploration,
  type FaultPlan,
  percentsOf,
  type ProcessId,
  Puppet,
  says,
  type Situations,
  type Trace,
  type TraceEvent,
  type Violation,
  violated,
  when,
} from '#harness';
import { type Answer, Coordinator } from '../majority-quorum.ts';
import { asks, cluster, Replica, replicas } from './cluster.ts';
import { check, outcomeIn, outcomesOf, stepsOf, whatMajoritySays } from './laws.ts';

/** In the last one, names begin and end alike, and like that of r1, which nobody asked. */
export const CLUSTERS = [
  ...[3, 4, 5, 2, 1, 6].map((n) => replicas.slice(0, n)),
  ['r2', 'r11', 'r21'],
];

// ── Any answers, over any network ────────────────────────────────────────────────────────────────

interface Said {
  readonly waitMs: number;
  readonly replica: ProcessId;
  readonly answer: Answer;
}

/** The question has arrived by then. */
const ASKED_MS = 20;

export const inWords = ({ waitMs, replica, answer }: Said) =>
  `${replica} answers ${answer} at ${ASKED_MS + waitMs} ms`;

const endsAs = (outcome: string) => (trace: Trace) =>
  outcomesOf(trace, 'anna')[0]?.text === outcome;

const situations: Situations<Trace> = {
  'a request was reached': [15, endsAs('reached')],
  'a request failed': [15, endsAs('failed')],
  'a request timed out': [30, endsAs('timed out')],
  'an answer came after the outcome': [
    40,
    (trace) => {
      const last = trace.all('deliver').findLast(({ process }) => process === 'anna');
      return (last?.index ?? 0) > (outcomesOf(trace, 'anna')[0]?.index ?? 0);
    },
  ],
};

export const covers = percentsOf(situations);

/** Anna asks some of the replicas. Any of the seven may answer. */
export function annaAsks(
  { faults, answers }: { readonly faults: FaultPlan; readonly answers: readonly Said[] },
  asked: readonly ProcessId[],
) {
  const world = cluster(Puppet, faults).call('anna', ...asks(asked));
  for (const { waitMs, replica, answer } of answers.toSorted((a, b) => a.waitMs - b.waitMs)) {
    world.runFor(ASKED_MS + waitMs - world.nowMs);
    says(world, replica, 'anna', { type: 'answer', answer });
  }
  cover(situations, world.run().trace);
  return world;
}

export function hasOneOutcome({ trace }: { readonly trace: Trace }): Violation {
  const outcomes = outcomesOf(trace, 'anna');
  if (outcomes.length === 1) return undefined;
  if (outcomes.length === 0)
    return ['anna never noted an outcome, not even when the time was up.', ...trace.all('timeout')];
  const all = outcomes.map((each) => `“${each.text}”${when(each)}`).join(' and ');
  return [`anna noted ${outcomes.length} outcomes for one request: ${all}.`, ...outcomes];
}

// ── A calm network, and one or two replicas down ─────────────────────────────────────────────────

const ROUND_TRIP_MS = 20;

/** The replicas say yes to anna, who comes first, and no to ben. Each of the two gets one round trip. */
export function bothAsk(
  { down }: { readonly down: readonly { readonly id: ProcessId }[] },
  asked: readonly ProcessId[],
) {
  const world = cluster(Replica);
  for (const { id } of down) world.crash(id);
  for (const id of ['anna', 'ben']) world.call(id, ...asks(asked)).runFor(ROUND_TRIP_MS);
  return world;
}

export function bothAreRight({ trace }: { readonly trace: Trace }): void {
  for (const id of ['anna', 'ben']) check(trace, id);
}

// ── Two coordinators, and every order of events ──────────────────────────────────────────────────

type Rivalry = Exploration<Coordinator | Replica, ProcessId | undefined, 'note'>;

/** With three replicas, time may also run out, and one message may come twice. */
export const rivalries = (): readonly Rivalry[] => [
  { ...rivalry(replicas.slice(0, 3)), timeouts: 2, copies: 1 },
  rivalry(replicas.slice(0, 4)),
];

/** Anna and ben ask the same replicas. */
function rivalry(asked: readonly ProcessId[]): Rivalry {
  const [label, act] = asks(asked);
  return {
    processes: Object.fromEntries(asked.map((id) => [id, Replica])),
    clients: { anna: Coordinator, ben: Coordinator },
    calls: { anna: [{ label, act }], ben: [{ label, act }] },
    deepEnough: 10,
    watch: {
      kinds: ['note'],
      start: undefined,
      next: (winner, note, trace) => {
        const outcome = outcomeIn(note);
        if (outcome === 'failed') covered('a request failed');
        if (outcome !== 'reached') return winner;
        covered(`${note.process} won`);
        if (winner === undefined || winner === note.process) return note.process;
        const both = trace?.all('note').filter((each) => outcomeIn(each) === 'reached') ?? [];
        violated(whyBothWon(both, trace as Trace), trace, ...both);
      },
    },
  };
}

function whyBothWon(winners: readonly TraceEvent[], trace: Trace): string {
  const wrong = winners.flatMap((event) => {
    const { yes = 0, n = 0 } = stepsOf(trace, event.process).find(({ noted }) => noted) ?? {};
    return 2 * yes > n ? [] : [{ id: event.process, n, votes: `${yes} of ${n} votes` }];
  });
  const [one, other] = wrong;
  const why =
    one?.votes === other?.votes
      ? `anna and ben each counted ${one?.votes} as a majority`
      : wrong.map(({ id, votes }) => `${id} counted ${votes} as a majority`).join(', and ');
  return `${why}. So both of them won,${winners.map(when).join(' and')}.${one ? whatMajoritySays(one.n) : ''}`;
}
