// How diagrams show this exercise: each city with the time of its clock.
import type { Formatter } from '#harness';

export const clocks: Formatter<never> = {
  says: {},
  stands: ({ fields }) => ({ is: `clock at ${fields['clock.time']}` }),
};
