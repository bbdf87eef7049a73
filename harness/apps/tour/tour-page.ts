// The page of `npm run trace -- --good`, which has an exercise's tour and its games.
import { escape } from '../../engine/text/escape.ts';
import { SITE_NAME } from '../../web/icons.ts';
import { bundleScript } from '../../workspace/build/page-script.ts';
import { pageStyle } from '../../workspace/build/page-style.ts';
import { codeScript, dataScript } from '../../web/script-elements.ts';
import type { TourData } from './browser/host.ts';

let scripts: Promise<readonly [page: string, worker: string]> | undefined;

/** One self-contained HTML file. */
export async function tourPage(data: TourData): Promise<string> {
  scripts ??= Promise.all([
    bundleScript('apps/tour/browser/main.ts'),
    bundleScript('apps/tour/browser/worker.ts'),
  ]);
  const [script, worker] = await scripts;
  const heading = escape(`${data.number} ${data.title}`);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'; worker-src blob:; style-src 'unsafe-inline'; font-src data:">
<title>${heading}</title>
<style>${pageStyle('apps/tour/browser/style.css', 'apps/tour/browser/tour-page.css')}</style>
</head>
<body>
<header class="site-bar">
<span class="site-name">${SITE_NAME.text}</span>
<span class="where">${heading}</span>
<nav aria-label="Stages"><button id="learn">Learn</button><button id="break" title="b">Break it</button></nav>
</header>
<main id="stage"></main>
${dataScript('data', data)}${dataScript('worker', worker)}${codeScript(script)}
</body>
</html>
`;
}
