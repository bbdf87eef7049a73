import { expect, test } from 'vitest';
import { agendasIn } from './agenda.ts';
import { isBreak } from './row-words.ts';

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

/** The agenda with these lines, which are separated by ` / `. The first has the titles. */
function readAgenda(lines: string) {
  const [titles = '', ...rows] = lines.split(' / ');
  const rule = titles
    .split('|')
    .map(() => '---')
    .join('|');
  const table = [titles, rule, ...rows].map((line) => line && `| ${line} |`);
  return agendasIn(`## My day\n\n${table.join('\n')}`)[0];
}

test.each([
  'from | to | minutes | what / 11:30 | 13:00 | 90 | 05 Paxos / 13:00 | 14:00 | 60 | Lunch',
  'from | what | minutes / 11:30 | 05 Paxos | 90 / 13:00 | Lunch | 60',
  'from | minutes | what / 11:30 | | 05 Paxos / 13:00 | – | Lunch / 14:00 | | End',
  'Start | End | Speaker | Session / 11:30 AM | 1:00 PM | Ada | Exercise 5 / 1 pm | 2 pm | | Lunch',
  'Time | Topic / 11:30–13:00 | 05 Paxos / 13:00 - 14:00 | Lunch',
  'Time | Topic / 11:30 to 1 | 05 Paxos / 1:00–2:00 pm | Lunch',
  'Time | Topic / 11.30 | 05 Paxos / 1.00 | Lunch (60 min)',
  'Heure | Durée | Sujet / 11h30 | 1h30 | 05 Paxos / 13h | 1h | Lunch',
  'Zeit | Programm | Dauer / 11:30 Uhr | 05 Paxos | 1:30 / 13 Uhr | Mittagspause | 1:00',
  '# | when | how long | item / 1 | 11:30 | 1.5 hours | 05 Paxos / 2 | then | 60 mins | Lunch',
  'slot | when | item / 1 | 11:30 | 05 Paxos / 2 | 13:00 | 1 hour lunch',
  'from | hours | what / 11:30:00 | 1,5 | 05 Paxos / 13:00:00 | 1 | Lunch',
  "**From** | **Min.** | **What** / **11:30** | *90'* | **05 Paxos** / `13:00` | ~60 | _Lunch_",
  'from | minutes | what / **Morning** | | / | 90 | 05 Paxos / | | / 13:00 | 60 | Lunch / | 150 | **Total**',
  '11:30 | 90 | 05 Paxos / 13:00 | 60 | Lunch',
])('the times are found in: %s', (table) => {
  expect(readAgenda(table)).toMatchObject({
    fault: undefined,
    rows: [
      { from: '11:30', minutes: 90, exercise: '05-single-value-paxos' },
      { from: '13:00', minutes: 60, exercise: undefined, what: expect.toSatisfy(isBreak) },
    ],
  });
});

test.each([
  ['minutes | what / 30 | 01 / 45 | 02', [30, 45]],
  ['what | minutes / 01 | 30 / 02 | 45', [30, 45]],
  ['# | time | item / 1 | 10 | Welcome / 2 | 1 h | Lunch', [10, 60]],
  ['from | time | item / 0 | 10 | Welcome / 10 | 15 | Break', [10, 15]],
  ['from | minutes | what / 9:00 | 0 | Welcome / 9:00 | 15 | Break', [0, 15]],
  ['from | minutes | what / 9 | 60 | Welcome / 10 | | Break / 11 | 5 | Closing', [60, 60, 5]],
])('the minutes are found in: %s', (table, minutes) => {
  expect(readAgenda(table)?.rows.map((row) => row.minutes)).toEqual(minutes);
});

test.each([
  ['minutes | what / 10 | Welcome / 1.5 | Lunch', "'| 1.5 | Lunch |' has '1.5' for its minutes"],
  ['minutes | what / 10 | Welcome / 1.30 h | Lunch', "has '1.30 h' for its minutes"],
  ['minutes | what / 10 | Welcome / 30-40 | Lunch', "has '30-40' for its minutes"],
  ['minutes | what / | 01 / 10 | Break', "'|  | 01 |' doesn't say how long it takes"],
  ['from | what / 9:00 | Welcome / 9:10 | 01', "'| 9:10 | 01 |' doesn't say how long it takes"],
  ['from | what / 9:00 | 01 / 9:00 | 02 / 9:30 | End', "'| 9:00 | 01 |' would take 0 minutes"],
  ['from | what / 9:30 | 01 / 9:10 | 02 / 9:40 | End', 'would take -20 minutes'],
  ['from | what / 9:00 | 01 / 9:75 | 02 / 10:30 | End', "has '9:75' for its time"],
  [
    'from | to | minutes | what / 9:00 | 9:30 | 20 | 01',
    'has 20 minutes, but 30 between its times',
  ],
  ['time | what / 9:00–9:45 | 01 / 9:30–10:00 | 02', "01 |' ends after the next row begins"],
  [
    'from | length | what / 9:00 | 5:00 | Welcome / 9:05 | 30 | 01',
    'ends after the next row begins',
  ],
  [
    'minutes | what / 30 | 10 things about logs',
    'may or may not mean the exercise 10 Write-ahead log',
  ],
  ['minutes | what / 30 | Exercise 2: Lamport clock', 'may or may not mean the exercise 02'],
  ['minutes | what / 30 | 01 /  / 10 | Break', "an empty line cuts off the row '| 10 | Break |'"],
])('an unclear row is named: %s', (table, problem) => {
  expect(readAgenda(table)?.fault?.problem).toContain(problem);
});

test.each([
  ['10', '10'],
  ['10 Write-ahead log', '10'],
  ['10: the write-ahead log', '10'],
  ['10-write-ahead-log', '10'],
  ['Exercise 10, in pairs', '10'],
  ['Exercise 5', '05'],
  ['5 Paxos (90 min)', '05'],
  ['05 Consensus', '05'],
  ['10 minute break', 'break'],
  ['15-minute break', 'break'],
  ['05 min coffee', 'break'],
  ["10' break", 'break'],
  ['Ten-minute break', 'break'],
  ['☕ Short coffee break', 'break'],
  ['Break 10 min', 'break'],
  ['Break for lunch', 'break'],
  ['20 minutes of questions', 'heading'],
  ['5 things about Paxos', 'heading'],
  ['[10 things about logs](#logs)', 'heading'],
  ['09:00 Doors open', 'heading'],
  ['Break-out groups', 'heading'],
  ['Team building', 'heading'],
  ['How clocks break', 'heading'],
])("the row '%s' is: %s", (what, meaning) => {
  const [row] = readAgenda(`minutes | what / 10 | ${what}`)!.rows;
  expect(row!.exercise?.slice(0, 2) ?? (isBreak(what) ? 'break' : 'heading')).toBe(meaning);
});
