// How the diagrams show the banks' messages, and each bank's balance.
import type { Formatter } from '#harness';
import type { Bank, Message } from './bank.ts';

export const balances: Formatter<Message> = {
  says: {
    transfer: ({ id, amount }) => `transfer ${amount} (${id})`,
    receipt: ({ id }) => `receipt (${id})`,
  },
  // In the tour, the test has a card, too, with its `verdict`.
  stands: ({ fields }) => ({
    is: fields['verdict'] || `has ${(fields['state'] as Bank['state'] | undefined)?.balance}`,
  }),
};
