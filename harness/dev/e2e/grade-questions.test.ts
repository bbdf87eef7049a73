// A week's grading as docs/teaching/grading.md describes it: one run, one edited file, and one more run.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import AdmZip from 'adm-zip';
import { expect, test } from 'vitest';
import { rowsIn } from '../../apps/grade/sheet.ts';
import { table } from '../../engine/text/csv.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { command } from './command.ts';

const RIGHT = readFileSync(join(ROOT, 'solutions/01-lamport-clock/lamport-clock.ts'), 'utf8');
const WRONG = RIGHT.replace('Math.max(this.time, remote.time)', 'remote.time');
const CLOCK = 'exercises/01-lamport-clock/lamport-clock';

function zip(files: Readonly<Record<string, string>>): Buffer {
  const archive = new AdmZip();
  for (const [name, text] of Object.entries(files)) archive.addFile(name, Buffer.from(text));
  return archive.toBuffer();
}

test('two runs and one edited file settle a class, and a changed hand-in is asked about again', async () => {
  const home = makeTemporaryFolder('week 1 ');
  const at = (name: string) => join(home, name);
  const handIns = {
    'ada_101_901_kata.zip': zip({ [`${CLOCK}.ts`]: WRONG, [`${CLOCK}-final.ts`]: RIGHT }),
    'bob_102_902_kata.zip': zip({ [`${CLOCK}.ts`]: RIGHT, [`${CLOCK}-old.ts`]: WRONG }),
    'cy_103_903_lamport-clock.ts': `${RIGHT}}`,
    'di_104_904_=report.pdf': '%PDF',
    'ed_105_905_lamport-clock.js': RIGHT,
    'Fiona Smit/lamport-clock.ts': RIGHT,
  };
  for (const [name, data] of Object.entries(handIns)) save(at(`class/${name}`), data);
  const names = ['Ada', 'Bob', 'Cy', 'Di', 'Ed', 'Fiona Smith', 'Gus'];
  save(
    at('list.csv'),
    `Student,ID,Section\n${names.map((it, i) => `${it},${101 + i},A`).join('\n')}`,
  );
  const files = { roster: 'list.csv', questions: 'q.csv', gradebook: 'up.csv' };
  const options = Object.entries(files).flatMap(([option, file]) => [`--${option}`, at(file)]);
  const grade = () => command(['grade', at('class'), '--only', '01', ...options]);
  const sheet = () => rowsIn(at('q.csv')).map(({ cells }) => cells);
  const rowOf = (person: string) => sheet().findLast(([name]) => name?.includes(person)) ?? [];
  const uploaded = () =>
    rowsIn(at('up.csv')).flatMap(({ cells: [name, id, , mark] }) =>
      Number(id) ? `${name} ${mark}` : [],
    );
  /** Saves the file as a German Excel does. */
  const answer = (marks: Readonly<Record<string, string>>) => {
    const rows = sheet().map((cells) => {
      const [, mark] = Object.entries(marks).find(([name]) => cells[0]?.includes(name)) ?? [];
      return mark === undefined ? cells : cells.with(2, mark);
    });
    writeFileSync(at('q.csv'), table(rows, ';').replaceAll('\n', '\r\n'), 'latin1');
  };

  const first = await grade();
  expect([first.exitCode, uploaded()]).toEqual([1, ['Bob 100']]);
  expect(first.stdout).toMatch(/Ada .* withheld\n Bob .* 100\/100/);
  expect(sheet()).toHaveLength(6);
  expect(rowOf('Ada')[5]).toMatch(/^A: \d\d? of 100, .*clock\.ts\nB: 100 of 100, .*final\.ts$/);
  expect(rowOf('Cy')[4]).toMatch(/couldn't run, in .*cy_103_903_lamport-clock\.ts, line \d+: \S/);
  expect(readdirSync(rowOf('Di')[6] as string)).toEqual(['1-di_104_904_report.pdf']);
  expect(rowOf('Fiona Smit')[5]).toMatch(/^A: Fiona Smith \(106\)\nB: Gus \(107\)\nC: nobody/);

  answer({ Ada: 'C', Cy: 'lots', 'Fiona Smit': '50' });
  expect((await grade()).stderr.match(/q\.csv, line \d+/g)).toHaveLength(3);

  answer({ Ada: 'b', Cy: '72,5', Di: 'A', Ed: 'B', 'Fiona Smit': 'A' });
  const edited = readFileSync(at('q.csv'));
  expect([(await grade()).exitCode, uploaded()]).toEqual([
    0,
    ['Ada 100', 'Bob 100', 'Cy 72.5', 'Di 0', 'Ed 100', 'Fiona Smith 100'],
  ]);
  expect(readFileSync(at('q.csv'))).toEqual(edited);

  save(at('class/cy_103_903_lamport-clock.ts'), WRONG);
  // One student fewer is without a hand-in, and that doesn't change whose Fiona's is.
  save(at('class/gus_107_907_lamport-clock.ts'), RIGHT);
  const again = await grade();
  expect([again.exitCode, uploaded()]).toEqual([
    1,
    ['Ada 100', 'Bob 100', 'Di 0', 'Ed 100', 'Fiona Smith 100', 'Gus 100'],
  ]);
  expect(again.stderr).toMatch(/that\s+hand-in\s+has\s+changed/);
  const marksOfCy = sheet().flatMap(([name, , mark]) => (name === 'Cy' ? [mark] : []));
  expect(marksOfCy).toEqual(['72,5', '']);
});

test("an autograder's folder is one student, who is shown a question", async () => {
  const home = makeTemporaryFolder();
  const results = join(home, 'results.json');
  const grade = async () => {
    await command(['grade', join(home, 'submission'), '--only', '01', '--gradescope', results]);
    return JSON.parse(readFileSync(results, 'utf8'));
  };
  save(join(home, 'submission/ex1.ts'), RIGHT);
  save(join(home, 'submission/mine.ts'), `${RIGHT}\n// The same again.`);
  expect(await grade()).toMatchObject({
    score: 100,
    output: '01-lamport-clock: 100 of 100 points.',
  });
  save(join(home, 'submission/mine.ts'), WRONG);
  expect((await grade()).output).toMatch(/Which counts, .*ex1\.ts or .*mine\.ts\?\n.*submit again/);
});
