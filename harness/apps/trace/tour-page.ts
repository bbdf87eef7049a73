// The page of a tour. It has the cluster and the diagram of the trace page, below one scene's caption.
import type { TourOnPage } from '../../attempt/load-tour.ts';
import type { GoodRun } from '../../engine/story/trace-data.ts';
import type { PlayedTour } from '../../engine/tour/play-tour.ts';
import { dataScript, FILTER, runPage } from './trace-page.ts';

/** The exercise, and what the attendee has written for it. */
interface Attendee {
  readonly heading: string;
  /** The attempt's file name and its code. */
  readonly path: string;
  readonly own: string;
  /** A green attempt plays at once, instead of our solution. */
  readonly isGreen: boolean;
}

/** What the page's script reads, besides the recording's trace. */
export type TourData = Attendee &
  Omit<TourOnPage, 'recording'> & { readonly recording: Omit<PlayedTour, 'trace'> };

/** `scripts` are the bundles of `TRACE_SCRIPT` and of a worker that plays a `TourJob`. */
export function tourPage(
  { recording: { trace, ...recording }, ...tour }: TourOnPage,
  attendee: Attendee,
  scripts: { readonly page: string; readonly thread: string },
): string {
  const data: TourData = { ...tour, ...attendee, recording };
  return runPage(trace, {
    title: attendee.heading,
    style: STYLE,
    above: HEADER,
    below: FOOTER + dataScript('tour', data) + dataScript('thread', scripts.thread),
    script: scripts.page,
    runsCode: true,
  });
}

/** Whether there's something to watch before the attempt is green. A project without a tour has nothing. */
export function isRecorded(run: TourOnPage | GoodRun): boolean {
  return 'script' in run || run.trace !== undefined;
}

/** The source of the worker, for `bundleScript`. */
export const TOUR_THREAD = 'apps/trace/browser/worker.ts';

const HEADER = `<header>
<div id="bar"><h1 id="title"></h1>
<button id="code" name="code"></button>
<button id="details" name="details" title="Each event, with fields and disk writes (w)">Details</button></div>
<h2 id="caption" aria-live="polite"></h2>
<p id="detail" aria-live="polite"></p>
<p id="notice" role="alert"></p>
${FILTER}
</header>`;

const FOOTER = `<footer>
<nav id="scenes" aria-label="Scenes"></nav>
<button id="back" name="back" title="←"></button>
<button id="next" name="next" title="→ or Space"></button>
<span id="moves"></span>
<button id="show-me" name="show-me"></button>
<button id="restore" name="restore"></button>
<button id="resume" name="resume"></button>
<button id="break-it" name="break-it" title="b" aria-haspopup="dialog"></button>
<button id="take-over" name="take-over" title="t"></button>
</footer>
<dialog id="switches" aria-labelledby="take-away"><h2 id="take-away">Take one rule away</h2>
<p>Each version is our solution with one flaw. Choose one, and find the run that breaks it.</p>
<p id="only-recorded">This kata came without solutions, so you can only watch such a run.</p>
<div id="flaws"></div>
<button name="cancel">Cancel</button></dialog>`;

const STYLE = `
[hidden], #notice:empty, #scenes:empty, #moves:empty, #page:has([data-summary]) #filter { display: none; }
#page { grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr); }
#page[aria-busy='true'] * { cursor: progress; }
#page[aria-busy='true'] button { opacity: 0.4; transition: opacity 0s 0.2s; }
#bar, footer, #scenes, #moves { display: flex; align-items: center; gap: 8px; }
#title { flex: 1; color: var(--faint); font-size: 14px; }
#caption { min-height: 2.6em; margin: 6px 0 2px; font-size: 23px; font-weight: normal; line-height: 1.3; }
.large #caption { font-size: 32px; }
#caption b { margin-right: 0.2em; padding: 0.1em 0.5em; border-radius: 6px; background: var(--part); color: var(--paper); font-size: 0.8em; white-space: nowrap; }
.plain, #scenes { --part: var(--accent); }
#caption .bad { --part: var(--bad); }
#caption .good { --part: var(--c2); }
#detail { min-height: 1.3em; margin: 0 0 4px; font-size: 17px; line-height: 1.3; }
[data-view='watching'] #detail { display: none; }
#switches { width: 560px; box-sizing: border-box; border: 1px solid var(--rule); border-radius: 10px; background: var(--paper); color: inherit; font-size: 16px; }
#switches::backdrop { background: #0007; }
#switches h2 { margin: 0; font-size: 22px; }
#flaws { display: grid; gap: 8px; margin-block: 14px; }
#flaws button { padding: 12px; font-size: 17px; text-align: left; white-space: normal; }
#notice { margin: 4px 0; color: var(--bad); font-weight: 650; }
#cluster { --narrowest-card: 5.6em; }
#run[data-summary] { --controls: none; }
#chart { align-self: center; padding: 12px; }
#chart svg { width: 100%; height: auto; }
#chart text { stroke: none; }
main:has([data-summary]) #chart:not(:empty) { display: block; }
main:has(#chart:not(:empty)) #run[data-summary] { display: none; }
footer { position: sticky; bottom: 0; z-index: 2; flex-wrap: wrap; justify-content: center; padding: 8px; border-top: 1px solid var(--rule); background: var(--panel); }
footer button { min-height: 40px; padding-inline: 14px; font-size: 16px; }
#page footer .main { background: var(--accent); color: var(--paper); font-weight: 650; }
#page footer [aria-disabled='true'] { border-color: var(--rule); background: none; color: var(--faint); font-weight: normal; cursor: default; }
#scenes { gap: 4px; margin-inline: 8px; }
#scenes button { width: 30px; min-height: 30px; padding: 0; border: 2px solid var(--part); border-radius: 50%; font-size: 14px; }
#page #scenes [aria-current='true'] { background: var(--part); color: var(--paper); }
@media screen and (min-width: 861px) {
  #page main { overflow: auto; }
  #page main:has([data-summary]) { grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); }
  #page main:has([data-summary]):has(#chart:not(:empty)) { grid-template-columns: minmax(0, 1fr) minmax(0, 2fr); }
  #run[data-summary] { --scale: 1.15; border-left: 1px solid var(--rule); }
}
@media screen and (max-width: 860px) {
  header { padding: 6px 10px; }
  #bar, #title { font-size: 12px; line-height: 1.2; }
  #caption { min-height: 5.2em; font-size: 16px; }
  #cluster { height: calc(100dvh - 270px); margin: 4px 4px 48px; }
  #detail { min-height: 2.6em; font-size: 14px; }
  #page:not([data-view='watching']) footer button { min-height: 36px; padding-inline: 8px; font-size: 14px; }
  #scenes { flex-basis: 100%; justify-content: center; }
  footer button { padding-inline: 10px; font-size: 15px; }
  #page main:has(#chart:not(:empty)) { display: flex; flex-direction: column; }
  #chart { order: -1; }
}`;
