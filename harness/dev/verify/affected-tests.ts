// Chooses the slow tests for `npm run verify -- --changed`, by the folders of the changed files. Following imports
// would choose most tests for most changes, because nearly everything imports the engine.
import { folders } from '../../workspace/exercises/catalog.ts';

/**
 * The first row whose pattern matches a changed file counts. It chooses the test files that have one of its words in
 * their path, and `$1` is what the pattern has captured. A file without a row, as in the engine, may break any test.
 */
// prettier-ignore
export const TESTS_BY_FOLDER: readonly (readonly [changed: RegExp, words: string])[] = [
  [/^((harness|slides)\/.*\.test\.ts)$/, '$1'],
  [/^(exercises\/(\d\d-|outages\/)|solutions\/\d\d-)/, 'dev/checks/ steps.mutation game-board right-answers.slow'],
  [/^(harness\/(library|dev\/package)|docs\/library)\//, 'library/ planted'],
  [/^(slides|harness\/apps\/slides)\//, 'slides e2e/instructor/room -leaks'],
  [/^(harness\/dev\/verify|\.github\/new-exercise)\//, 'verify vacuity'],
  [/^docs\/checks\.md$/, 'maintainer/verify'],
  [/^docs\/reference\.md$/, 'attendee/reference-page'],
  [/^docs\/upgrading\.md$/, 'update-sources'],
  [/^docs\/teaching\/(course|grading)\.md$/, 'instructor/$1'],
  [/\.md$|^docs\/|^\.github\/workflows\//, ''],
  [/^harness\/(updater|cli\/additions)\//, 'update e2e/setup/install hand-out -leaks'],
  [/^harness\/(web|apps\/(catch|playground|tour|trace))\//, '.browser. catch/ playground/ game e2e/attendee/trace e2e/instructor/room -leaks'],
  [/^harness\/apps\/(etcd|live)\//, 'etcd live'],
  [/^harness\/apps\/(diff|lab)\//, '/$1'],
  [/^harness\/apps\/(grade|room)\//, '$1 private- -leaks'],
];

export interface Affected {
  /** A test file is affected if its path has one of these in it. */
  readonly words: readonly string[];
  /** The ids of the exercises and outages that sweeps have to go through. Undefined means all of them. */
  readonly exercises: readonly string[] | undefined;
  /** The changed files that have no row in the table. */
  readonly unplaced: readonly string[];
}

export function findAffected(changed: readonly string[]): Affected {
  const all = folders();
  const ids = changed
    .filter((file) => wordsFor(file)?.length)
    .map(
      (file) =>
        all.find(({ id, folder }) =>
          [folder, `solutions/${id}`].some((it) => file.startsWith(`${it}/`)),
        )?.id,
    );
  return {
    words: changed.flatMap((file) => wordsFor(file) ?? []),
    exercises:
      ids.length > 0 && ids.every((id) => id !== undefined) ? [...new Set(ids)] : undefined,
    unplaced: changed.filter((file) => wordsFor(file) === undefined),
  };
}

function wordsFor(file: string): readonly string[] | undefined {
  for (const [pattern, words] of TESTS_BY_FOLDER) {
    const match = pattern.exec(file);
    if (match) return (words.match(/\S+/g) ?? []).map((word) => word.replace('$1', match[1] ?? ''));
  }
  return undefined;
}
