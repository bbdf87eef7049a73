import { MAX_TOKENS, type Token } from '../../engine/story/formatter.ts';
import type { TraceData } from '../../engine/story/trace-data.ts';
import { Html, html } from '../html.ts';
import { type StateTable, placesOf } from '../space-time/state-table.ts';
import { colourOf } from '../space-time/draw.ts';
import type { Moment, ProcessNow } from '../space-time/moments.ts';
import { isCutOff } from './partition.ts';

/** Draws replicated logs as the Raft paper does: a row of cells for each server, and a column for each index. */
export class Logs {
  /** The processes that have an entry at some time of the run, and the servers whose log stays empty. */
  readonly owners: readonly string[];
  readonly #trace: TraceData;
  readonly #board: StateTable;
  /** The last indexes that the run gets to. */
  readonly #places: readonly Token['place'][];

  constructor(trace: TraceData, board: StateTable) {
    const changes = trace.entries.filter(({ stands }) => stands?.has?.some(isEntry));
    this.owners = trace.processes.filter((id) => {
      if (changes.length === 0) return false;
      const views = trace.entries.flatMap((it) => (it.process === id && it.stands) || []);
      const tokens = views.flatMap(({ has = [] }) => has);
      return tokens.length > 0 ? tokens.some(isEntry) : views.some((view) => 'leads' in view);
    });
    this.#trace = trace;
    this.#board = board;
    this.#places = placesOf(changes.map(({ stands }) => stands));
  }

  /** The logs at one moment. A cell is marked if it differs from that of `oldOf`. */
  at(moment: Moment, oldOf: (id: string) => ProcessNow): Html {
    if (this.owners.length === 0) return html``;
    const views = this.owners.map((id) => moment.processes.get(id)?.stands);
    const olds = this.owners.map((id) => oldOf(id).stands);
    // Short logs have all their columns from the start. Of long ones, each log's end is in sight.
    const ends = views.flatMap((view) => view?.has?.at(-1)?.place ?? []);
    const places =
      this.#places.length < MAX_TOKENS
        ? this.#places
        : [...new Set([...ends, ...placesOf([...views, ...olds])])].toSorted(
            (a, b) => Number(a) - Number(b),
          );
    const rows = this.owners.map((id, i) => {
      const view = views[i] ?? { is: '' };
      const { has = [] } = view;
      const cells = places.map((place) => {
        const isSure = has.some((it) => it.place === place && it.isSure);
        const isOmitted = has.length === MAX_TOKENS && Number(place) < Number(has[0]?.place);
        const cell = isOmitted
          ? '…'
          : new Html(this.#board.cell(place, view, olds[i] ?? { is: '' }));
        return html`<td><div class="cell ${isSure ? 'sure' : ''}">${cell}</div></td>`;
      });
      const isBeyond = moment.processes.get(id)?.cutFrom.has(this.owners[i - 1] ?? '');
      return html`<tr class="${isBeyond ? 'beyond' : ''} ${isCutOff(moment, id) ? 'cut-off' : ''}">
        <th scope="row" class="${colourOf(this.#trace, id)}">${id}</th>
        ${cells}
      </tr>`;
    });
    const heads = ['index', ...places].map((place = '') => html`<th scope="col">${place}</th>`);
    return html`<div id="logs" role="group" aria-label="Logs" tabindex="0">
      <table>
        <thead>
          <tr>
            ${heads}
          </tr>
        </thead>
        <tbody>
          ${rows}
        </tbody>
      </table>
    </div>`;
  }
}

function isEntry({ place, isSure }: Token): boolean {
  return typeof place === 'number' && isSure !== undefined;
}
