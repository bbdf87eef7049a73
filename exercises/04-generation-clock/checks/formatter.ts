import { show, type Formatter } from '#harness';
import type { Message } from '../generation-clock.ts';

/**
 * How diagrams show a message (`says`), and a process after an event (`stands`): what it `is`, and the value that it
 * `has`, with its generation in `small` print.
 */
export const formatter: Formatter<Message> = {
  says: {
    prepare: ({ generation }) => `prepare ${generation}`,
    promise: ({ generation }) => `promise ${generation}`,
    accept: ({ generation, value }) => `accept ${show(value)} in ${generation}`,
    accepted: ({ generation, value }) => `accepted ${show(value)} in ${generation}`,
    reject: ({ generation, promised }) => `reject ${generation}, promised ${promised}`,
  },
  stands({ fields: { promised, generation, state }, sent, before }) {
    // Only a coordinator has the field `state`, and only a replica has `promised`.
    if (state !== undefined) return { is: `${state} in ${generation}`, leads: state === 'leading' };
    if (promised === undefined) return undefined;
    const accepted = sent?.type === 'accepted' && [
      { value: show(sent.value), small: sent.generation },
    ];
    return { is: `promised ${promised}`, has: accepted || (before.has ?? []) };
  },
  legend: "Each replica shows its value and that value's generation.",
};
