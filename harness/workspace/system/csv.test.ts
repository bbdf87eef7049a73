import { expect, test } from 'vitest';
import { spreadsheet } from './csv.ts';

test.each([
  ['=1+1', `"'=1+1"`],
  [' @SUM(A1)', `" '@SUM(A1)"`],
  ['Ada;-2+3', `"Ada;'-2+3"`],
  ['Ada",+1', `"Ada"",'+1"`],
  ['Anna-Lena', '"Anna-Lena"'],
])('%s stays text in a spreadsheet', (name, cell) => {
  expect(spreadsheet([[name, -1]])).toBe(`\uFEFF${cell},-1\n`);
});
