import { afterAll, beforeEach, expect, test } from 'vitest';
import { copyCheckout } from '../dev/e2e/copied-checkout.ts';

const kata = copyCheckout({ git: true });
afterAll(kata.remove);

// Exercise 01 is green, so the current one is 02. There's also some work in 00.
for (const file of ['00-majority-quorum/majority-quorum.ts', '01-lamport-clock/lamport-clock.ts'])
  kata.write(`exercises/${file}`, kata.read(`solutions/${file}`));
beforeEach(() => kata.told('test', '01'));

test.for([
  ['test -t own-events', /01 Lamport clock.*own-events/],
  ['test own-events', /01 Lamport clock.*own-events/],
  ['test --only failed-at-once', /00 Majority.*failed-at-once/],
  ['trace -t failed-at-once', /events of failed-at-once, holds/],
  ['hint failed-at-once', /failed-at-once .*hint 1 of.*npm test 00/],
  ['bet clock-condition', /You (win|lose)/],
] as const)('%s finds the exercise that somebody has worked on', async ([typed, expected]) => {
  const { exitCode, said } = await kata.told(...typed.split(' '));
  expect(said).toMatch(expected);
  expect(exitCode).toBe(0);
});

test.for([
  ['test -t latecomer', /haven't worked on .* 05-single-value-paxos\. Next: npm test 05 latecomer/],
  ['hint latecomer', /Next: npm run hint 05 latecomer/],
  ['test has-addresses', /Next: npm test aws-dns has-addresses/],
  ['test 01 latecomer', /no guarantee 'latecomer' in 01-.*Next: npm test 05 latecomer/],
  ['test -t own-event', /no guarantee 'own-event' in 01-lamport-clock\. There are: .*own-events/],
] as const)('%s says where the guarantee is', async ([typed, expected]) => {
  const { exitCode, said } = await kata.told(...typed.split(' '));
  expect(said).toMatch(expected);
  expect(exitCode).not.toBe(0);
});
