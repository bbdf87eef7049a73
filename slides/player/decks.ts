// @ts-expect-error harness/apps/slides/course-decks.ts makes this module: each deck's name and text, in order
import texts from 'kata:decks';
import { deck } from '../../harness/apps/slides/deck.ts';

/** The course's decks in their order, each parsed into its title and its slides. */
export const decks = (texts as [string, string][]).map(([name, text]) => ({ name, ...deck(text) }));
