// Finds the decks' Markdown files in slides/, and matches them to the exercises of the instructor's course.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { digitsOf, exercises } from '../../workspace/exercises/catalog.ts';
import { course } from '../../workspace/exercises/course.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { retimeDeck } from './deck.ts';
import { withoutPreviews } from './lesson-pictures.ts';

/** The names of the course's decks, in its order, and then of those without an exercise. A kata without solutions has none. */
export function deckNames(): readonly string[] {
  const taken = new Set(exercises().map(({ id }) => deckNameOf(id)));
  const taught = deckNamesFor(ROOT);
  return [...new Set([...taught, ...allNames().filter((name) => !taken.has(name))])];
}

/** The names of the decks for the exercises that this checkout or a hand-out teaches, and none of a later week. */
export function deckNamesFor(root: string): readonly string[] {
  return [...new Set(course(root).modules.flatMap(({ id }) => deckNameOf(id) ?? []))];
}

/** The deck with an exercise's name, or else one with its number that no other exercise claims, such as `00-welcome`. */
export function deckNameOf(id: string): string | undefined {
  const alike = allNames().filter((name) => name.startsWith(`${digitsOf({ id })}-`));
  return alike.includes(id) ? id : alike.find((name) => !existsSync(join(ROOT, 'exercises', name)));
}

/**
 * A deck's Markdown. If the course plans other minutes for its exercise than the lesson does, its times are adjusted.
 * To read many decks, pass the catalog and the course's modules, because finding those takes longer than the rest.
 */
export function deckText(name: string, catalog = exercises(), modules = course().modules): string {
  const text = withoutPreviews(readFileSync(join(SLIDES, `${name}.md`), 'utf8'));
  const [usual, planned] = [catalog, modules].map(
    (all) =>
      all.find((each) => name.startsWith(digitsOf(each)) && deckNameOf(each.id) === name)?.minutes,
  );
  return usual && planned ? retimeDeck(text, planned - usual) : text;
}

function allNames(): readonly string[] {
  if (!existsSync(SLIDES)) return [];
  return readdirSync(SLIDES)
    .filter((file) => /^(?:\d\d-.*|between)\.md$/.test(file))
    .map((file) => file.slice(0, -'.md'.length))
    .toSorted();
}

const SLIDES = join(ROOT, 'slides');
