import { type Html, html } from '../../../web/html.ts';
import { SITE_NAME } from '../../../web/icons.ts';
import { formatAddress } from '../../playground/address.ts';
import { type ExerciseStage, STAGES } from '../../playground/browser/site/outline.ts';
import { exercise, unknownName } from './case.ts';

/**
 * The bar at the top of the page. Next to the playground, the game is a round of "Break it", so the bar links to the
 * exercise's stages. The page of `npm run catch` stands alone, and has no links.
 */
export function siteBar(): Html {
  const where = html`<span class="where">${exercise.number.slice(0, 2)} ${exercise.title}</span>`;
  const isInSite = document.body.hasAttribute('data-site');
  const home = isInSite
    ? html`<a class="site-name" href="playground.html">${SITE_NAME}</a>`
    : html`<span class="site-name">${SITE_NAME}</span>`;
  if (unknownName !== undefined) return html`${home}<span class="where"></span>`;
  if (!isInSite) return html`${home}${where}`;
  // Only some exercises have a lab, and this page doesn't know which.
  const links = (Object.keys(STAGES) as ExerciseStage[])
    .filter((stage) => stage !== 'lab')
    .map(
      (stage) =>
        html`<a
          href="playground.html${formatAddress(exercise.number, stage)}"
          ${stage === 'break' ? html`aria-current="step"` : ''}
          >${STAGES[stage]}</a
        >`,
    );
  return html`${home}${where}
    <nav aria-label="Stages">${links}</nav>`;
}
