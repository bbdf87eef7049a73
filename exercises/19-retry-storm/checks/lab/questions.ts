// The lab's questions: what starts a storm, and how far each of the usual remedies goes.
import type { LabQuestion } from '#harness';
import { CAPACITY, type Facts } from './outcome.ts';
import { LOSS, type Settings } from './run.ts';

const isTripled = ({ facts, settings }: { facts: Facts; settings: Settings }) =>
  Math.abs(facts.tries / settings.rate - 3) < 0.15;

export const questions: readonly LabQuestion<Settings, Facts>[] = [
  {
    id: 'short-pause',
    question: 'Can a pause as short as a blink take the server down for good?',
    start: { policy: 'at once', pauseMs: 0 },
    free: ['pauseMs'],
    goals: ({ facts, settings }) => ({
      'The pause lasts 300 ms at most': settings.pauseMs <= 300,
      'The outage goes on': facts.ends === 'down',
    }),
    hint: 'How long must the queue be, so that a new request times out in it?',
    answer: { pauseMs: 200 },
    explanations: [
      {
        text: "The pause only has to outlast the client's timeout. From then on, every reply is late, so every request is sent three times. The server works flat out, but only on tries that the client has given up.",
        fits: (run) => run.settings.pauseMs >= 100 && run.facts.goodput === 0 && isTripled(run),
      },
    ],
  },
  {
    id: 'longer-backoff',
    question: 'Can the client end the storm by waiting longer before it retries?',
    start: { policy: 'backoff', pauseMs: 1_000 },
    free: ['stretch'],
    goals: ({ facts }) => ({
      'The outage ends, with none of its retries still to come': facts.ends === 'up',
    }),
    hint: 'The tries have to stay below the dashed line. What does a longer wait do to their number?',
    answer: 'impossible',
    explanations: [
      {
        text: '80 new requests still come every second, however long the old ones wait, and each is still sent three times. So the retries come later, but soon there are the same 240 tries a second.',
        fits: (run) => run.settings.rate === 80 && isTripled(run),
      },
    ],
  },
  {
    id: 'spare-capacity',
    question: 'Can spare capacity save a client that only backs off?',
    start: { policy: 'backoff', pauseMs: 1_000 },
    free: ['rate'],
    goals: ({ facts }) => ({ 'The outage ends': facts.ends === 'up' }),
    hint: 'In a storm, how many tries does each request become?',
    answer: { rate: 30 },
    explanations: [
      {
        text: "Each request becomes three tries, so the server only catches up if it's usually about two thirds idle. A retry budget is much cheaper than all those idle servers.",
        fits: ({ settings }) => 3 * settings.rate < CAPACITY,
      },
    ],
  },
  {
    id: 'despite-the-budget',
    question: 'Can you keep the server down despite a retry budget?',
    start: { policy: 'budget', pauseMs: 1_000 },
    free: ['rate'],
    goals: ({ facts }) => ({
      'The outage goes on': facts.ends === 'down',
      'The queue is still growing': facts.queueGrowth > 0,
    }),
    hint: "Which tries doesn't the budget limit?",
    answer: { rate: 120 },
    explanations: [
      {
        text: 'The retries have stopped, but the first tries alone are too many. A little overload is enough to make every reply late. Try the same in free play with a server that sheds load, and most requests succeed.',
        fits: ({ facts, settings, factsWith }) =>
          facts.tries === settings.rate &&
          (1 - LOSS) * settings.rate > CAPACITY &&
          facts.goodput === 0 &&
          factsWith({ sheds: true }).goodput > settings.rate / 2,
      },
    ],
  },
];
