import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { HERE } from '../../workspace/system/localhost.ts';
import { caseOf } from '../catch/case.ts';
import { checkoutsIn } from '../grade/hand-ins/checkouts.ts';
import { Day, type Decided } from './day/day.ts';
import { moveDay } from './day/moves.ts';
import { resumeDay } from './day/resume.ts';
import { planDay } from './plan/timetable.ts';
import { BLANKED } from './screen-relay.ts';
import { kataFiles } from './kata-files.ts';
import { Member, NO_WISHES } from './member.ts';
import { type RoomServer, serveRoom } from './room-server.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { fetchUnpooled } from '../../dev/e2e/fetch-unpooled.ts';
import { Folder } from '../../dev/e2e/setup/small-kata.ts';
import { LIMITS } from '../../teaching/attempt/limits.ts';

const folder = makeTemporaryFolder('kata room ');
const { id, file } = findExercise('00');
const key = 'ab'.repeat(16);
const good = { key, name: 'Ada, back row', exercise: id, verdicts: { majority: 'holds' } };

const plan = planDay({ agenda: 'one-day' });
const place = { address: HERE, word: 'word42', secret: 'ab'.repeat(16), ports: [0, 0] } as const;
const newDay = (decided?: Decided) => new Day(plan, () => 0, decided);
/** The name of a collection's folder, for a day whose clock stands at 0. */
const STAMP = '1970-01-01T00-00-00';
const writing = plan.stops.find(({ clock }) => clock === 'write')!;
const atWriting = moveDay(plan, newDay().position, { kind: 'jump', stop: writing.id }, 0);

let server: RoomServer;
let origin: string;
beforeAll(async () => {
  vi.stubEnv('npm_config_cache', join(folder, 'cache'));
  // Our own history would take seconds to clone, both for the room and from it.
  const kata = new Folder(makeTemporaryFolder()).write({ 'package.json': '{}' });
  kata.git('init');
  kata.commit();
  server = await serveRoom({
    ...place,
    day: newDay(),
    kata: kataFiles(kata.root),
    folder: join(folder, 'collected'),
  });
  ({ origin } = new URL(server.room));
});
afterAll(() => {
  server.close();
  vi.unstubAllEnvs();
});

async function post(url: string, body: unknown, headers = {}): Promise<number> {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return (await fetchUnpooled(url, { method: 'POST', body: text, headers })).status;
}

async function fetchOverview(desk = server.desk) {
  return (await (await fetchUnpooled(`${desk}/overview`)).json()) as { people: readonly object[] };
}

describe('a report has to be small and well-formed', () => {
  test.each([
    ['no JSON', '{'],
    ['nothing in it', '{}'],
    ['another key', { ...good, key: 'ada' }],
    ['a name that is too long', { ...good, name: 'x'.repeat(61) }],
    ['a name that is no text', { ...good, name: ['Ada'] }],
    ['an unknown exercise', { ...good, exercise: '../solutions' }],
  ])('%s', async (_, body) => {
    expect(await post(server.room, body)).toBe(400);
  });

  test('too much of it', async () => {
    expect(await post(server.room, 'x'.repeat(200_000))).toBe(413);
    expect((await fetchOverview()).people).toEqual([]);
  });
});

test.each([
  ['/WORD42', '/word42'],
  ['/word42/?05', '/word42?05'],
  ['/Word42/Screen/', '/word42/screen'],
])('a browser that asks for %s ends up at %s', async (typed, path) => {
  const { status, url } = await fetchUnpooled(origin + typed);
  expect([status, url]).toEqual([200, origin + path]);
});

test('a remembered port that browsers block is passed over', async () => {
  const other = await serveRoom({ ...place, day: newDay(), ports: [10_080, 6000] });
  const answers = await Promise.all([fetchUnpooled(other.room), fetchUnpooled(other.desk)]).finally(
    other.close,
  );
  expect(answers.map(({ status }) => status)).toEqual([200, 200]);
});

test('who knows no word gets nowhere, and the instructor has no page for the room', async () => {
  expect(await post(`${origin}/other7`, good)).toBe(404);
  const { pathname } = new URL(server.desk);
  expect((await fetchUnpooled(`${origin}${pathname}`)).status).toBe(404);
  expect((await fetchUnpooled(`${new URL(server.desk).origin}/overview`)).status).toBe(404);
  expect((await fetchUnpooled(`${origin}/kata.git/config`)).status).toBe(404);
  expect((await fetchUnpooled(`${origin}/kata.git/%2e%2e/%2e%2e/etc/hosts`)).status).toBe(404);
});

