import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { isForeign } from '../../../workspace/exercises/foreign-code.ts';
import { unwrittenStub } from '../../../workspace/exercises/stub-in-git.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { checkoutsAmong, checkoutsIn, unownedQuestions } from './checkouts.ts';
import { folderWith, type SampleFiles, zip } from '../sample-files.ts';

const ATTEMPT = '01-lamport-clock/lamport-clock.ts';
const QUORUM = '00-majority-quorum/majority-quorum.ts';
/** Archives of real programs, gzipped and in base64, by the command that made them. Each attempt's text is `mine`. */
const SAMPLES = JSON.parse(
  readFileSync(new URL('archives.test.json', import.meta.url), 'utf8'),
) as Record<
  string,
  { readonly file: string; readonly people: readonly string[]; readonly bytes: string }
>;

function sample(command: string): Buffer {
  return gunzipSync(Buffer.from(SAMPLES[command]?.bytes ?? '', 'base64'));
}

/** Each name with the texts of its attempts, and the sentences about the rest. */
async function found(files: SampleFiles) {
  const room = folderWith(files);
  const found = await checkoutsIn(room);
  const { checkouts, leftOut } = found;
  const isIncomplete =
    unownedQuestions(found).length > 0 || checkouts.some((it) => it.questions?.length);
  const short = (text: string) =>
    text.replaceAll('\\', '/').replaceAll(`${room.replaceAll('\\', '/')}/`, '');
  const textsIn = (folder: string) =>
    [QUORUM, ATTEMPT]
      .map((each) => join(folder, each))
      .flatMap((path) => (existsSync(path) ? readFileSync(path, 'utf8') : []))
      .join('+');
  const texts = checkouts.map(({ name, folder }) => [
    short(name),
    typeof folder === 'string' ? textsIn(folder) : short(folder.message),
  ]);
  expect(new Set(checkouts.map(({ checkout }) => checkout)).size).toBe(checkouts.length);
  return {
    ...Object.fromEntries(texts),
    leftOut: leftOut.map(short),
    ...(isIncomplete && { isIncomplete }),
  };
}

test('finds work however it was handed in', async () => {
  expect(
    await found({
      [`01-ada/a/b/c/exercises/${ATTEMPT}`]: 'a',
      'course.zip': await zip({
        'Jürgen/mine.zip': await zip({
          [`kata\\exercises\\${ATTEMPT.replace('/', '\\')}`]: 'b',
          [`kata/solutions/${ATTEMPT}`]: 'not theirs',
          [`__MACOSX/kata/exercises/${ATTEMPT}`]: 'no code',
        }),
        'cleo/lamport-clock.ts': 'c',
      }),
      'eve_123_lamport-clock (1).ts': 'e',
    }),
  ).toEqual({
    '01-ada/a/b/c': 'a',
    'course.zip/Jürgen/mine.zip/kata': 'b',
    'course.zip/cleo': 'c',
    'eve_123_lamport-clock (1).ts': 'e',
    leftOut: [],
  });
});

test('says what it leaves out', async () => {
  expect(
    (
      await found({
        [`ada/${ATTEMPT}`]: 'a',
        'bob.7z': '',
        'bomb.zip': await zip({ [ATTEMPT]: new Uint8Array(2_000_000) }),
        'cleo.zip': await zip({ 'essay.pdf': '' }),
        'dan/notes.txt': '',
      })
    ).leftOut,
  ).toEqual([
    "bob.7z isn't graded: unpack it first.",
    `bomb.zip/${ATTEMPT} isn't graded: it has more than 1 MB, so ask for a shorter one.`,
    "cleo.zip isn't graded: there are no exercises in it.",
    "dan isn't graded: there are no exercises in it.",
  ]);
});

test("names everybody in a course's archive, and finds work next to a checkout", async () => {
  expect(
    await found({
      [ATTEMPT]: 'stray',
      'course.zip': await zip({
        [`ada/exercises/${ATTEMPT}`]: 'stub',
        'ada/exercises/01-lamport-clock/lamport-clock copy.ts': 'a',
        'ada/lamport-clock.ts': 'a',
        'bob/essay/final.pdf': '',
      }),
    }),
  ).toMatchObject({
    'course.zip/ada': 'stub',
    leftOut: [
      expect.stringContaining("lamport-clock copy.ts isn't graded"),
      "course.zip/bob isn't graded: there are no exercises in it.",
      `course.zip/ada/lamport-clock.ts isn't graded: course.zip/ada/exercises/${ATTEMPT} counts.`,
    ],
  });
});

test('no name in an archive leads out of its temporary folder', async () => {
  const outside = makeTemporaryFolder();
  const name = `${'../'.repeat(9)}${outside}/${ATTEMPT}`;
  await found({ 'eve.zip': await zip({ [name]: 'e', [`${outside}/${ATTEMPT}`]: 'e' }) });
  expect(readdirSync(outside)).toEqual([]);
});

