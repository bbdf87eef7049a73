import { TONES } from '../shapes.ts';
import { PICTURE_STYLE, TOKEN_STYLE } from '../space-time/style.ts';

/** The style inside `<cluster-view>`. A process and its messages have its colour. Changes are yellow, damage is red. */
export const CLUSTER_STYLE = `${PICTURE_STYLE}${TONES}${TOKEN_STYLE}
:host { display: grid; grid-template-columns: minmax(0, 1fr); overflow: hidden; color: var(--ink); }
* { box-sizing: border-box; margin: 0; }
#room { position: relative; isolation: isolate; display: flex; flex-direction: column; gap: 0.4em; padding: 6px; line-height: 1.25; outline: 0; overflow: clip; overflow-wrap: anywhere; }
.row { flex: 1 0 auto; display: grid; grid-template-columns: repeat(auto-fit, minmax(var(--narrowest-card, 7em), 1fr)); gap: 0.6em; }
.row:empty { display: none; }
.seat, .inbox { display: flex; flex-direction: column; align-items: center; min-width: 0; }
.lower :is(.seat, .inbox) { flex-direction: column-reverse; }
.inbox { flex: 1; justify-content: center; gap: 0.5em; width: 100%; min-height: 2em; padding-top: 16px; }
.lower .inbox { padding: 0 0 16px; }
.broken.broken { color: var(--bad); }
.card { position: relative; width: min(100%, 15em); padding: 0.3em 0.5em 0.4em; border: 2px solid; border-radius: 12px; background: var(--paper); }
.card p { color: var(--ink); }
h3 { font-size: 1.15em; }
.card:has(.crash) h3 { min-height: 26px; padding-right: 44px; }
small, #legend { color: var(--faint); font-size: 0.9em; }
.has { display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.4em; }
.has > * { max-width: 100%; white-space: normal; }
.has small:empty { display: none; }
.sign { width: 1.3em; margin-right: 0.25em; stroke-width: 4; }
.says { font-style: italic; }
.card .trouble, .broken .says { color: var(--bad); font-weight: 650; }
.down, .still { border-style: dashed; background: var(--panel); }
.witness { box-shadow: 0 0 0 2px; }
.changed { box-shadow: 0 0 0 4px #e8bd2c; }
.card.broken { background: var(--bad-paper); box-shadow: 0 0 0 3px var(--bad); }
.broken small { color: var(--ink); }
button { padding: 0; border: 0; background: none; color: inherit; font: inherit; text-align: left; cursor: pointer; }
button:hover { box-shadow: 0 0 0 2px var(--paper), 0 0 0 4px var(--own); }
:focus-visible:not(#room) { outline: 3px solid var(--accent); outline-offset: 2px; }
.icon { flex: none; width: 1.1em; vertical-align: -0.2em; fill: none; stroke: currentColor; stroke-width: 2.2; stroke-linejoin: round; }
.deed, .face b { display: flex; align-items: center; gap: 0.3em; padding: 0.2em 0.4em; background: var(--own); color: var(--paper); }
.lost span { text-decoration: line-through; text-decoration-color: var(--bad); }
#ways .lost :not(.behind) { display: none; }
.broken, .lost { --own: var(--bad); }
.deed { width: 100%; margin-top: 0.3em; border-radius: 8px; }
.mail, .faults { display: flex; align-items: center; justify-content: center; gap: 4px; max-width: 100%; }
.mail { flex-wrap: wrap; }
.face { display: flex; flex-wrap: wrap; border: 2px dashed; border-radius: 6px; background: var(--paper); }
button.face, .broken .face { border-style: solid; box-shadow: 0 2px 6px #0004; }
.face b { flex: 1 0 auto; max-width: 100%; }
.face span { flex: 99 1 auto; align-self: center; padding: 0.2em 0.4em; color: var(--ink); }
.fault { min-height: 24px; padding: 0 6px; border: 1px solid var(--faint); border-radius: 12px; background: var(--paper); color: var(--faint); font-size: 12px; }
.fault:hover { --own: var(--bad); color: var(--bad); }
.card .fault { margin-top: 4px; }
.crash { position: absolute; top: 0; right: 4px; }
#ways { position: absolute; inset: 0; z-index: -1; width: 100%; height: 100%; fill: none; stroke-width: 2.5; }
#ways path { stroke: currentColor; }
#ways .behind { stroke-dasharray: 0 7; stroke-linecap: round; opacity: 0.7; }
@media (pointer: coarse) { button:not(.fault) { min-height: 40px; } }
`;
