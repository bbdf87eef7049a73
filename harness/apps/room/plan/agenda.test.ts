import { expect, test } from 'vitest';
import { agendasIn } from './agenda.ts';

const PAXOS = '[05 Paxos](exercises/05-single-value-paxos/README.md)';

test.each([
  `### My day: 100 minutes\n\n| from | minutes | what |\n|-|-|-|\n| 0:00 | 90 | ${PAXOS} |\n| 1:30 | 10 | Break |\n`,
  `###  My day: 100 Minutes  \r\n| from | minutes | what | \r\n|-|-|-|\r\n | 0:00 | 90 | ${PAXOS} | \r\n|1:30|10|Break|`,
  '##My Day (100 min)\n\nAb | Minuten | Was\n-|-|-\n0:00 | 90 min | [Paxos](./exercises/05-single-value-paxos/)\n1:30 | 10 | Pause',
  '### My day\n\n| minutes | what |\n|-|-|\n| 90 | 05 Paxos |\n| 10 | Break |\n',
])('an agenda may be written as %j', (text) => {
  expect(agendasIn(text)).toMatchObject([
    {
      name: 'my-day',
      rows: [
        { from: '0:00', minutes: 90, exercise: '05-single-value-paxos' },
        { from: '1:30', minutes: 10, exercise: undefined },
      ],
    },
  ]);
});

test('a table without minutes is no agenda', () => {
  expect(agendasIn('## Open\n\n| minute | what |\n|-|-|\n| 0–1 | Read it. |\n')).toEqual([]);
});

test.each([
  '| from | minutes | what |\n|-|-|-|\n| 9:00 | 10 | Welcome |\n| 9:10 | 1 h | Lunch |',
  '| # | time | what |\n|-|-|-|\n| 1 | 10 | Welcome |\n| 2 | 30 | 01 |\n| 3 | 1 h | Lunch |',
])('one odd cell names its row: %#', (table) => {
  expect(agendasIn(`## My day\n\n${table}`)[0]?.fault).toMatch(/\| Lunch \|' has '1 h'/);
});
