// Gives a copy of this checkout the compile cache that it would otherwise take seconds to fill.
import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeChecksums } from '../../workspace/build/checksums.js';
import { cacheFolder, compiledFolder, ensureCompiled } from '../../workspace/build/compiled.js';
import { filesIn } from '../../workspace/build/file-stamps.js';
import { PARTS } from '../../workspace/build/parts.js';
import { ROOT } from '../../workspace/system/paths.js';

await ensureCompiled('modules', PARTS);

/** For a checkout that has our harness. Only the URL of the root differs, and few files mention it. */
export function copyCompiled(checkout: string): void {
  const root = realpathSync(checkout) + sep;
  const [ours, theirs] = [pathToFileURL(ROOT).href, pathToFileURL(root).href];
  const folder = compiledFolder(root);
  for (const part of PARTS) {
    // The rest is machine code, which only fits the files of this root.
    const files = filesIn(join(cacheFolder(), part)).filter((name) => /\.(c?js|map)$/.test(name));
    for (const name of files) {
      const [source, target] = [join(cacheFolder(), part, name), join(folder, part, name)];
      const bytes = name.endsWith('.map') ? undefined : readFileSync(source);
      mkdirSync(dirname(target), { recursive: true });
      if (!bytes?.includes(ours)) share(source, target);
      else
        writeFileSync(
          target,
          bytes.toString().replaceAll(ours, () => theirs),
        );
    }
    writeChecksums(join(folder, part));
  }
  const built = join(cacheFolder(), 'built');
  mkdirSync(join(folder, 'built'), { recursive: true });
  for (const name of existsSync(built) ? readdirSync(built) : [])
    if (ONLY_OF_THE_HARNESS.test(name)) share(join(built, name), join(folder, 'built', name));
}

/** The cached scripts of pages, which are the same in every checkout. */
const ONLY_OF_THE_HARNESS = /^types$|\.ts$/;

/** A hard link takes a tenth of the time of a copy, but needs both files on one disk. */
function share(source: string, target: string): void {
  try {
    linkSync(source, target);
  } catch {
    copyFileSync(source, target);
  }
}
