import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { codeScript, dataScript } from '../../web/script-elements.ts';
import { bundleScript } from '../../workspace/build/page-script.ts';
import { pageStyle } from '../../workspace/build/page-style.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { refuseLeaks } from '../../workspace/exercises/private-leaks.ts';

export interface PageContent {
  /** What `main.ts` finds in `#data`. */
  readonly data: object;
  /** What `start.ts` finds in `#start-data`. */
  readonly startData?: object;
  /** The page opens as if this were in its address, unless something else is. */
  readonly hash?: string;
}

/**
 * The text of a page, as one file that opens from the disk and from any web server. The application's `browser/` folder has its
 * text, its style and three scripts. `start.ts` comes first, and runs while the rest of the file is still arriving. The
 * rest is zipped: the data, `main.ts` and the program of the page's thread (`worker.ts`). With `isSite`, the exercises,
 * outages and game are in one folder, and link to each other.
 */
export async function packPage(
  app: 'catch' | 'playground',
  { data, startData = {}, hash = '' }: PageContent,
  isSite = false,
): Promise<string> {
  refuseLeaks();
  const read = (name: string) => readFileSync(join(ROOT, 'harness', name), 'utf8');
  const folder = `apps/${app}/browser`;
  const [thread, page, start] = await Promise.all([
    bundleScript(`${folder}/worker.ts`),
    bundleScript(`${folder}/main.ts`),
    bundleScript(`${folder}/start.ts`),
  ]);
  const style = `<style>${pageStyle(`${folder}/style.css`)}</style>`;
  // The page's own script comes last, because it reads the others.
  const parts = JSON.stringify({ data: JSON.stringify(data), thread, page });
  // Zipped, the file has a third of the size, which matters on a USB stick or in an email.
  const packed = gzipSync(parts, { level: 9 }).toString('base64');
  const opens = hash && `if (!location.hash) history.replaceState(null, '', '${hash}');`;
  const scripts = [
    dataScript('start-data', startData),
    codeScript(opens + start, NONCE),
    `<script type="text/plain" id="packed">${packed}</script>`,
  ].join('');
  return read(`${folder}/index.html`)
    .replace('</head>', () => `${CONTENT_POLICY}${style}</head>`)
    .replace('<body', isSite ? '<body data-site' : '<body')
    .replace('</body>', () => `${scripts}</body>`);
}

/**
 * A script element with this nonce may load a file next to the page. Workers have no elements, so attempts can load
 * nothing, and the nonce needn't be secret.
 */
const NONCE = 'kata';

/** The content security policy: no other requests. It allows `eval`, because the worker runs attempts with it. */
const CONTENT_POLICY = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'nonce-${NONCE}' 'unsafe-eval'; worker-src blob:; style-src 'unsafe-inline'; img-src data:; font-src data:; base-uri 'none'; form-action 'none'">`;
