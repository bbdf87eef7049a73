import {
  appendFileSync,
  existsSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { git } from '../../../base/git.js';
import { ROOT } from '../../../workspace/system/paths.js';
import { command, spawnCommand } from '../command.ts';
import { copyCompiled } from '../copied-cache.ts';
import { commitFiles, copyCheckout } from '../copied-checkout.ts';
import { deadLinksIn } from '../maintainer/dead-links.ts';
import { findSolutionLines, unpackPlayground } from './packed-playground.ts';
import { cachePlaygroundScripts, keepOnly } from './small-checkout.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';

await cachePlaygroundScripts();
const instructor = copyCheckout({ git: true });
const folder = makeTemporaryFolder('hand out ');
const [handOut, attendee] = [join(folder, 'for class'), join(folder, 'attendee')];
const attempt = 'exercises/01-lamport-clock/lamport-clock.ts';
const solution = 'solutions/01-lamport-clock/lamport-clock.ts';
const stub = instructor.read(attempt);
const wrong = instructor.read(solution).replace('this.time += 1;', 'this.time += 0;');

function clone(from: string, to: string): void {
  git(folder, ['clone', '--quiet', from, to]);
  symlinkSync(join(ROOT, 'node_modules'), join(to, 'node_modules'), 'junction');
}

/** These commands load an attempt themselves, or print without going through the invocation. */
const NEEDS_PROCESS = /^(lab|live|update|verify)\b/;

async function told(line: string, root = attendee, ...more: readonly string[]) {
  const run = NEEDS_PROCESS.test(line) ? spawnCommand : command;
  const { exitCode, stdout, stderr } = await run([...line.split(' '), ...more], { root });
  return { exitCode, said: (stdout + stderr).replaceAll(/\s+/g, ' ').trim() };
}

beforeAll(() => {
  // The hand-out has every lesson, but only an exercise with a solution has its run recorded, which takes long.
  keepOnly(instructor.root, 'solutions', ['00', '01', '05']);
  // An instructor may have committed an answer.
  instructor.write(attempt, instructor.read(solution));
  commitFiles(instructor.root);
  instructor.spawned(['update', '--hand-out', handOut, '--reveal']);
  clone(handOut, attendee);
  copyCompiled(attendee);
  writeFileSync(join(attendee, attempt), wrong);
  commitFiles(attendee);
});

afterAll(() => instructor.remove());

test('neither its files nor its history have a solution', () => {
  expect(git(handOut, ['rev-list', '--all', '--objects'])).not.toMatch(/ (solutions|slides)\//);
  expect(readFileSync(join(handOut, attempt), 'utf8')).toBe(stub);
});

test('no link in its pages is dead', () => {
  expect(deadLinksIn(handOut)).toEqual([]);
  expect(git(handOut, ['grep', '-lF', '](../../docs/process.md'])).toContain('README.md');
});

test('it has the manuals, but none for instructors', () => {
  const textOf = (page: string) => readFileSync(join(handOut, page), 'utf8');
  expect(git(handOut, ['rev-list', '--all', '--objects'])).not.toContain('docs/teaching');
  expect(instructor.read('docs/README.md')).toContain('## Instructors');
  expect(textOf('docs/README.md').match(/^## (Learners|Instructors|Authors)/gm)).toEqual([
    '## Learners',
    '## Authors',
  ]);
  expect(textOf('docs/failures.md')).toContain('[The grading rule](../exercises/GRADING.md)');
  expect(textOf('exercises/GRADING.md')).toContain('(../docs/marks.md#the-rule)');
});

test('it has the recording of a tour, but not the solution to take it over with', () => {
  const file = join(handOut, 'exercises/05-single-value-paxos/checks/good-run.json');
  expect(Object.keys(JSON.parse(readFileSync(file, 'utf8')))).toEqual([
    'script',
    'recording',
    'switches',
  ]);
});

test.each([
  'bet 01',
  'catch 05',
  'diff 01',
  'catch-up 01',
  'mistake 01',
  'slides',
  'verify',
  'test 01 --from solutions',
  'test solutions/01-lamport-clock',
  'lab 07 --from solutions',
])('%s says that it needs the solutions', async (line) => {
  const { exitCode, said } = await told(line);
  expect(said).toMatch(
    /^This needs the solutions, and this kata came without them. Next: npm [\w ]+$/,
  );
  expect(exitCode).toBe(2);
});

const MISSING = /ENOENT|solutions|Left out/;

test.each([
  ['start --board', /Lamport clock/],
  ['test 01', /✗/],
  ['hint 01', /hint 1 of 3/],
  ['replay', /✗/],
  ['trace 01', /\.html/],
  ['trace 05 --good', /10 scenes, our solution at work/],
  ['diff 01 --stub', /\+ this.time \+= 0/],
  ['diff chatgpt --reveal', /\+\+\+ solution/],
  ['lab 07 --runs 1', /to do/],
  ['live 02 --kills 1', /haven't written step \d/],
  ['doctor', /Node/],
  ['help', /To teach npm run grade/],
  ['grade --only 01', /here 30 unsafe 30\/100/],
  ['reset 01', /is the stub again/],
  ['restore 01', /01-lamport-clock/],
])('%s works', async (line, expected) => {
  const { said } = await told(line);
  expect(said).toMatch(expected);
  expect(said).not.toMatch(MISSING);
});

test('playground works, and its page has the stub instead of the attempt', () => {
  const course = join(attendee, 'exercises/course.txt');
  writeFileSync(course, '00\n01\n');
  keepOnly(attendee, 'exercises/outages', ['chatgpt']);
  const { exitCode, stdout, stderr } = spawnCommand(['playground'], { root: attendee });
  rmSync(course);
  git(attendee, ['checkout', '--', 'exercises/outages']);
  const said = (stdout + stderr).replaceAll(/\s+/g, ' ');
  expect(said).toMatch(/playground\.html/);
  expect(said).not.toMatch(MISSING);
  expect(exitCode).toBe(0);
  const page = readFileSync(join(attendee, '.kata/playground/playground.html'), 'utf8');
  const { exercises, everything } = unpackPlayground(page);
  expect(findSolutionLines(everything, ['00', '01'])).toEqual([]);
  expect(readFileSync(join(attendee, attempt), 'utf8')).toBe(wrong);
  expect(exercises[1]?.stub).toBe(stub);
});

test('grade compares people with each other', async () => {
  const { said } = await told('grade', attendee, instructor.root, instructor.root, '--only', '01');
  expect(said).toMatch(/ 01: .* = /);
});

test('an update brings what the instructor hands out next, and no solution', async () => {
  for (const file of ['README.md', solution])
    appendFileSync(join(instructor.root, file), '// New.\n');
  commitFiles(instructor.root);
  expect(instructor.spawned(['update', '--hand-out', handOut]).exitCode).toBe(0);
  expect((await told('update')).said).toContain('You have the new kata now.');
  expect(readFileSync(join(attendee, 'README.md'), 'utf8')).toContain('// New.');
  appendFileSync(join(instructor.root, 'README.md'), '// Not handed out.\n');
  commitFiles(instructor.root);
  expect((await told('update', attendee, instructor.root)).said).toContain(
    'You have the new kata now.',
  );
  expect(readFileSync(join(attendee, 'README.md'), 'utf8')).toContain('// Not handed out.');
  expect(git(attendee, ['rev-list', '--all', '--objects'])).not.toMatch(/ (solutions|slides)\//);
  expect(existsSync(join(attendee, 'solutions'))).toBe(false);
});

test("an update doesn't bring back solutions that were deleted", async () => {
  const fork = join(folder, 'fork');
  clone(instructor.root, fork);
  rmSync(join(fork, 'solutions'), { recursive: true });
  commitFiles(fork);
  appendFileSync(join(instructor.root, solution), '// Newer.\n');
  commitFiles(instructor.root);
  expect((await told('update', fork)).said).toContain('You have the new kata now.');
  expect(existsSync(join(fork, 'solutions'))).toBe(false);
  expect(git(fork, ['ls-files', 'solutions'])).toBe('');
});

test('no link leads to a lesson that the course lacks', () => {
  instructor.write('exercises/course.txt', '05\n20\n');
  const small = join(folder, 'small');
  expect(instructor.spawned(['update', '--hand-out', small]).exitCode).toBe(0);
  expect(existsSync(join(small, attempt))).toBe(false);
  expect(deadLinksIn(small)).toEqual([]);
});

test("a folder with other files isn't touched", async () => {
  for (const other of [folder, instructor.root, join(handOut, 'README.md')])
    expect((await instructor.told('update', '--hand-out', other)).said).toMatch(
      /has other files, so nothing was done/,
    );
});
