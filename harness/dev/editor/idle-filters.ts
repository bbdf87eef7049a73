import type { Plugin } from 'vite';
import type { Reporter, Vitest } from 'vitest/node';
import { importCompiled } from '../../workspace/build/import-compiled.ts';
import type * as names from '../../workspace/exercises/guarantee-names.ts';

/**
 * A vitest plugin that fails the run if a filter on the command line matches no test, as after a typo. By itself,
 * vitest passes if a `-t` pattern matches nothing, or if only some of the file filters match.
 */
export function refuseIdleFilters(files: readonly string[]): Plugin {
  return {
    name: 'kata:idle-filters',
    configureVitest({ vitest, project }) {
      const { watch, passWithNoTests, reporters } = vitest.config;
      if (project === vitest.projects[0] && !watch && !passWithNoTests)
        reporters.push(reporter(vitest, files));
    },
  };
}

function reporter(vitest: Vitest, files: readonly string[]): Reporter {
  return {
    async onTestRunStart() {
      for (const file of files) {
        if ((await vitest.globTestSpecifications([file])).length > 0) continue;
        console.error(`No test file matches '${file}'.\nNext: git ls-files "*.test.ts"`);
        process.exit(1);
      }
    },
    async onTestRunEnd(modules) {
      const pattern = vitest.config.testNamePattern?.source;
      if (!pattern || modules.some((module) => module.state() !== 'skipped')) return;
      const { exercisesWithGuarantee } = await importCompiled<typeof names>(
        'workspace/exercises/guarantee-names.js',
      );
      const [other] = exercisesWithGuarantee(pattern);
      const next = other ? `run ${other.folder} -t ${pattern}` : `list ${files.join(' ')}`;
      console.error(`No test matches '${pattern}'.\nNext: npx vitest ${next}`);
      process.exitCode = 1;
    },
  };
}
