// How diagrams show this exercise: the words on each arrow, and each coordinator's answers and outcome.
import type { Formatter } from '#harness';
import type { Message } from '../majority-quorum.ts';

export const votes: Formatter<Message> = {
  says: { ask: () => 'ask', answer: ({ answer }) => `answer ${answer}` },
  // A coordinator after an event: `is` shows its outcome, `leads` draws a crown, and `has` lists its answers, each in the
  // next `place`. Undefined means no change.
  stands({ got, noted: { outcome }, before }) {
    if (outcome !== undefined)
      return { ...before, is: String(outcome), leads: outcome === 'reached' };
    if (got?.type !== 'answer') return undefined;
    const { has = [] } = before;
    return {
      ...before,
      has: [...has, { place: Number(has.at(-1)?.place ?? 0) + 1, value: got.answer }],
    };
  },
  legend: 'the answers that it has got',
};