test('attempts are only taken while the instructor collects them, and `npm run grade` reads them', async () => {
  const files = { [id]: 'export const mine = 1;', '../../../x': 'no' };
  expect(await post(server.room, good)).toBe(200);
  expect(await post(`${server.room}/files`, { key, files })).toBe(400);
  expect(await post(`${server.desk}/collect`, {})).toBe(200);
  expect(await post(`${server.room}/files`, { key: 'cd'.repeat(16), files })).toBe(400);
  for (const empty of [{}, { [id]: ' \n' }])
    expect(await post(`${server.room}/files`, { key, files: empty })).toBe(400);
  expect(await post(`${server.room}/files`, { key, files })).toBe(200);
  const collected = join(folder, 'collected', STAMP);
  expect(readdirSync(collected).toSorted()).toEqual(['p01-ada-back-row', 'room.csv', 'room.json']);
  const saved = join(collected, 'p01-ada-back-row', 'exercises', id, file);
  expect(readFileSync(saved, 'utf8')).toBe(files[id]);
  expect(readFileSync(join(collected, 'room.csv'), 'utf8')).toContain(
    '"Ada, back row","p01-ada-back-row",10,',
  );
});

test('a move is pushed to a public projector, without notes', async () => {
  const { room, desk, close } = await serveRoom({ ...place, day: newDay() });
  onTestFinished(close);
  const events = (await fetchUnpooled(`${room}/events`))
    .body!.pipeThrough(new TextDecoderStream())
    .getReader();
  const nextEvent = async () =>
    JSON.parse((await events.read()).value!.replace('data: ', '')) as unknown;
  expect(await nextEvent()).toEqual({ shown: { kind: 'arrival' }, fragment: 0 });
  await post(`${desk}/position`, atWriting);
  const seconds = writing.minutes * 60;
  const clock = { kind: 'write', seconds, endsAt: seconds * 1000, isHere: true };
  expect(await nextEvent()).toEqual({ shown: writing.shown, fragment: 'last', clock });
  await events.cancel();
});

test("only the instructor's page steers, and only to stops of the plan", async () => {
  const url = `${server.desk}/position`;
  expect(await post(`${server.room}/position`, atWriting)).toBe(404);
  expect(await post(`${server.room}/games`, {})).toBe(404);
  const [path] = plan.stops.flatMap(({ shown }) => ('path' in shown ? shown.path : []));
  for (const wrong of [{ path: '/nowhere' }, { hash: '/elsewhere' }, { input: { kind: 'move' } }])
    expect(await post(`${server.desk}/games`, { path, hash: '#00', ...wrong })).toBe(400);
  expect(await post(`${server.desk}/games`, { path, hash: '#00' })).toBe(200);
  expect((await fetchUnpooled(`${server.room}/plan`)).status).toBe(404);
  expect(await post(url, atWriting, { origin })).toBe(403);
  expect(await post(url, atWriting, { 'sec-fetch-site': 'same-site' })).toBe(403);
  for (const wrong of [{ stop: 'nowhere' }, { fragment: -1 }, { timer: { stop: writing.id } }])
    expect(await post(url, { ...atWriting, at: { ...atWriting.at, ...wrong } })).toBe(400);
  expect(await (await fetchUnpooled(`${server.room}/now`)).json()).toEqual({
    build: expect.any(String),
    collects: false,
  });
});

test('with a hand-out, other screens hear of moves and of the blanking, but of no code and no lab', async () => {
  const handOut = makeTemporaryFolder();
  const { room, desk, close } = await serveRoom({ ...place, day: newDay(), handOut });
  onTestFinished(close);
  const [path] = plan.stops.flatMap(({ shown }) => ('path' in shown ? shown.path : []));
  const passed = [
    { path, hash: '#00/break/1' },
    { name: BLANKED, text: 'last' },
  ];
  const secrets = [
    { name: id, text: 'the solution' },
    { name: 'labs', text: '[]' },
    { path, hash: '#00=the solution' },
  ];
  for (const news of [passed[0], ...secrets, passed[1]])
    expect(await post(`${desk}/games`, news)).toBe(200);
  let heard = '';
  const events = (await fetchUnpooled(`${room}/games`)).body!.pipeThrough(new TextDecoderStream());
  for await (const chunk of events) if ((heard += chunk).includes('last')) break;
  expect(heard.match(/{.*}/g)?.map((line) => JSON.parse(line) as unknown)).toEqual(passed);
});

