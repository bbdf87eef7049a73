// The editor's language service, with only the files that the page gets.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { joinFiles } from '../../../teaching/attempt/own-files.ts';
import { blankOf } from '../../../workspace/exercises/blank.ts';
import { exercises, findExercise, outages } from '../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { unwrittenStub } from '../../../workspace/exercises/stub-in-git.ts';
import { compilerErrorsIn } from '../../../workspace/exercises/type-error.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { createLanguageService, type Project } from './language-service.ts';
import { collectProject } from './project.ts';
import { sampleById } from '../../../dev/checks/sample.ts';

const json = JSON.stringify(collectProject());
const project = JSON.parse(json) as Project;
const service = createLanguageService(project, (path) => project.files[path]);

/** The solution of 06 with one more line in `handleRequestVote`, and the offset of that line's end. */
function withLine(line: string): [code: string, at: number] {
  const code = solutionOf(findExercise('06'));
  const at = code.indexOf('const isFree');
  return [`${code.slice(0, at)}${line}\n${code.slice(at)}`, at + line.length];
}

test("the project has no solution, and doesn't name the checkout's folder", () => {
  expect(
    Object.keys(project.files).filter((path) => !/^\/(harness|node_modules)\//.test(path)),
  ).toEqual([]);
  expect(json).not.toContain(`"${ROOT.slice(0, -1)}`);
});

test.each(sampleById(exercises(), '00 06 15 22'))(
  'stub, blank class and solution of $id have no error',
  (exercise) => {
    for (const code of [unwrittenStub(exercise), blankOf(exercise) ?? '', solutionOf(exercise)])
      expect(service.errors(code)).toEqual([]);
  },
);

test('no outage has an error', () => {
  expect(outages().flatMap((outage) => service.errors(unwrittenStub(outage)))).toEqual([]);
});

test.each([
  "this.votedfor = from;\nthis.disk.sync();\nthis.send(from, { type: 'Vote' });",
  'this.log[0].toFixed();\nconst twice = (n) => 2 * n;\nstatus = 1;',
  "console.log(structuredClone(Buffer.from('a')), Map.groupBy([1], String));\nArray.fromAsync([1]);",
  'this.votedfor = (;',
])('the errors are those of tsc: %j', async (lines) => {
  const [code] = withLine(lines);
  const file = join(makeTemporaryFolder(), 'attempt.ts');
  writeFileSync(file, code);
  const expected = await compilerErrorsIn(file);
  expect(expected).not.toEqual([]);
  // The two versions list the members of a union in different orders, so their sentences may differ.
  expect(service.errors(code)).toMatchObject(expected.map(({ code, line }) => ({ code, line })));
});

test.each([
  ['this.', 'votedFor'],
  ['this.disk.', 'flush'],
  ['request.', 'candidateId'],
  ['this.peers.', 'filter'],
  ['Math.', 'floor'],
  ['electionTimeoutMs.', 'min'],
  ["this.state = '", 'leader'],
  ["this.send(from, { type: '", 'RequestVoteReply'],
  ["this.send(from, { type: 'RequestVoteReply', v", 'voteGranted'],
])('after %s it offers %s', (line, name) => {
  expect(service.completions(...withLine(line))?.suggestions.map((each) => each.name)).toContain(
    name,
  );
});

test("a callback's body has no signature of the call around it", () => {
  expect(service.signature(...withLine('this.peers.map('))).toBeDefined();
  expect(service.signature(...withLine('this.peers.map((peer) => { let a,'))).toBeUndefined();
});

test('each file of an answer is a module of its own, with its own lines', () => {
  const text = joinFiles([
    { name: 'paxos.ts', code: "import './tally.ts';\nexport const size = 3;" },
    {
      name: 'tally.ts',
      code: "import { size as all } from './paxos.ts';\nexport const size: string = all;",
    },
  ]);
  service.nameMainFile('paxos.ts');
  const from = text.lastIndexOf('size');
  expect(service.errors(text)).toMatchObject([{ code: 2322, file: 'tally.ts', line: 2, from }]);
  expect(service.hover(text, from)).toMatchObject({ declaration: 'const size: string', from });
  const at = text.length + ' all.'.length;
  expect(service.completions(`${text} all.toF`, at + 3)).toMatchObject({
    from: at,
    isMember: true,
  });
});
