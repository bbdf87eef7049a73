// Keeps a simulated process from changing a real database with `node:sqlite`, as a side effect of importing this file.
// Only SQLite knows which statements write, so we ask it to explain each one. If that could change a real file, it runs
// with the setting `query_only`, and SQLite's error becomes ours. Temporary tables, and databases in memory or in a scratch
// file, are left alone, also on a connection that has a real file attached.
// Background work may write on a process's behalf, so barrier.ts judges it like traffic to a server.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { runInThisContext } from 'node:vm';
import { replaceClass } from '../../engine/simulator/disguise.ts';
import { running } from '../../engine/simulator/running.ts';
import { makeDataRefusal } from '../outside.ts';
import { admitTraffic, explainCutOff, isTrustedCode, mayReach } from './barrier.ts';
import { checkBefore, intercept } from './intercept.ts';
import { absolutePathOf, isScratchFile } from './scratch-files.ts';

/** The parts of `node:sqlite` that are used here. */
interface SqliteModule {
  DatabaseSync: { new (location: unknown): SqliteConnection; prototype: SqliteConnection };
}

interface SqliteConnection {
  prepare(sql: string): SqliteStatement;
}

interface SqliteStatement {
  readonly sourceSQL: string;
  all(): readonly object[];
}

/** The connection and the SQL of each statement, iterator and store of tagged templates. */
const parts = new WeakMap<
  object,
  { readonly connection: SqliteConnection; readonly sql: string | undefined }
>();
/** The connections on which we've turned `query_only` on. */
const locked = new WeakSet<SqliteConnection>();
const guardedPrototypes = new WeakSet<object>();
const METHODS_THAT_MAKE_PARTS = ['prepare', 'createTagStore', 'iterate'];
const METHODS_THAT_RUN_SQL = ['exec', 'applyChangeset', 'run', 'get', 'all', 'next'];
const SQLITE_READONLY = 8;
/** How the instruction JournalMode says that it only asks for the mode, and that it wants a write-ahead log. */
const JOURNAL_MODES = { query: -1, wal: 5 };
/** The instructions that run further SQL, whose writes a program doesn't show. */
const OPAQUE_INSTRUCTIONS = ['SqlExec', 'Vacuum'];

// Jest gives a test a copy of `process`.
const realProcess: NodeJS.Process = runInThisContext('process');
const sqlite = realProcess.getBuiltinModule('node:sqlite') as SqliteModule | undefined;
const realPrepare = sqlite?.DatabaseSync.prototype.prepare;
if (sqlite) {
  guardMethods(sqlite.DatabaseSync.prototype);
  checkBefore(sqlite.DatabaseSync.prototype, 'open', (connection) => locked.delete(connection));
  checkBefore(sqlite, 'backup', (_, [, target]) => refuseInProcess(realFileAt(target), 'backup'));
  replaceClass<SqliteModule['DatabaseSync']>(sqlite, 'DatabaseSync', {
    construct(real, args, target) {
      // Opening a database that doesn't exist creates its file.
      const file = running.handler === '' ? undefined : realFileAt(args[0]);
      if (file && !fs.existsSync(file)) refuseInProcess(file, 'new DatabaseSync');
      return Reflect.construct(real, args, target);
    },
  });
  // It's the same class under a second name.
  if ('Database' in sqlite) sqlite.Database = sqlite.DatabaseSync;
  syncBuiltinESMExports();
}