test("a contest's best run stays secret until Next shows the winner, even after a restart", async () => {
  const day = newDay();
  const { room, desk, close } = await serveRoom({ ...place, day });
  onTestFinished(close);
  const { number, best } = await caseOf(findExercise('02'));
  const { bugs, run } = best.records.at(-1)!;
  day.move({ kind: 'jump', stop: `${findExercise('02').id}/contest` });
  await post(`${room}/caught`, { number, bugs, run });
  expect(await fetchOverview(desk)).toHaveProperty('contest.best', {
    bugs,
    rows: expect.any(Number),
  });
  day.move({ kind: 'next' });
  const next = await serveRoom({
    ...place,
    day: newDay(JSON.parse(JSON.stringify(day.decided)) as Decided),
  });
  onTestFinished(next.close);
  expect(await fetchOverview(next.desk)).toHaveProperty('contest.best.run');
});

test('after a crash, the clock and the collection go on', async () => {
  let decided: Decided | undefined;
  const start = () => {
    const day = newDay(decided);
    day.watch((now) => (decided = JSON.parse(JSON.stringify(now)) as Decided));
    return serveRoom({ ...place, day, folder: join(folder, 'twice') });
  };
  const handIn = async ({ room }: RoomServer, who: string, name: string) => {
    await post(room, { ...good, key: who, name });
    expect(await post(`${room}/files`, { key: who, files: { [id]: name } })).toBe(200);
  };
  const first = await start();
  await post(`${first.desk}/position`, atWriting);
  await post(`${first.desk}/collect`, {});
  await handIn(first, key, '李雷');
  first.close();
  const second = await start();
  await handIn(second, 'cd'.repeat(16), 'Jürgen');
  const desk = await fetchOverview(second.desk);
  const now: unknown = await (await fetchUnpooled(`${second.room}/now`)).json();
  second.close();
  expect(now).toHaveProperty('task', {
    exercise: id,
    seconds: writing.minutes * 60,
    isGame: false,
    isWriting: true,
  });
  expect(desk).toMatchObject({ collected: { upToDate: 2 } });
  expect((await checkoutsIn(join(folder, 'twice', STAMP))).checkouts).toMatchObject([
    { name: '李雷', taught: [id] },
    { name: 'Jürgen', checkout: expect.stringContaining('p02-jurgen') },
  ]);
});

test("after a restart, room.csv has earlier exercises' points, also of somebody who isn't back", async () => {
  const day = newDay();
  const first = await serveRoom({ ...place, day });
  await post(first.room, { ...good, name: 'Ada', points: 100 });
  await post(first.room, { ...good, key: 'cd'.repeat(16), name: 'Bob', points: 46 });
  first.close();
  const decided = JSON.parse(JSON.stringify(day.decided)) as Decided;
  const { room, desk, close } = await serveRoom({
    ...place,
    day: newDay(resumeDay(plan, { date: '', decided }, 0)),
    folder: join(folder, 'points'),
  });
  onTestFinished(close);
  await post(room, { ...good, name: 'Ada', exercise: findExercise('01').id, points: 20 });
  await post(`${desk}/collect`, {});
  await post(`${room}/files`, { key, files: { [id]: 'mine' } });
  expect(readFileSync(join(folder, 'points', STAMP, 'room.csv'), 'utf8')).toMatch(
    /"Ada","p01-ada",100,20,.*\s+"Bob","",46,/,
  );
});

test('beginning again locks the former class out, and leaves its collection as it was', async () => {
  const onNewSecrets = vi.fn();
  const own = await serveRoom({
    ...place,
    day: newDay(),
    folder: join(folder, 'again'),
    onNewSecrets,
  });
  onTestFinished(() => own.close());
  const { room, desk } = own;
  await post(`${desk}/position`, atWriting);
  await post(room, good);
  await post(`${desk}/collect`, {});
  const list = () => readFileSync(join(folder, 'again', STAMP, 'room.json'), 'utf8');
  const before = list();
  expect(await post(`${room}/begin-again`, {})).toBe(404);
  expect(await post(`${desk}/begin-again`, {})).toBe(200);
  expect([await post(room, good), await post(`${desk}/collect`, {})]).toEqual([404, 404]);
  expect(await fetchOverview(own.desk)).toMatchObject({ people: [], hasBegun: false });
  await post(own.room, { ...good, key: 'cd'.repeat(16) });
  await post(`${own.desk}/collect`, {});
  expect(list()).toBe(before);
  expect(own.room).toContain(onNewSecrets.mock.lastCall?.[0].word);
});

