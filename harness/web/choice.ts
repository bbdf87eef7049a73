import { type Html, html } from './html.ts';
import { ICONS } from './icons.ts';

/** An item of a `.choices` list, which offers places to go next. Without an address, it only says what to do. */
export function choice(address: string | undefined, title: string, detail: string): Html {
  const words = html`<span><b>${title}</b> <span class="label">${detail}</span></span>`;
  if (address === undefined) return html`<li><p>${words}</p></li>`;
  const target = address.startsWith('http') ? html`target="_blank"` : '';
  return html`<li><a href="${address}" ${target}>${words}${ICONS.next}</a></li>`;
}
