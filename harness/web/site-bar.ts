import { type Html, html } from './html.ts';
import { SITE_NAME } from './icons.ts';

/** The bar at the top of a page that stands alone, such as a trace, and so has no links to other pages. */
export const SITE_BAR: Html = html`<div class="site-bar">
  <span class="site-name">${SITE_NAME}</span>
</div>`;