test('whoever and whatever is missing is named, to the instructor and by `npm run grade`', async () => {
  const collected = join(folder, 'missing', STAMP);
  const options = { ...place, day: newDay(), folder: dirname(collected) };
  const { room, desk, close } = await serveRoom(options);
  const [bob, cleo, clock] = ['cd'.repeat(16), 'ef'.repeat(16), findExercise('01').id];
  await post(room, { ...good, name: 'Ada', points: 46 });
  await post(room, { ...good, key: bob, name: 'Bob', points: 8000 });
  await post(`${desk}/collect`, {});
  await post(room, { ...good, key: cleo, name: 'Cleo' });
  await post(`${room}/leave`, { key: cleo });
  const [longest, tooLong] = [
    ';'.padEnd(LIMITS.attemptBytes, '\n'),
    'ü'.repeat(LIMITS.attemptBytes / 2 + 1),
  ];
  const laptop = { wishes: NO_WISHES, readCode: () => ({ [id]: longest, [clock]: tooLong }) };
  const ada = new Member({ address: room, name: 'Ada', key }, () => {}, laptop);
  await ada.handIn();
  ada.end();
  expect(ada.findHandInState()).toEqual({ kind: 'too long', exercises: [clock] });
  // An older laptop sends it all the same, and mustn't hear that all is well.
  expect(await post(`${room}/files`, { key: bob, files: { [id]: tooLong } })).toBe(413);
  const overview = await fetchOverview(desk);
  close();

  const missing = ['Ada (too long: lamport-clock.ts)', `Bob (too long: ${file})`, 'Cleo'];
  expect(overview).toMatchObject({ collected: { upToDate: 0, older: [], missing } });
  expect(readFileSync(join(collected, 'p01-ada', 'exercises', id, file), 'utf8')).toBe(longest);
  expect(readFileSync(join(collected, 'room.csv'), 'utf8')).toMatch(/ada",46,.*\n.*bob",10,/);
  const nothing = { folder: { message: 'not handed in' } };
  const { checkouts, leftOut } = await checkoutsIn(collected);
  expect(checkouts).toMatchObject([
    { name: 'Ada' },
    { name: 'Bob', ...nothing },
    { name: 'Cleo', ...nothing },
  ]);
  expect(leftOut.join()).toContain("lamport-clock.ts isn't graded: it has more than 1 MB");
});

test('who leaves is forgotten', async () => {
  await post(server.room, good);
  await post(`${server.room}/leave`, { key });
  expect((await fetchOverview()).people).toEqual([]);
});

test('git clones the kata from it', async () => {
  const clone = join(folder, 'clone');
  await promisify(execFile)('git', ['clone', '--quiet', `${origin}/kata.git`, clone]);
  expect(existsSync(join(clone, 'package.json'))).toBe(true);
});

test("npm finds a package that's installed under an alias by its real name", async () => {
  const asked = await fetchUnpooled(new URL('/npm/typescript', server.room));
  const { versions } = (await asked.json()) as { versions: object };
  expect(Object.keys(versions).map((version) => version.split('.')[0])).toEqual(['7', '6']);
});

test('npm gets the packages in its cache, and nobody ends the room by asking for another one', async () => {
  const asked = await fetchUnpooled(`${origin}/npm/@types%2fnode`);
  const { versions } = (await asked.json()) as {
    versions: Record<string, { dist: { tarball: string; integrity: string } }>;
  };
  const { tarball, integrity } = Object.values(versions)[0]!.dist;
  const digest = Buffer.from(integrity.replace('sha512-', ''), 'base64').toString('hex');
  const [, ...parts] = /^(..)(..)(.*)$/.exec(digest) as unknown as string[];
  const file = join(folder, 'cache', '_cacache', 'content-v2', 'sha512', ...parts);
  expect((await fetchUnpooled(tarball)).status).toBe(404);
  mkdirSync(file, { recursive: true });
  // It's there, but can't be read.
  await expect(fetchUnpooled(tarball).then((answer) => answer.text())).rejects.toThrow();
  rmSync(file, { recursive: true });
  writeFileSync(file, 'zipped');
  expect(await (await fetchUnpooled(tarball)).text()).toBe('zipped');
  expect((await fetchUnpooled(tarball.replace(/[^/]+$/, '9.9.9.tgz'))).status).toBe(404);
});
