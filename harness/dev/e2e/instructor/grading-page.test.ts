// Grades the class of docs/teaching/grading.md, with the commands on that page and on those that continue it.
import { mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parseAssignment } from '../../../apps/grade/assignment/assignment-file.ts';
import { rowsIn } from '../../../apps/grade/sheet.ts';
import { remove } from '../../../base/platform/files.js';
import { formatCsv } from '../../../workspace/system/csv.ts';
import { withoutMarks } from '../../../teaching/attempt/stub-marks.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { expectShown } from '../../checks/shown-output.ts';
import { read } from '../../verify/files.ts';
import { command } from '../command.ts';

const page = [
  read('docs/teaching/grading.md'),
  read('docs/teaching/decisions.md'),
  read('docs/teaching/review.md'),
].join('\n');
const quorum = withoutMarks(read('solutions/00-majority-quorum/majority-quorum.ts'));
const clock = withoutMarks(read('solutions/01-lamport-clock/lamport-clock.ts'));

const home = makeTemporaryFolder();
const standing = join(home, 'kata');
mkdirSync(standing);
const write = (path: string, text: string) => save(join(home, path), text);
const textOf = (path: string) => readFileSync(join(home, path), 'utf8');

/** Runs the last command above a block of output. */
async function runAbove(name: string, ...more: readonly string[]): Promise<string> {
  const above = page.slice(0, page.indexOf(`<!-- output: ${name} -->`));
  const line = above.match(/(?<=^ *npm run ).*/gm)!.at(-1)!;
  const words = line.match(/"[^"]*"|\S+/g)!.filter((word) => word !== '--');
  const args = [...words.map((word) => word.replaceAll('"', '')), ...more];
  const { stdout } = await command(args, { standing, joinsStreams: true });
  return stdout.replaceAll('\\', '/');
}

/** Writes Canvas's gradebook, in which the first students have these marks. */
function exportList(...marks: readonly number[]): void {
  const rows = ['Lee, Ada', 'Kim, Bob', 'Diaz, Cleo', 'Roy, Dan'].map(
    (name, nth) => `"${name}",${101 + nth},A,${marks[nth] ?? ''}`,
  );
  write(
    'week-1/list.csv',
    ['Student,ID,Section,Week 1 (55)', 'Points Possible,,,200', ...rows].join('\n'),
  );
}

/** Writes into a student's row of marks.csv, and returns that row's cells by their titles. */
function fill(name: string, exercise: string, title: string, cell: string) {
  const [titles = [], ...rows] = rowsIn(join(home, 'week-1/marks.csv')).map(({ cells }) => [
    ...cells,
  ]);
  const row = rows.find((it) => it[0]?.endsWith(name) && it[1] === exercise)!;
  row[titles.indexOf(title)] = cell;
  write('week-1/marks.csv', formatCsv([titles, ...rows]));
  return Object.fromEntries(titles.map((each, at) => [each, row[at]!.replaceAll('\\', '/')]));
}

function firstMatch(text: string, pattern: RegExp): string {
  expect(text).toMatch(pattern);
  return pattern.exec(text)![0];
}

test('the page shows what its class gets, from the download to late work', async () => {
  const roundsUp = quorum.replace('Math.floor(n / 2) + 1', 'Math.ceil(n / 2)');
  write('week-1/hand-ins/leeada_101_9001_majority-quorum.ts', roundsUp);
  write('week-1/hand-ins/leeada_101_9002_lamport-clock.ts', clock);
  write('week-1/hand-ins/kimbob_102_9003_majority-quorum.ts', quorum);
  write('week-1/hand-ins/kimbob_102_9004_lamport-clock.ts', clock.replace(/\}\s*$/, ''));
  write('week-1/hand-ins/diazcleo_103_9005_majority-quorum.ts', quorum);
  write('week-1/hand-ins/diazcleo_103_9006_lamport-clock.ts', clock);
  write('week-1/assignment.txt', settingsIn(page)[0]!);
  // A terminal gets the steps without that option.
  expectShown('docs/teaching/review.md', 'review', await runAbove('review', '--steps'));

  exportList();
  expectShown('docs/teaching/grading.md', 'with-roster', await runAbove('with-roster'));
  const overview = textOf('week-1/results/feedback/class.html')
    .replaceAll(/\s+/g, ' ')
    .replaceAll('</li>', '\n')
    .replaceAll(/<.*?>/g, '');
  expectShown('docs/teaching/decisions.md', 'near-miss', firstMatch(overview, /Lee, Ada in .*/));
  const { candidates = '', files = '' } = fill('Bob', '01', 'mark', 'B');
  expectShown('docs/teaching/decisions.md', 'candidates', candidates.replace(' | ', '\n'));
  save(resolve(standing, files, 'mended.ts'), clock);
  fill('Ada', '00', 'mark', '85%');
  const settled = await runAbove('two-uploads');
  expect(settled).toMatch(/Ada .* 185\/200\n Kim, Bob .* 200\/200/);
  expectShown('docs/teaching/grading.md', 'two-uploads', settled);

  exportList(185, 200, 200);
  fill('Ada', '00', 'mark', '90');
  expectShown('docs/teaching/decisions.md', 'replaced', await runAbove('replaced'));

  write('week-1/hand-ins/Dan Roy/majority-quorum.ts', quorum);
  write('week-1/hand-ins/Dan Roy/lamport-clock.ts', clock);
  await runAbove('with-roster');
  for (const exercise of ['00', '01']) fill('Dan', exercise, 'penalty', '10%');
  const late = await runAbove('with-roster');
  expectShown('docs/teaching/decisions.md', 'late', firstMatch(late, /^ Roy, Dan .*/m));
  expect(textOf('week-1/results/feedback/Roy-Dan.html')).toContain('A penalty of 10');
});

test("an assignment's quiz gets its sheets and its scores, and students never see the seed", async () => {
  remove(join(home, 'week-1'));
  write('week-1/assignment.txt', '00 score=quiz share=30%\nseed=471147');
  write('week-1/hand-ins/Ada/majority-quorum.ts', quorum);
  expect(await runAbove('with-roster')).toMatch(/Ada .* withheld/);
  const sheets = textOf('week-1/quiz-00/sheets.html');
  fill('Ada', '00', 'score', '45');
  expect(await runAbove('with-roster')).toMatch(/Ada .* 85\/100/);
  expect(textOf('week-1/quiz-00/sheets.html')).toBe(sheets);
  expect(sheets + textOf('week-1/results/feedback/Ada.html')).not.toContain('471147');

  const key = textOf('week-1/quiz-00/key.html');
  write('week-1/hand-ins/Ada/majority-quorum.ts', `${quorum}// Changed.`);
  expect(await runAbove('with-roster')).toMatch(/Ada .* withheld/);
  expect(textOf('week-1/quiz-00/earlier-key-1.html')).toBe(key);
});

test.each(['decisions', 'quiz', 'semester'])('the settings in %s.md declare a score', (name) => {
  const { exercises } = parseAssignment(name, settingsIn(read(`docs/teaching/${name}.md`)).at(-1)!);
  expect(exercises[0]?.scale).toBeDefined();
});

function settingsIn(text: string): readonly string[] {
  return text.match(/(?<=```ini\n)[^`]*/g) ?? [];
}
