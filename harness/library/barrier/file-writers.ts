// Keeps a simulated process from changing real files, as a side effect of importing this file. These are the ways in
// which the built-in modules of Node 26 can change a file or a database:
//
//   node:fs, synchronous                           refused, except on scratch files, to append to a log, and to make a folder
//   node:fs, with a callback, promise or stream    refused, because no seed controls when it ends, except on a log's stream
//   ZipFile, Utf8Stream, node:vfs, repl's history  these write with node:fs
//   heap snapshots, reports and localStorage       refused, except on scratch files
//   a program or a thread that's started           refused, here if it's synchronous, and otherwise in ../outside.ts
//   node:sqlite                                    see sqlite.ts
//   a database's server                            see exits.ts
//   coverage, trace events and the compile cache   allowed, since they only write files of their own
//   add-ons, node:ffi and node:wasi                their native code can't be stopped
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import v8 from 'node:v8';
import { running } from '../../engine/simulator/running.ts';
import { captureCallSite, makeDataRefusal, makeRefusal } from '../outside.ts';
// The guards have to come before the stand-ins that read files, so they're installed after them.
import '../stand-ins/stand-ins.ts';
import { checkBefore, intercept } from './intercept.ts';
import { absolutePathOf, isScratchFile } from './scratch-files.ts';

/** What a call would do to a file, which is given as a path or a descriptor. */
interface FileChange {
  readonly file: unknown;
  /** A write `extends` a file if it leaves all that's there as it is. `alters` is for all but writing contents. */
  readonly how: 'extends' | 'overwrites' | 'alters';
}

type FindChanges = (...args: unknown[]) => readonly FileChange[];

const alters: FindChanges = (file) => [{ file, how: 'alters' }];
const altersSecond: FindChanges = (_, file) => alters(file);
const altersBoth: FindChanges = (from, to) => [...alters(from), ...alters(to)];
const makesUnique: FindChanges = (prefix) => alters(`${prefix}XXXXXX`);

function opens(file: unknown, flags: unknown): readonly FileChange[] {
  const { O_APPEND, O_CREAT, O_RDWR, O_TRUNC, O_WRONLY } = fs.constants;
  const has = (bits: number, letters: RegExp) =>
    typeof flags === 'string' ? letters.test(flags) : (Number(flags) & bits) !== 0;
  if (!has(O_WRONLY | O_RDWR | O_CREAT | O_TRUNC, /[aw+]/)) return [];
  return [{ file, how: has(O_APPEND, /a/) && !has(O_TRUNC, /w/) ? 'extends' : 'overwrites' }];
}

function writes(file: unknown, flags?: unknown): readonly FileChange[] {
  if (typeof file !== 'number') return opens(file, flags);
  return [{ file, how: openFiles.get(file)?.isLog ? 'extends' : 'overwrites' }];
}

/** The functions of `node:fs` that can change a file. Each may also have a synchronous twin, and one with a promise. */
export const FILE_WRITERS: Readonly<Record<string, FindChanges>> = {
  appendFile: (file, _, options) => writes(file, Object(options).flag ?? 'a'),
  chmod: alters,
  chown: alters,
  copyFile: altersSecond,
  cp: altersSecond,
  fchmod: alters,
  fchown: alters,
  ftruncate: alters,
  futimes: alters,
  lchmod: alters,
  lchown: alters,
  // A hard link would make a real file look like a scratch file.
  link: altersBoth,
  lutimes: alters,
  // A logger makes its folder first.
  mkdir: (file) => [{ file, how: 'extends' }],
  mkdtemp: makesUnique,
  mkdtempDisposable: makesUnique,
  mkstemp: makesUnique,
  open: opens,
  readFile: (file, options) => opens(file, Object(options).flag),
  rename: altersBoth,
  rm: alters,
  rmdir: alters,
  symlink: altersSecond,
  truncate: alters,
  unlink: alters,
  utimes: alters,
  // Stdout and stderr have a stand-in.
  write: (fd) => (fd === 1 || fd === 2 ? [] : writes(fd)),
  writeFile: (file, _, options) => writes(file, Object(options).flag ?? 'w'),
  writev: (fd) => writes(fd),
};

