// Explains vacuous checks to an exercise's author. probes.ts marks the places ("sites") in the checks that some run has
// to use, and site-usage.ts records what the runs of the solution and of the known mistakes did there. For each site
// that stayed unused, this file writes a sentence with the likely cause and what to do about it.
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import type { CheckSite } from './probes.ts';
import type { Visits } from './site-usage.ts';
import { type PlacedSlip, placesWith, placeText } from './slip-places.ts';

/** A slip for each site that no run has used, among those that `counts` picks. */
export function unusedSites(
  exercise: Exercise,
  all: readonly Visits[],
  counts: (visits: Visits) => boolean,
): readonly PlacedSlip[] {
  return all.flatMap((visits) => {
    const sentence = counts(visits) && slipAt(exercise, visits, all);
    return sentence ? { place: placeText(visits.site), ids: [...visits.guarantees], sentence } : [];
  });
}

/** What's wrong at a site, as a sentence. Undefined if nothing is. */
function slipAt(
  exercise: Exercise,
  { site, isUsed, guarantees }: Visits,
  all: readonly Visits[],
): string | undefined {
  const isReached = guarantees.size > 0;
  if (site.kind === 'catch')
    return isUsed ? 'This catch swallows a violation. Throw it again.' : undefined;
  // In a script, the first assertion that fails hides those after it, so one is enough. An invariant has a name.
  const isInScript = site.within.at(-1)?.name === undefined;
  const hasFailed = (each: Visits) =>
    each.site.kind === 'assertion' &&
    each.wasFalse &&
    (isInScript ? isBeside(site, each.site) : each.site === site);
  if (site.kind === 'assertion' && isUsed && site.within.length > 0 && !all.some(hasFailed))
    return 'No known mistake fails this assertion. Correct it, or add a mistake that it catches.';
  if (isUsed) return undefined;
  switch (site.kind) {
    case 'condition':
      return undefined;
    case 'dropped':
      return 'This check throws its sentence away. Return it from the invariant itself, or pass it to violated().';
    case 'script':
      return 'This makes a run that is never played. Pass it to example(), or call it.';
    case 'world':
      return isReached ? 'This simulation never runs. Call its run() or runFor().' : undefined;
    case 'assertion':
      return `No run gets to this assertion.${guardsOf(exercise, site, all)}`;
    case 'search':
      return isReached
        ? `No run has what ${quoted(site)} looks for. ${adviceFor(exercise, site)}`
        : undefined;
    case 'objection': {
      if (isReached)
        return 'Runs get to this objection, but none fails. Is it returned, and does its caller pass it on?';
      return `No known mistake gets to this objection, so nothing shows that it can fail.${guardsOf(exercise, site, all)} Correct the check, or add a mistake that it catches.`;
    }
  }
}

/** Why no run gets to a site: the conditions before it that always go the same way, or that its function never runs. */
function guardsOf(exercise: Exercise, site: CheckSite, all: readonly Visits[]): string {
  const guards = all.filter(
    (each) =>
      each.site.kind === 'condition' && each.site.line <= site.line && isBeside(site, each.site),
  );
  const guard = guards.findLast(({ isUsed, wasFalse }) => isUsed !== wasFalse);
  if (guard)
    return ` ${quoted(guard.site)} in ${placeText(guard.site)} is ${guard.isUsed ? 'always' : 'never'} true.`;
  const inner = site.within.at(-1);
  if (!inner || guards.some(({ isUsed }) => isUsed)) return '';
  const lists = placesWith(exercise, /^\s*(invariants: \{|(rules|obligations): \[)/).slice(
    0,
    MAX_PLACES,
  );
  const where = inner.name && lists.length > 0 ? ` in ${lists.join(' or ')}` : '';
  return ` Is ${inner.name ?? 'the function'} in ${placeText({ ...site, line: inner.line })} listed${where}, and called with anything to judge?`;
}

/** Whether `other` is in the function of `site`, or in one inside that. */
function isBeside(site: CheckSite, other: CheckSite): boolean {
  const { line } = site.within.at(-1) ?? {};
  return other.file === site.file && other.within.some((each) => each.line === line);
}

/**
 * Advice for a search that never found anything. Its text may be misspelt, or it may be missing from a list such as
 * `observes` or `messages`, which decide what a check gets to see.
 */
function adviceFor(exercise: Exercise, { text }: CheckSite): string {
  const lists = /\b(type|kind|history)\b/.test(text)
    ? placesWith(exercise, /\b(observes|kinds|messages):/)
    : [];
  return `Is it misspelt${lists.length > 0 ? `, or left out in ${lists.slice(0, MAX_PLACES).join(' or ')}` : ''}? If not, add a mistake that leads there.`;
}

function quoted({ text }: CheckSite): string {
  return `\`${text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text}\``;
}

/** More guesses would bury the sentence. */
const MAX_PLACES = 3;
/** In characters, so that a quote fits a line. */
const MAX_QUOTED = 70;
