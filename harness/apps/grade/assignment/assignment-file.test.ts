import { expect, test } from 'vitest';
import { parseAssignment } from './assignment-file.ts';
import { formatAttemptTime } from './deadline.ts';

const parse = (line: string) => parseAssignment('assignment.txt', `00\n${line}`);

test.each([
  ['deadline=2027-01-15', '2027-01-15 23:59:59'],
  ['Deadline: 2027-01-15 17:00 # Friday', '2027-01-15 17:00:59'],
  ['deadline = "2027-01-15T17:00:00"', '2027-01-15 17:00:00'],
  ['deadline 2027/1/5 9:30', '2027-01-05 09:30:59'],
  ['due: Fri, 15th of January 2027 at 5pm', '2027-01-15 17:00:59'],
  ['Due date: Feb. 1, 2027 11:59 PM', '2027-02-01 23:59:59'],
  ['deadline=1 Sept 2027, noon', '2027-09-01 12:00:59'],
  ['deadline=15.01.2027 24:00', '2027-01-15 23:59:59'],
  ['deadline=1/15/2027 12.30 p.m.', '2027-01-15 12:30:59'],
  ['deadline=02/02/2027', '2027-02-02 23:59:59'],
])('%s ends at %s', (line, time) => {
  expect(formatAttemptTime(parse(line).deadline!)).toBe(time);
});

test.each([
  ['late=10%', '10%'],
  ['Late penalty: -12,5 %', '12.5%'],
  ['penalty = 10 percent', '10%'],
  ['late-work=5 points off', '5'],
  ['late 5', '5'],
])('%s is the penalty %s', (line, penalty) => {
  expect(parse(line).latePenalty).toBe(penalty);
});

test.each([
  ['deadline=01/02/2027', "write 'deadline=2027-02-01' or 'deadline=2027-01-02'"],
  ['deadline=1.2.2027 5pm', "write 'deadline=2027-02-01 5pm' or"],
  ['deadline=Monday 15 January 2027', 'another weekday'],
  ...[
    '',
    '15 January',
    '15/01/27',
    '2027-02-30',
    '2027-01-15 25:00',
    '2027-01-15 12am',
    '2027-01-15 midnight',
    '2027-01-15 17:00 CET',
    '2027-01-15T17:00+01:00',
  ].map((date) => [`deadline=${date}`, "as in 'deadline=2027-01-15 17:00'"]),
  ...['', '0.1', '110%', '10% per day'].map((penalty) => [`late=${penalty}`, "as in 'late=10%'"]),
  ['late=5\npenalty=10', 'line 3: late is set twice'],
])('%j is refused', (line, why) => {
  expect(() => parse(line)).toThrow(why);
});
