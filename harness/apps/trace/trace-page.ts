// Writes the HTML pages of `npm run trace`: `tracePage` for a run to step through, `goodRunPage` for a passing run, and
// `chartPage` for a run under load. Each page is one self-contained file.
import { escape } from '../../engine/text/escape.ts';
import type { Achievement } from '../../engine/guarantee/achievement.ts';
import { chartSvg } from '../../engine/story/charts/svg.ts';
import type { Recording } from '../../engine/story/recording/recording.ts';
import type { TraceData } from '../../engine/story/trace-data.ts';
import { scorecardHtml } from '../../engine/story/scorecard.ts';
import { CYCLE_STYLE, cycleFigure } from '../../web/cycle.ts';
import { SITE_NAME } from '../../web/icons.ts';
import { SCORECARD_STYLE } from '../../web/scorecard-style.ts';
import { codeScript, dataScript } from '../../web/script-elements.ts';
import { SITE_BAR } from '../../web/site-bar.ts';
import { STYLE } from '../../web/space-time/style.ts';
import { TURNS_STYLE, turnsHtml } from '../../web/turns.ts';

/** The text next to the picture of a run. */
interface About {
  readonly title: string;
  /** What has to hold in every run. */
  readonly promise: string;
  /** What happened, in plain words. */
  readonly sentence: string;
  /** The whole story as text; empty if there is none. */
  readonly story: string;
  readonly recording?: Recording | undefined;
  /** Opens at the first event, and not at the last mark. */
  readonly opensAtStart?: boolean;
}

/** Writes a failure under load, or an achievement, as a page. Its run has too many events to step through. */
export function chartPage(
  { chart, scorecard }: Pick<Achievement, 'chart' | 'scorecard'>,
  { title, sentence }: Pick<About, 'title' | 'sentence'>,
  sharedStyle: string,
): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(title)}</title>
<style>${sharedStyle}${SCORECARD_STYLE}${CHART_STYLE}</style>
${SITE_BAR.text}
<main>
<h1>${escape(title)}</h1>
<p>${escape(sentence)}</p>
${scorecard ? scorecardHtml(scorecard) : ''}${chart ? chartSvg(chart) + chartSvg(chart, NARROW_CHART_PX) : ''}</main>`;
}

/**
 * Writes a run as one self-contained page. It has the cluster, the history, a cursor to step through the entries, and the state
 * of every process at the cursor. `script` is `apps/trace/browser/main.ts` with all its imports, as one classic script.
 * `sharedStyle` is the result of `pageStyle()`. It's an argument because this also runs in a browser, which can't read files.
 */
export function tracePage(
  data: TraceData,
  about: About,
  script: string,
  sharedStyle: string,
): string {
  const { title, promise, sentence, story, recording } = about;
  const told =
    story === ''
      ? ''
      : `<details id="story"><summary>The story as text</summary><pre tabindex="0">${escape(story)}</pre></details>`;
  const style = (data.turns ? TURNS_STYLE + BELOW_TURNS : '') + (data.cycle ? CYCLE_STYLE : '');
  const { suspects = [], steps = [] } = recording ?? {};
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; font-src data:">
<title>${escape(title)}</title>
<style>${sharedStyle}${STYLE}${COLUMNS}${style}</style>
</head>
<body id="page"${about.opensAtStart ? ' data-start' : ''}>
<header>
<div class="site-bar"><span class="site-name">${SITE_NAME.text}</span><h1 class="where">${escape(title)}</h1></div>
<p id="promise">${escape(promise)}</p>
<p id="sentence">${sentence === promise ? '' : escape(sentence)}</p>
${data.cycle ? cycleFigure(data.cycle).text : ''}<div id="extras">${told}${FILTER}<details><summary>Keys</summary>${data.turns ? '<p>↑ ↓ one turn. In the picture below the turns:</p>' : ''}${KEYS}</details></div>
</header>
${data.turns ? turnsHtml('turn', data.turns, recording).text : ''}<main>
<h2 class="said">The run</h2>
<cluster-view id="cluster"></cluster-view>
<space-time id="run"></space-time>
<div id="paper"></div>
<aside id="moment" aria-label="At the cursor">
<div id="entry" tabindex="0" aria-live="polite"></div>
<div id="now" tabindex="0"></div>
</aside>
<pre id="ran" tabindex="0" role="group" aria-label="Your code, as it ran"${steps.length > 0 ? '' : ' hidden'}></pre>
</main>
${dataScript('data', data)}${dataScript('recording', { suspects, steps })}${codeScript(script)}
</body>
</html>
`;
}

