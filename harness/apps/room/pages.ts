// The HTML of a room's three pages (attendee, projector and instructor), and the scripts, styles and embedded pages
// that they load. Those are built in the background by build-pages.ts, and a request waits until its file is ready.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { FRUGAL } from '../../workspace/build/compiled.js';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import type { Pages } from './build-pages.ts';
import { asset, type HttpReply, text } from './http.ts';
import { programFile } from '../../workspace/build/programs.js';
import { pageStyle } from '../../workspace/build/page-style.ts';
import { ICONS, SITE_LOGO } from '../../web/icons.ts';
import { withProgress } from '../../base/progress.js';

const page = (name: string, stamp: string, body: string) =>
  asset(
    'text/html',
    `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>The kata: ${name}</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/style.css">
<body id="${name}" data-build="${stamp}">
<p id="outdated" role="alert"></p>
${body}
<script type="module" src="/${name}.js"></script>
`,
    true,
  );

export type RoomPages = ReturnType<typeof writePages>;

/** The pages of a room, with the stamp of its build. Their scripts, in `browser/`, fill them. */
export const writePages = (stamp: string) => ({
  attendee: page(
    'attendee',
    stamp,
    `<header><div id="bar"></div><p id="now"></p><time id="left"></time><strong id="status" role="status"></strong></header>
<iframe id="kata" name="kata" title="The kata"></iframe>`,
  ),
  projector: page('projector', stamp, '<main id="stage"></main><p id="again" role="alert"></p>'),
  instructor: page(
    'instructor',
    stamp,
    `<header class="site-bar">
<p id="pace"></p>
<h1 class="site-name">${SITE_LOGO.text}<span id="chapter">The room is opening</span></h1>
<span id="where" class="where"></span>
<p id="entrance"></p>
<a id="screen" class="button">Open projector</a>
<button type="button" id="break">Break now</button>
<button type="button" id="collect">Collect</button>
</header>
<div id="desk">
<main id="middle" tabindex="0">
<p id="blank" role="status"></p>
<p id="other-screens" role="status"></p>
<div id="clock" hidden>
<time id="left"></time><p id="until"></p>
<button type="button" id="less">− 1 min</button><button type="button" id="more">+ 1 min</button>
</div>
<section id="projected"><h2 class="label">On the projector<span id="allowed"></span></h2><div id="shown" inert></div></section>
<div id="class"></div>
<section id="notes" aria-label="Notes" tabindex="0"></section>
</main>
<aside aria-label="Next">
<h2 class="label">Next<span id="chosen"></span></h2>
<div id="preview"><div id="coming" inert></div><p id="warning" role="alert"></p></div>
<p id="keys">
<button type="button" id="back" class="button" aria-keyshortcuts="PageUp" title="Page Up or ←">Back</button>
<button type="button" id="next" class="button primary" aria-keyshortcuts="PageDown" title="Page Down or →"><span id="action" aria-live="polite"></span>${ICONS.next.text}</button>
</p>
<div id="side" tabindex="0"><div id="trouble" role="alert"></div><div id="collected" role="status"></div><div id="hands"></div><button type="button" id="merge" hidden>Merge two entries</button></div>
<button type="button" id="begin-again" hidden>Begin the day again</button>
</aside>
<nav aria-label="Agenda">
<label id="planned" hidden title="The delay counts from this time.">Planned start <input type="time" id="start"></label>
<ol id="agenda"></ol>
<details id="unplanned" hidden><summary>Other decks and games</summary><ol id="others"></ol></details>
</nav>
</div>
<div id="code"></div>
<dialog id="question" aria-labelledby="asked">
<h2 id="asked">Begin the day again?</h2>
<p>The room forgets your place in the agenda, the clock, which exercises you've taught, and people's names. The files that you've collected stay where they are.</p>
<p>The class gets a new address, so whoever is here now has to join again.</p>
<p id="refusal" role="alert"></p>
<p class="answers"><button type="button" id="keep" class="button" autofocus>Keep the day</button><button type="button" id="forget" class="button primary">Forget it and begin again</button></p>
</dialog>
<dialog id="merging" aria-labelledby="merge-title">
<h2 id="merge-title">Merge two entries</h2>
<p>Somebody who joins with a second browser or checkout is listed twice. Merging makes one person of the two, and keeps everything that either has handed in. It can't be undone.</p>
<p><label>The entry whose name stays <select id="merge-who"></select></label></p>
<p><label>The same person's other entry <select id="merge-other"></select></label></p>
<p id="not-merged" role="alert"></p>
<p class="answers"><button type="button" id="keep-apart" class="button">Cancel</button><button type="button" id="join-entries" class="button primary">Merge</button></p>
</dialog>`,
  ),
});

/**
 * The files that each build makes, in the order in which people need them. The kata's pages may run people's code, but
 * can't reach any server.
 */
const FILES: Readonly<Record<Pages, readonly string[]>> = {
  scripts: ['attendee.js', 'projector.js', 'instructor.js'],
  kata: ['playground.html', 'playground-types.js', 'catch.html', 'outages.html'],
  decks: ['index.html', 'slides.js', 'slides.css'],
};

/**
 * Starts building everything that the pages load, one build after the other. Returns the future reply to each request,
 * under keys such as `GET /style.css`.
 */
export function buildAssets(
  ended: AbortSignal,
  handOut: string | undefined,
): ReadonlyMap<string, Promise<HttpReply>> {
  const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
  const style = pageStyle(
    'apps/room/browser/style.css',
    'apps/room/browser/people/people.css',
    'apps/room/browser/projector.css',
  );
  const assets = new Map([['GET /style.css', Promise.resolve(asset('text/css', style))]]);
  const folder = makeTemporaryFolder();
  let built = Promise.resolve();
  const builds = Object.entries(FILES);
  for (const [nth, [pages, names]] of builds.entries()) {
    const sentence = `Building the room's pages, step ${nth + 1} of ${builds.length}`;
    built = built.then(() =>
      withProgress(sentence, () => build([pages, folder, handOut ?? ''], ended)),
    );
    for (const name of names) {
      const reply = () =>
        existsSync(join(folder, name))
          ? asset(TYPES[extname(name)] ?? '', read(folder, name))
          : text(500, FAILED);
      assets.set(`GET /${name}`, built.then(reply));
    }
  }
  return assets;
}

/** Whether a request is for the decks, which run the solutions and have the answers in their notes. */
export function isForDecks(asked: string): boolean {
  return FILES.decks.some((name) => asked === `GET /${name}`);
}

async function build(args: readonly [string, string, string], ended: AbortSignal): Promise<void> {
  const [, folder] = args;
  const program = await programFile('roomPages');
  if (ended.aborted) return;
  const child = spawn(process.execPath, ['--max-semi-space-size=2', program, ...args], {
    stdio: ['ignore', 'ignore', 'inherit'],
    // The child's temporary files go into our folder, so that they're removed with it.
    env: { ...process.env, ...FRUGAL, KATA_PROGRESS: 'off', TMPDIR: folder, TEMP: folder },
  });
  const stop = () => child.kill('SIGKILL');
  process.prependOnceListener('exit', stop);
  ended.addEventListener('abort', stop);
  await once(child, 'close');
  process.off('exit', stop);
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};
const FAILED = "This page couldn't be built. To see why: npm run slides -- --build";