describe('archives', () => {
  test.each(Object.entries(SAMPLES).filter(([, { people }]) => people.length > 0))(
    '%s',
    async (command, { file, people }) => {
      const rows = Object.fromEntries(people.map((name) => [`${file}/${name}`, 'mine']));
      const aboutNames = expect.stringContaining('is a guess');
      const leftOut = command.includes('code page') ? [aboutNames] : [];
      expect(await found({ [file]: sample(command) })).toEqual({ ...rows, leftOut });
    },
  );

  test("a tar file with names in Latin-1 is refused, so that Müller and Möller don't become one", async () => {
    const { leftOut } = await found({
      'a.tar': sample('tar, with names in Latin-1'),
      [`cleo/${ATTEMPT}`]: 'c',
    });
    expect(leftOut).toEqual([
      "a.tar isn't graded: the names in it aren't in UTF-8, so unpack it yourself.",
    ]);
  });

  test('a changed byte or a long file costs only that file', async () => {
    const bytes = sample('zip -0');
    bytes.write('M', bytes.indexOf('mine'));
    const long = await zip({
      [`eve/${ATTEMPT}`]: new Uint8Array(1_000_001),
      [`eve/${QUORUM}`]: 'e',
    });
    expect(await found({ 'a.zip': bytes, 'b.zip': long })).toEqual({
      'a.zip/ada': expect.stringContaining("it's damaged"),
      'a.zip/bob': 'mine',
      'b.zip/eve': 'e',
      leftOut: [
        `a.zip/ada/${ATTEMPT} isn't graded: it's damaged, so ask for it again.`,
        expect.stringContaining(`b.zip/eve/${ATTEMPT} isn't graded: it has more than 1 MB`),
      ],
      isIncomplete: true,
    });
  });

  test('one with a password is named once', async () => {
    const bytes = sample('zip -0');
    for (let at = 0; (at = bytes.indexOf('PK\x01\x02', at + 1)) > 0;) bytes[at + 8] = 1;
    expect(await found({ 'a.zip': bytes, [`cleo/${ATTEMPT}`]: 'c' })).toEqual({
      cleo: 'c',
      'a.zip': expect.stringContaining('it has a password'),
      leftOut: ["a.zip isn't graded: it has a password, so unpack it yourself."],
      isIncomplete: true,
    });
  });

  test.each(['zip -0', 'tar --format=ustar', 'bsdtar -z'])(
    '%s: no cut loses anybody silently',
    async (command) => {
      const { file = '', people = [] } = SAMPLES[command] ?? {};
      const bytes = sample(command);
      for (let end = 0; end < bytes.length; end += bytes.length > 2_000 ? 128 : 16) {
        const { isIncomplete, leftOut, ...rows } = await found({
          [file]: bytes.subarray(0, end),
          [`cleo/${ATTEMPT}`]: 'c',
        });
        const hasAll = people.every((name) => rows[`${file}/${name}`] === 'mine');
        expect(hasAll || (isIncomplete && leftOut.join().includes(file)), `at ${end}`).toBe(true);
        expect(rows.cleo).toBe('c');
      }
    },
  );
});