/** Runs `check` before each call that a process makes. */
function checkInProcess<Self extends object>(
  owner: Self,
  key: string,
  check: (args: unknown[], self: Self) => void,
): void {
  checkBefore(owner, key, (self, args) => running.handler !== '' && check(args, self));
}

function refuseHarm(name: string, changes: readonly FileChange[], remedy = USE_SCRATCH): void {
  const harmful = changes.find((each) => !isHarmless(each));
  if (harmful === undefined) return;
  const path = pathOf(harmful.file);
  if (path !== undefined) throw makeDataRefusal(`the real file ${path}`, name, remedy);
  throw makeDataRefusal(
    'a real file that was opened before the library was imported',
    name,
    "Make the library the test's first import, so that it can tell a log from other files",
  );
}

function refuseWaiting(name: string, changes: readonly FileChange[], remedy?: string): void {
  const [first] = changes;
  if (first === undefined) return;
  refuseHarm(name, changes, remedy ?? `${USE_SCRATCH}, and call ${name}Sync() there`);
  throw makeRefusal(
    captureCallSite(),
    `a file that it changes with ${name}(), ${pathOf(first.file) ?? 'which is already open'}`,
    remedy ??
      'Log to stdout in this test, or write synchronously, as appendFileSync() and the option { sync: true } of pino do',
  );
}

/** Appending destroys nothing, but a file that isn't a log may hold records, which simulated ones would spoil. */
function refuseUnlessLog(name: string, { file }: FileChange): void {
  const path = pathOf(file);
  if (path === undefined || NAMED_LIKE_LOG.test(path) || isOutput(file) || isScratchFile(path))
    return;
  const remedy = `${USE_SCRATCH}. If the file is a log, end its name with .log`;
  throw makeDataRefusal(`the real file ${path}`, name, remedy);
}

const NAMED_LIKE_LOG = /\blogs?\b[/\\]?[^/\\]*$/i;

function isHarmless({ file, how }: FileChange): boolean {
  if (how === 'extends' || (how === 'overwrites' && isOutput(file))) return true;
  const path = pathOf(file);
  return path !== undefined && isScratchFile(path);
}

/** Whether a file stores nothing, like a terminal or the null device. */
function isOutput(file: unknown): boolean {
  if (file === 1 || file === 2) return true;
  const path = pathOf(file);
  if (path !== undefined) return /^(\/dev\/(null|stdout|stderr|tty)|\\\\\.\\nul\\?)$/.test(path);
  return !fs.fstatSync(file as number).isFile();
}

function pathOf(file: unknown): string | undefined {
  const { fd = file } = Object(file);
  return typeof fd === 'number' ? openFiles.get(fd)?.path : absolutePathOf(file);
}

const OPEN_TO_APPEND =
  "A process may only append to a log, so open this stream before the test, with { flags: 'a' }";
const USE_SCRATCH =
  "Keep that data in this.disk, or let the process make a new folder with mkdtempSync(join(os.tmpdir(), 'test-'))";

for (const [name, findChanges] of Object.entries(FILE_WRITERS)) {
  checkInProcess(fs, `${name}Sync`, (args) => {
    const changes = findChanges(...args);
    refuseHarm(`${name}Sync`, changes);
    if (name !== 'mkdir') for (const each of changes) refuseUnlessLog(`${name}Sync`, each);
  });
  for (const owner of [fs, fs.promises])
    checkInProcess(owner, name, (args) => refuseWaiting(name, findChanges(...args)));
}

// ── Files that were opened outside a process ─────────────────────────────────────────────────────

/** What each descriptor was last opened for, since Node can't tell. A log was opened to append, or began empty. */
const openFiles = new Map<number, { readonly path: string; readonly isLog: boolean }>();

function noteOpened(fd: number, [file, flags]: readonly unknown[]): number {
  const isLog = flags === 'w' || opens(file, flags)[0]?.how === 'extends';
  openFiles.set(fd, { path: absolutePathOf(file), isLog });
  return fd;
}

