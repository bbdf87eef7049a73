import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findExercise } from '../../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../../workspace/exercises/solution.ts';
import { encodeLink } from '../../link.ts';
import type { PageExercise } from '../exercise.ts';
import { fromFile, fromLink, redirectLink } from './incoming.ts';

function onPage(number: string, ...names: readonly string[]) {
  const exercise = findExercise(number);
  const [stub, solution] = [readFileSync(exercise.stub, 'utf8'), solutionOf(exercise)];
  return {
    ...exercise,
    stub,
    solution,
    version: number,
    tests: { names },
  } as unknown as PageExercise & { solution: string };
}

const clock = onPage('01', 'LamportClock', 'compare');
const election = onPage('06', 'RaftServer', 'heartbeatMs');
// All of its names are the election's too.
const membership = onPage('18', 'RaftServer');
// Its stub has most of the election's solution.
const stall = onPage('07', 'RaftServer', 'allRemedies');
const all = [clock, election, stall, membership];

const open = (name: string, content: string) => fromFile(new File([content], name), all, clock);

test.each([
  ['notes.txt', 'hello', "doesn't belong to any exercise. Open a file like lamport-clock.ts."],
  ['lamport-clock.ts.rtf', '{\\rtf1 class LamportClock {}}', 'is rich text (RTF). In TextEdit'],
  ['lamport-clock.ts', '\0\0\0', 'is empty'],
])('the file %s is refused with a sentence, if it has %j', async (name, content, sentence) => {
  expect(await open(name, content)).toEqual({
    kind: 'refused',
    sentence: expect.stringContaining(sentence),
  });
});

test.each([
  ['a misspelt export', clock, clock.solution.replaceAll('compare', 'comapre')],
  ["only another exercise's exports", election, election.solution.replaceAll('heartbeatMs', 'ms')],
  ['a syntax error', clock, 'export class LamportClock {'],
  ['nothing in it', clock, ''],
])('code with %s comes in as a file and as a link', async (_, exercise, code) => {
  expect(await open(exercise.file, code)).toEqual({ kind: 'accepted', exercise, code });
  for (const tests of [exercise.version, 'older']) {
    const hash = `#${exercise.id}=${await encodeLink({ tests, code })}`;
    expect(await redirectLink(hash, exercise, all)).toBeUndefined();
    expect(await fromLink(hash, exercise)).toMatchObject({ kind: 'accepted', code });
  }
});

test.each([
  ['right', election.solution],
  ['broken', election.solution.replaceAll('RaftServer', 'Raft')],
  ['written from nothing', 'export class RaftServer {}\nexport const heartbeatMs = 1;'],
])("another exercise's code is recognised under this one's name, if it's %s", async (_, code) => {
  expect(await open(clock.file, code)).toEqual({
    kind: 'refused',
    sentence: expect.stringContaining(`Rename it to ${election.file}`),
  });
  const part = await encodeLink({ tests: 'older', code });
  expect(await redirectLink(`#01=${part}`, clock, all)).toBe(`#${election.id}=${part}`);
});