/** Guards the class of connections, and the class of each part when it first appears, since Node doesn't export all. */
function guardMethods(prototype: object): void {
  if (guardedPrototypes.has(prototype)) return;
  guardedPrototypes.add(prototype);
  for (const name of [...METHODS_THAT_MAKE_PARTS, ...METHODS_THAT_RUN_SQL])
    intercept(prototype, name, (self, args, proceed) => {
      const part = 'exec' in self ? { connection: self as never, sql: undefined } : parts.get(self);
      if (part === undefined) return proceed();
      const { connection } = part;
      const sql = part.sql ?? sqlIn(args[0]);
      if (METHODS_THAT_MAKE_PARTS.includes(name)) {
        const result = proceed() as object;
        parts.set(result, { connection, sql });
        guardMethods(Object.getPrototypeOf(result));
        return result;
      }
      if (name !== 'exec' || sql === undefined || !needsSplitting(connection, sql))
        return runGuarded(connection, name, sql, proceed);
      for (const statement of splitScript(connection, sql)) {
        args[0] = statement;
        runGuarded(connection, name, statement, proceed);
      }
      return undefined;
    });
}

/** The SQL in a method's first argument, which may be a tagged template. */
function sqlIn(argument: unknown): string | undefined {
  if (Array.isArray(argument)) return argument.join('?');
  return typeof argument === 'string' ? argument : undefined;
}

function needsSplitting(connection: SqliteConnection, script: string): boolean {
  if (isTrustedCode()) return false;
  return /\b(attach|vacuum)\b/i.test(script) || listRealDatabases(connection).length > 0;
}

/** Yields one statement at a time, because SQLite can only read a statement when those before it have run. */
function* splitScript(connection: SqliteConnection, script: string): Generator<string> {
  // SQLite stops at a null character.
  let rest = script.split('\0', 1)[0]!;
  while ((rest = rest.replace(LEADING_BLANKS, '')) !== '') {
    // Handing all the rest to SQLite each time would be slow for a long script. But a trigger has semicolons within.
    const [start] = UP_TO_SEMICOLON.exec(rest)!;
    const { sourceSQL } = realPrepare!.call(connection, /\btrigger\b/i.test(start) ? rest : start);
    yield sourceSQL;
    rest = rest.slice(sourceSQL.length);
  }
}

