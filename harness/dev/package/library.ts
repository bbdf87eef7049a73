// Builds the library that other projects install (`fuzz`, `modelCheck` and so on), and packs it for pack-library.js.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build, type Plugin } from 'rolldown';
import { create } from 'tar';
import { TRACE_SCRIPT } from '../../apps/trace/trace-page.ts';
import { VIEWER, VIEWER_STYLE } from '../../library/picture.ts';
import { copy, remove } from '../../base/platform/files.js';
import { UserError } from '../../base/user-error.js';
import { bundleScript } from '../../workspace/build/page-script.ts';
import { styleWithoutFont } from '../../workspace/build/page-style.ts';
import { ROOT, STATE_DIR } from '../../workspace/system/paths.js';

/**
 * Writes the library's tarball into a folder, and returns its name. People commit it to their own projects, so it has
 * only the library and its manual, and none of the kata's exercises, solutions or commits.
 */
export async function packLibrary(folder: string): Promise<string> {
  remove(PACKAGE);
  await buildScripts(PACKAGE);
  writeTypes();
  for (const path of DOCUMENTS) copy(join(ROOT, path), join(PACKAGE, path));
  const tarball = `kata-library-${KATA.version}.tgz`;
  // A project's lockfile has the tarball's checksum, so the same files have to give the same bytes at any time.
  const options = { gzip: true, portable: true, mtime: new Date(0), prefix: 'package' };
  await create({ ...options, cwd: PACKAGE, file: join(folder, tarball) }, filesIn(PACKAGE));
  return tarball;
}

function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(folder, path)).isFile())
    .toSorted();
}

/**
 * Writes all of the library's code into a package's folder: its package.json, one file that needs no other package, the
 * viewer, and the programs of `postgres()` and `redis()`.
 */
export async function buildScripts(root: string): Promise<void> {
  const folder = join(root, CODE);
  const { output } = await bundle(folder, 'index', 'library/index.ts');
  for (const server of ['postgres', 'redis'])
    for (const name of ['keeper', 'thread'])
      await bundle(folder, `${server}-${name}`, `library/${server}/real/${name}.ts`);
  writeFileSync(join(folder, 'LICENSES.txt'), licencesOf(output[0].moduleIds));
  writeFileSync(join(folder, VIEWER), await bundleScript(TRACE_SCRIPT));
  writeFileSync(join(folder, VIEWER_STYLE), styleWithoutFont());
  const { name, version, license, type, engines } = KATA;
  const exports = { types: `./${CODE}/types/library/index.d.ts`, default: `./${CODE}/index.js` };
  const manifest = { name, version, private: true, license, type, engines, exports };
  writeFileSync(join(root, 'package.json'), JSON.stringify(manifest, undefined, 2));
}

function bundle(folder: string, name: string, entry: string) {
  return build({
    input: { [name]: join(ROOT, 'harness', entry) },
    cwd: ROOT,
    platform: 'node',
    tsconfig: false,
    plugins: [requirePatchedModules],
    output: { dir: folder, codeSplitting: false },
  });
}

/**
 * Makes the bundle `require` the modules of Node whose functions it replaces. Jest copies a module's named exports when
 * that's first imported, so if the library imported it, the code under test would get the real functions.
 */
const requirePatchedModules: Plugin = {
  name: 'require-patched-modules',
  resolveId: (id, _, { kind }) =>
    kind === 'import-statement' && PATCHED_MODULE.test(id) ? `\0${id}.cjs` : undefined,
  load: (id) =>
    id.startsWith('\0node:')
      ? `module.exports = require('${id.slice(1, -'.cjs'.length)}');`
      : undefined,
};
const PATCHED_MODULE =
  /^node:(buffer|child_process|crypto|dns|fs|os|timers|timers\/promises|tls|v8)$/;

/** The licence of each package that one of these files belongs to. */
function licencesOf(files: readonly string[]): string {
  const folders = files.flatMap(
    (file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll('\\', '/')) ?? [],
  );
  return [...new Set(folders)]
    .map((folder) => {
      const name = folder.split('node_modules/').at(-1);
      return `index.js contains ${name}.\n\n${readFileSync(join(folder, 'LICENSE'), 'utf8')}`;
    })
    .join('\n\n');
}

/**
 * Writes the library's type declarations. tsc emits one for every file that the code imports, but only those that
 * index.d.ts leads to are kept.
 */
function writeTypes(): void {
  const all = join(OUT, 'all-types');
  const config = join(OUT, 'tsconfig.json');
  const compilerOptions = {
    noEmit: false,
    declaration: true,
    emitDeclarationOnly: true,
    rootDir: join(ROOT, 'harness'),
    outDir: all,
  };
  // bun builds below node_modules, where tsc only declares the files that are named.
  const include = ['library', 'engine'].map((folder) => join(ROOT, 'harness', folder));
  const exclude = [join(ROOT, '**/*.test.ts')];
  const settings = {
    extends: join(ROOT, 'harness/tsconfig.json'),
    compilerOptions,
    include,
    exclude,
  };
  writeFileSync(config, JSON.stringify(settings));
  const tsc = join(ROOT, 'node_modules/typescript/bin/tsc');
  const { status, stdout } = spawnSync(process.execPath, [tsc, '-p', config], { encoding: 'utf8' });
  if (status !== 0)
    throw new UserError(
      `The library's types can't be built:\n${stdout.trim()}`,
      'npx tsc -p harness',
    );
  // A set also visits what's added on the way.
  const needed = new Set([join('library', 'index.d.ts')]);
  for (const file of needed) {
    copy(join(all, file), join(OUT, 'types', file));
    for (const [, path] of readFileSync(join(all, file), 'utf8').matchAll(IMPORT))
      needed.add(join(dirname(file), `${path}.d.ts`));
  }
  for (const path of [all, config]) remove(path);
}

const KATA = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
/** The licence, the library's manual, and the page that it links to. */
const DOCUMENTS = ['LICENSE', 'docs/library', 'docs/figures.md'];
/**
 * The code lies two folders below the package's root, just as stack.ts lies two below `harness/`. stack.ts relies on
 * that to recognise the library's own lines in a stack trace.
 */
const CODE = '.kata/library';
/** Where the package's files are put together. */
const PACKAGE = join(STATE_DIR, 'package');
const OUT = join(PACKAGE, CODE);
const IMPORT = /(?:from |import[ (])['"](\.[^'"]*)\.[jt]s['"]/g;
