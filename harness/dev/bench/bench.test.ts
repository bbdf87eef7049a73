import { expect, test } from 'vitest';
import { simulateGossip } from './simulation.ts';
import { measureEngine } from './engine.ts';

test('the benchmark prints tables that fit into 80 columns and need no colour', async () => {
  const lines: string[] = [];

  await measureEngine((line) => lines.push(line), 'tiny');

  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(lines.join('\n')).toMatch(/^[\x20-\x7e\n]+$/);
  expect(lines).toContainEqual(expect.stringMatching(/processes .* ns\/event .* fraction/));
  expect(lines).toContainEqual(expect.stringMatching(/^ +3 +\d+ +\d+ /));
  expect(lines).toContainEqual(expect.stringMatching(/^ +10 +\d+ +\d+ /));
  expect(lines).toContainEqual(expect.stringMatching(/^serializable +1,000 +one cycle /));
});

test('an event leaves the same number of trace entries with ten processes and with a thousand', () => {
  const rounds = 20;
  const entriesInRound = (processes: number): number => {
    const world = simulateGossip(processes).runFor(100);
    const before = world.trace.length;
    world.runFor(rounds * 100);
    return (world.trace.length - before) / processes / rounds;
  };

  // timeout, send, timer-set; deliver. A few messages are on the way at either end.
  expect(entriesInRound(10)).toBeCloseTo(4, 0);
  expect(entriesInRound(1_000)).toBeCloseTo(4, 0);
});

test('a thousand processes share one list of everyone', () => {
  const world = simulateGossip(1_000);
  const lists = new Set<readonly string[]>();

  for (const id of world.ids) world.call(id, 'look around', (me) => lists.add(me.everyone));

  expect(lists.size).toBe(1);
});