const LEADING_BLANKS = /^(?:[\s;]+|--.*|\/\*[^]*?(?:\*\/|$))+/;
const UP_TO_SEMICOLON = /^(?:'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?\*\/|[^;])*;?/;

/** A database of a connection that the running code may not change. Instructions name it by its `index`. */
interface RealDatabase {
  readonly index: number;
  readonly name: string;
  readonly file: string;
}

function listRealDatabases(connection: SqliteConnection): readonly RealDatabase[] {
  if (isTrustedCode()) return [];
  return runPragma(connection, 'database_list').flatMap(([index, name, location]) => {
    const file = realFileAt(location);
    return file && !mayReach(file) ? [{ index: Number(index), name: `${name}`, file }] : [];
  });
}

/** Runs one statement. Without `sql`, it's unknown what `run` does, so it may write to no database of the connection. */
function runGuarded(
  connection: SqliteConnection,
  method: string,
  sql: string | undefined,
  run: () => unknown,
): unknown {
  if (sql !== undefined && running.handler !== '') refuseNewFile(sql, method);
  const databases = listRealDatabases(connection);
  if (databases.length === 0) {
    unlock(connection);
    return run();
  }
  const program = explain(connection, sql);
  const converted = databases.find((each) => changesJournal(connection, program ?? [], each));
  if (converted) refuseWrite(converted.file, method);
  const writes = program?.filter(({ opcode, p2 }) => opcode === 'Transaction' && p2 !== 0) ?? [];
  const written = databases.find(({ index }) => writes.some(({ p1 }) => p1 === index));
  const isOpaque = program?.some(({ opcode }) => OPAQUE_INSTRUCTIONS.includes(opcode)) ?? true;
  // A function of a virtual table may write within a SELECT.
  const readsVirtualTable =
    writes.length === 0 && program?.some(({ opcode }) => opcode === 'VOpen');
  // Any other statement that only reads leaves the setting as it is, because a change interrupts iterators.
  if (written || isOpaque || readsVirtualTable) lock(connection);
  else if (writes.length > 0) unlock(connection);
  try {
    return run();
  } catch (error) {
    if (Object(error).errcode !== SQLITE_READONLY) throw error;
    return refuseWrite((written ?? databases[0]!).file, method);
  }
}

/** An instruction of SQLite's virtual machine. In those that matter here, `p1` is the index of a database. */
interface Instruction {
  readonly opcode: string;
  readonly p1: number;
  readonly p2: number;
  readonly p3: number;
}

function explain(
  connection: SqliteConnection,
  sql: string | undefined,
): readonly Instruction[] | undefined {
  if (sql === undefined) return undefined;
  try {
    const rows = realPrepare!.call(connection, `explain ${sql.replace(LEADING_BLANKS, '')}`).all();
    return rows.map(Object.values).map(([, opcode, p1, p2, p3]) => ({
      opcode,
      p1: Number(p1),
      p2: Number(p2),
      p3: Number(p3),
    }));
  } catch {
    // The statement itself will fail with a better error.
    return undefined;
  }
}

/** Whether a program turns a write-ahead log on or off. That's stored in the file, and `query_only` doesn't prevent it. */
function changesJournal(
  connection: SqliteConnection,
  program: readonly Instruction[],
  { index, name }: RealDatabase,
): boolean {
  const wanted = program.find(({ opcode, p1 }) => opcode === 'JournalMode' && p1 === index)?.p3;
  if (wanted === undefined || wanted === JOURNAL_MODES.query) return false;
  const mode = runPragma(connection, `"${name.replaceAll('"', '""')}".journal_mode`)[0]?.[0];
  return (wanted === JOURNAL_MODES.wal) !== (mode === 'wal');
}

function refuseWrite(file: string, method: string): never {
  refuseInProcess(file, method);
  // That fails the test even if the caller catches the error.
  admitTraffic({ address: file });
  throw explainCutOff({ address: file });
}

function lock(connection: SqliteConnection): void {
  if (runPragma(connection, 'query_only')[0]?.[0]) return;
  runPragma(connection, 'query_only = on');
  locked.add(connection);
}

function unlock(connection: SqliteConnection): void {
  if (locked.delete(connection)) runPragma(connection, 'query_only = off');
}

function runPragma(connection: SqliteConnection, pragma: string): readonly unknown[][] {
  return realPrepare!.call(connection, `pragma ${pragma}`).all().map(Object.values);
}

/** Refuses a statement that would make a real file: a VACUUM INTO, or an ATTACH of a database that doesn't exist. */
function refuseNewFile(sql: string, method: string): void {
  if (!/^(attach|vacuum)\b/i.test(sql.replace(LEADING_BLANKS, ''))) return;
  const statement = sql.replace(/('[^']*')|--.*|\/\*[^]*?\*\//g, (_, literal = ' ') => literal);
  const [, copy] = /^[\s;]*vacuum\b[^']*\binto\s*['"]?([^'"]*)/i.exec(statement) ?? [];
  if (copy !== undefined) refuseInProcess(realFileAt(copy), method);
  const [, attached = ''] = /^[\s;]*attach(?:\s+database)?\s*['"]([^'"]*)/i.exec(statement) ?? [];
  const file = realFileAt(attached);
  if (file && !fs.existsSync(file)) refuseInProcess(file, method);
}

/** The path of a database, unless that's in memory or a scratch file. */
function realFileAt(location: unknown): string | undefined {
  const name = `${location}`;
  if (/^$|^(file:)?:memory:|^file:.*[?&](mode=memory|vfs=memdb)/.test(name)) return undefined;
  const path = absolutePathOf(
    name.startsWith('file:/') ? new URL(name) : name.replace(/^file:([^?]*).*/, '$1'),
  );
  return isScratchFile(path) ? undefined : path;
}

function refuseInProcess(file: string | undefined, method: string): void {
  if (file === undefined || running.handler === '') return;
  throw makeDataRefusal(
    `the real SQLite database ${file}`,
    method,
    "Give this test the database ':memory:', and open it and make its tables within the process",
  );
}
