// The reverse dependency graph of the checkout. Vitest's own (`--changed`) only has imports, but our slow tests start
// commands, bundle pages and read exercises. So here a file depends on each file that one of its strings names.
import { posix } from 'node:path';
import { PROGRAMS } from '../../workspace/build/programs.js';
import { read } from './files.ts';

/** For each of these files, those that depend on it directly. Paths start at the root, and have forward slashes. */
export function findDependents(files: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const dependents = new Map(files.map((file) => [file, [] as string[]]));
  for (const file of files.filter((each) => /\.(ts|js|css|html)$|^package\.json$/.test(each)))
    for (const named of new Set(pathsNamedIn(file)))
      if (named !== file) dependents.get(named)?.push(file);
  for (const [file, users] of dependents) {
    // Code computes the paths of browser files, and presumably of files that no string names. We assume that such code
    // is at the top of the file's part of the tree (`PART`), so all files there count as dependents.
    const isComputed = users.length === 0 || file.includes('/browser/');
    if (!isComputed || isTest(file) || isManual(file)) continue;
    const [part] = PART.exec(file) ?? [];
    users.push(...files.filter((each) => posix.dirname(each) === part && !isManual(each)));
  }
  return dependents;
}

/** Whether a file is one of the kata's own tests. Those of the exercises aren't. */
export function isTest(file: string): boolean {
  return /^(harness|slides)\/.*\.test\.ts$/.test(file);
}

/** Whether a file is a Markdown page, and no deck. */
export function isManual(file: string): boolean {
  return file.endsWith('.md') && !/^slides\/(?!README)/.test(file);
}

/** Every path that a string in a file could mean. Most of them don't exist. */
function pathsNamedIn(file: string): readonly string[] {
  // The type checker always runs, and covers the imports of types.
  const code = read(file).replaceAll(/^(import|export) type [^;=]+;/gm, '');
  const names = [...code.matchAll(/(?<=['"]|"node )[\w#./-]+(?=['"])/g)]
    .map(([name]) => ALIASES.get(name) ?? name)
    // Most folders have a README, and the harness means that of an exercise.
    .filter((name) => name.includes('.') && (isTest(file) || name !== 'README.md'));
  const paths = names.flatMap((name) =>
    [posix.dirname(file), 'harness', ''].map((folder) => posix.join(folder, name)),
  );
  const startsCommands = isTest(file) && /e2e|launch\.js/.test(file + code);
  const commands = startsCommands ? (code.match(COMMAND) ?? []) : [];
  return [
    // The compiled harness has .js for .ts, and a folder stands for its page.
    ...paths.flatMap((path) => [path, path.replace(/\.js$/, '.ts'), `${path}index.html`]),
    ...commands.map((name) => `harness/cli/commands/${name}.ts`),
  ];
}

/** The part of the tree that a file is in: an application, another folder of `harness/`, or the slides. */
const PART = /^(harness\/(apps\/)?[^/]+|slides)(?=\/)/;
/** A word that may be a command: a whole argument, or in a line for a shell. */
const COMMAND = /(?<=')[a-z-]+(?='| [\d-])|(?<=launch\.js'? |npm |npm (-s )?run )[a-z-]+/g;
/** The strings that stand for a file without being its path. */
const ALIASES = new Map([
  ['#harness', 'compat/harness.ts'],
  ...Object.entries(PROGRAMS).map(([name, path]) => [name, `${path}.ts`] as const),
]);
