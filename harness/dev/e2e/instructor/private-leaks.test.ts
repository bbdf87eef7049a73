import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { git } from '../../../base/git.js';
import { remove, removeFile } from '../../../base/platform/files.js';
import { PRIVATE_NOTICE } from '../../../workspace/exercises/private-notice.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { command, outsideOfVitest } from '../command.ts';
import { copyCompiled } from '../copied-cache.ts';
import { commitFiles } from '../copied-checkout.ts';
import { clonedObjects, startCommandServer, unpack } from './given-out.ts';
import { cachePlaygroundScripts, copySmallCheckout } from './small-checkout.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';

// In two parts, because this file is in the history, too.
const MARKER = ['planted', 'marker'].join('-');
const PRIVATE = 'solutions/01-lamport-clock/private.test.ts';
const EXERCISE = 'exercises/01-lamport-clock';
const PUBLIC = `${EXERCISE}/lamport-clock.test.ts`;
await cachePlaygroundScripts();
const lecturer = copySmallCheckout(['00', '01', 'chatgpt'], { name: 'lecturer ' });
const { root, write } = lecturer;
const folder = makeTemporaryFolder('private ');

/** Searches for the marker, and for a public id to show that the search can find one. */
function expectOnlyPublic(text: string): void {
  expect([text.includes('letters-move-clocks'), text.includes(MARKER)]).toEqual([true, false]);
}

function pack() {
  const env = { ...outsideOfVitest(), npm_command: 'pack' };
  return spawnSync(process.execPath, ['harness/updater/pack.js'], {
    cwd: root,
    env,
    encoding: 'utf8',
  });
}

beforeAll(() => {
  write('exercises/course.txt', '00\n01\n');
  commitFiles(root, '.');
  write(
    PRIVATE,
    `import { example } from '#harness';\nexample('${MARKER}', 'It holds.', { points: 5 }, () => {});\n`,
  );
  git(root, ['add', PRIVATE]);
  git(root, ['repack', '-adq']);
});

afterAll(() => lecturer.remove());

test('slides --build makes a folder with all pages, and none has private guarantees', async () => {
  const { exitCode, stdout } = lecturer.spawned(['slides', '--build']);
  expect(stdout).toMatch(/^Slides: .*index\.html\nNext: open it in a browser/);
  expect(exitCode).toBe(0);
  const names = readdirSync(join(root, '.kata/slides')).toSorted();
  expect(names).toEqual([
    'catch.html',
    'index.html',
    'outages.html',
    'playground-types.js',
    'playground.html',
    'slides.css',
    'slides.js',
  ]);
  const pages = (
    await Promise.all(names.map((name) => unpack(readFileSync(join(root, '.kata/slides', name)))))
  ).join('');
  expectOnlyPublic(pages);
  expect(pages.includes('grades this exercise with private guarantees')).toBe(true);
});

test("the slides' server doesn't give them out", async () => {
  const url = await startCommandServer(root, 'slides', '--port=0');
  write('.kata/compiled.txt', MARKER);
  // The store of verdicts lies among the packages, which are served. This copy shares those, so a deck's folder stands in.
  write('slides/0a.verdict', MARKER);
  onTestFinished(() => removeFile(join(root, 'slides/0a.verdict')));
  const others = ['.kata/compiled.txt', 'slides/0a.verdict'];
  const files = [`${PUBLIC}?raw`, PRIVATE, `${PRIVATE}?raw`, ...others];
  const got = files.map(async (file) =>
    (await fetchUnpooled(`${url}@fs/${root.replace(/^\//, '')}/${file}`)).text(),
  );
  expectOnlyPublic((await Promise.all(got)).join(''));
});

test('a package lacks those that are only staged', () => {
  expect(pack().status).toBe(0);
  expectOnlyPublic(clonedObjects(join(root, '.kata/kata.bundle')));
});

test("a room's clone lacks them, even if they're committed meanwhile", async () => {
  const { origin } = new URL(await startCommandServer(root, 'room', '--no-hand-out'));
  commitFiles(root, PRIVATE);
  expectOnlyPublic(clonedObjects(`${origin}/kata.git`));
});

test('a hand-out only says that there are some', async () => {
  const handOut = join(folder, 'class');
  expect(lecturer.spawned(['update', '--hand-out', handOut, '--reveal']).said).toContain(
    'The private guarantees of 01 stay here.',
  );
  expect(git(handOut, ['grep', '-lF', PRIVATE_NOTICE, 'exercises'])).toBe(`${EXERCISE}/README.md`);
  expect(readFileSync(join(handOut, 'exercises/GRADING.md'), 'utf8')).toContain(
    'grades 01-lamport-clock with private',
  );
  symlinkSync(join(ROOT, 'node_modules'), join(handOut, 'node_modules'), 'junction');
  copyCompiled(handOut);
  writeFileSync(
    join(handOut, EXERCISE, 'lamport-clock.ts'),
    lecturer.read('solutions/01-lamport-clock/lamport-clock.ts'),
  );
  expect(
    (await command(['test', '01'], { root: handOut })).stdout.replaceAll(/\s+/g, ' '),
  ).toContain(PRIVATE_NOTICE);
});

test('an import of them stops the hand-out and the pages', () => {
  lecturer.writeForTest(PUBLIC, `import '../../${PRIVATE}';\n${lecturer.read(PUBLIC)}`);
  for (const args of [['update', '--hand-out', join(folder, 'no')], ['playground']])
    expect(lecturer.spawned(args).said).toContain(`${PUBLIC} imports private.test.ts`);
});

test('so does a file in exercises/, as long as the last commit has it', async () => {
  const stray = `${EXERCISE}/private.test.ts`;
  git(root, ['mv', PRIVATE, stray]);
  commitFiles(root, '.');
  expect((await lecturer.told('slides', '--build')).said).toContain(`Students would get ${stray}`);
  remove(join(root, stray));
  expect((await lecturer.told('update', '--hand-out', join(folder, 'no'))).said).toContain(
    `Students would get ${stray}`,
  );
});

test('deleted ones in the history stop a package and a room', () => {
  commitFiles(root, '.');
  expect(pack()).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('has private guarantees'),
  });
  expect(lecturer.spawned(['room', '--no-hand-out']).said).toContain('has private guarantees');
});
