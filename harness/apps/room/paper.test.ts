import { expect, test } from 'vitest';
import { chosenAgenda } from './chosen-agenda.ts';
import { notes } from './paper.ts';

const { days, workshop } = chosenAgenda('course');

test.for(days)('the notes for $title have the advice for each exercise', (agenda) => {
  const written = new Set(agenda.rows.flatMap(({ exercise }) => exercise ?? []));
  const printed = notes(agenda, workshop);
  expect(printed.match(/mistakes to look for<\/h2>/g)).toHaveLength(written.size);
  expect(printed.match(/If time is short<\/h2>/g)).toHaveLength(written.size);
});
