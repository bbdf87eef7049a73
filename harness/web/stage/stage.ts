import type { Retelling } from './storyboard.ts';
import { lifelines, turnLines } from './lines.ts';
import { cutLinks, flying, trail } from './messages.ts';
import { order, person } from './people.ts';
import { quorum, server } from './servers.ts';
import { ABOVE, type StageView, viewOf, xOf } from './view.ts';

/** The stage on the way to a stop, or at it if no time is given: the inside of an SVG element. */
export function draw(telling: Retelling, which: number, ms = Infinity): string {
  const view = viewOf(telling, which, ms);
  return view.stop.turns === true ? turnLines(telling, view) : scenery(view);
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

export const TIP = `<defs><marker id="tip" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="4" markerHeight="4" orient="auto"><path d="M0 0L10 5L0 10Z"/></marker></defs>`;