/** Writes a guarantee's passing run as a trace page without any code, for an exercise that has no tour. */
export function goodRunPage(
  data: TraceData,
  { heading, promise, isOwn }: { heading: string; promise: string; isOwn: boolean },
  script: string,
  sharedStyle: string,
): string {
  const title = `${heading}: ${whoseWork(isOwn)}`;
  const sentence = 'Press → or ▶ for the next event, or Space to play.';
  return tracePage(
    data,
    { title, promise, sentence, story: '', opensAtStart: true },
    script,
    sharedStyle,
  );
}

export function whoseWork(isOwn: boolean): string {
  return `${isOwn ? 'your code' : 'our solution'} at work`;
}

const FILTER =
  '<details id="filter"><summary>What is shown</summary><div id="filters"></div></details>';

/** A chart is drawn a second time at this width, because its letters would be too small if a phone scaled it down. */
const NARROW_CHART_PX = 356;

const CHART_STYLE = `
main { display: grid; grid-template-columns: minmax(0, 900px); justify-content: center; gap: 16px; padding: var(--gutter); }
h1 { font-size: var(--heading); }
p { font-size: var(--text); text-wrap: pretty; }
.load-chart { border: 1px solid var(--line); border-radius: var(--radius); }
@media (width < 700px) { .load-chart:first-of-type { display: none; } }
@media (width >= 700px) { .load-chart:last-of-type { display: none; } }`;

/** The cluster is beside the history, or above it on a phone. The whole run has a third column. */
const COLUMNS = `
#run { --board: none; }
#cluster { min-height: 0; margin: 10px var(--gutter); }
#ran { height: 26dvh; margin: 0; padding: 6px 12px; border-top: 1px solid var(--line); background: var(--panel); }
#ran b { display: block; }
#ran i { display: inline-block; margin-left: 6ch; color: var(--first-text); }
.large #ran { font-size: 16px; }
@media screen and (min-width: 861px) {
  #page main { grid-template-rows: minmax(0, 1fr) auto; }
  #cluster { grid-row: span 2; }
  #ran { grid-area: 2 / 2 / 3 / -1; }
  #page main { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) 300px; }
  #page main:has([data-summary]), #page.large main { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); }
}
@media screen and (max-width: 860px) { #page { display: block; height: auto; } #page main { display: block; } #cluster, #run { height: 65dvh; } }
@media screen and (max-width: 860px) { [data-start] #cluster { height: 50dvh; } [data-start] #run { flex-direction: column-reverse; } [data-start] #moment { display: block; } }
@media print { #cluster { display: none; } #ran { height: auto; } }`;

/** The style for a run that's told in turns. They come first, and the page scrolls on to the picture. */
const BELOW_TURNS = `
#page { display: block; height: auto; overflow: visible; }
.turns { padding: 10px var(--gutter); border-bottom: 1px solid var(--line); }
.large .turns { font-size: 19px; }
@media screen and (min-width: 861px) { #page main { height: 90dvh; } .turn { height: 70dvh; } }`;

const KEYS =
  '<p>← → one event · w the whole run, with all fields · Page up, Page down twenty · Home, End · Space plays · c its cause · m, M next mark and the one before · p its past only · l large, for a projector · Escape leaves the picture</p>';

/** The entry point of the trace page's script. `bundleScript` turns it into the `script` that `tracePage` takes. */
export const TRACE_SCRIPT = 'apps/trace/browser/main.ts';
