// What a run says besides its table: each piece of advice when it applies, and each change once.
import { beforeEach, expect, test, vi } from 'vitest';
import { CourseFolder } from './course-folder.ts';

const protection = vi.hoisted(() => ({ isComplete: true, sentences: 'About the sandbox.' }));

vi.mock('../../../workspace/runner/run.ts', () => import('./stubs.ts'));
vi.mock('../../../workspace/exercises/own-test-files.ts', () => import('./stubs.ts'));
vi.mock('../../../apps/grade/feedback/feedback.ts', () => import('./stubs.ts'));
vi.mock('../../../workspace/runner/sandbox.ts', async (original) => ({
  ...(await original<object>()),
  sandbox: async () => protection,
  // All runs here count as one command, which would only name it once.
  nameProtection: (_: unknown, say: (text: string) => void) => say(protection.sentences),
}));

let course: CourseFolder;

const fill = (person: string, cells: Record<string, string | number>) =>
  course.fill('week/marks.csv', person, cells);
const handIn = (folder: string) =>
  course.write(`week/hand-ins/${folder}/majority-quorum.ts`, 'export const points = 70;');

async function grade(...options: string[]): Promise<string> {
  const { exitCode, said } = await course.grade('week/assignment.txt', ...options);
  expect(exitCode, said).toBe(0);
  return said;
}

function exportList(ada = '', bob = ''): void {
  course.write('week/list.csv', [
    ['Student', 'ID', 'Section', 'Kata 00 (5)'],
    ['Points Possible', '', '', 100],
    ['Ada', 101, 'A', ada],
    ['Bob', 102, 'A', bob],
  ]);
}

beforeEach(() => {
  protection.isComplete = true;
  course = new CourseFolder();
  course.write('week/assignment.txt', '00');
  exportList();
});

test('a complete sandbox is named once, and a gap in it every time', async () => {
  handIn('Ada');
  expect(await grade()).toContain(protection.sentences);
  expect(await grade()).not.toContain(protection.sentences);
  protection.isComplete = false;
  expect(await grade()).toContain(protection.sentences);
});

test.each([
  ['has that mark', '90'],
  ['has no mark yet', ''],
  ['has a mark that was entered by hand', '33'],
])('a lost correction is named once if the platform %s', async (_, old) => {
  handIn('Ada');
  await grade();
  fill('Ada', { mark: 90 });
  await grade();
  exportList(old);
  fill('Ada', { mark: '' });
  expect((await grade()).match(/the correction \(90\) no longer counts/g)).toHaveLength(1);
});
