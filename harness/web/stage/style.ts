// The CSS for the SVG pictures of the slides, which the playground's warm-up questions use, too.
import { TONES } from '../shapes.ts';

/** Each shape has a tone of its own. Everything else has the colours of the deck. */
export const STAGE_STYLE = `${TONES}
svg { font: 600 30px var(--prose); fill: var(--ink); stroke-width: 4; }
#tip { fill: context-stroke; }

.question { --tone: var(--quiet); --fill: var(--ground); --word: var(--ink); }
.token text { fill: var(--word); font-weight: 700; text-anchor: middle; }
.token .detail { font-size: 28px; font-weight: 600; }
.taken :is(circle, path, rect) { stroke-width: 8; }
.tray { fill: var(--panel); }
.gap circle { fill: none; stroke: var(--quiet); stroke-width: 3; stroke-dasharray: 7 7; }
.missing circle { stroke: var(--broken); stroke-width: 4; }
.gap text, .stopped text { font-size: 42px; text-anchor: middle; }
.missing text, .stopped text { fill: var(--broken); }
.floor { fill: none; stroke: var(--quiet); stroke-width: 3; stroke-dasharray: 7 7; opacity: 0.5; }

.head text { font-size: 32px; }
.server :is(path, ellipse) { fill: var(--panel); stroke: var(--quiet); stroke-width: 3; }
.server.shared :is(path, ellipse) { stroke: var(--accent); stroke-width: 7; }
.life { stroke: var(--line); }
.rest, .trail { fill: none; stroke: var(--tone, var(--ink)); }
.rest { stroke-dasharray: 3 10; stroke-linecap: round; }
.trail, .order path { marker-end: url(#tip); }
.stopped path { fill: none; stroke: var(--broken); stroke-dasharray: 14 9; }
.quorum { fill: color-mix(in srgb, var(--accent) 14%, transparent); stroke: var(--accent); stroke-width: 5; }
.quorum.q1 { stroke-dasharray: 14 9; }
.knows { fill: var(--quiet); }
.knows.good { fill: var(--holds); }
.wall path { stroke: var(--broken); stroke-width: 5; stroke-dasharray: 14 9; }
.wall text { fill: var(--broken); font-size: 28px; text-anchor: middle; }
.order { --tone: var(--quiet); }
.order.bad { --tone: var(--broken); }
.order.good { --tone: var(--holds); }
.order path { stroke: var(--tone); stroke-width: 5; }
.order.open path { marker-end: none; stroke-dasharray: 14 9; }
.order text { fill: var(--tone); font-size: 28px; text-anchor: middle; }
.scale { fill: var(--quiet); font-size: 24px; font-weight: 500; }
.end { text-anchor: end; }
.label { fill: var(--fault); font-size: 28px; text-anchor: middle; }
.compared path { marker-end: none; }
.wait { stroke: var(--tone, var(--first)); stroke-width: 14; }
`;

/** The style inside `<space-time-story>`: the stage, with its caption and its footer. */
export const STORY_STYLE = `${STAGE_STYLE}
:host { display: flex; flex-direction: column; flex: 1; min-width: 0; min-height: 0; }
#say { margin: 0; height: 2.3em; font-size: 44px; font-weight: 650; line-height: 1.15; letter-spacing: -0.015em; text-wrap: balance; }
#say.long { height: auto; min-height: 101px; font-size: 30px; letter-spacing: 0; }
svg { flex: 1; min-height: 0; width: 100%; }

footer { display: flex; align-items: center; justify-content: space-between; height: 34px; }
#stops { display: flex; gap: 10px; }
#whose { flex: 1; padding-left: 32px; color: var(--quiet); font-size: 24px; }
#stops i { width: 34px; height: 8px; border-radius: 4px; background: var(--line); }
#stops i.on { background: var(--accent); }
button { border: 0; background: none; color: var(--quiet); font: 500 24px var(--prose); text-decoration: underline; text-underline-offset: 4px; cursor: pointer; opacity: 0; }
:host(:hover) button, button:focus-visible, #run:not([hidden]) ~ footer button { opacity: 1; }
button:focus-visible { outline: 3px solid var(--accent); }
#run { flex: 1; min-height: 0; display: flex; }
#run space-time { flex: 1; min-width: 0; }
#run[hidden], .away { display: none; }
`;

/** For pictures that don't come from a run. */
export const STILL_STYLE = `
svg { overflow: visible; }
.row { font-size: 32px; }
.letter { stroke: var(--ink); marker-end: url(#tip); }
.letter.bad, .line.bad { stroke: var(--broken); }
.letter.good { stroke: var(--holds); }
.letter.lost, .line.cut { stroke: var(--broken); stroke-dasharray: 14 9; }
.line { fill: none; stroke: var(--ink); }
.line.thin { stroke: var(--quiet); stroke-width: 3; }
.words { text-anchor: middle; }
.words.start { text-anchor: start; }
.words.end { text-anchor: end; }
.words.large { font-size: 44px; font-weight: 700; }
.words.inside { fill: var(--ground); }
.words.on-warm { fill: var(--second-text); }
.sign { stroke-width: 10; stroke-linecap: round; stroke-linejoin: round; }
.words.quiet { fill: var(--quiet); font-weight: 500; }
.words.bad { fill: var(--broken); }
.words.good { fill: var(--holds); }
.span rect, .cool { fill: var(--first-soft); stroke: var(--first); }
.span text { fill: var(--first-text); text-anchor: middle; }
.span.bad rect { fill: var(--ground); stroke: var(--broken); stroke-dasharray: 14 9; }
.span.bad text { fill: var(--broken); }
.span.good rect, .warm { fill: var(--second-soft); stroke: var(--second); }
.span.good text { fill: var(--second-text); }
.panel { fill: var(--panel); stroke: var(--quiet); stroke-width: 3; }
.bar { fill: var(--first-text); }
.bar.bad { fill: var(--broken); stroke: none; }
.dots { fill: url(#dots); }
.dot { fill: var(--quiet); opacity: 0.6; }
`;
