import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { joinFiles } from '../../teaching/attempt/own-files.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { checkoutsIn } from '../grade/hand-ins/checkouts.ts';
import { Attempts } from './attempts.ts';
import { type CodeFiles, digestFiles, findHandInState, packFiles } from './hand-in.ts';
import { digestOfKey } from './names.ts';
import type { StoredProgress } from './progress.ts';
import type { RoomReport } from './report.ts';
import { type Person, Room } from './room.ts';

const [quorum, clock] = [findExercise('00'), findExercise('01')];
const day = { now: () => 0, workingMs: 0, exercise: quorum.id, taught: [] };

let folder: string;
let stored: readonly StoredProgress[];
let room: Room;
let attempts: Attempts;
beforeEach(() => {
  folder = makeTemporaryFolder();
  stored = [];
  startRoom();
});

function startRoom(): void {
  room = new Room([quorum, clock], day, undefined, { stored, store: (all) => (stored = all) });
  attempts = new Attempts(room, folder);
}

/** Sends the report of a laptop that has this code. Unless `more` has another key, it's always the same laptop. */
function report(name: string, code: CodeFiles, more: Partial<RoomReport> = {}): Person {
  const { key = 'key' } = more;
  const digests = digestFiles(code);
  const usual = { key, name, needsHelp: false, exercise: quorum.id, verdicts: {}, told: '' };
  room.take({ ...usual, digests, ...more });
  const person = room.person(key) as Person;
  attempts.follow(person);
  return person;
}

function handIn(name: string, code: CodeFiles, more: Partial<RoomReport> = {}): void {
  const person = report(name, code, more);
  attempts.save({ key: person.report.key, ...packFiles(code) }, person);
}

/** What the screen of a laptop with this code says. */
function stateOf(code: CodeFiles, key = 'key'): string {
  const sent = { key, digests: digestFiles(code) };
  const held = attempts.heldOf({ who: room.idOf(digestOfKey(key)), report: sent } as Person);
  return findHandInState({ collects: true, held }, () => code).kind;
}

const readRows = () => readFileSync(join(folder, 'room.csv'), 'utf8').split('\n').slice(1, -1);
const listGraded = async () => (await checkoutsIn(folder)).checkouts.map(({ name }) => name);
const first = { [quorum.id]: 'const size = 1;' };

describe('a hand-in', () => {
  test.each([
    ['a number', { [quorum.id]: 'const size = 2;' }],
    ['another exercise', { ...first, [clock.id]: 'tick' }],
  ])('is an older version at both ends once %s has changed, also after a restart', (_, second) => {
    expect(stateOf(first)).toBe('missing');
    handIn('Ada', first, { points: 10 });
    report('Ada', second, { points: 100 });
    startRoom();
    expect([stateOf(first), stateOf(second)]).toEqual(['up to date', 'older']);
    expect(attempts.tally()).toEqual({ upToDate: 0, older: ['Ada'], missing: [] });
    expect(readRows()).toEqual(['"Ada","p01-ada",10,""']);

    handIn('Ada', second, { points: 100 });
    expect(stateOf(second)).toBe('up to date');
    expect(attempts.tally()).toEqual({ upToDate: 1, older: [], missing: [] });
    expect(readRows()).toEqual(['"Ada","p01-ada",100,""']);
  });

  test('is up to date again when the change is undone', () => {
    handIn('Ada', first);
    report('Ada', { [quorum.id]: 'a slip' });
    report('Ada', first);
    expect(attempts.tally()).toEqual({ upToDate: 1, older: [], missing: [] });
  });

  test.each([
    ["Windows' line ends", { [quorum.id]: '\ufeffa\r\nb\r\n' }],
    ['half an emoji', { [quorum.id]: '🙂 \ud83d' }],
    ["an exercise that the room doesn't have", { ...first, '99-other': 'other' }],
  ])('with %s is up to date', (_, code) => {
    handIn('Ada', code);
    expect(stateOf(code)).toBe('up to date');
  });

  test('from an older release, which sends no digests, is up to date until its points change', () => {
    handIn('Ada', first, { digests: undefined, points: 10 });
    report('Ada', first, { digests: undefined, points: 10 });
    expect(attempts.tally().upToDate).toBe(1);
    report('Ada', first, { digests: undefined, points: 100 });
    expect(attempts.tally().older).toEqual(['Ada']);
  });

  test('keeps its code and its points when somebody starts over, until they write something', () => {
    const stub = unwrittenStub(quorum);
    handIn('Ada', first, { points: 100 });
    expect(stateOf({ [quorum.id]: stub })).toBe('up to date');
    handIn('Ada', { [quorum.id]: stub, [clock.id]: 'tick' }, { points: 0 });
    const path = join(folder, 'p01-ada', 'exercises', quorum.id, quorum.file);
    expect(readFileSync(path, 'utf8')).toBe(first[quorum.id]);
    expect(readRows()).toEqual(['"Ada","p01-ada",100,""']);
    expect(stateOf({ [quorum.id]: `${stub}// second try` })).toBe('older');
  });

  test('of a blank file replaces nothing', () => {
    handIn('Ada', first);
    handIn('Ada', { [quorum.id]: ' \n', [clock.id]: 'tick' });
    const path = join(folder, 'p01-ada', 'exercises', quorum.id, quorum.file);
    expect(readFileSync(path, 'utf8')).toBe(first[quorum.id]);
  });

  test("isn't offered to somebody without code, and the instructor learns why it's missing", () => {
    const blank = { [quorum.id]: '\n' };
    report('Hal', blank);
    expect(stateOf(blank)).toBe('no code');
    expect(attempts.tally().missing).toEqual(['Hal (no code)']);
  });
});

