import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { remove } from '../../base/platform/files.js';
import { ROOT } from '../system/paths.js';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { visible } from '../terminal/visible.ts';

/** What an editor would underline in an attempt. */
export interface TypeErrorIn {
  readonly line: number;
  readonly sentence: string;
  /** The number of further errors. */
  readonly more: number;
}

/**
 * The first type error in an attempt, from the compiler in a process of its own. Undefined if there's none,
 * or if the compiler can't run: the tests don't need it.
 */
export async function typeErrorIn(attempt: string): Promise<TypeErrorIn | undefined> {
  const said = await compilerOn(resolve(attempt)).catch(() => '');
  const all = [...said.matchAll(/^(.+)\((\d+),\d+\): error TS(\d+): (.*)$/gm)]
    // The tests explain syntax errors and missing imports better.
    .filter(([, file = '', , code]) => basename(file) === basename(attempt) && isAboutTypes(code))
    .toSorted((a, b) => Number(STRICT.has(a[3] ?? '')) - Number(STRICT.has(b[3] ?? '')));
  const [, , line, , sentence = ''] = all[0] ?? [];
  if (line === undefined) return undefined;
  return { line: Number(line), sentence: visible(sentence), more: all.length - 1 };
}

const isAboutTypes = (code = '') => Number(code) >= 2_000 && code !== '2307';

async function compilerOn(attempt: string): Promise<string> {
  const folder = makeTemporaryFolder();
  const config = {
    extends: join(ROOT, 'exercises', 'tsconfig.json'),
    // The attempt may lie outside of the kata, where no package.json says that it's a module.
    compilerOptions: { module: 'preserve', typeRoots: [join(ROOT, 'node_modules', '@types')] },
    files: [attempt, join(ROOT, 'harness/engine/guarantee/language/for-attempts.d.ts')],
    include: [],
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const args = [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', folder, '--pretty', 'false'];
  return new Promise<string>((done) => {
    execFile(process.execPath, args, { timeout: TIMEOUT_MS }, (_, said) => done(said));
  }).finally(() => remove(folder));
}

/** Possibly undefined, or no type. Working code often has these, so others come first. */
const STRICT: ReadonlySet<string> = new Set(['2532', '18047', '18048', '7006']);
const TIMEOUT_MS = 10_000;
