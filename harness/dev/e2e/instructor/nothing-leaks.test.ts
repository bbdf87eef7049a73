// A lecturer has committed everything, their class's folder included, and has made a hand-out. This test makes all that
// students can get, and searches it for the markers that it has planted.
import { existsSync, globSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Command } from 'commander';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { git } from '../../../base/git.js';
import { remove } from '../../../base/platform/files.js';
import { SCRIPT_GROUPS } from '../../../cli/script-groups.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { spawnCommand } from '../command.ts';
import { commitFiles } from '../copied-checkout.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';
import { lacksChromium } from '../pages/chromium.ts';
import { clonedObjects, objectsIn, startCommandServer, unpack } from './given-out.ts';
import { findSolutionLines } from './packed-playground.ts';
import { cachePlaygroundScripts, copySmallCheckout } from './small-checkout.ts';

// Each is made of two parts, because the lecturer's history has this file, too.
const [SOLUTION, PRIVATE, CLASS_LIST, HAND_IN] = ['solution', 'private', 'list', 'work'].map(
  (secret) => `planted${secret}`,
) as [string, string, string, string];
const markersIn = (text: string) =>
  [SOLUTION, PRIVATE, CLASS_LIST, HAND_IN].filter((marker) => text.includes(marker));

await cachePlaygroundScripts();
const lecturer = copySmallCheckout(['00', '01', 'chatgpt'], { name: 'lecturer ' });
const { root, read, write } = lecturer;
const outside = makeTemporaryFolder('class ');
const handOut = join(outside, 'for class');
const QUORUM = '00-majority-quorum/majority-quorum.ts';
const [stub, right] = [read('exercises', QUORUM), read('solutions', QUORUM)];
const FIRST_STEP = 'return Math.floor(n / 2) + 1;';
/** In code, since a bundler and a quiz leave comments out. */
const withMarker = (code: string, marker: string) =>
  code.replace(FIRST_STEP, `if (n < 0) throw new Error('${marker}');\n  ${FIRST_STEP}`);

function run(...args: readonly string[]): string {
  const { exitCode, said } = lecturer.spawned(args);
  expect(exitCode, said).toBe(0);
  return said;
}

/** All files in a folder of the checkout, unpacked, except those that match one of the patterns. */
async function textsIn(folder: string, ...exclude: string[]): Promise<string> {
  const cwd = join(root, folder);
  const files = globSync('**', { cwd, exclude }).map((path) => join(cwd, path));
  const texts = files
    .filter((file) => statSync(file).isFile())
    .map(async (file) =>
      // Ada's own page has her code.
      unpack(readFileSync(file), (name) => !name.startsWith('leeada_')),
    );
  return (await Promise.all(texts)).join('\n');
}

function cloneHandOut(name: string): string {
  git(outside, ['clone', '--quiet', handOut, name]);
  symlinkSync(join(ROOT, 'node_modules'), join(outside, name, 'node_modules'), 'junction');
  return join(outside, name);
}

