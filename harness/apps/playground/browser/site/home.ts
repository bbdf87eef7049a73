// The parts of the home page that depend on the course and on the visitor's progress. The rest is in `index.html`.
import { plural } from '../../../../engine/text/plural.ts';
import { element, fill } from '../../../../web/dom.ts';
import { type Html, html } from '../../../../web/html.ts';
import { ICONS, progressMark } from '../../../../web/icons.ts';
import { kataStore } from '../../../../web/storage.ts';
import { formatAddress } from '../../address.ts';
import type { OutlineEntry, SiteOutline } from './outline.ts';
import { showOwnWork } from './own-work.ts';
import { isDone, scoreOf } from './points.ts';
import { countBrokenRules, hasAttempt, hasBegun, hasReached } from './progress.ts';

/** In a room, the page leads to `roomExercise`, the id of the exercise that the class is at. */
export function showHome(
  { entries, groups, repository }: SiteOutline,
  roomExercise?: string,
): void {
  const exercises = entries.filter(({ outage }) => !outage);
  const open = exercises.filter(({ id }) => !isDone(id));
  const ofRoom = exercises.find(({ id }) => id === roomExercise);
  const current = ofRoom ?? open.find(hasBegun) ?? open[0];
  fill('first-steps', firstSteps(exercises, current));
  showOwnWork(entries.some(hasBegun));
  element('course').hidden = exercises.length === 0;
  const saved = kataStore.canSave() ? ', saved in this browser' : NOT_SAVED;
  fill(
    'course-tally',
    html`<b>${exercises.length - open.length} of ${exercises.length} done</b>${saved}`,
  );
  const parts = groups.map(
    ({ name, blurb }, i) =>
      html`<section class="course-part">
        <header>
          ${groups.length > 1 ? html`<p class="label">Part ${i + 1}</p>` : ''}
          <h3>${name}</h3>
          <p class="quiet">${blurb}</p>
        </header>
        <ol class="course-path">
          ${exercises.filter(({ group }) => group === name).map((each) => pathItem(each, each === current))}
        </ol>
      </section>`,
  );
  fill('course-parts', parts);
  showOutages(entries.flatMap(outageCard));
  const clone = 'clone the repository';
  fill('clone', repository ? html`<a href="${repository}" target="_blank">${clone}</a>` : clone);
}

function firstSteps(exercises: readonly OutlineEntry[], current: OutlineEntry | undefined): Html {
  if (exercises.length === 0)
    return html`<a class="button primary" href="#outages">Cause an outage ${ICONS.next}</a>
      ${document.body.hasAttribute('data-site') ? html`<a class="button" href="playground.html">See the course</a>` : ''}`;
  const verb = exercises.some((each) => hasBegun(each) || isDone(each.id)) ? 'Continue' : 'Start';
  const start = current
    ? html`<a class="button primary" href="#${current.name}"
        >${verb} with ${current.title} ${ICONS.next}</a
      >`
    : '';
  const all = exercises.length > 1 ? `all ${exercises.length} exercises` : 'the course';
  return html`${start} <a class="button" href="#course">See ${all}</a>`;
}

function pathItem(entry: OutlineEntry, isCurrent: boolean): Html {
  const { id, name, title, summary, minutes } = entry;
  return html`<li ${isCurrent ? html`aria-current="step"` : ''}>
    ${progressMark(isDone(id) ? 'done' : isCurrent ? 'now' : 'open')}
    <a class="path-title" href="#${name}">${title} <span>${id.slice(0, 2)}</span></a>
    <small class="path-progress"
      >${attemptProgress(entry)} ${rulesProgress(entry)} ${linkToLab(entry)}</small
    >
    <small>${minutes} min</small>
    <p>${summary}</p>
  </li>`;
}

function attemptProgress({ id }: OutlineEntry): Html | '' {
  if (isDone(id) || !hasAttempt(id)) return '';
  const score = scoreOf(id);
  return html`<b>${score ? `${score.points} of 100 points` : 'not tested yet'}</b>`;
}

function rulesProgress(entry: OutlineEntry): Html | '' {
  if (entry.ruleCount === 0) return '';
  const [broken, rules] = [countBrokenRules(entry), plural(entry.ruleCount, 'rule')];
  const words = broken > 0 ? `${broken} of ${rules} broken` : `${rules} to break`;
  return html`<a href="${formatAddress(entry.name, 'break')}">${words}</a>`;
}

function linkToLab({ name, title, stages }: OutlineEntry): Html | '' {
  if (!stages.includes('lab')) return '';
  return html`<a href="${formatAddress(name, 'lab')}" aria-label="Lab: ${title}">Lab</a>`;
}

function showOutages(cards: readonly Html[]): void {
  element('outages').hidden = cards.length === 0;
  element('outage-fold').hidden = cards.length <= UNFOLDED_OUTAGES;
  fill('first-outages', cards.slice(0, UNFOLDED_OUTAGES));
  fill('other-outages', cards.slice(UNFOLDED_OUTAGES));
  fill('outage-count', html`All ${cards.length} outages and bug reports ${ICONS.next}`);
}

/** An outage's pattern would give the answer away, so only the card of a fixed one shows it. */
function outageCard({ id, name, title, summary, outage }: OutlineEntry): Html | [] {
  if (outage === undefined) return [];
  const progress = isDone(id)
    ? `Fixed: ${outage.pattern}`
    : hasReached(id, 'caused') && 'Caused, not fixed yet';
  const mark = progress ? html`<b>${ICONS.tick} ${progress}</b>` : '';
  return html`<li>
    <a href="#${name}">
      <p class="label">${outage.where}</p>
      <h3>${title}</h3>
      <p class="quiet">${summary}</p>
      <p class="label">${[outage.kind, outage.difficulty].filter(Boolean).join(' · ')} ${mark}</p>
    </a>
  </li>`;
}

/** Two rows of cards on a laptop. */
const UNFOLDED_OUTAGES = 6;
const NOT_SAVED = ". Your progress isn't saved, because this browser's storage is off or full.";
