import { expect, test } from 'vitest';
import { Process, type ProcessId } from '../../engine/simulator/process.ts';
import type { FaultPlan } from '../../engine/faults/plan.ts';
import { scenarios } from '../../../exercises/07-election-stall-lab/checks/partitions.ts';
import { simulate } from '../../engine/faults/simulate.ts';

class Beacon extends Process<string> {
  receive(): void {}
  shine(): void {
    this.broadcast('light');
  }
}

const five = ['a', 'b', 'c', 'd', 'e'];

/** The links that work at a virtual time. Each row is a sender, and each column a receiver. */
function reach(faults: FaultPlan, ids: readonly ProcessId[], atMs = 50): string {
  const world = simulate({ processes: Object.fromEntries(ids.map((id) => [id, Beacon])), faults });
  for (const id of ids) world.callAt(atMs, id, 'shine', (beacon) => beacon.shine());
  const arrived = new Set(
    world
      .run()
      .trace.all('deliver')
      .map(({ from, to }) => `${from}→${to}`),
  );
  const row = (from: ProcessId): string =>
    ids.map((to) => (from === to ? '-' : arrived.has(`${from}→${to}`) ? '●' : '·')).join(' ');
  return ['', `  ${ids.join(' ')}`, ...ids.map((id) => `${id} ${row(id)}`), ''].join('\n');
}

test("alone: one process is cut off, and the others aren't", () => {
  expect(reach(scenarios.alone('c', five), five)).toMatchInlineSnapshot(`
    "
      a b c d e
    a - ● · ● ●
    b ● - · ● ●
    c · · - · ·
    d ● ● · - ●
    e ● ● · ● -
    "
  `);
});

test('a chain: each reaches its neighbours', () => {
  expect(reach(scenarios.chain(five), five)).toMatchInlineSnapshot(`
    "
      a b c d e
    a - ● · · ·
    b ● - ● · ·
    c · ● - ● ·
    d · · ● - ●
    e · · · ● -
    "
  `);
});

test('a hub: everyone only reaches the first', () => {
  expect(reach(scenarios.hub(five), five)).toMatchInlineSnapshot(`
    "
      a b c d e
    a - ● ● ● ●
    b ● - · · ·
    c ● · - · ·
    d ● · · - ·
    e ● · · · -
    "
  `);
});

test('quorum loss: the leader c reaches the hub a only; a alone has a majority', () => {
  const faults = scenarios.quorumLoss({ hub: 'a', leader: 'c' }, five);
  expect(reach(faults, five)).toBe(reach(scenarios.hub(five), five));
});

test("the leader can't be the hub, because then nothing would be wrong", () => {
  const both = { hub: 'a', leader: 'a' };
  expect(() => scenarios.quorumLoss(both, five)).toThrow('the leader a cannot be the hub as well');
});

test('deaf: c can send, but receives nothing', () => {
  expect(reach(scenarios.deaf('c', five), five)).toMatchInlineSnapshot(`
    "
      a b c d e
    a - ● · ● ●
    b ● - · ● ●
    c ● ● - ● ●
    d ● ● · - ●
    e ● ● · ● -
    "
  `);
});

test('a flapping link fails and recovers again and again', () => {
  const flaps = { atMs: 100, downMs: 20, upMs: 30, times: 2 };
  const faults = scenarios.flapping('a', 'b', flaps);
  const times = [85, 105, 125, 155, 175];
  const up = times.map((atMs) => `${atMs}: ${reach(faults, ['a', 'b'], atMs).includes('●')}`);
  expect(up).toEqual(['85: true', '105: false', '125: true', '155: false', '175: true']);
});

test.each<[string, FaultPlan]>([
  ['alone', scenarios.alone('c', five, 100, 100)],
  ['chain', scenarios.chain(five, 100, 100)],
  ['hub', scenarios.hub(five, 100, 100)],
  ['quorumLoss', scenarios.quorumLoss({ hub: 'a', leader: 'c' }, five, 100, 100)],
  ['deaf', scenarios.deaf('c', five, 100, 100)],
])('%s lasts as long as it is told, and leaves everything whole', (_, faults) => {
  const whole = reach([], five);
  expect(reach(faults, five, 50)).toBe(whole);
  expect(reach(faults, five, 120)).not.toBe(whole);
  expect(reach(faults, five, 200)).toBe(whole);
});
