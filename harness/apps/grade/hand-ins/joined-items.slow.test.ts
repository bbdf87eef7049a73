// How the search finds the files of an answer. No code is judged here.
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinFiles } from '../../../teaching/attempt/own-files.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { unwrittenStub } from '../../../workspace/exercises/stub-in-git.ts';
import { save } from '../../../workspace/system/save.ts';
import { judgedCode } from '../judging/grade-checkout.ts';
import { choicesOf } from '../questions/choices.ts';
import { folderOfCopies } from '../questions/copies-to-mend.ts';
import { folderWith, type SampleFiles, saveSample, zip } from '../sample-files.ts';
import { checkoutsAmong, checkoutsIn } from './checkouts.ts';
import { itemAt } from './item.ts';
import { isHandedOut } from './our-files.ts';

const [clock, paxos] = [findExercise('01'), findExercise('05')];
const IN_CLOCK = `exercises/${clock.id}/`;
const importing = (name: string) => `export { LamportClock } from './${name}';\n`;
const MAIN = importing('tally.ts');
const joined = (code: string, name = 'tally.ts') =>
  joinFiles([
    { name: clock.file, code: importing(name) },
    { name, code },
  ]);
const answer = (prefix: string, tally: string) => ({
  [`${prefix}${clock.file}`]: MAIN,
  [`${prefix}tally.ts`]: tally,
});

/** Each row's text for 01, and all that's said or asked. A folder and its ZIP have to agree on the texts. */
async function search(files: SampleFiles) {
  const paths = [folderWith(files), saveSample('class.zip', await zip(files))];
  const [found, zipped] = [await checkoutsIn(paths[0]!), await checkoutsIn(paths[1]!)].map(
    ({ checkouts, leftOut }) => ({
      checkouts,
      codes: checkouts.map(({ folder }) => judgedCode(folder, clock)),
      said: [...leftOut, ...checkouts.flatMap((it) => it.questions ?? []).map((it) => it.text)],
    }),
  );
  expect(zipped!.codes).toEqual(found!.codes);
  return found!;
}

/** The texts of the first row's candidates for 01, from A on. */
async function candidatesIn(files: SampleFiles): Promise<readonly string[]> {
  const [{ counted, rivals }] = choicesOf((await search(files)).checkouts[0]!, [clock], {}) as [
    ReturnType<typeof choicesOf>[number],
  ];
  return [counted, ...rivals].map((it) => String(it?.read()).trim());
}

test.for<[string, (who: string, id: number) => SampleFiles]>([
  ['checkouts', (who) => answer(`${who}/${IN_CLOCK}`, who)],
  ['a folder each', (who) => answer(`${who}/`, who)],
  ['names with the person', (who) => answer(`${who}-`, who)],
  ['joined files', (who) => ({ [`${who}-${clock.file}`]: joined(who) })],
  [
    'JSON downloads',
    (who) => ({
      [`${who}/my-kata.json`]: JSON.stringify({
        attempts: [{ id: clock.id, points: 0, code: joined(who) }],
      }),
    }),
  ],
  ['Canvas', (who, id) => answer(`${who}_${id}_900_`, who)],
  [
    'Canvas, the second time',
    (who, id) => ({
      [`${who}_${id}_900_lamport-clock-1.ts`]: MAIN,
      [`${who}_${id}_901_tally-2.ts`]: who,
    }),
  ],
  ['Moodle', (who, id) => answer(`${who}_${id}_assignsubmission_file/`, who)],
  ['flat Moodle', (who, id) => answer(`${who}_${id}_assignsubmission_file_`, who)],
  ['Blackboard', (who) => answer(`Kata_${who}_attempt_2026-05-07-14-30-00_`, who)],
  [
    'Gradescope',
    (who, id) => ({ 'submission_metadata.yml': '{}', ...answer(`submission_${id}/`, who) }),
  ],
])('everybody gets their own files, and nothing is said: %s', async ([, filesOf]) => {
  const { codes, said } = await search({ ...filesOf('ada', 1), ...filesOf('bob', 2) });
  expect({ codes, said }).toEqual({ codes: [joined('ada'), joined('bob')], said: [] });
});

test.for(['', 'ada_1_900_', IN_CLOCK])('files may be typed one by one: %j', async (prefix) => {
  const files = answer(prefix, 'ada');
  const folder = folderWith(files);
  const { checkouts } = await checkoutsAmong(Object.keys(files).map((it) => join(folder, it)));
  expect(checkouts.map((it) => judgedCode(it.folder, clock))).toEqual([joined('ada')]);
});

