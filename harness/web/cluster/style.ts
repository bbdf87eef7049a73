import { TONES } from '../shapes.ts';
import { PICTURE_STYLE, TOKEN_STYLE } from '../space-time/style.ts';

/** The style inside `<cluster-view>`. A process and its messages have its colour. Changes are yellow, damage is red. */
export const CLUSTER_STYLE = `${PICTURE_STYLE}${TONES}${TOKEN_STYLE}
:host { display: grid; grid-template-columns: minmax(0, 1fr); overflow: hidden; color: var(--ink); }
* { box-sizing: border-box; margin: 0; }
#room { position: relative; isolation: isolate; display: flex; flex-direction: column; padding: 2px; line-height: 1.25; outline: 0; overflow: clip; overflow-wrap: anywhere; }
.row { flex: 1 0 auto; display: grid; grid-template-columns: repeat(auto-fit, minmax(calc(var(--narrowest-card, 7em) + 0.4em), 1fr)); }
.seat { padding: 4px 0.3em; }
.upper .card { min-height: var(--upper); }
.lower .card { min-height: var(--lower); }
.row:empty { display: none; }
.seat, .inbox { display: flex; flex-direction: column; align-items: center; min-width: 0; }
.lower :is(.seat, .inbox) { flex-direction: column-reverse; }
.inbox { flex: 1; justify-content: center; gap: 0.5em; width: 100%; min-height: 2em; padding-top: 16px; }
.lower .inbox { padding: 0 0 16px; }
.broken.broken { color: var(--bad); }
.card { position: relative; width: min(100%, 15em); padding: 0.3em 0.5em 0.4em; border: 1px solid; border-radius: 10px; background: var(--paper); }
.card p { color: var(--ink); }
h3 { font-size: 1.15em; }
.card:has(.crash) h3 { min-height: 26px; padding-right: 44px; }
small, #legend { color: var(--faint); font-size: 0.9em; }
.has { display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.4em; }
.has > * { max-width: 100%; white-space: normal; }
.has span small { margin-right: 0.15em; }
.has small:empty { display: none; }
.sign { width: 1.3em; margin-right: 0.25em; stroke-width: 4; }
.card ins { padding: 0; }
.heard { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
.says { font-style: italic; }
.card .trouble, .broken .says { color: var(--bad); font-weight: 650; }
.trouble { overflow-wrap: normal; }
.down, .still { border-style: dashed; background: var(--panel); }
.witness { box-shadow: 0 0 0 2px; }
.changed { box-shadow: 0 0 0 3px #e8bd2c; }
.card.broken { background: var(--bad-paper); box-shadow: 0 0 0 3px var(--bad); }
.broken small { color: var(--ink); }
button { padding: 0; border: 0; background: none; color: inherit; font: inherit; text-align: left; cursor: pointer; }
button:hover { box-shadow: 0 0 0 2px var(--paper), 0 0 0 4px var(--own); }
:focus-visible:not(#room) { outline: 3px solid var(--accent); outline-offset: 2px; }
.icon { flex: none; width: 1.1em; vertical-align: -0.2em; fill: none; stroke: currentColor; stroke-width: 2.2; stroke-linejoin: round; }
.deed, .face b { display: flex; align-items: center; gap: 0.3em; padding: 0.2em 0.4em; background: var(--own); color: var(--paper); }
.lost { padding: 0 0.3em; border-radius: 4px; background: var(--paper); font-size: max(0.7em, 11.5px); text-align: center; }
.lost b { color: var(--bad); }
.broken { --own: var(--bad); }
.deed { width: 100%; margin-top: 0.3em; border-radius: 8px; }
.mail, .faults { display: flex; align-items: center; justify-content: center; gap: 4px; max-width: 100%; }
.mail { flex-wrap: wrap; }
.face { display: flex; flex-wrap: wrap; border: 1px solid; border-radius: 6px; background: var(--paper); }
button.face, .broken .face { border-width: 2px; box-shadow: 0 2px 6px #0004; }
.face b { flex: 1 0 auto; max-width: 100%; }
.mail:not(.broken) p.face { font-size: max(0.85em, 12px); }
.mail:not(.broken) p.face b { padding-block: 0; background: none; color: inherit; }
.face span { flex: 99 1 auto; align-self: center; padding: 0.2em 0.4em; color: var(--ink); }
.fault { min-height: 24px; padding: 0 6px; border: 1px solid var(--faint); border-radius: 12px; background: var(--paper); color: var(--faint); font-size: 12px; }
.fault:hover { --own: var(--bad); color: var(--bad); }
.card .fault { margin-top: 4px; }
.crash { position: absolute; top: 0; right: 4px; }
#ways { position: absolute; inset: 0; z-index: -1; width: 100%; height: 100%; fill: none; stroke-width: 2; }
#ways path { stroke: currentColor; }
#ways .behind { stroke-dasharray: 0 7; stroke-linecap: round; opacity: 0.7; }
#ways .partition { stroke: var(--bad); stroke-width: 3; stroke-dasharray: 10 6; }
#ways text { fill: var(--bad); font-size: max(0.75em, 12px); font-weight: 650; text-anchor: middle; }
.cut-off { background: #8882; }
.cut-off .lost { background: none; color: var(--ink); }
#legend { font-size: max(0.75em, 11.5px); text-align: center; }
/* Logs that are too wide show their ends first. */
#logs { flex: none; margin-top: 0.3em; padding-bottom: 0.15em; overflow: auto hidden; direction: rtl; }
tr > th:first-child { position: sticky; left: 0; z-index: 1; background: var(--paper); }
table { direction: ltr; margin: auto; border-spacing: 0; white-space: nowrap; }
th { padding: 0 0.5em; }
thead th { color: var(--faint); font-size: 0.8em; font-weight: normal; }
tbody tr > * { padding-block: 0.14em; border-top: 3px dashed transparent; }
tbody .beyond > * { border-color: var(--bad); }
td { width: 4.2em; padding-inline: 0; }
.cell { display: flex; height: 1.6em; box-shadow: inset 0 0 0 1px var(--rule); }
.cell :is(ins, del, .token) { flex: 1 0 auto; margin: 0; }
.cell .token { display: block; height: 100%; padding-inline: 0.25em; border-style: dashed; }
.cell :is(ins, .token.disc) { border-radius: 0; }
.sure .token { border-style: solid; }
#intervals { position: relative; margin: 0.4em 1.5em 0.2em 3.6em; padding: 1.4em 0 1.8em; white-space: nowrap; }
.lane { position: relative; height: calc(var(--bars) * 1.5em + 0.4em); padding: 0.2em 0; border-top: 1px solid var(--rule); }
.lane > b { position: absolute; left: -3.3em; }
.bar { position: relative; z-index: 1; display: flex; align-items: center; justify-content: center; height: 1.4em; margin-bottom: 0.1em; border: 1px dashed; border-inline: 3px solid; }
.bar:first-of-type { border-style: solid; background: color-mix(in srgb, currentColor 18%, transparent); }
.bar small { color: var(--ink); font-size: max(0.75em, 11.5px); }
.bar :is(.from, .to) { position: absolute; margin: 0 5px; background: var(--paper); }
.bar .name { overflow: hidden; text-overflow: ellipsis; }
.from { right: 100%; }
.to { left: 100%; }
.instant { position: absolute; inset-block: 1.4em 1.1em; border-left: 1px solid var(--faint); }
.instant > * { position: absolute; top: calc(100% - 0.6em); margin: 0; }
.lane + .instant > * { translate: -100%; }
.now { border-left: 2px dotted var(--ink); }
.instant.now > small { top: -1.4em; translate: -50%; }
@media (pointer: coarse) { button:not(.fault) { min-height: 40px; } }
`;
