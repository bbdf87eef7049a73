// How diagrams show this exercise: the words on each arrow, each replica's vote, and each coordinator's answers.
import type { Formatter } from '#harness';
import type { Message } from '../majority-quorum.ts';

export const votes: Formatter<Message> = {
  says: { ask: () => 'ask', answer: ({ answer }) => `answer ${answer}` },
  // A process after an event: `is` shows its vote or its outcome, `leads` draws a crown, and `has` lists the answers, with
  // a `place` for each replica. Undefined means no change.
  stands({ sent, to, got, from = '', noted: { outcome }, before }) {
    if (sent?.type === 'answer' && sent.answer === 'yes') return { is: `said yes to ${to}` };
    if (sent?.type === 'ask') return { ...before, is: 'waits for answers' };
    if (outcome !== undefined)
      return { ...before, is: String(outcome), leads: outcome === 'reached' };
    if (got?.type !== 'answer') return undefined;
    const { has = [] } = before;
    const earlier = has.find(({ place }) => place === from);
    const value = earlier ? `${earlier.value}, ${got.answer}` : got.answer;
    return { ...before, has: [...has.filter((each) => each !== earlier), { place: from, value }] };
  },
  legend: 'Whoever asked shows the answers that have arrived.',
};