describe.for(['ada/', `ada/${IN_CLOCK}`, 'ada_1_900_'])('in %s', (prefix) => {
  const whole = `import './${clock.file}';\n${solutionOf(clock)}`;

  test.for([
    ['has the exports of the exercise', 'core.ts', whole],
    ['is named like the exercise', 'lamport-clock-core.ts', whole],
    ['is named like another exercise', 'snapshots.ts', whole],
    ['is named like one of our checks', 'mistakes.ts', 'mine'],
  ] as const)('an imported file is no attempt, although it %s', async ([, name, code]) => {
    const files = { [prefix + clock.file]: importing(name), [prefix + name]: code };
    const { codes, said } = await search(files);
    expect({ codes, said }).toEqual({ codes: [joined(code, name)], said: [] });
  });

  test('a link is never imported', async () => {
    const folder = folderWith({ [prefix + clock.file]: MAIN });
    symlinkSync(clock.solution, join(folder, `${prefix}tally.ts`));
    const { checkouts } = await checkoutsIn(folder);
    expect(checkouts.map((it) => judgedCode(it.folder, clock))).toEqual([MAIN]);
  });
});

test("a file of the instructor's own answer doesn't count as handed out", () => {
  const folder = folderWith({ 'tally.ts': '', 'README.md': '' });
  const ours = { ...clock, stub: join(folder, clock.file) };
  const handedOut = ['tally.ts', 'README.md'].filter((it) =>
    isHandedOut(itemAt(join(folder, it)), ours),
  );
  expect(handedOut).toEqual(['README.md']);
});

test("two of somebody's answers import different files of one name", async () => {
  const { checkouts } = await search({
    ...answer(IN_CLOCK, 'one'),
    [`exercises/${paxos.id}/${paxos.file}`]: MAIN,
    [`exercises/${paxos.id}/tally.ts`]: 'other',
  });
  const codes = [clock, paxos].map((it) => judgedCode(checkouts[0]!.folder, it));
  expect(codes).toEqual([joined('one'), joined('other')]);
});

test.for<[string, SampleFiles, readonly string[]]>([
  [
    'on Canvas',
    { ...answer('ada_1_900_', 'ada'), 'bob_2_900_lamport-clock.ts': MAIN, 'tally.ts': 'ours' },
    [joined('ada'), MAIN],
  ],
  [
    'among named files',
    { 'ada-lamport-clock.ts': MAIN, 'bob-lamport-clock.ts': MAIN, 'tally.ts': 'whose?' },
    [MAIN, MAIN],
  ],
  [
    'beside the folders of others',
    { ...answer('', 'whose?'), 'bob/lamport-clock.ts': MAIN },
    [MAIN, MAIN],
  ],
  [
    "in a class's folder that's named like the exercise",
    { ...answer(`${clock.id}/`, 'whose?'), [`${clock.id}/bob/lamport-clock.ts`]: MAIN },
    [MAIN, MAIN],
  ],
])("nobody gets a file that may be somebody else's: %s", async ([, files, codes]) => {
  expect((await search(files)).codes).toEqual(codes);
});

describe('a second version of an imported file is a candidate', () => {
  test('if Canvas has both', async () => {
    const files = { ...answer('ada_1_900_', 'old'), 'ada_1_901_tally-1.ts': 'new' };
    expect(await candidatesIn(files)).toEqual([joined('new'), joined('old')]);
  });

  test('if it came later, by itself', async () => {
    const files = {
      ...answer('Kata_ada_attempt_2026-05-07-14-30-00_', 'old'),
      'Kata_ada_attempt_2026-05-09-14-30-00_tally.ts': 'new',
    };
    expect(await candidatesIn(files)).toEqual([joined('old'), joined('new')]);
  });

  test('if two uploads only differ in it', async () => {
    const files = {
      'ada_1_900_a.zip': await zip(answer(IN_CLOCK, 'one')),
      'ada_1_901_a-1.zip': await zip(answer(IN_CLOCK, 'other')),
    };
    expect(await candidatesIn(files)).toEqual([joined('one'), joined('other')]);
  });

  test('if two kept copies only differ in it', async () => {
    const files = {
      [IN_CLOCK + clock.file]: unwrittenStub(clock),
      ...answer(`.kata/attempts/1/${clock.id}/`, 'old'),
      ...answer(`.kata/attempts/2/${clock.id}/`, 'new'),
    };
    expect((await candidatesIn(files)).slice(1)).toEqual([joined('new'), joined('old')]);
  });
});

test('late work is told from punctual work by an imported file alone', async () => {
  const files = { ...answer('ada_1_900_', 'punctual'), ...answer('ada_LATE_1_901_', 'late') };
  expect((await search(files)).said).toContainEqual(expect.stringMatching(/ late/));
});

test("a file that's added to a question's folder is joined with the copy there", async () => {
  const { checkouts } = await search({ 'ada_1_900_lamport-clock.ts': MAIN });
  const table = join(folderWith({}), 'marks.csv');
  const choose = () => choicesOf(checkouts[0]!, [clock], { table })[0]!;
  const folder = folderOfCopies(table, choose().key);
  save(join(folder, '1-lamport-clock.ts'), MAIN);
  save(join(folder, 'tally.ts'), 'added');
  expect(choose().rivals.map((it) => String(it.read()))).toEqual([joined('added')]);
});
