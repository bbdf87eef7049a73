// Draws a scene of the slides as SVG. The stage has two rows: the processes that the current stop is about are above
// (people.ts), the servers are below (servers.ts), and messages fly between them (messages.ts). storyboard.ts explains
// what a stop is.
import type { Retelling } from './storyboard.ts';
import { lifelines, turnLines } from './lines.ts';
import { cutLinks, flying, trail } from './messages.ts';
import { order, person } from './people.ts';
import { quorum, server } from './servers.ts';
import { ABOVE, type StageView, viewOf, xOf } from './view.ts';

/** The inside of an SVG element for the stop with the index `which`, or for the virtual time `ms` on the way to it. */
export function draw(retelling: Retelling, which: number, ms = Infinity): string {
  const view = viewOf(retelling, which, ms);
  return view.stop.turns === true ? turnLines(retelling, view) : scenery(view);
}

/** Everybody on the stage at one moment, from a run or made up. */
export function scenery(view: StageView): string {
  const { cast, stop, isThere, flights } = view;
  if (cast.servers.length === 0) return TIP + lifelines(view);
  return [
    TIP,
    ...(isThere ? (stop.quorums ?? []).map((id, i) => quorum(view, id, i)) : []),
    ...flights.map((flight) => trail(view, flight)),
    stop.quorums ? '' : cutLinks(view),
    ...cast.servers.map((id) => server(view, id)),
    ...stop.on.map((id) => person(view, id)),
    order(
      view,
      stop.on.map((id) => [xOf(view, id), ABOVE.hand]),
    ),
    flying(view),
  ].join('');
}

/** Defines the arrowhead that the style sheet refers to as `#tip`. */
export const TIP = `<defs><marker id="tip" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="4" markerHeight="4" orient="auto"><path d="M0 0L10 5L0 10Z"/></marker></defs>`;
