// The lab's questions, with their answers.
import type { LabQuestion } from '#harness';
import type { Facts } from './outcome.ts';
import type { Settings } from './stories.ts';
import { NODES } from './story-run.ts';

const FAST_MS = 10;
/** No request takes this long without a cut, so a mode can't avoid stale reads by giving up. */
export const LONG_TIMEOUT_MS = 800;

const spread = ({ west }: Settings) => ({
  'Nodes on both sides': west.length > 0 && west.length < NODES.length,
});

function isN1WithMajority({ west }: Settings): boolean {
  return west.includes('n1') === west.length > NODES.length / 2;
}

export const questions: readonly LabQuestion<Settings, Facts>[] = [
  {
    id: 'available',
    question: 'Can every node keep answering while the line is cut?',
    start: { heals: false },
    free: ['west', 'mode'],
    goals: ({ settings, facts }) => ({
      ...spread(settings),
      'Every request is answered': facts.unanswered === 0,
    }),
    hint: 'Wherever you put the nodes, one side has no majority. What are its requests waiting for?',
    answer: { mode: 'local' },
    explanations: [
      {
        text: 'One side never has a majority, so only the mode that waits for no other node is available. But look at the rows during the cut: each side goes on with its own value.',
        fits: ({ settings, facts }) => settings.mode === 'local' && facts.stale > 0,
      },
    ],
  },
  {
    id: 'both',
    question: 'Can you keep all those answers, and have none of them stale?',
    start: { mode: 'local', heals: false },
    free: ['west', 'mode', 'distanceMs'],
    goals: ({ settings, facts }) => ({
      ...spread(settings),
      'Every request is answered': facts.unanswered === 0,
      'No read is stale': facts.stale === 0,
    }),
    hint: 'Look at Alice’s read during the cut. How could n1 have known about Bob’s write?',
    answer: 'impossible',
    explanations: [
      {
        text: 'No other design can do it either, and that’s the CAP theorem. During the cut, a node can’t know whether the other side has written. It can answer and risk being wrong, or one of the two sides has to wait.',
        fits: ({ settings, facts }) =>
          !spread(settings)['Nodes on both sides'] ||
          (settings.mode === 'local' ? facts.stale : facts.unanswered) > 0,
      },
    ],
  },
  {
    id: 'fast',
    question: 'Without any cut, can Alice read quickly while no read is stale?',
    start: { isCut: false, distanceMs: 40 },
    free: ['west', 'mode'],
    goals: ({ settings, facts }) => ({
      ...spread(settings),
      [`Alice reads within ${FAST_MS} ms`]: facts.n1ReadMs <= FAST_MS,
      'No read is stale': facts.stale === 0,
    }),
    hint: 'Alice waits for messages across the line. Why doesn’t Bob?',
    answer: { west: ['n1', 'n2', 'n3'] },
    explanations: [
      {
        text: 'Alice now has a majority next door, so Bob does the waiting. Even on a healthy network, consistency costs a round trip, and you only get to choose who pays for it.',
        fits: ({ settings, facts }) =>
          isN1WithMajority(settings) && facts.slowestReadMs >= 2 * settings.distanceMs,
      },
    ],
  },
  {
    id: 'inversion',
    question: 'Can you catch the mode “quorum” giving a stale answer?',
    start: {
      mode: 'quorum',
      isCut: false,
      distanceMs: 10,
      slowMs: 10,
      timeoutMs: LONG_TIMEOUT_MS,
    },
    free: ['mode', 'distanceMs', 'slowMs'],
    goals: ({ settings, facts }) => ({
      'The mode is “quorum”': settings.mode === 'quorum',
      'A read is stale': facts.stale > 0,
    }),
    hint: 'Alice’s write has to reach n2 before Carol reads, and the east only after Bob has read.',
    answer: { slowMs: 120 },
    explanations: [
      {
        text: 'Carol found a write that was still on its way east, and Bob’s later read missed it. So “quorum” isn’t consistent, although it usually looks so. Can you catch “atomic” in the same way?',
        fits: ({ facts, factsWith }) => {
          const atomic = factsWith({ mode: 'atomic' });
          return facts.inversions === facts.stale && atomic.stale + atomic.unanswered === 0;
        },
      },
    ],
  },
];
