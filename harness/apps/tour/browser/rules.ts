// The rules that "Break it" can remove from an exercise's solution, such as "remember your vote". Each has a game of
// its own, and counts as broken once the visitor has won that game. This file also draws the two lists that link to the
// games: one at the end of a lesson, and one beside a game's heading.
import type { SwitchOnPage } from '../../../teaching/attempt/load-tour.ts';
import { slugOf } from '../../../engine/text/slug.ts';
import { type Html, html } from '../../../web/html.ts';
import { ICONS, progressMark } from '../../../web/icons.ts';
import type { TourHost } from './host.ts';
import { brokenRules } from './wins.ts';

/**
 * A rule that can be switched off in the solution. It comes from the `switch` of one of the exercise's known mistakes.
 */
export interface BreakableRule extends SwitchOnPage {
  readonly title: string;
  /** Its name in an address and in the browser's storage. */
  readonly slug: string;
}

export function rulesOf({ tour }: Pick<TourHost, 'tour'>): readonly BreakableRule[] {
  return (tour.switches ?? []).map((rule, i) => {
    const { title = `Rule ${i + 1}` } = rule;
    return { ...rule, title, slug: slugOf(title) };
  });
}

/** The rules whose games haven't been won in this browser yet. */
export function unbrokenRules(host: TourHost): readonly BreakableRule[] {
  return rulesOf(host).filter((rule) => !hasBrokenRule(host, rule));
}

export function hasBrokenRule({ id }: TourHost, { slug }: BreakableRule): boolean {
  return brokenRules(id).includes(slug);
}

/** The end of a lesson, which leads on to the games. It's empty if the exercise has no rule to break. */
export function rulesInvitation(host: TourHost): Html {
  const items = rulesOf(host).map(
    (rule) =>
      html`<li>
        <a href="${host.gameAddress(rule.slug)}"
          >${progressMark(hasBrokenRule(host, rule) ? 'done' : 'open')}${rule.flaw}${ICONS.next}</a
        >
      </li>`,
  );
  if (items.length === 0) return html``;
  const build = host.buildAddress?.();
  return html`<section class="rules-invitation">
    <p class="label">Next: Break it</p>
    <h2>Is every rule really needed?</h2>
    <p class="quiet">
      Pick a flaw, and choose the order of events. ${host.tour.recording.challenge ?? ''}
      ${build ? html`Or <a href="${build}">go straight to the code</a>.` : ''}
    </p>
    <ul class="choices">
      ${items}
    </ul>
  </section>`;
}

/** The rules beside a game's heading. Each button has the address of its game as `data-address`. */
export function ruleSwitcher(host: TourHost, current: BreakableRule | undefined): Html {
  const buttons = rulesOf(host).map((rule) => {
    const isCurrent = rule.slug === current?.slug;
    return html`<button
      type="button"
      data-address="${host.gameAddress(rule.slug)}"
      title="${rule.flaw}"
      aria-current="${String(isCurrent)}"
    >
      ${progressMark(hasBrokenRule(host, rule) ? 'done' : isCurrent ? 'now' : 'open')}
      <span class="rule-title">${rule.title}</span><span class="said">${rule.flaw}</span>
    </button>`;
  });
  if (buttons.length === 0) return html``;
  return html`<nav class="rule-switcher" aria-label="Missing rule">
    <span class="label">Missing rule</span>${buttons}
  </nav>`;
}
