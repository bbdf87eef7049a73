import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { CompiledTests } from '../../attempt/load.ts';
// oxlint-disable-next-line no-restricted-imports -- an exercise's files enter here
import { withTests } from '../../compat/with-tests.ts';
import { ensureCompiled } from '../build/compiled.js';
import { type Exercise } from './catalog.ts';
import { checkFiles } from './check-files.ts';
import { ROOT } from '../system/paths.js';

/**
 * Compiles an exercise's tests, or another file of it, unless they haven't changed since the last time. There's no
 * attempt in them, so they can judge one after the other.
 */
export function compileTests(exercise: Exercise, file = exercise.test): Promise<CompiledTests> {
  return cachedWithTests(exercise, file, 'code', () => compileAnew(exercise, file));
}

/** Makes something from an exercise's file, and keeps it as JSON until that file or the tests change. */
export async function cachedWithTests<Value>(
  exercise: Exercise,
  file: string,
  what: string,
  make: () => Promise<Value>,
): Promise<Value> {
  const name = `${basename(file, '.ts')}-${fingerprint(exercise, file)}.${what}.json`;
  const kept = fileURLToPath(new URL(`tests/${name}`, await ensureCompiled()));
  try {
    return JSON.parse(readFileSync(kept, 'utf8')) as Value;
  } catch {
    const made = await make();
    try {
      mkdirSync(dirname(kept), { recursive: true });
      writeFileSync(kept, JSON.stringify(made));
    } catch {
      // On a full disk, it's made each time.
    }
    return made;
  }
}

function fingerprint({ id, test }: Exercise, input: string): string {
  const hash = createHash('sha256');
  for (const file of [input, ...checkFiles({ test })]) {
    const { size, mtimeMs } = statSync(file);
    hash.update(`${basename(file)} ${size} ${mtimeMs}\n`);
  }
  return `${id}-${hash.digest('hex').slice(0, 16)}`;
}

async function compileAnew({ id, file, test }: Exercise, input: string): Promise<CompiledTests> {
  const { rolldown } = await import('rolldown');
  const { withoutOwnTests } = await import('./without-own-tests.ts');
  const build = await rolldown({
    input,
    platform: 'neutral',
    // CommonJS has none, and a list of right answers may read other solutions.
    transform: {
      define: { 'import.meta.url': JSON.stringify(pathToFileURL(input).href) },
      inject: VITEST_GLOBALS,
    },
    tsconfig: false,
    logLevel: 'silent',
    external: ['#harness', 'fast-check', 'vitest'],
    plugins: [
      withTests(input, test),
      withoutOwnTests(),
      {
        name: 'kata:outside',
        resolveId: (source, importer = '') => outside(source, importer, file),
        // Without a run, the tests don't need the game's stage, and the browser page would grow by it.
        transform: (code) => ({ code: code.replace(NO_RUNS, ''), map: null }),
      },
    ],
  });
  const { output } = await build.generate({
    format: 'cjs',
    exports: 'named',
    dynamicImportInCjs: false,
    codeSplitting: false,
  });
  await build.close();
  const [{ code }] = output;
  const [, attempt = ''] = new RegExp(`(\\w+) = require\\("\\.\\.?/${file}"\\)`).exec(code) ?? [];
  const names = code.matchAll(new RegExp(`\\b${attempt}\\.(\\w+)`, 'g'));
  return {
    code,
    path: fileURLToPath(new URL(`../../${id}.js`, import.meta.url)),
    names: [...new Set([...names].map(([, name = '']) => name))],
  };
}

/** Leaves out the attempt, and what exercises share. That's compiled with the harness, and `moduleOf` provides both. */
export function outside(source: string, importer: string, attempt: string) {
  const isShared = resolve(dirname(importer), source).startsWith(SHARED);
  if (isShared) return { id: '#shared', external: true };
  return basename(source) === attempt ? { id: `./${attempt}`, external: true } : undefined;
}

/** Many people are used to these without an import. */
const VITEST_GLOBALS = Object.fromEntries(
  'it test describe suite expect expectTypeOf assert assertType chai vi beforeEach afterEach aroundEach beforeAll afterAll aroundAll'
    .split(' ')
    .map((name) => [name, ['vitest', name] as [string, string]]),
);
const NO_RUNS = 'yourRuns(drawing, ``);';
const SHARED = join(ROOT, 'exercises', 'shared', sep);
