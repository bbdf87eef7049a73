/** Which files and databases a process can change. */
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeHeapSnapshot } from 'node:v8';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { remove } from '../../base/platform/files.js';
import { ROOT } from '../../workspace/system/paths.js';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { failureText } from '../failure-of.ts';
import { modelCheck } from '../index.ts';
import { runInProcess, systemWith } from '../in-process.ts';
import { FILE_WRITERS } from './file-writers.ts';

vi.spyOn(console, 'log').mockImplementation(() => {});

/** A folder in the project, a file in it, a name in it that's still free, and a folder outside the project. */
let folder: string, real: string, unused: string, scratch: string;
beforeEach(() => {
  folder = fs.mkdtempSync(join(ROOT, 'node_modules/.real-data-'));
  [real, unused] = [join(folder, 'orders'), join(folder, 'new')];
  scratch = makeTemporaryFolder();
  fs.writeFileSync(real, 'tea');
  return () => remove(folder);
});

const failureInProcess = (work: () => unknown) => failureText(runInProcess(work));

/** The process swallows the error, which mustn't help it. */
async function expectRefusal(name: string, work: () => unknown, data = 'real-data-') {
  const look = () => [
    fs.readdirSync(folder),
    fs.statSync(real).ctimeMs,
    fs.readFileSync(real, 'hex'),
  ];
  const before = look();
  const result = await failureInProcess(() => (async () => work())().catch(() => {}));
  expect(result).toContain(`a called ${name}()`);
  expect(result).toContain(data);
  expect(look()).toEqual(before);
}

function openReal(flags: string): number {
  const fd = fs.openSync(real, flags);
  onTestFinished(() => fs.closeSync(fd));
  return fd;
}

const ARGUMENTS: Record<string, () => unknown[]> = {
  'appendFile writeFile': () => [pathToFileURL(real), 'x', { flag: 'r+' }],
  writeFile: () => [Buffer.from(real), 'x'],
  'chmod lchmod truncate': () => [real, 0],
  'chown lchown lutimes utimes': () => [real, 1, 1],
  'copyFile cp symlink': () => [real, unused],
  'link rename': () => [real, join(scratch, 'moved')],
  'fchmod ftruncate': () => [openReal('a'), 0],
  'fchown futimes': () => [openReal('r'), 1, 1],
  'mkdtemp mkdtempDisposable rm rmdir unlink': () => [real],
  open: () => [real, fs.constants.O_TRUNC | fs.constants.O_APPEND],
  readFile: () => [real, { flag: 'w+' }],
  write: () => [openReal('r+'), 'x'],
  writev: () => [openReal('r+'), [Buffer.from('x')]],
};

test.for(
  Object.entries(ARGUMENTS).flatMap(([names, make]) =>
    names.split(' ').map((name) => [name, make] as const),
  ),
)('%s changes no real file, in any of its forms', async ([base, makeArguments]) => {
  const args = makeArguments();
  for (const [owner, name, ...callback] of [
    [fs, `${base}Sync`],
    [fs, base, () => {}],
    [fs.promises, base],
  ] as const) {
    const write = Reflect.get(owner, name);
    if (write) await expectRefusal(name, () => write(...args, ...callback));
  }
});

test('each synchronous function of node:fs is guarded, or known to change nothing', () => {
  const harmless =
    /^(access|close|exists|f(data)?sync|glob|open(AsBlob|dir)|read(dir|link|v)?|realpath|[fl]?stat|statfs)$/;
  const names = Object.keys(fs).flatMap((key) => /^(.+)Sync$/.exec(key)?.[1] ?? []);
  expect(names.filter((name) => !harmless.test(name) && !(name in FILE_WRITERS))).toEqual([]);
});

test('a handle that was opened earlier changes no real file', async () => {
  const handle = await fs.promises.open(real, 'r+');
  onTestFinished(() => handle.close());
  await expectRefusal('write', () => handle.write('x'));
  await expectRefusal('writeFile', () => handle.writeFile('x'));
  await expectRefusal('truncate', () => handle.truncate());
});

test("a link doesn't make a real file a scratch file", async () => {
  fs.symlinkSync(folder, join(scratch, 'link'), 'junction');
  await expectRefusal(
    'writeFileSync',
    () => fs.writeFileSync(join(scratch, 'link/new'), ''),
    'link',
  );
});

test.for<[string, () => unknown]>([
  ['writeHeapSnapshot', () => writeHeapSnapshot(real)],
  ['writeReport', () => process.report.writeReport(real)],
  ['execSync', () => execSync(`echo x > "${real}"`)],
  ['execFileSync', () => execFileSync(unused)],
  ['spawnSync', () => spawnSync(unused)],
])('%s is refused', ([name, work]) => expectRefusal(name, work));

test('modelCheck changes no real file either', async () => {
  expect(await failureText(modelCheck(systemWith(() => fs.rmSync(real))))).toContain('rmSync()');
  expect(fs.existsSync(real)).toBe(true);
});

