// A launcher that makes child processes start faster. Its argument names one of the programs in programs.js. It loads
// that program's bundle (see compiler.js) with V8's code cache, the machine code that an earlier process left behind,
// and writes that cache if there's none. For a small exercise, that's a third of the time. Node's own
// `enableCompileCache` is no substitute, because it turns itself off in a sandbox that mustn't write.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { writeAtomically } from '../system/write-atomically.ts';

const [, self = '', name = ''] = process.argv;
const program = join(dirname(self), '../..', `${name}.cjs`);
const machineCode = `${program}.${process.versions.v8}`;
const cachedData = existsSync(machineCode) ? checked(readFileSync(machineCode)) : undefined;
// In a stack it looks like the harness, which no story blames.
const filename = fileURLToPath(new URL(`../../${name}.cjs`, import.meta.url));
const code = `(function (require, exports, module) {${readFileSync(program, 'utf8')}\n})`;
const script = new Script(code, { filename, ...(cachedData && { cachedData }) });
const require = createRequire(program);
// The parts that are only loaded when they're needed import this one.
const own = (require.cache[program] = new Module(program));
(script.runInThisContext() as (...args: unknown[]) => void)(require, own.exports, own);

if (cachedData === undefined || script.cachedDataRejected === true) {
  process.once('exit', keepMachineCode);
  // A worker of a pool is killed in the end, so it never sees 'exit'. It emits this event after its last job.
  (process as NodeJS.EventEmitter).once('kata:warm', keepMachineCode);
  // A server only ends when it's killed. By now, it has run most of its code.
  if (name.startsWith('apps/live/')) setTimeout(keepMachineCode, 1_000).unref();
}

function keepMachineCode(): void {
  try {
    const draft = `${machineCode}.${process.pid}`;
    writeAtomically(machineCode, withChecksum(script.createCachedData()), { draft });
  } catch {
    // On a full disk, each process compiles its own.
  }
}

/** Node would run damaged machine code, and a laptop may lose its power at any time. */
function withChecksum(data: Buffer): Buffer {
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(crc32(data));
  return Buffer.concat([data, checksum]);
}

/** The data, unless its checksum is wrong. */
function checked(file: Buffer): Buffer | undefined {
  const data = file.subarray(0, -4);
  return file.length > 4 && crc32(data) === file.readUInt32LE(data.length) ? data : undefined;
}
