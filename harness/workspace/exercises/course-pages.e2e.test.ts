import { appendFileSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type * as Playground from '../../apps/playground/playground-build.ts';
import { git } from '../../base/git.js';
import { copy, remove } from '../../base/platform/files.js';
import { commitFiles, copyCheckout, importFrom } from '../../dev/e2e/copied-checkout.ts';
import { save } from '../system/save.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import type * as CoursePages from './course-pages.ts';
import { unpackPlayground } from '../../dev/e2e/instructor/packed-playground.ts';

const checkout = copyCheckout({ git: true, name: 'a checkout ' });
afterAll(checkout.remove);
const { writeCoursePages } = await importFrom<typeof CoursePages>(
  checkout,
  'workspace/exercises/course-pages.js',
);
const handOut = makeTemporaryFolder();

/** Whether pages are built, and don't come from the cache. Either way, they have to be in their folder afterwards. */
async function builds(): Promise<boolean> {
  const folder = makeTemporaryFolder();
  let isBuilt = false;
  await writeCoursePages(folder, { name: 'pages', handOut }, async () => {
    isBuilt = true;
    return { 'page.html': 'a page' };
  });
  expect(readFileSync(join(folder, 'page.html'), 'utf8')).toBe('a page');
  return isBuilt;
}

const append = (file: string) => () => appendFileSync(join(checkout.root, file), '\n');

// A change to the harness or to a package discards the whole cache, which ../build/compiled.test.ts checks.
test.for<[string, () => unknown]>([
  ['nothing, if the cache is empty', () => {}],
  ['a lesson', append('exercises/01-lamport-clock/README.md')],
  ['a test', append('exercises/01-lamport-clock/lamport-clock.test.ts')],
  ['a solution', append('solutions/01-lamport-clock/lamport-clock.ts')],
  ['a guide', append('docs/process.md')],
  ['a deck', append('slides/01-lamport-clock.md')],
  ['the course file', () => checkout.write('course.txt', '01\n')],
  ['the files that exist', () => remove(join(checkout.root, 'exercises/outages'))],
  ['the hand-out', () => save(join(handOut, 'course.txt'), '01\n')],
  ['the last commit', () => commitFiles(checkout.root, 'exercises')],
  ['the remote', () => git(checkout.root, ['remote', 'add', 'origin', 'https://example.com/kata'])],
])('pages are built again, but only once, after a change to %s', async ([, change]) => {
  change();
  expect([await builds(), await builds()]).toEqual([true, false]);
});

test("a hand-out's page gets no solution, although the cache has the page with them", async () => {
  const { buildPlayground } = await importFrom<typeof Playground>(
    checkout,
    'apps/playground/playground-build.js',
  );
  checkout.write('course.txt', '00\n');
  const students = makeTemporaryFolder();
  for (const path of ['course.txt', 'exercises/00-majority-quorum'])
    copy(join(checkout.root, path), join(students, path));
  appendFileSync(
    join(checkout.root, 'solutions/00-majority-quorum/majority-quorum.ts'),
    '// secret!',
  );
  const hasSolution = async (forWhom?: string) => {
    const { playground } = await buildPlayground(makeTemporaryFolder(), forWhom);
    return unpackPlayground(readFileSync(playground, 'utf8')).everything.includes('secret!');
  };
  expect([await hasSolution(), await hasSolution(students), await hasSolution()]).toEqual([
    true,
    false,
    true,
  ]);
});

test('pages are built each time if the checkout has a link to a folder, whose files may have changed', async () => {
  symlinkSync(makeTemporaryFolder(), join(checkout.root, 'docs/linked'), 'junction');
  expect([await builds(), await builds()]).toEqual([true, true]);
});
