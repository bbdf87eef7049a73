// The lab's questions: what goes wrong without the wait, what the wait relies on, and what it costs.
import type { LabQuestion } from '#harness';
import type { Facts } from './outcome.ts';
import { LATENCY_MS, type Settings } from './run.ts';

const REVERSED = 'The photo gets the lower timestamp';

export const questions: readonly LabQuestion<Settings, Facts>[] = [
  {
    id: 'reverse',
    question: 'Can you find the smallest clock error that shows the boss the photo?',
    start: { offMs: 0, saidMs: 4, waits: false },
    free: ['offMs'],
    goals: ({ facts }) => ({
      [REVERSED]: facts.order === 'reversed',
      'It is lower by 2 ms at most': facts.order === 'reversed' && facts.gapMs <= 2,
    }),
    hint: 'How much time passes between the two writes, and how far apart are the two clocks?',
    answer: { offMs: 2 },
    explanations: [
      {
        text: 'Clock A is 2 ms ahead and clock B 2 ms behind, which makes 4 ms, but the photo arrives only 2 ms after the new list. So its clock shows an earlier time, and the lines cross. The faster the network, the smaller the error that does harm.',
        fits: ({ settings, facts }) =>
          2 * settings.offMs === 4 && facts.writeWaitMs + 2 * LATENCY_MS === 2,
      },
    ],
  },
  {
    id: 'despite-the-wait',
    question: 'Can you reverse the timestamps even with commit wait?',
    start: { waits: true },
    free: ['offMs', 'saidMs'],
    goals: ({ facts }) => ({ [REVERSED]: facts.order === 'reversed' }),
    hint: 'A store waits for as long as TrueTime tells it to. Who checks TrueTime?',
    answer: { offMs: 8 },
    explanations: [
      {
        text: 'The clocks are further off than TrueTime admits: the true time of each write, a dotted line, falls outside its beam. So the wait is too short, and neither store can notice, because each only sees its own clock.',
        fits: ({ settings }) => settings.offMs > settings.saidMs,
      },
    ],
  },
  {
    id: 'exact-clocks',
    question: 'Can you shorten the wait by setting the clocks more exactly?',
    start: { offMs: 7, saidMs: 7, waits: true },
    free: ['offMs'],
    goals: ({ facts }) => ({ 'A write waits for 10 ms at most': facts.writeWaitMs <= 10 }),
    hint: 'What does a store know about the real error of its clock?',
    answer: 'impossible',
    explanations: [
      {
        text: "A store doesn't know its real error, or it could simply subtract it. It has to allow for the worst case, so it waits just as long with a clock that happens to be perfect.",
        fits: ({ facts, factsWith }) => facts.writeWaitMs === factsWith({ offMs: 0 }).writeWaitMs,
      },
    ],
  },
  {
    id: 'safe-and-fast',
    question: 'Can a write be safe, and wait for only 5 ms?',
    start: { offMs: 7, saidMs: 7, waits: true },
    free: ['offMs', 'saidMs'],
    goals: ({ facts, settings }) => ({
      'TrueTime is right': settings.offMs <= settings.saidMs,
      'The order is right': facts.order === 'right',
      'A write waits for 5 ms at most': facts.writeWaitMs <= 5,
    }),
    hint: 'Which slider changes the wait? And what entitles you to move it?',
    answer: { offMs: 2, saidMs: 2 },
    explanations: [
      {
        text: 'A write waits for twice the uncertainty, plus one millisecond until its timestamp itself is over. Only better clocks let you promise a smaller uncertainty, which is why Spanner uses GPS receivers and atomic clocks.',
        fits: ({ facts, settings }) => facts.writeWaitMs === 2 * settings.saidMs + 1,
      },
    ],
  },
];
