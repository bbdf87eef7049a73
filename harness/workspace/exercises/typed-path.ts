// Interprets the paths that people type on the command line, and formats paths for the commands that we suggest. Shells
// mangle quotes and backslashes in different ways, so a path that doesn't exist as typed is searched for.
import { existsSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, parse, relative, resolve } from 'node:path';
import { environment, invocation } from '../../base/invocation.js';
import { quotePath } from '../terminal/quote-path.ts';
import { tryToGet } from '../system/try-to-get.ts';

/** The folder in which the command was typed. npm itself changes to the root of the checkout. */
export function workingDirectory(): string {
  return environment()['INIT_CWD'] ?? process.cwd();
}

/** What follows `--from` on the command line. It has a say in which exercise is meant, whatever the command. */
export function fromAsTyped(): string | undefined {
  // If there are several, the last one counts, as it does for the command's options.
  const [, from] =
    [
      ...invocation()
        .argv.join('\n')
        .matchAll(/^--from[\n=](.*)/gm),
    ].at(-1) ?? [];
  return from ?? environment()['npm_config_from'];
}

/** A path, absolute or as it was typed, the way a printed command names it: short, and ready to paste. */
export function formatPath(typed: string): string {
  const path = typedPath(typed, workingDirectory()) ?? resolve(workingDirectory(), typed);
  const near = relative(workingDirectory(), path);
  return quotePath(near.length <= path.length ? near : path);
}

/** The `--from` for a suggested command, which has to look at the same code as this one. */
export function fromFlag(from: string | undefined): string {
  return from === undefined ? '' : ` -- --from ${formatPath(from)}`;
}

/**
 * The file or folder that somebody means, if it exists. They may type it in any case, and with either kind of
 * slash. There may also be none left: bash turns `..\ada\exercises` into `..adaexercises`.
 */
export function typedPath(typed: string, base: string): string | undefined {
  if (existsSync(resolve(base, typed))) return resolve(base, typed);
  const path = typed
    // cmd leaves single quotes in place, and takes the end of "ada\" for a quote.
    .replace(/^'(.*)'$|^(.*)"$/, '$1$2')
    .replace(/^~(?=[\\/])/, homedir)
    .replaceAll('\\', '/');
  const { root } = parse(path);
  const start = root === '' ? base : resolve(base, `${root}/`);
  return walk(start, normalizeName(path.slice(root.length)), !path.includes('/'));
}

/** Finds `rest`, which is in lower case, below `folder`. With `lacksSlashes`, a name may end anywhere in `rest`. */
function walk(folder: string, rest: string, lacksSlashes: boolean): string | undefined {
  if (rest === '') return folder;
  if (rest.startsWith('/')) return walk(folder, rest.slice(1), lacksSlashes);
  for (const name of [...namesIn(folder), rest.startsWith('..') ? '..' : '.']) {
    const after = rest.slice(normalizeName(name).length);
    if (!rest.startsWith(normalizeName(name))) continue;
    if (!lacksSlashes && after !== '' && !after.startsWith('/')) continue;
    const found = walk(join(folder, name), after, lacksSlashes);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The longest first, so that `ada2` wins over `ada/2`. None for a file, or a folder that can't be read. */
function namesIn(folder: string): readonly string[] {
  return tryToGet(() => readdirSync(folder).toSorted((a, b) => b.length - a.length)) ?? [];
}

/** A file's name for comparing, in lower case and composed: a Mac may store an ü as two characters. */
export function normalizeName(name: string): string {
  return name.normalize('NFC').toLowerCase();
}
