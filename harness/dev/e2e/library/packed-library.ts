import { execSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realPath } from '../../../base/platform/real-path.js';
import { ROOT } from '../../../workspace/system/paths.js';
import { buildScripts } from '../../package/library.ts';
import { copyCheckout } from '../copied-checkout.ts';
import { Folder } from '../setup/small-kata.ts';

export const NAME = 'patterns-of-distributed-systems-kata';

/**
 * For tests: a project outside the checkout, in which the first commands of the manual have installed the library. They
 * run with npm's option `ignore-scripts`. `files` are the project's own.
 */
export async function projectWithLibrary(files: Record<string, string>): Promise<Folder> {
  const project = emptyProject().write(files);
  const checkout = copyCheckout();
  const env = { npm_config_ignore_scripts: 'true', npm_config_cache: 'cache' };
  const [commands = ''] = blocksOf('docs/library/README.md');
  for (const line of commands.split('\n')) {
    const [program = '', ...args] = line
      .split(' ')
      .map((word) => word.replace('../kata', () => checkout.root));
    project.run(program, args, env);
  }
  await checkout.remove();
  return project;
}

/**
 * For tests: a project with these packages from the registry, and the library's scripts where npm would put them. That
 * saves the checkout, the types and the tarball.
 */
export async function projectWithScripts(...packages: readonly string[]): Promise<Folder> {
  const project = emptyProject();
  execSync(`npm install --prefer-offline --no-audit --ignore-scripts ${packages.join(' ')}`, {
    cwd: project.root,
  });
  const installed = join(project.root, 'node_modules', NAME);
  // The kata's own copies save an installation.
  for (const name of ['vitest', 'vite']) {
    const link = join(project.root, 'node_modules', name);
    if (!existsSync(link)) symlinkSync(join(ROOT, 'node_modules', name), link, 'junction');
  }
  await buildScripts(installed);
  return project;
}

/** Runs vitest in a project of `projectWithScripts`, and returns what it prints. */
export function runVitest(project: Folder, ...files: readonly string[]): string {
  const program = join(project.root, 'node_modules/vitest/vitest.mjs');
  return project.printed(process.execPath, [program, 'run', ...files], { NO_COLOR: '1' });
}

/** The counterexample in vitest's output, without the run's number and the paths. `title` picks one of several tests. */
export function counterexampleIn(printed: string, title = ''): string {
  const [, error = printed] = printed.split(`${title}\nError: `);
  return error.replace(/\n+ (For the browser:|Found in run) .*/s, '');
}

/** The code and the screens on a page of the manual. */
export function blocksOf(page: string): readonly string[] {
  const text = readFileSync(join(ROOT, page), 'utf8');
  return [...text.matchAll(/^```\w+\n([^]*?)\n```$/gm)].map(([, block = '']) => block);
}

/** The text of a page in docs/library/. */
export function pageOf(name: string): string {
  return readFileSync(join(ROOT, 'docs/library', name), 'utf8');
}

/** The manual's table of packages: the name of each row, and its packages with the versions that are tested. */
export function testedPackages(): ReadonlyMap<string, readonly string[]> {
  const rows = [...pageOf('README.md').matchAll(/^\| (.+?) \| (`.+?`) \|/gm)];
  return new Map(
    rows.map(([, name = '', packages = '']) => [name, packages.replaceAll('`', '').split(', ')]),
  );
}

/** For tests: a project without any packages. */
export function emptyProject(): Folder {
  const project = new Folder(realPath(mkdtempSync(join(tmpdir(), 'my project '))));
  return project.write({ 'package.json': '{ "type": "module" }' });
}