test('a process may append to a log', async () => {
  fs.renameSync(real, `${real}.log`);
  real += '.log';
  const fd = openReal('a');
  const result = await failureInProcess(() => {
    fs.mkdirSync(folder, { recursive: true });
    fs.appendFileSync(real, ' 1');
    fs.writeFileSync(real, Buffer.from(' 2'), { flag: 'a' });
    fs.writeSync(fd, ' 3');
    fs.writeFileSync(devNull, 'nothing');
  });
  expect([result, fs.readFileSync(real, 'utf8')]).toEqual(['passed', 'tea 1 2 3']);
});

test('a process may not append to any other file', async () => {
  const fd = openReal('a');
  await expectRefusal('appendFileSync', () => fs.appendFileSync(real, 'x'));
  await expectRefusal('writeSync', () => fs.writeSync(fd, 'x'));
});

test.for(['write', 'end'] as const)(
  "a stream doesn't keep a process's %s() for later",
  async (name) => {
    const stream = fs.createWriteStream(real, { flags: 'a' });
    // A stream that's still opening its file does the same, but only by chance.
    stream.cork();
    await expectRefusal('write', () => stream[name](' coffee'));
    await new Promise((resolve) => stream.end(resolve));
    expect(fs.readFileSync(real, 'utf8')).toBe('tea');
  },
);

test("a log's stream that doesn't append is refused, with the flag that it needs", async () => {
  const stream = fs.createWriteStream(`${real}.log`);
  expect(await failureInProcess(() => stream.write('x'))).toMatch(/real file.*{ flags: 'a' }/);
  await new Promise((resolve) => stream.end(resolve));
  expect(fs.readFileSync(`${real}.log`, 'utf8')).toBe('');
});

describe.runIf(isBuiltin('node:sqlite'))('node:sqlite', () => {
  const load = () => createRequire(import.meta.url)('node:sqlite');
  const TABLE = "create table orders (drink); insert into orders values ('tea')";
  let database: ReturnType<typeof open>;
  function open(location: string) {
    const opened = new (load().DatabaseSync)(location);
    onTestFinished(() => opened.close());
    return opened;
  }
  beforeEach(() => {
    fs.rmSync(real);
    (database = open(real)).exec(TABLE);
  });

  test('changes no real database', async () => {
    const prepared = database.prepare('delete from orders returning *');
    const memory = open(':memory:');
    for (const name of ['run', 'get', 'all']) await expectRefusal(name, () => prepared[name]());
    await expectRefusal('next', () => [...database.prepare(prepared.sourceSQL).iterate()]);
    await expectRefusal('exec', () => database.exec('select 1; drop table orders'));
    await expectRefusal('exec', () => memory.exec(`attach '${real}' as a; drop table orders`));
    await expectRefusal('exec', () => memory.exec(`vacuum into '${unused}'`));
    await expectRefusal('exec', () => memory.exec(`attach '${unused}' as b`));
    await expectRefusal('exec', () => database.exec('pragma query_only = off; delete from orders'));
    await expectRefusal('exec', () => database.exec('pragma user_version = 1'));
    await expectRefusal('exec', () => database.exec('vacuum'));
    await expectRefusal('new DatabaseSync', () => open(unused));
    await expectRefusal('backup', () => load().backup(memory, real));
    const store = database.createTagStore?.();
    if (store) await expectRefusal('run', () => store.run`delete from orders`);
    expect(prepared.all()).toHaveLength(1);
  });

  test("keeps a real database's kind of journal, which a process may set again", async () => {
    await expectRefusal('exec', () => database.exec('pragma journal_mode = WAL'));
    database.exec('pragma journal_mode = WAL');
    expect(await failureInProcess(() => database.exec('pragma journal_mode = WAL'))).toBe('passed');
    await expectRefusal('get', () => database.prepare('pragma journal_mode = delete').get());
  });

  test('fills a database in memory from an attached fixture', async () => {
    const memory = open(':memory:');
    const result = await failureInProcess(() => {
      memory.exec(`attach '${real}' as fixture; -- a comment; with a semicolon
        create table copies as select * from fixture.orders;
        create trigger more after insert on copies begin insert into copies values ('a;b'); end; /* done */`);
      const insert = memory.prepare('insert into copies values (?)');
      for (const { drink } of memory.prepare('select * from orders').iterate()) insert.run(drink);
    });
    const drinks = memory.prepare('select * from copies').all().flatMap(Object.values);
    expect([result, drinks]).toEqual(['passed', ['tea', 'tea', 'a;b']]);
  });

  test('makes a temporary table, but changes no real one through its trigger', async () => {
    const copy = () => database.exec('create temp table copies as select * from orders');
    expect(await failureInProcess(copy)).toBe('passed');
    database.exec('create temp trigger wipe after insert on copies begin delete from orders; end');
    await expectRefusal('exec', () => database.exec("insert into copies values ('milk')"));
  });

  test('reads a real database, and changes one in memory or in a scratch file', async () => {
    const others = [':memory:', join(scratch, 'own.db')].map(open);
    const drinks: unknown[] = [];
    const result = await failureInProcess(() => {
      for (const each of others) each.exec(TABLE);
      for (const each of [database, ...others])
        for (const { drink } of each.prepare('select * from orders').iterate()) drinks.push(drink);
    });
    expect([result, drinks]).toEqual(['passed', ['tea', 'tea', 'tea']]);
  });
});