describe('a name', () => {
  test('that is corrected reaches the folder, room.csv and the grades, with all points', async () => {
    report('Bbo', first, { points: 100 });
    handIn('Bbo', first, { exercise: clock.id, points: 20 });
    report('Bob', first, { exercise: clock.id });
    expect(readdirSync(folder).toSorted()).toEqual(['p01-bob', 'room.csv', 'room.json']);
    expect(readRows()).toEqual(['"Bob","p01-bob",100,20']);
    expect(await listGraded()).toEqual(['Bob']);
    expect(stateOf(first)).toBe('up to date');
  });

  test('is also corrected for somebody who has handed in nothing', () => {
    report('Bbo', first, { points: 10 });
    report('Bob', first);
    expect(attempts.tally().missing).toEqual(['Bob']);
    expect(readRows()).toEqual(['"Bob","",10,""']);
  });

  test("stays if its owner comes back without one, and can't be taken once they've left", async () => {
    handIn('Ada', first);
    handIn('Eve', first, { key: 'other' });
    report('', first);
    report('Ada', first, { key: 'other' });
    expect(await listGraded()).toEqual(['Ada', 'Ada (p02)']);
  });

  test.each([
    ['Ana/Ben (seat 3)', '"Ana/Ben (seat 3)","p01-ana-ben-seat-3"'],
    ['../..\\CON', '"../..\\CON","p01-con"'],
    ['=1+1', `"'=1+1","p01-1-1"`],
    ['"Ada";@home', `"""Ada"";'@home","p01-ada-home"`],
    ['🙂', '"🙂","p01"'],
  ])(
    'such as %s is escaped in room.csv and as a folder, and graded as typed',
    async (name, cells) => {
      handIn(name, first);
      expect(readRows()).toEqual([`${cells},"",""`]);
      expect(await listGraded()).toEqual([name]);
    },
  );
});

