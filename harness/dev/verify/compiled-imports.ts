import { existsSync } from 'node:fs';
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
      const path = normalizePath(relative(ROOT, resolved?.id ?? ROOT));
      if (!PRODUCT.test(path)) return resolved;
      const url = new URL(`../${path.replace(/\.ts$/, '.js')}`, await ensureCompiled());
      return existsSync(url) ? normalizePath(fileURLToPath(url)) : resolved;
    },
  };
}

/** The authors' tools import files that aren't compiled. */
const PRODUCT = /^(harness\/(?!dev\/)|exercises\/shared\/).*\.[jt]s$/;
