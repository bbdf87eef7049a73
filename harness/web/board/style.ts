import { FIGURE_STYLE } from './figure-style.ts';

/** The style inside `<game-board>`. The element chooses the layout's classes, and sets the sizes that it has measured. */
export const BOARD_STYLE = `${FIGURE_STYLE}
:host { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); height: 100%; min-width: 0; min-height: 0; color: var(--ink); }
#board { position: relative; isolation: isolate; display: flex; flex-direction: column; overflow: hidden auto; outline: 0; font: 14px / 1.35 var(--prose); font-feature-settings: 'cv05'; }
#board.narrow { font-size: 13px; line-height: 1.25; }
#board.tight { font-size: 11.5px; line-height: 1.15; }
#seats, .seat, .process { display: grid; min-width: 0; }
#legend { flex: none; min-height: 20px; padding-top: 3px; }
#seats { flex: 1; min-height: 0; }
.rows.tight #seats { overflow: hidden auto; }
.ring { --name: clamp(11.5px, var(--ring) * 1.1 / var(--letters), 9px + var(--ring) * 0.135); }
button { padding: 0; border: 0; background: none; color: inherit; font: inherit; text-align: left; cursor: pointer; touch-action: manipulation; }
:focus-visible { outline: 2px solid var(--ink); outline-offset: -1px; }

/* Timers, crashes and requests */
[data-ring-move]:not([data-ring-move='']) .ring { cursor: pointer; }
.tools, .timers, .requests { display: flex; flex-wrap: wrap; gap: 2px 4px; }
:is(.timers, .power, .requests, .more):empty { display: none; }
.tool, .request { display: flex; align-items: center; gap: 3px; border-radius: 8px; line-height: 1.15; }
.tool > span::first-letter { text-transform: uppercase; }
.tool { min-height: 28px; padding: 2px 6px 2px 4px; color: var(--quiet); font-size: 13px; }
.timers .tool, .restart { background: var(--card); box-shadow: inset 0 0 0 1px var(--line); color: var(--ink); }
.requests { gap: 4px; }
.request { flex: 1 1 auto; gap: 6px; min-height: 38px; padding: 3px 10px; border: 1.5px solid var(--ink); background: var(--card); font-weight: 560; }
.request:focus-visible { outline-offset: 0; }
.columns.dense .tools:has(.power button) .ending, .timers:has(.tool + .tool) .ending { display: none; }

/* Inboxes. Their content has no say in the layout, so a full one scrolls and moves nothing else. */
.tray { position: relative; display: flex; flex-direction: column; min-width: 0; contain: size; }
.caption { padding: 0 4px 5px; color: var(--quiet); font-size: 13px; }
.inbox { position: relative; display: flex; flex: 1; flex-direction: column; gap: 6px; min-height: 0; padding: 2px; overflow: hidden auto; scrollbar-width: thin; }
.inbox > * { flex: none; }
.inbox ul { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: inherit; }
.wide .inbox ul { flex-grow: 1; padding: 4px; border-radius: 14px; background: color-mix(in srgb, var(--line) 30%, transparent); }
.rows ul:not(:has(li)):has(+ .requests > *) { display: none; }
.more { position: absolute; bottom: 0; left: 50%; padding: 0 8px; line-height: 14px; border-radius: 1em; background: var(--ink); color: var(--ground); font-weight: 560; translate: -50%; cursor: pointer; }
.tray:has(.selected) .more { display: none; }
.tray:not(:has(.more:empty, .selected)) .inbox { mask: linear-gradient(to top, transparent 13px, black 20px); }
.message { position: relative; display: grid; grid-template-columns: minmax(0, 1fr) auto; border: 1px solid var(--line); border-radius: 10px; background: var(--card); }
.held { border: 1px dashed var(--edge); background: none; color: var(--quiet); }
.face { display: flex; align-items: center; gap: 7px; min-height: 44px; padding: 4px 0 4px 7px; border-radius: 9px; font-weight: 520; line-height: 1.25; overflow-wrap: anywhere; }
.face:last-child { padding-right: 7px; }
.sender { flex: none; min-width: 26px; padding: 0 4px; border: 1px solid var(--edge); border-radius: 13px; font-size: 12px; font-weight: 600; line-height: 24px; text-align: center; }
.words { text-wrap: pretty; }
.copies { font-weight: 620; white-space: nowrap; }
.select { display: grid; place-items: center; width: 26px; border-radius: 9px; color: var(--quiet); }
.fates { display: none; grid-column: 1 / -1; border-top: 1px solid var(--line); }
.fates button { flex: auto; height: 36px; border-radius: 0 0 9px 9px; font-weight: 520; text-align: center; white-space: nowrap; }
.fates button + button { border-left: 1px solid var(--line); border-bottom-left-radius: 0; }
kbd { padding: 0 4px; border: 1px solid var(--line); border-radius: 4px; color: var(--quiet); font: 500 11px var(--prose); }
.message.selected { border-color: var(--ink); box-shadow: 0 0 0 1px var(--ink); }
.selected .fates { display: flex; }
#board:not(.over) .shaft { stroke-dasharray: 4 5; }

/* Each process is a column, with its inbox below it. */
.columns { --ring: clamp(52px, min(var(--column) * 0.5, var(--height) * 0.21), 124px); padding: 32px 12px 4px; }
.columns #seats { grid-template: auto minmax(110px, 1fr) / repeat(var(--count), minmax(0, 1fr)); }
.columns .seat { grid-row: span 2; grid-template: subgrid / minmax(0, 1fr); padding-inline: 1px; }
.columns .process { position: relative; grid-template: auto auto 1fr / minmax(0, 1fr); justify-items: center; text-align: center; }
.columns .state { grid-row: 3; min-height: 84px; padding-block: 6px; }
.wide .state p + p { margin-top: 3px; }
.wide:not(.rows, .tight) .role { font-size: 15px; }
.columns .tools { justify-content: center; align-items: start; min-height: 28px; margin-top: 6px; }
.columns .request { width: 100%; }
.columns .timers { justify-content: center; }
.columns.dense .message { font-size: 13px; }
.columns.dense .face { gap: 5px; padding-left: 5px; }
.columns.dense kbd { padding-inline: 2px; }
.columns.roomy .seat { padding-inline: 8px; }
.columns.roomy .tray { justify-self: center; width: min(100%, 360px); }
.columns.roomy .face { gap: 10px; padding-left: 9px; font-size: 15px; }
.columns.roomy .select { width: 34px; }
.columns:has(.fields) .state.state { min-height: calc(var(--height) * 0.21); }
.columns.roomy .state { padding-top: 12px; min-height: 90px; }
.columns.roomy .tools { position: absolute; top: 0; display: grid; grid-template-columns: 1fr 1fr; gap: calc(var(--ring) + 4px); place-content: end stretch; align-items: end; width: calc(100% + 16px); height: var(--ring); pointer-events: none; }
.columns.roomy .tool { min-height: 34px; pointer-events: auto; }
.columns.roomy .timers { justify-content: end; }
.columns.roomy .timers .tool { gap: 5px; max-width: min-content; }
.columns.roomy .timers .tool:not(:hover) { background: none; box-shadow: none; color: var(--quiet); }
.ending { white-space: nowrap; }
.columns.roomy .power { grid-column: 2; }
:is(.columns, .over) .beyond { margin-left: -2px; border-left: 2px dashed var(--broken); }

/* Each process is a row, with its inbox beside it. */
.rows { --justify: start; padding: 0 8px 0 13px; }
.rows #seats { grid-template: var(--rows) / minmax(0, 1fr); }
.rows .seat { grid-template-columns: minmax(0, 1fr) 50%; column-gap: 2px; padding-block: 3px; }
.rows .seat + .seat { border-top: 1px solid var(--line); }
.rows .seat.beyond { border-top: 2px dashed var(--broken); }
.rows .process { grid-template: 'ring state' 1fr 'ring tools' auto 'log log' auto / auto minmax(0, 1fr); align-items: start; column-gap: 6px; }
.rows .ring { grid-area: ring; max-width: none; margin-top: 2px; }
.rows .state { grid-area: state; padding-top: 2px; }
.rows .fields { flex-flow: wrap; column-gap: 0.8em; }
.narrow .fields { font-size: min(1em, 12px); }
.rows .tools { grid-area: tools; }
.rows .log { grid-area: log; }
.rows .tray:has(li, button) .caption, .narrow .caption, .narrow .owner, .narrow kbd { display: none; }
.narrow #legend { min-height: 0; padding: 0 0 2px; }
.rows.wide { --ring: clamp(44px, var(--height) / var(--count) * 0.8, 88px); padding: 6px 18px 8px 22px; }
.rows.wide .seat { grid-template-columns: minmax(0, 1fr) 44%; gap: 12px; padding-block: 3px; }
.rows.wide .process { grid-template: 'ring state log' 1fr 'ring tools tools' minmax(28px, auto) / minmax(var(--ring), auto) 160px minmax(0, 1fr); column-gap: 14px; padding-block: 3px; }
.rows.wide .process:not(:has(.log)) :is(.state, .tools) { grid-column: 2 / -1; }
.rows.wide :is(.ring, .state, .log) { align-self: center; }
.rows.wide .client .ring { --ring: 54px; justify-self: center; }
.rows.wide .face { min-height: 32px; padding-block: 2px; }
.rows.wide .caption { position: absolute; z-index: 1; top: 14px; left: 12px; }
.rows.wide .cell { min-height: 32px; line-height: 30px; }
.rows .power { order: -1; }
.rows .inbox { gap: 3px; }
.narrow .tool { gap: 2px; min-height: 24px; padding: 0 4px 0 3px; font-size: 12px; }
.narrow .request { gap: 4px; min-height: 32px; padding: 2px 6px; }
.narrow .face { gap: 5px; min-height: 38px; padding: 2px 0 2px 4px; line-height: 1.15; }
.narrow .sender { min-width: 22px; padding: 0 3px; font-size: 11px; line-height: 20px; }
.narrow .fates button { height: 32px; }
.rows.narrow.dense { --ring: clamp(32px, var(--height) / var(--count) - 33px, 46px); }
.rows.narrow.dense:has(.log) { --ring: clamp(32px, var(--height) / var(--count) - 42px, 46px); }
#board.rows.narrow.dense.tight { --ring: 32px; }
.rows.narrow.dense .seat { padding-block: 2px 1px; }
.rows.narrow.dense .process { grid-template: 'ring state' auto 'power state' 1fr 'power timers' auto 'log log' auto / minmax(47px, auto) minmax(0, 1fr); }
.rows.narrow.dense .process:has(.power:empty) .ring { grid-row: 1 / 4; }
.rows.narrow.dense .fates button { height: 28px; }
.rows.narrow.dense .ring { --name: clamp(11px, 46px / var(--letters), 14px); justify-self: center; }
.rows.narrow.dense :is(.state, .inbox, .log) { font-size: min(1em, 12px); }
.rows.narrow.dense .face { min-height: 32px; }
.rows.narrow.dense .tools { display: contents; }
.rows.narrow.dense .timers { grid-area: timers; margin-bottom: 2px; }
.rows.narrow.dense .power { grid-area: power; justify-self: center; }
.rows.narrow.dense .crash { gap: 0; padding: 0; font-size: 11px; }
.rows.narrow.dense :is(.restart, .log + .tools .timers:has(.tool + .tool)) .icon { display: none; }
.rows.narrow .log { margin-block: 1px 3px; }
.rows.narrow .index { height: 0; overflow: hidden; }
.rows.roomy { --ring: clamp(40px, var(--height) / var(--count) * 0.44, 64px); }
.rows.roomy:has(.fields) { --ring: 38px; }
.rows.roomy.long-names { --ring: 38px; }
.rows.roomy .seat { grid-template-columns: minmax(0, 1fr) 54%; padding-top: 5px; }
.rows.roomy .process { grid-template: 'ring tools' auto 'state state' 1fr 'log log' auto / auto minmax(0, 1fr); }
.rows.roomy .tools { flex-direction: column; align-items: start; }
.rows.roomy .timers .tool { min-height: 32px; max-width: min-content; }
.rows.roomy .state { padding: 4px 2px 0; }

/* The game is over. */
.over { --ring: clamp(48px, min(var(--column) * 0.6, var(--height) * 0.35), 132px); justify-content: safe center; padding: 12px 8px; text-align: center; }
.over.wide:is(.tight, :has(#logs)) { --ring: 68px; }
.over.narrow { --ring: clamp(44px, var(--column) * 0.7, 60px); padding: 8px 2px; }
.over.narrow.long-names { --ring: 42px; }
.over #seats { flex: none; grid-template-columns: repeat(var(--count), minmax(0, 1fr)); margin-top: 36px; }
.over.narrow #seats { margin-top: 24px; }
.over:has(#fatal.above) #seats { margin-top: 58px; }
.over .process { grid-template-columns: minmax(0, 1fr); place-items: start center; align-content: start; gap: 0.6em; padding-inline: 3px; }
.over.wide .process { padding-inline: 12px; }
.over.narrow .state { font-size: clamp(11px, var(--column) * 0.12, 13px); }
.over.narrow .also { display: none; }
#violation { align-self: center; max-width: 100%; padding-inline: 12px; color: var(--broken); font-size: 16px; font-weight: 620; text-wrap: balance; overflow-wrap: anywhere; }
.narrow #violation { padding-inline: 8px; font-size: 14px; }
.named .track { stroke: var(--broken); stroke-width: 2; }
.bracket { stroke: var(--broken); stroke-width: 2; }
#fatal { position: absolute; max-width: 100%; font-size: 0.93em; font-weight: 560; white-space: nowrap; }

@media (hover: hover) {
  .message:not(.selected):has(button:hover) { border-color: var(--edge); }
  :is(.request, .select, .fates button):hover { background: var(--panel); }
  :is(.timers .tool, .restart):hover { box-shadow: inset 0 0 0 1px var(--ink); }
  .crash:hover { background: var(--broken-soft); color: var(--broken); }
  .seat:not([data-ring-move='']):has(.ring:hover, .timers:hover) .left { stroke-width: calc(var(--stroke) * 1.5); }
}
@media (prefers-reduced-motion: no-preference) {
  .new { animation: arrive 0.25s ease-out; }
  @keyframes arrive { from { border-color: var(--ink); scale: 0.9; } }
}
`;