describe('somebody who has joined twice, and is merged,', () => {
  const second = { [quorum.id]: 'const size = 2;' };
  const again = { key: 'again' };

  function merge(): void {
    room.merge(room.person('key')!, digestOfKey('again'));
    attempts.followMerges();
  }

  /** The texts of all collected files, by their paths. */
  function readFiles(): Record<string, string> {
    const paths = globSync('p*/**/*.ts', { cwd: folder });
    return Object.fromEntries(
      paths.map((path) => [path.replaceAll(sep, '/'), readFileSync(join(folder, path), 'utf8')]),
    );
  }

  test('is no longer missing, also after a restart and when the old browser is back', async () => {
    report('Carl', {});
    handIn('Carl', first, again);
    expect(await listGraded()).toEqual(['Carl 2', 'Carl']);
    merge();
    startRoom();
    report('Carl', {});
    expect(attempts.tally()).toEqual({ upToDate: 1, older: [], missing: [] });
    expect(readRows()).toEqual(['"Carl","p01-carl","",""']);
    expect(await listGraded()).toEqual(['Carl']);
    expect(stateOf(first, 'again')).toBe('up to date');
  });

  test("keeps what each browser has handed in, and neither replaces the other's", async () => {
    handIn('Carl', { ...first, [clock.id]: 'tick' });
    handIn('Carl', second, again);
    merge();
    expect([stateOf(first), stateOf(second, 'again')]).toEqual(['up to date', 'up to date']);
    handIn('Carl', { [quorum.id]: 'const size = 3;' });
    expect(readFiles()).toEqual({
      [`p02-carl/exercises/${quorum.id}/${quorum.file}`]: 'const size = 2;',
      'p02-carl/majority-quorum (2).ts': 'const size = 3;',
      'p02-carl/lamport-clock (2).ts': 'tick',
    });
    const { checkouts, leftOut } = await checkoutsIn(folder);
    expect(checkouts.map(({ name }) => name)).toEqual(['Carl']);
    const graded = globSync('**/*.ts', { cwd: checkouts[0]!.folder as string });
    expect(graded.map((path) => basename(path)).toSorted()).toEqual([clock.file, quorum.file]);
    expect(leftOut.join()).toContain('majority-quorum (2).ts');
  });

  test("has the points of the better browser's file, also after a restart", () => {
    const third = { [quorum.id]: 'const size = 3;' };
    handIn('Carl', first, { points: 10 });
    handIn('Carl', second, { ...again, points: 100 });
    merge();
    handIn('Carl', third, { points: 20 });
    startRoom();
    report('Carl', third, { points: 20 });
    expect(readRows()).toEqual(['"Carl","p02-carl",100,""']);
    handIn('Carl', first, { ...again, points: 10 });
    expect(readRows()).toEqual(['"Carl","p02-carl",20,""']);
  });

  test("gets points that come after a hand-in, and none of the other browser's", () => {
    report('Carl', {});
    handIn('Carl', second, again);
    merge();
    report('Carl', second, { ...again, points: 100 });
    report('Carl', {}, { points: 0 });
    report('Carl', second, { ...again, points: 100 });
    expect(readRows()).toEqual(['"Carl","p01-carl",100,""']);
  });

  test('is asked again for code that only the second browser has', () => {
    handIn('Carl', first);
    report('Carl', second, again);
    merge();
    report('Carl', first);
    expect([stateOf(second, 'again'), attempts.tally().older]).toEqual(['older', ['Carl']]);
    handIn('Carl', second, again);
    expect(Object.values(readFiles()).toSorted()).toEqual(['const size = 1;', 'const size = 2;']);
  });

  test("gets no second file for the other laptop's untouched stub", () => {
    const stub = { [quorum.id]: unwrittenStub(quorum) };
    handIn('Carl', stub);
    handIn('Carl', second, again);
    merge();
    expect([Object.values(readFiles()), stateOf(stub)]).toEqual([
      ['const size = 2;'],
      'up to date',
    ]);
  });

  test('has one folder after a crash in the middle of the merge', async () => {
    handIn('Carl', first);
    handIn('Carl', second, again);
    room.merge(room.person('key')!, digestOfKey('again'));
    startRoom();
    expect(await listGraded()).toEqual(['Carl']);
    expect(Object.keys(readFiles())).toHaveLength(2);
  });
});

describe('a collection of version 0.15.0', () => {
  beforeEach(() => {
    const entry = (key: string, name: string) => ({ who: digestOfKey(key), name, points: {} });
    const people = [
      { ...entry('key', 'Bbo'), folder: 'p01-bbo', points: { [clock.id]: 20 }, isDone: true },
      { ...entry('hal', 'Hal'), folder: 'p02-hal', isDone: true, tooLong: [] },
    ];
    const list = { taught: [], people, absent: [entry('cleo', 'Cleo')] };
    writeFileSync(join(folder, 'room.json'), JSON.stringify(list));
    save(join(folder, 'p01-bbo', 'exercises', quorum.id, quorum.file), 'const size = 1;');
    mkdirSync(join(folder, 'p02-hal'));
    startRoom();
  });

  test('goes on with its files and its points', () => {
    report('Bob', first);
    expect(stateOf(first)).toBe('up to date');
    expect(existsSync(join(folder, 'p01-bob'))).toBe(true);
    expect(readRows()).toEqual([
      '"Bob","p01-bob","",20',
      '"Hal","p02-hal","",""',
      '"Cleo","","",""',
    ]);
  });

  test("counts an empty hand-in as missing, on the instructor's page and in the grades", async () => {
    expect(attempts.tally()).toEqual({ upToDate: 1, older: [], missing: ['Cleo', 'Hal'] });
    const nothing = { folder: { message: 'not handed in' } };
    expect(await checkoutsIn(folder)).toMatchObject({
      checkouts: [{ name: 'Bbo' }, { name: 'Hal', ...nothing }, { name: 'Cleo', ...nothing }],
      leftOut: [],
    });
  });
});

test("a damaged list is named with its field, and nobody's folder is given away", () => {
  handIn('Ada', first);
  const list = join(folder, 'room.json');
  save(list, readFileSync(list, 'utf8').replace('"folder"', '"foldr"'));
  expect(startRoom).toThrow("room.json is damaged: 'folder' in entry 1 of 'people' is missing.");
});

test('a change in an imported file is a change, and the collection has all files', () => {
  const main = { name: quorum.file, code: "export * from './size.ts';" };
  const withSize = (code: string) => ({
    [quorum.id]: joinFiles([main, { name: 'size.ts', code }]),
  });
  handIn('Anna', withSize('export const size = 1;'));
  const changed = withSize('export const size = 2;');
  expect(stateOf(changed)).toBe('older');
  handIn('Anna', changed);
  const collected = globSync(`**/${quorum.file}`, { cwd: folder });
  expect(collected.map((path) => readFileSync(join(folder, path), 'utf8'))).toEqual([
    changed[quorum.id],
  ]);
});
