// How the diagrams show the banks' messages, and each bank's balance.
import type { Formatter } from '#harness';
import type { Bank, Message } from './bank.ts';

export const balances: Formatter<Message> = {
  says: {
    transfer: ({ id, amount }) => `${amount} (${id})`,
    receipt: ({ id }) => `receipt (${id})`,
  },
  stands: ({ fields }) => ({
    is: `has ${(fields['state'] as Bank['state'] | undefined)?.balance}`,
  }),
};
