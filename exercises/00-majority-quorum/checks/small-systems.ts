// The systems for the model checker: two coordinators compete for the same replicas, and at most one may win.
import {
  covered,
  type Exploration,
  type ProcessId,
  type Trace,
  type TraceEvent,
  violated,
  when,
} from '#harness';
import { Coordinator } from '../majority-quorum.ts';
import { askingCall, Replica, replicas } from './cluster.ts';
import { outcomeIn, stepsOf } from './state.ts';
import { comparisonHint } from './wording.ts';

type Rivalry = Exploration<Coordinator | Replica, ProcessId | undefined, 'note'>;

/** Systems of three and of four replicas. With three, time may also run out, and one message may come twice. */
export const rivalries = (): readonly Rivalry[] => [
  { ...rivalry(replicas.slice(0, 3)), timeouts: 2, copies: 1 },
  rivalry(replicas.slice(0, 4)),
];

/** anna and ben ask the same replicas. The monitor in `watch` remembers the first winner, and fails at a second one. */
function rivalry(asked: readonly ProcessId[]): Rivalry {
  const [label, act] = askingCall(asked);
  return {
    processes: Object.fromEntries(asked.map((id) => [id, Replica])),
    clients: { anna: Coordinator, ben: Coordinator },
    calls: { anna: [{ label, act }], ben: [{ label, act }] },
    // However many states an attempt has, the search has to try all runs of this many steps.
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

/** The sentence about two winners: which of them counted too few votes as a majority. */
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
  return `${why}. So both of them won,${winners.map(when).join(' and')}.${one ? comparisonHint(one.n) : ''}`;
}
