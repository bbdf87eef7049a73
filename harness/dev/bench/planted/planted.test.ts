import { expect, test } from 'vitest';
import { plantedBugs, PROTOCOLS } from './index.ts';
import type { PlantedProtocol } from './protocol.ts';
import { queue } from './queue.ts';
import { SOLUTIONS } from './solutions.ts';
import { compareTactics } from './tactics.ts';

async function run(protocols: readonly PlantedProtocol[], runs = 3) {
  const lines: string[] = [];
  const isSound = await plantedBugs((line) => lines.push(line), { runs }, protocols);
  return { isSound, text: lines.join('\n') };
}

/** The right queue, with another invariant for each version. */
function failing(invariants: Record<string, () => boolean>): PlantedProtocol {
  return {
    name: 'fake',
    bugs: Object.keys(invariants).filter((version) => version !== 'right'),
    system: async (bug = 'right') => ({
      ...(await queue.system(undefined)),
      invariant: invariants[bug] ?? (() => true),
    }),
  };
}

test('the right versions pass', async () => {
  const all = [...PROTOCOLS, ...SOLUTIONS];
  const { isSound, text } = await run(all.map((protocol) => ({ ...protocol, bugs: [] })));
  expect(isSound, text).toBe(true);
  expect(text.match(/right +passes/g)).toHaveLength(all.length);
});

test('reads the faults from a real counterexample, and fits 80 columns', async () => {
  const { text } = await run([{ ...queue, bugs: ['new-id-on-retry'] }], 30);
  expect(text).toMatch(/^queue\/new-id-on-retry +found +\d+\.\d +\d+ +1$/m);
  expect(text).not.toMatch(/.{81}/);
});

test('a missed bug counts in the total, and not in the median', async () => {
  const { isSound, text } = await run([
    { ...queue, bugs: ['new-id-on-retry'] },
    failing({ plain: () => false, hidden: () => true }),
  ]);
  expect(text).toMatch(/hidden +missed/);
  expect(text).toContain('Found 2 of 3 bugs.\nFaults in the median counterexample: 0.5.');
  expect(isSound).toBe(true);
});

test('compares the tactics that fit, on bugs that all still exist', async () => {
  const lines: string[] = [];
  await compareTactics((line) => lines.push(line), { seconds: -1 }, [
    failing({ plain: () => false }),
    { ...failing({ hidden: () => true }), name: 'hidden' },
    ...SOLUTIONS,
  ]);
  expect(lines).toContainEqual(expect.stringMatching(/^fake \(1\)( +1){7}$/));
  expect(lines).toContainEqual(expect.stringMatching(/^hidden \(1\)( +0){4}( +-){2} +0$/));
  expect(lines).toContainEqual(expect.stringMatching(/^log \(5\)( +\d){7}$/));
  expect(lines.join('\n')).not.toMatch(/.{81}/);
});

test.each([
  ['right', 'invariant failed', () => false],
  ['typo', 'x is not a function', () => Object({}).x()],
])('fails, and says why, if version %s ends with "%s"', async (version, message, invariant) => {
  const { isSound, text } = await run([failing({ [version]: invariant })]);
  expect(isSound).toBe(false);
  expect(text).toContain(message);
});
