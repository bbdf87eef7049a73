// The playground's pages, for tests. TypeScript's language service takes seconds to start in each page that opens Build,
// so a page only has it if a test is about it.
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { buildPageOf, buildPlayground } from '../../../apps/playground/playground-build.ts';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';

/** The whole course, in a new folder. */
export function buildCourse(): ReturnType<typeof buildPlayground> {
  return inTurn(() => buildPlayground(makeTemporaryFolder('kata playground ')));
}

/** Builds a page with one exercise in a new folder, and returns its path. */
export async function buildExercisePage(
  exercise: Exercise,
  hash = '',
  { checksTypes = false } = {},
): Promise<string> {
  const file = join(makeTemporaryFolder(), 'page.html');
  await inTurn(() => buildPageOf(exercise, hash, file));
  if (!checksTypes) replaceLanguageService(file);
  return file;
}

/** Test files are threads of one process. If they take turns, the first one builds, and the others find its work in the cache. */
function inTurn<Result>(build: () => Promise<Result>): Promise<Result> {
  return navigator.locks.request('playground', build);
}

/** Puts a worker's program in the place of a page's language service. The default one answers at once, and knows nothing. */
export function replaceLanguageService(page: string, program = IDLE_SERVICE): void {
  const script = `kataTypes = '${gzipSync(program).toString('base64')}'`;
  save(join(dirname(page), 'playground-types.js'), script);
}

const IDLE_SERVICE = 'onmessage = () => postMessage({})';
