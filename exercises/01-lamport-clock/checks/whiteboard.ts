import type { Whiteboard } from '#harness';

export const clocks: Whiteboard<never> = {
  says: {},
  stands: ({ fields }) => ({ is: `clock at ${fields['clock.time']}` }),
};
