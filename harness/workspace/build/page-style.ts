import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { ROOT } from '../system/paths.js';

/**
 * The CSS of a self-contained page: the typeface, the colours and the controls that all pages share, followed by the
 * page's own sheets. The page's content security policy has to allow `font-src data:`.
 *
 * @param sheets paths from `harness/`
 */
export function pageStyle(...sheets: readonly string[]): string {
  const font = readFileSync(createRequire(import.meta.url).resolve(FONT), 'base64');
  return [
    `@font-face { font-family: Inter; font-weight: 100 900; src: url(data:font/woff2;base64,${font}); }`,
    styleWithoutFont(...sheets),
  ].join('\n');
}

/**
 * Like `pageStyle`, but the page falls back on the system's typeface. That saves about 100 KB in each of the files that
 * are written by the hundred, such as the feedback for a class.
 */
export function styleWithoutFont(...sheets: readonly string[]): string {
  return ['web/colours.css', 'web/page.css', ...sheets]
    .map((sheet) => withImports(join(ROOT, 'harness', sheet)))
    .join('\n');
}

/** A style sheet's text, with each imported file in the place of its `@import`. */
function withImports(sheet: string): string {
  return readFileSync(sheet, 'utf8').replaceAll(/^@import '(.+)';$/gm, (_, file) =>
    withImports(join(dirname(sheet), file)),
  );
}

const FONT = '@fontsource-variable/inter/files/inter-latin-opsz-normal.woff2';