intercept(fs, 'openSync', (_, args, proceed) => noteOpened(proceed() as number, args));
intercept(fs, 'mkstempSync', (_, __, proceed) => {
  const made = proceed() as { path: string; fd: number };
  noteOpened(made.fd, [made.path, 'w+']);
  return made;
});
checkBefore(fs, 'open', (_, args) => {
  const done = args.at(-1);
  if (typeof done !== 'function') return;
  args[args.length - 1] = (error: unknown, fd: number) =>
    error ? done(error) : done(error, noteOpened(fd, args));
});
intercept(fs.promises, 'open', (_, args, proceed) => {
  if (running.handler !== '') return proceed();
  return (proceed() as Promise<fs.promises.FileHandle>).then((handle) => {
    noteOpened(handle.fd, args);
    guardFileHandles(Object.getPrototypeOf(handle));
    return handle;
  });
});

let areHandlesGuarded = false;

/** Node doesn't export the class `FileHandle`, so it's only known once there's a handle. */
function guardFileHandles(prototype: fs.promises.FileHandle): void {
  // The stand-in of another test file's library makes plain objects.
  if (areHandlesGuarded || !('truncate' in prototype)) return;
  areHandlesGuarded = true;
  for (const [name, findChanges] of Object.entries(FILE_WRITERS))
    checkInProcess(prototype, name, (_, { fd }) => refuseWaiting(name, findChanges(fd)));
}

// A stream that's still opening its file, or busy, keeps a chunk for later, when no process would be running any more.
for (const name of ['write', 'end'])
  intercept(fs.WriteStream.prototype, name, (stream, [chunk, ...rest], proceed) => {
    if (running.handler === '') return proceed();
    const { fd, flags = 'w', path = pathOf(fd) } = Object(stream);
    if (fd === 1 || fd === 2) return proceed();
    const storesNothing = path !== undefined && isOutput(path);
    const changes = storesNothing ? opens(path, 'a') : alters(path ?? fd);
    if (name === 'end' || !(storesNothing || NAMED_LIKE_LOG.test(`${path}`)))
      return refuseWaiting('write', changes);
    if (!storesNothing && opens(path, flags)[0]?.how !== 'extends')
      return refuseWaiting('write', changes, OPEN_TO_APPEND);
    const encoding = rest.find((each) => typeof each === 'string') as BufferEncoding | undefined;
    fs.appendFileSync(path, chunk as string, encoding);
    const done = rest.at(-1);
    if (typeof done === 'function') process.nextTick(done);
    return true;
  });

// ── Other modules ────────────────────────────────────────────────────────────────────────────────

for (const [owner, name] of [
  [v8, 'writeHeapSnapshot'],
  [process.report, 'writeReport'],
] as const)
  checkInProcess(owner, name, ([file]) =>
    refuseHarm(name, alters(typeof file === 'string' ? file : '.'), 'Pass a path in os.tmpdir()'),
  );

for (const [owner, name] of [
  [childProcess, 'execSync'],
  [childProcess, 'execFileSync'],
  [childProcess, 'spawnSync'],
  [process, 'execve'],
] as const)
  checkInProcess(owner, name, ([command]) => {
    throw makeDataRefusal(
      `whatever the real program "${command}" can reach`,
      name,
      'Run that program before the simulated test, and hand its result to the process',
    );
  });

const options = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
const storageFile = /.*--localstorage-file[= ]"?(.+?)"?( -| ?$)/.exec(options)?.[1];
if (storageFile !== undefined && storageFile !== ':memory:' && 'Storage' in globalThis)
  for (const name of ['setItem', 'removeItem', 'clear'])
    checkInProcess(Reflect.get(globalThis, 'Storage').prototype, name, (_, storage) => {
      if (storage === Reflect.get(globalThis, 'localStorage'))
        refuseHarm(`localStorage.${name}`, alters(storageFile));
    });

syncBuiltinESMExports();
