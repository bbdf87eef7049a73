import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../system/paths.js';
import { readAnswer } from './answer-phrases.ts';
import { findExercise } from './catalog.ts';
import { chooseFiles } from './hand-out-choice.ts';
import { unwrittenStub } from './stub-in-git.ts';

const [quorum, clock] = [findExercise('00-majority-quorum'), findExercise('01-lamport-clock')];
const answers = [quorum, clock].map((each) => readAnswer(each, unwrittenStub(each)));
const solution = readFileSync(quorum.solution, 'utf8');
const OWN = clock.folder;
const [LESSON, TESTS] = [`${OWN}/README.md`, `${OWN}/lamport-clock.test.ts`];

/** The course only has exercise 01. */
function choose(texts: Readonly<Record<string, string>>, included: readonly string[] = []) {
  const committed = { paths: Object.keys(texts), read: (path: string) => texts[path] ?? '' };
  const choice = chooseFiles(committed, { taught: [clock], untaught: [quorum], included, answers });
  return { ...choice, files: [...choice.files.keys()] };
}

test.each([
  'exam.md',
  'docs/exam.md',
  'harness/exam.md',
  '.env',
  '.github/workflows/mine.yml',
  'exercises/exam.md',
  'exercises/60-half/README.md',
  `${OWN}/exam.md`,
  `${OWN}/secret.test.ts`,
  `${OWN}/checks/secret.test.ts`,
  `${OWN}/ada.ts`,
])('%s stays behind, and is listed', (path) => {
  expect(choose({ 'README.md': `[a link](${path})`, [path]: '' })).toEqual({
    files: ['README.md'],
    unknown: [path],
    copies: [],
  });
});

test("the solutions, the decks and later weeks' exercises stay behind without a word", () => {
  const paths = [
    'solutions/01-lamport-clock/NOTES.md',
    'slides/mine.md',
    `${quorum.folder}/README.md`,
  ];
  expect(choose(Object.fromEntries(paths.map((path) => [path, ''])))).toEqual({
    files: [],
    unknown: [],
    copies: [],
  });
});

test('an exercise brings what its tests import, and what its lesson links to in its own folder', () => {
  const { files, unknown } = choose({
    [LESSON]: '[more](<an extra.md#top>) and [the marks](../../notes/marks.md)',
    [TESTS]: "import { a } from './cluster.js';",
    [`${OWN}/an extra.md`]: '![a photo](photo%201.png)',
    [`${OWN}/photo 1.png`]: '',
    [`${OWN}/cluster.ts`]: "export * from '../../lib/shared';",
    'lib/shared.ts': '',
    'notes/marks.md': '',
  });
  expect([files.length, unknown]).toEqual([6, ['notes/marks.md']]);
});

test.each([
  ['as it is', solution],
  [
    'with other line ends and indentation',
    solution.replaceAll('\n', '\r\n').replaceAll('  ', '\t'),
  ],
  ['commented out', solution.replaceAll(/^/gm, '// ')],
  ['in a page', `# My notes\n\n\`\`\`ts\n${solution}\`\`\``],
  ['as a diff', solution.replaceAll(/^/gm, '+')],
  ['in JSON', JSON.stringify({ code: solution })],
])('a solution stays behind %s, even in a folder that is included', (_, text) => {
  const { files, copies } = choose({ 'notes/a.txt': text, 'notes/b.txt': '' }, ['notes']);
  expect(files).toEqual(['notes/b.txt']);
  expect(copies).toEqual([
    { path: 'notes/a.txt', has: 'most of the solution of 00', neededBy: undefined },
  ]);
});

test('an answer in an included folder stays behind, however it is written', () => {
  const exported = /^export (function|class|const) (\w+)/gm;
  const code = [...solution.matchAll(exported)]
    .map(([, , name]) => `export const ${name} = 1;`)
    .join('\n');
  expect(choose({ 'notes/a.ts': code }, ['notes']).copies).toEqual([
    { path: 'notes/a.ts', has: 'an answer to 00', neededBy: undefined },
  ]);
});

test("the manual stays, although an instructor's solution still has the template's lines", () => {
  const template = join(ROOT, '.github/new-exercise/its-name.ts');
  const answer = readAnswer({ ...quorum, solution: template }, '');
  expect([answer.whole.size > 0, answer.written.size]).toEqual([true, 0]);
});

test('a copy of a stub is no solution', () => {
  expect(choose({ [`${OWN}/checks/old.ts`]: unwrittenStub(quorum) }).copies).toEqual([]);
});

test("an exercise that begins with another one's answer keeps the files that have it", () => {
  const texts = { [`${OWN}/lamport-clock.ts`]: solution, [`${OWN}/checks/blank.ts`]: solution };
  expect(choose(texts)).toEqual({ files: Object.keys(texts), unknown: [], copies: [] });
});

test('a lesson with its own solution is needed, and so is a file that the course file names', () => {
  const texts = { [LESSON]: readFileSync(clock.solution, 'utf8'), 'answer.ts': solution };
  expect(choose(texts, ['answer.ts']).copies).toEqual([
    { path: LESSON, has: 'most of the solution of 01', neededBy: clock.id },
    { path: 'answer.ts', has: 'most of the solution of 00', neededBy: 'exercises/course.txt' },
  ]);
});

test("a folder that's included leaves out what's for instructors, unless that file is named", () => {
  const texts = { 'docs/mine.md': '', 'docs/teaching/quiz.md': '', 'slides/talk.pdf': '' };
  expect(choose(texts, ['docs', 'slides/talk.pdf']).files).toEqual([
    'docs/mine.md',
    'slides/talk.pdf',
  ]);
});

test.each([
  ['week-1', "week-1/list.csv seems to have students' names or marks, so nothing was handed out."],
  ['Week-1', "includes Week-1, which isn't in your last commit."],
  ['solutions/01-lamport-clock', 'but a hand-out never has solutions/.'],
  ['slides', "includes slides, whose files aren't for your students."],
])('include=%s is refused', (name, sentence) => {
  expect(() => choose({ 'week-1/list.csv': '', 'slides/mine.md': '' }, [name])).toThrow(sentence);
});