async function gradeCy(...options: readonly string[]): Promise<string> {
  const folder = `.kata/${options[0]?.slice(2)}`;
  write(`${folder}/cy/majority-quorum.ts`, stub.replace(/todo\('1'.*/, 'Math.ceil(n / 2);'));
  const env = Object.fromEntries(CLASSROOM_50.map((name) => [name, 'cy']));
  await lecturer.ran(['grade', 'cy', '--only', '00', ...options], {
    ...env,
    INIT_CWD: join(root, folder),
  });
  return textsIn(folder, 'cy/**', '**/class.html');
}

const CLASSROOM_50 = [
  'CLASSROOM',
  'ASSIGNMENT',
  'ASSIGNMENT_TYPE',
  'OWNER',
  'SUBMISSION_TAG',
  'COMMIT_URL',
  'RELEASE_URL',
];

/** A stream of events never ends, so what it relays is tested with the room. */
const PUBLIC_ROUTE = /GET \/\$\{word\}([/\w]*)`\)(?![^;]*eventStream)/g;

/** What a command or an option makes for students. Each speaks of the kata or of exercise 00, unless the search has missed it. */
const FOR_STUDENTS: Readonly<Record<string, () => string | Promise<string>>> = {
  'update --hand-out': () => objectsIn(handOut),
  update() {
    const student = cloneHandOut('student');
    expect(spawnCommand(['update', root], { root: student }).stdout).toMatch(/You have the new/);
    expect(existsSync(join(student, 'Course notes.md'))).toBe(true);
    // Whoever can fetch the lecturer's repository has all of it, so what counts is what they would pass on.
    return clonedObjects(student);
  },
  playground() {
    expect(run('playground')).toContain('Put its folder on any web server');
    return textsIn('.kata/playground');
  },
  'slides --build'() {
    write('.kata/slides/slides.js', SOLUTION);
    run('slides', '--build');
    return textsIn('.kata/slides');
  },
  'slides --pdf'() {
    // After a change, the playground is built anew, which mustn't get in the way of printing.
    write('docs/attendance.md', `${CLASS_LIST}\n`);
    run('slides', '--build', '--pdf');
    return textsIn('.kata/slides');
  },
  async room() {
    const entrance = await startCommandServer(root, 'room');
    const routes = read('harness/apps/room/room-server.ts').matchAll(PUBLIC_ROUTE);
    const files = read('harness/apps/room/pages.ts').matchAll(/(?<=')[\w-]+\.(html|js|css)(?=')/g);
    const addresses = [
      ...[...routes].map(([, route]) => `${entrance}${route}`),
      ...['attendee.js', 'projector.js', ...files.map(([file]) => file)].map(
        (file) => new URL(`/${file}`, entrance),
      ),
    ];
    expect(addresses.map(String)).toEqual(
      expect.arrayContaining([`${entrance}/overview`, new URL('/slides.js', entrance).href]),
    );
    const texts = [clonedObjects(new URL('/kata.git', entrance).href)];
    for (const address of addresses)
      texts.push(await unpack(await (await fetchUnpooled(address)).bytes()));
    return texts.join('\n');
  },
  'room --prepare'() {
    run('room', '--prepare');
    return textsIn('.kata/before', 'notes*.html');
  },
  async grade() {
    const { said } = await lecturer.told('grade', 'week-1/assignment.txt');
    expect(said).toContain("1 earlier sheet that listed it won't be printed again");
    expect(said).toMatch(/Kim, Bob gets no sheet: .*, and our solution is secret\./);
    const sheets = read('week-1/quiz-00/sheets.html').split('<section class="front">');
    const others = sheets.filter((sheet) => !/^\s*<h1>Lee, Ada/.test(sheet));
    expect(sheets.length - others.length).toBe(1);
    return others.join('') + (await textsIn('week-1', ...KEPT_IN_ASSIGNMENT));
  },
  'grade --feedback': () => gradeCy('--feedback', 'pages'),
  'grade --junit': () => gradeCy('--junit', 'junit.xml'),
  'grade --gradescope': () => gradeCy('--gradescope', 'results.json'),
  'grade --classroom50': () => gradeCy('--classroom50'),
};

/** What's for the lecturer alone, or for one student about themselves. Any other file of an assignment is searched. */
const KEPT_IN_ASSIGNMENT = [
  '{assignment.txt,list.csv,marks.csv}',
  '{hand-ins,marks-files}/**',
  'results/{*.csv,*.json}',
  'results/feedback/{class,Lee-Ada,*planted*}.html',
  'quiz-00/{*key*,sheets}.html',
];

/** The commands that only show something to whoever types them. */
const OWN_COMMANDS =
  'start test hint trace diff reset help bet catch soak lab live etcd replay catch-up restore doctor mistake verify bench format';
/** The options that make nothing further for students, or that give a secret away on purpose. */
const OTHER_OPTIONS: Readonly<Record<string, string>> = {
  update: '--reveal',
  playground: '--picture --hand-out --no-hand-out',
  slides: '--from --port --hand-out --no-hand-out',
  room: '--address --port --agenda --no-agenda --hand-out --no-hand-out',
  grade:
    '--json --csv --semicolons --show-private --part --overwrite --from --only --roster --seed --cap',
};

let said: string;

beforeAll(async () => {
  const solution = withMarker(readFileSync(join(root, 'solutions', QUORUM), 'utf8'), SOLUTION);
  write(`solutions/${QUORUM}`, solution);
  for (const copy of ['my-answer.ts', 'checks/reference.ts'])
    write(`exercises/00-majority-quorum/${copy}`, solution);
  write(
    'solutions/00-majority-quorum/private.test.ts',
    `import { expect } from 'vitest';
import { example } from '#harness';
import { majority } from './majority-quorum.ts';
example('large', 'It holds, ${PRIVATE}.', { points: 5 }, () => expect(majority(6), '${PRIVATE}').toBe(4));`,
  );
  // A PDF packs its words, but not its links.
  const link = (word: string) => `[a link](https://example.com/${word})`;
  const deck = read('slides/00-welcome.md')
    .replace('\nNote:\n', `\n${link('majority')}\n$&${link(SOLUTION)}\n`)
    .replace("## Two majorities can't avoid each other\n", `$&\n${link(SOLUTION)}\n`);
  write('slides/00-welcome.md', deck);
  write('week-1/assignment.txt', '00 score=quiz share=30%\ncolumn=Week 1\nseed=4711\n');
  write(
    'week-1/list.csv',
    `Student,ID,Section,Week 1 (5501)\nPoints Possible,,,100\n"Lee, Ada",101,A,\n"Kim, Bob",102,A,\n"${CLASS_LIST}, Di",104,A,\n`,
  );
  write('week-1/hand-ins/leeada_101_9001_majority-quorum.ts', withMarker(right, HAND_IN));
  write('week-1/hand-ins/kimbob_102_9002_majority-quorum.ts', stub);
  write('notes/draft.txt', read('solutions/00-majority-quorum/private.test.ts'));
  write('notes/monday.md', '# Monday\n');
  write('docs/attendance.md', CLASS_LIST);
  write('Course notes.md', '# Welcome\n');
  write('exercises/course.txt', '00\ninclude=Course notes.md\ninclude=notes\n');
  await lecturer.told('grade', 'week-1/assignment.txt');
  write('.kata/playground/playground.html', SOLUTION);
  commitFiles(root);
  said = run('update', '--hand-out', handOut);
});

