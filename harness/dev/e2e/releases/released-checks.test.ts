import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'rolldown/utils';
import { afterAll, describe, expect, test } from 'vitest';
import { gitKnows, linesOf } from '../../../base/git.js';
import { mergeAdditions } from '../../../cli/additions/merge.js';
import type * as bundling from '../../../workspace/exercises/bundle-tests.ts';
import type * as catalog from '../../../workspace/exercises/catalog.ts';
import { knownMistakes } from '../../../workspace/exercises/known-mistakes.ts';
import { withMistake } from '../../../workspace/runner/run-mistake.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { ourExercises } from '../../checks/asked.ts';
import { SMOKE } from '../../checks/guarantees-of.ts';
import { judgeOnce, loaderOf } from '../../checks/judge-once.ts';
import { sampleById } from '../../checks/sample.ts';
import { hasAllReleases } from '../../verify/installed.ts';
import { copyCheckout, importFrom } from '../copied-checkout.ts';
import { withCopies } from './with-copies.ts';

// People's own tests and instructors' private guarantees import from our `checks/`, usually after the model of our test
// files. In 0.14.0, `checks/` had the invariants that the test files have now, so compat/exercises/ keeps those names.

const RELEASE = '4c7cfc5b';
const released = (path: string) => gitKnows(ROOT, 'show', `${RELEASE}:${path}`) + '\n';

describe.runIf(hasAllReleases())(`what people wrote against the checks of ${RELEASE}`, async () => {
  const checkout = copyCheckout({ name: 'old checks ' });
  afterAll(checkout.remove);
  const { findExercise } = await importFrom<typeof catalog>(
    checkout,
    'workspace/exercises/catalog.js',
  );
  const { bundleTests } = await importFrom<typeof bundling>(
    checkout,
    'workspace/exercises/bundle-tests.js',
  );

  /** Saves the release's test file beside today's, with other ids. Like private guarantees, it follows today's. */
  function saveAsOwnFile(exercise: catalog.Exercise): string {
    const [given, own] = [testFileOf(exercise), `${exercise.folder}/mine.test.ts`];
    const tests = released(given).replaceAll(DECLARATION, '$&my-');
    checkout.write(own, `import './${posix.basename(given)}';\n${tests}`);
    return own;
  }

  /** Merges copies of the release's guarantees into today's test file, as an update does with people's additions. */
  function mergeIntoTestFile(exercise: catalog.Exercise): string {
    const given = testFileOf(exercise);
    const base = released(given);
    const versions = { base, edited: withCopies(base), current: checkout.read(given) };
    const { text, leftOut } = mergeAdditions(versions, () => true);
    expect(leftOut, given).toEqual([]);
    checkout.writeForTest(given, text);
    return given;
  }

  /** Returns a function that loads a file's added guarantees for some code. */
  async function loaderOfAdded({ id, solution }: catalog.Exercise, file: string) {
    const load = loaderOf(await bundleTests(findExercise(id), join(checkout.root, file), () => {}));
    return async (code = readFileSync(solution, 'utf8')) => {
      const all = await load({ code, path: solution });
      const added = all.filter((each) => each.id.startsWith('my-'));
      expect(added).not.toEqual([]);
      return added;
    };
  }

  test('finds every export, and type-checks', () => {
    const include = ourExercises.flatMap((exercise) => {
      const imports = `${exercise.folder}/imports.ts`;
      checkout.write(imports, importsOfAllExports(exercise.folder));
      return [imports, saveAsOwnFile(exercise), mergeIntoTestFile(exercise)];
    });
    checkout.write('old.json', JSON.stringify({ extends: './tsconfig.json', include }));
    const tsc = ['node_modules/typescript/bin/tsc', '-p', 'old.json', '--checkers', '1'];
    const result = spawnSync(process.execPath, tsc, { cwd: checkout.root, encoding: 'utf8' });
    expect(result).toMatchObject({ stdout: '', status: 0 });
  });

  test.for([
    ['02-quorum-reads', ['lab.ts', 'lab/run.ts']],
    ['08-cap-lab', ['lab.ts']],
  ] as const)("runs a copy of lab %s among today's files", ([id, files]) => {
    for (const file of files.map((name) => `exercises/${id}/checks/${name}`))
      checkout.writeForTest(file, released(file));
    const { said, exitCode } = checkout.spawned(['lab', id, '--from', 'solutions']);
    expect(said).toMatch(/stale reads \((sums|medians) of/);
    expect(said).not.toContain('error');
    expect(exitCode).toBe(0);
  });

  describe.for(sampleById(ourExercises, '00 02 06 11'))('in $id', (exercise) => {
    test.for([saveAsOwnFile, mergeIntoTestFile].map((save) => [save.name, save] as const))(
      'accepts the solution: %s',
      async ([, save]) => {
        const addedFor = await loaderOfAdded(exercise, save(exercise));
        expect((await addedFor()).flatMap((each) => judgeOnce(each, SMOKE).story || [])).toEqual(
          [],
        );
      },
    );

    test('still catches a known mistake with each guarantee', async () => {
      const addedFor = await loaderOfAdded(exercise, saveAsOwnFile(exercise));
      const mistakes = await knownMistakes(exercise);
      for (const [nth, { id }] of (await addedFor()).entries()) {
        const mistake = mistakes.find(({ breaks }) => id === `my-${breaks}`);
        if (mistake === undefined) continue;
        const catchers = await addedFor(withMistake(exercise, mistake));
        const { verdict, story } = judgeOnce(catchers[nth]!, { shrinks: false });
        expect(verdict, `${id}, if the code ${mistake.title}\n${story}`).toBe('violated');
      }
    });
  });
});

function testFileOf({ folder, file }: catalog.Exercise): string {
  return `${folder}/${file.replace(/\.ts$/, '.test.ts')}`;
}

/** A guarantee's declaration, up to the quote before its id. */
const DECLARATION = /^(example|safety|liveness|exhaustive)\(\s*'/gm;

/** A module that imports each name which the release's test file and checks in this folder export. */
function importsOfAllExports(folder: string): string {
  const files = linesOf(gitKnows(ROOT, 'ls-tree', '-r', '--name-only', RELEASE, folder));
  return files
    .filter((file) => /\/checks\/.*\.ts$|\.test\.ts$/.test(file))
    .map((file, nth) => {
      const names = parseSync(file, released(file))
        .module.staticExports.flatMap(({ entries }) => entries)
        .flatMap(({ exportName }) => exportName.name ?? [])
        .map((name) => `${name} as ${name}_${nth}`);
      return `import type { ${[...new Set(names)].join(', ')} } from './${posix.relative(folder, file)}';\n`;
    })
    .join('');
}
