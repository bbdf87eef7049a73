import { expect, test } from 'vitest';
import { joinFiles } from '../../../../teaching/attempt/own-files.ts';
import { joinChosenFiles } from './chosen-files.ts';

const paxos = { name: 'paxos.ts', code: "import './quorum.ts';" };
const quorum = { name: 'quorum.ts', code: 'export const size = 3;' };
const notes = { name: 'notes.ts', code: '// Nothing imports this.' };
const clock = { name: 'clock.ts', code: 'export const time = 0;' };

async function choose(...files: readonly (typeof paxos)[]) {
  const chosen = files.map(({ name, code }) => new File([code], name));
  const joined = await joinChosenFiles(chosen, [quorum.name, clock.name, paxos.name]);
  return Promise.all(joined.map(async (file) => ({ name: file.name, code: await file.text() })));
}

test("one answer takes all chosen code, even a file that's named like another exercise's", async () => {
  expect(await choose(notes, quorum, paxos)).toEqual([
    { name: paxos.name, code: joinFiles([paxos, quorum, notes]) },
  ]);
});

test('of several answers, each takes only what it imports', async () => {
  expect(await choose(clock, notes, quorum, paxos)).toEqual([
    { name: paxos.name, code: joinFiles([paxos, quorum]) },
    clock,
    notes,
  ]);
});
