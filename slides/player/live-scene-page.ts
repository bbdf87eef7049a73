// HTML and CSS for the fault controls of a slide's simulation, with which a presenter crashes processes, cuts links and
// changes the network. live-scene.ts adds these pieces to the shadow tree of the space-time diagram
// (harness/web/space-time/space-time.ts), and finds the elements in them by their ids.

/** Styles the three pieces below in a size for a projector, and hides the diagram's own playback buttons. */
export const STYLE = `
<style>
:host { gap: 8px; font: 24px/1.15 var(--prose, system-ui); }
/* The keys do the same, and the room needs the space. */
#controls { display: none; }
#picture { border: 1px solid var(--line); border-radius: 8px; }
#standing { position: relative; flex: none; overflow: hidden; border-left: 1px solid transparent; }
#standing dl { position: absolute; top: 0; line-height: 28px; overflow: hidden; }
#standing div { display: flex; gap: 8px; white-space: nowrap; }
#standing dt { color: var(--quiet); overflow: hidden; text-overflow: ellipsis; }
#standing dd { flex: none; font-weight: 600; }
#standing b { color: var(--broken); display: block; }
/* For people who don't see the picture. */
#told { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
#trouble { padding: 12px 16px; border-left: 6px solid var(--broken); background: var(--panel); }
.row { display: flex; align-items: center; gap: 8px; height: 48px; }
label { flex: none; display: inline-flex; align-items: center; gap: 8px; }
input[type='range'] { width: 90px; height: 24px; }
output { min-width: 3.4em; font-variant-numeric: tabular-nums; }
button, select { flex: none; min-height: 40px; }
#faults { flex: 1; display: flex; gap: 8px; overflow-x: auto; padding: 4px; scrollbar-width: none; }
#faults button { border-color: var(--broken); }
</style>
`;

/** Goes above the diagram: the sentence that says why the code didn't load, or why its run ended early. */
export const BEFORE = `
<p id="trouble" role="status" hidden></p>
`;

/**
 * Goes right below the diagram. `#standing` shows each process's fields below its lifeline, and `#told` describes the
 * event at the cursor to screen readers.
 */
export const UNDER = `
<div id="standing" aria-label="What the processes keep at the cursor" role="group"></div>
<p id="told" aria-live="polite"></p>
`;

/**
 * Goes at the bottom: the fault controls. The buttons of the first row act on the process chosen in `#who`, and "cut"
 * separates it from `#whom`. The second row has the network's sliders, and a button that removes each current fault.
 */
export const AFTER = `
<div id="meddle" role="group" aria-label="Network and faults">
<div class="row">
<select id="who" aria-label="Process"></select>
<button type="button" id="crash" data-act="crash">crash</button>
<button type="button" id="pause" data-act="pause">pause</button>
<button type="button" id="restart" data-act="restart">restart</button>
<button type="button" id="cut" data-act="cut">cut</button>
<select id="whom" aria-label="Cut off from"></select>
<button type="button" id="heal" data-act="heal">heal</button>
<button type="button" data-act="reset" aria-label="As it was at first">reset</button>
</div>
<div class="row">
<label>latency <input id="latency" type="range" min="1" max="200"><output id="latency-is" for="latency"></output></label>
<label>loss <input id="loss" type="range" min="0" max="60" value="0"><output id="loss-is" for="loss"></output></label>
<div id="faults" role="group" aria-label="What goes wrong; press one to take it away"></div>
</div>
</div>
`;