afterAll(() => lecturer.remove());

test('the hand-out says what stays behind, and takes earlier pages away', () => {
  expect(said).toMatch(
    /students don't get them: docs\/attendance.md exercises\/00-majority-quorum\/my-answer.ts week-1\/ \(\d+ files\) exercises\/00-majority-quorum\/checks\/reference.ts \(it has most of the solution of 00\) notes\/draft.txt \(it has most of the private guarantees of 00\) To hand out/,
  );
  expect(said).toContain('check them before you push: notes/monday.md These');
  expect(existsSync(join(handOut, 'Course notes.md'))).toBe(true);
  expect(readdirSync(join(root, '.kata/playground'))).toEqual([]);
});

test("the search finds the markers in what's for the lecturer", async () => {
  expect(markersIn(clonedObjects(root))).toEqual([SOLUTION, PRIVATE, CLASS_LIST, HAND_IN]);
  expect(markersIn(read('week-1/quiz-00/sheets.html'))).toEqual([SOLUTION, HAND_IN]);
  const own = run('playground', '--no-hand-out');
  expect(own).toContain('keep it to yourself');
  expect(own).not.toMatch(/web server|colleague/);
  expect(markersIn(await textsIn('.kata/own-playground'))).toEqual([SOLUTION]);
});

describe('students get no secret from', () => {
  for (const [output, make] of Object.entries(FOR_STUDENTS))
    test.skipIf(output.endsWith('--pdf') && lacksChromium)(`${output}`, async () => {
      const text = await make();
      expect(/majority|kata/i.test(text)).toBe(true);
      expect(markersIn(text)).toEqual([]);
      expect(findSolutionLines(text, ['00'])).toEqual([]);
    });
});

test('each command and each option that may make something for students has a row', async () => {
  const scripts = Object.values(SCRIPT_GROUPS).flatMap((group) => Object.keys(group));
  const others = scripts.filter((name) => !OWN_COMMANDS.split(' ').includes(name));
  expect(others.toSorted()).toEqual(Object.keys(OTHER_OPTIONS).toSorted());
  for (const name of others) {
    const { command }: { command: Command } = await import(`../../../cli/commands/${name}.ts`);
    const withoutRow = command.options
      .map(({ long = '' }) => long)
      .filter((flag) => !(`${name} ${flag}` in FOR_STUDENTS));
    expect(withoutRow.toSorted(), name).toEqual(OTHER_OPTIONS[name]?.split(' ').toSorted());
  }
});

test('the commands have written no folder that nobody searches', () => {
  const searched = 'before classroom50 feedback gradescope junit playground slides'.split(' ');
  const folders = globSync('.kata/*/', { cwd: root }).map((path) => basename(path));
  expect(folders.filter((name) => !searched.includes(name)).toSorted()).toEqual([
    'compiled',
    'own-playground',
  ]);
});

test("a class's data in a hand-out's history stops the next one and the room, until a new one takes its place", () => {
  save(join(handOut, 'week-1/list.csv'), read('week-1/list.csv'));
  commitFiles(handOut);
  remove(join(handOut, 'week-1'));
  commitFiles(handOut);
  const student = cloneHandOut('earlier student');
  save(join(student, 'exercises', QUORUM), right);
  const why = "has students' names or marks in week-1/list.csv";
  expect(lecturer.spawned(['update', '--hand-out', handOut])).toMatchObject({
    exitCode: 2,
    said: expect.stringMatching(`${why}.* Next: npm run update -- --hand-out ../a-new-folder`),
  });
  expect(lecturer.spawned(['room']).said).toContain(why);
  remove(handOut);
  write('Course notes.md', '# Welcome again\n');
  commitFiles(root);
  run('update', '--hand-out', handOut);
  expect(spawnCommand(['update'], { root: student }).exitCode).toBe(0);
  expect(readFileSync(join(student, 'Course notes.md'), 'utf8')).toContain('again');
  expect(readFileSync(join(student, 'exercises', QUORUM), 'utf8')).toBe(right);
});

test('a copy of a solution that the tests import stops the hand-out and the page, until it is revealed by name', () => {
  const tests = `exercises/${QUORUM.replace('.ts', '.test.ts')}`;
  const copy = 'exercises/00-majority-quorum/checks/reference.ts';
  write(tests, `import './checks/reference';\n${read(tests)}`);
  commitFiles(root);
  const reveal = ['update', '--hand-out', handOut, '--reveal'];
  for (const args of [reveal, ['playground']])
    expect(lecturer.spawned(args).said).toContain(
      `${copy} has most of the solution of 00, and ${tests} needs that file`,
    );
  expect(markersIn(objectsIn(handOut))).toEqual([]);
  write('exercises/course.txt', `00\ninclude=${copy}`);
  run(...reveal);
  expect(markersIn(objectsIn(handOut))).toEqual([SOLUTION]);
});
