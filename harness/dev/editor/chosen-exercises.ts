// Decides which exercises `npx vitest` runs if none is named, and makes its watch mode follow a save in any of them.
import { globSync } from 'node:fs';
import { posix } from 'node:path';
import type { Plugin } from 'vite';
import { importCompiled } from '../../workspace/build/import-compiled.ts';
import type * as catalog from '../../workspace/exercises/catalog.ts';
import { isTestFile, TEST_FILE_GLOB } from '../../workspace/exercises/test-file-names.ts';
import type * as progress from '../../workspace/progress/progress.ts';
import type * as workedOn from '../../workspace/progress/worked-on.ts';

/**
 * A vitest plugin that leaves out the exercises whose stubs would only fail for minutes, and says so. A single run
 * takes those that somebody has worked on. Watch mode begins with the one that they saved last, unless `-t` asks for a
 * guarantee. For somebody who hasn't begun, both take the current exercise.
 */
export function leaveOutOtherExercises(): Plugin {
  return {
    name: 'kata:other-exercises',
    async configureVitest({ vitest, project }) {
      const [{ exercisesAndOutages }, { currentExercise }, { exercisesWorkedOn }] =
        await Promise.all([
          importCompiled<typeof catalog>('workspace/exercises/catalog.js'),
          importCompiled<typeof progress>('workspace/progress/progress.js'),
          importCompiled<typeof workedOn>('workspace/progress/worked-on.js'),
        ]);
      const { watch, testNamePattern } = vitest.config;
      const worked = exercisesWorkedOn().slice(0, watch && !testNamePattern ? 1 : Infinity);
      const chosen = worked.length > 0 ? worked.map(({ id }) => id) : [currentExercise()?.id];
      const others = exercisesAndOutages().filter(({ id }) => !chosen.includes(id));
      if (others.length === 0) return;
      project.config.exclude = [
        ...project.config.exclude,
        ...others.map(({ folder }) => globOfFolder(folder)),
      ];
      // Not to stdout, where a reporter may write JSON.
      console.error(
        watch
          ? `This begins with ${chosen.toSorted().join(', ')}.\nIf you save a file of another exercise, that one is tested.`
          : `Left out: ${others.length} exercises and outages that you haven't worked on.\nTo run one of them: npx vitest run ${others[0]?.folder}\nTo run all: npx vitest run --project exercises`,
      );
    },
  };
}

/**
 * A vitest plugin that runs an exercise's tests when a file in its folder is saved. By itself, vitest only follows the
 * files that it has already loaded, so it would miss an exercise that hasn't run yet, and a file that an answer imports.
 */
export function followSaves(): Plugin {
  return {
    name: 'kata:follow-saves',
    configureVitest({ vitest, project }) {
      const { root } = project.config;
      const testsToRun = (file: string, [, folder = '']: RegExpMatchArray) => {
        if (!file.startsWith(`${root}/${folder}/`)) return undefined;
        project.config.exclude = project.config.exclude.filter(
          (glob) => glob !== globOfFolder(folder),
        );
        const cwd = posix.join(root, folder);
        // An answer's files are read together, so a save of one makes all of them stale.
        for (const name of globSync('*.ts', { cwd })) vitest.invalidateFile(posix.join(cwd, name));
        const tests = isTestFile(file)
          ? [file]
          : globSync(`**/${TEST_FILE_GLOB}`, { cwd }).map((name) =>
              posix.join(cwd, name.replaceAll('\\', '/')),
            );
        // Asking also makes vitest remember each of them as a test file.
        return tests.filter((test) => project.matchesTestGlob(test));
      };
      vitest.config.watchTriggerPatterns = [{ pattern: CODE_OF_EXERCISE, testsToRun }];
    },
  };
}

function globOfFolder(folder: string): string {
  return `${folder}/**`;
}

/** People's code and the tests. No dot-file, because editors name their lock files after the file: `.#mine.test.ts`. */
const CODE_OF_EXERCISE =
  /.*\/(exercises\/(?:\d\d-|outages\/)[^/]+)\/(?!checks\/)(?:.+\/)?[^./][^/]*\.m?[jt]s$/;