describe('one person is one row', () => {
  const stub = (number: string) => unwrittenStub(findExercise(number));

  test('Canvas', async () => {
    expect(
      await found({
        'submissions.zip': await zip({
          'leeada_101_9001_majority-quorum.ts': 'a',
          'leeada_101_9002_lamport-clock.ts': 'first',
          'leeada_LATE_202_9003_kata.zip': await zip({ [`kata/exercises/${ATTEMPT}`]: 'b' }),
          'anon_a1B2c_9004_lamport-clock.ts': 'c',
          'müllerjo_104_link.html': '',
        }),
        'submissions (1).zip': await zip({ 'leeada_LATE_101_10002_lamport-clock-1.ts': 'second' }),
      }),
    ).toEqual({
      isIncomplete: true,
      'leeada (101)': 'a+second',
      'leeada (202)': 'b',
      anon_a1B2c: 'c',
      müllerjo:
        "submissions.zip/müllerjo_104_link.html isn't graded: there are no exercises in it.",
      leftOut: [
        "submissions.zip/müllerjo_104_link.html isn't graded: there are no exercises in it.",
        expect.stringMatching(/9002_lamport-clock.ts isn't graded: .*clock-1.ts came later/),
      ],
    });
  });

  test('Moodle, with and without folders', async () => {
    expect(
      await found({
        'Ada Lee_101_assignsubmission_file/one.zip': await zip({
          [QUORUM]: 'a',
          [ATTEMPT]: stub('01'),
        }),
        'Ada Lee_101_assignsubmission_file/two.zip': await zip({
          [QUORUM]: stub('00'),
          [ATTEMPT]: 'b',
        }),
        'Bo Kim_102_assignsubmission_file_/lamport-clock.ts': 'first',
        'Bo Kim_102_assignsubmission_file_/lamport-clock (1).ts': 'second',
        'Mu\u0308ller_103_assignsubmission_file_majority-quorum.ts': 'c',
        'Mu\u0308ller_103_assignsubmission_file_leeada_101_9001_lamport-clock.ts': 'd',
      }),
    ).toEqual({
      'Ada Lee': 'a+b',
      'Bo Kim': 'first',
      Müller: 'c+d',
      leftOut: [expect.stringMatching(/\(1\).ts isn't graded: .*clock.ts counts/)],
      isIncomplete: true,
    });
  });

  test('Blackboard', async () => {
    const upload = (who: string, day: string) =>
      `Lamport clock_1_${who}_attempt_2026-${day}-14-30-00`;
    expect(
      await found({
        [`${upload('ada_lee', '09-30')}.txt`]: 'receipt',
        [`${upload('ada_lee', '09-30')}_majority-quorum.ts`]: 'a',
        [`${upload('ada_lee', '09-30')}_lamport-clock.ts`]: 'first',
        [`${upload('ada_lee', '10-01')}_kata.zip`]: await zip({ [ATTEMPT]: 'second' }),
        [`${upload('bo_lee', '10-01')}_lamport-clock.ts`]: 'b',
      }),
    ).toEqual({
      ada_lee: 'a+second',
      bo_lee: 'b',
      leftOut: [expect.stringContaining('came later')],
    });
  });

  test('files that the shell has listed', async () => {
    const names = ['leeada_101_9001_majority-quorum.ts', 'leeada_101_9002_lamport-clock.ts'];
    const folder = folderWith(Object.fromEntries(names.map((name) => [name, ''])));
    const { checkouts } = await checkoutsAmong(names.map((name) => join(folder, name)));
    expect(checkouts.map(({ name }) => name)).toEqual(['leeada']);
  });

  test('names that people chose', async () => {
    expect(
      await found({
        'ada/majority-quorum.ts': 'a',
        'ada/lamport-clock.ts.txt': 'b',
        'bob/00.zip': await zip({ [QUORUM]: 'c' }),
        'bob/lamport-clock.zip': await zip({ 'LamportClock.ts': 'd' }),
        'cleo_majority_quorum.ts': 'e',
        'Cleo - Lamport Clock final.ts': 'f',
        'dan/exercises/01-lamport-clock/lamport_clock.ts': 'g',
        [`eve/exercises/${ATTEMPT}`]: stub('01'),
        'eve/lamport-clock.ts': 'h',
        'student-01.zip': await zip({ [ATTEMPT]: 'i' }),
        'student-02.zip': await zip({ [ATTEMPT]: 'j' }),
      }),
    ).toEqual({
      ada: 'a+b',
      bob: 'c+d',
      cleo: 'e+f',
      dan: 'g',
      eve: 'h',
      'student-01.zip': 'i',
      'student-02.zip': 'j',
      leftOut: [],
    });
  });

  test('an unclear name gets a question', async () => {
    expect(
      await found({
        'ada/majority-quorum.ts': 'a',
        'ada/clock.ts': 'b',
        'ada/lamport-clock.js': 'b',
        'bob/lamport-clock-new.ts': 'c',
        'bob/lamport-clock-final.ts': 'd',
        'kata.zip': await zip({ [ATTEMPT]: 'e' }),
        'kata (1).zip': await zip({ [ATTEMPT]: 'f' }),
      }),
    ).toEqual({
      ada: 'a',
      bob: 'd',
      'kata.zip': 'e',
      'kata (1).zip': 'f',
      leftOut: [
        "ada/clock.ts isn't graded: it isn't named after an exercise.",
        "ada/lamport-clock.js isn't graded: its name doesn't end in .ts.",
        expect.stringContaining("Are kata (1).zip and kata.zip one person's?"),
        expect.stringMatching(/^bob.*new.ts isn't graded: bob.*final.ts counts/),
      ],
      isIncomplete: true,
    });
  });
});

test.each([ATTEMPT, dirname(ATTEMPT)])('%s comes without the answers around it', async (named) => {
  const ada = folderWith({ [`exercises/${QUORUM}`]: 'q', [`exercises/${ATTEMPT}`]: 'a' });
  const { checkouts } = await checkoutsIn(join(ada, 'exercises', named));
  const folder = checkouts[0]!.folder as string;
  expect(readdirSync(folder)).toEqual([dirname(ATTEMPT)]);
  expect(readFileSync(join(folder, ATTEMPT), 'utf8')).toBe('a');
  expect(isForeign(folder)).toBe(true);
});

describe("a room's list", () => {
  const list = JSON.stringify({ taught: [], people: [{ name: 'Ada', folder: 'p01' }] });

  test('of an older room has the absent people in its table, also in an archive', async () => {
    const table = `\uFEFF"name","folder","00"\n"Ada","p01",10\n"""Cleo"", '@home","",10\n`;
    const files = { 'day/room.json': list, 'day/room.csv': table, [`day/p01/${ATTEMPT}`]: 'a' };
    expect(await found({ 'room.zip': await zip(files) })).toEqual({
      Ada: 'a',
      '"Cleo", @home': 'not handed in',
      leftOut: [],
    });
  });

  test("renames nobody if it's a student's", async () => {
    expect(
      await found({ [`Ada/${ATTEMPT}`]: 'a', 'eve/room.json': list, [`eve/p01/${ATTEMPT}`]: 'e' }),
    ).toEqual({
      Ada: 'a',
      'eve/p01': 'e',
      leftOut: [expect.stringContaining('eve/room.json')],
    });
  });
});
