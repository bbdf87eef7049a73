import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import { ensureCompiled } from '../../workspace/build/compiled.js';
import { ROOT } from '../../workspace/system/paths.js';

/**
 * The plugin that gives tests the compiled harness, which the commands run, in place of its sources. Vitest would
 * transform the sources for each project and send them to each thread, and its modules take half as long again to run.
 */
export function compiledImports(): Plugin {
  return {
    name: 'kata:compiled-imports',
    enforce: 'pre',
    async resolveId(source, importer, options) {
      const resolved = await this.resolve(source, importer, options);
      const compiled = resolved && (await findCompiled(resolved.id));
      return compiled && !(importer && (await needsSources(importer))) ? compiled : resolved;
    },
  };
}

/** The path of a source file's compiled version. Undefined if it has none. */
async function findCompiled(file: string): Promise<string | undefined> {
  const path = normalizePath(relative(ROOT, file));
  if (!PRODUCT.test(path)) return undefined;
  const url = new URL(`../${path.replace(/\.ts$/, '.js')}`, await ensureCompiled());
  return existsSync(url) ? normalizePath(fileURLToPath(url)) : undefined;
}

/** Vitest can't mock what a compiled file imports. So a test that mocks gets sources, and so do those sources. */
async function needsSources(importer: string): Promise<boolean> {
  // The tests in this folder mock, and reach the harness through their helpers.
  if (importer.includes('/dev/checks/grade/')) return true;
  if (importer.endsWith('.test.ts') && existsSync(importer))
    return readFileSync(importer, 'utf8').includes('vi.mock(');
  return (await findCompiled(importer)) !== undefined;
}

/** The sources that are replaced. The authors' tools in dev/ aren't, because they import files that aren't compiled. */
const PRODUCT = /^harness\/(?!dev\/).*\.[jt]s$/;
