import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { readAnswer } from '../../workspace/exercises/answer-phrases.ts';
import { exercises } from '../../workspace/exercises/catalog.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { deckNames, deckNamesFor, deckText } from './deck-files.ts';
import { inlineLessonPictures } from './lesson-pictures.ts';
import { studentsDeck } from './students-deck.ts';

/**
 * The Vite plugin that gives the player the course's decks. It also leaves out the scenes of an exercise that an
 * instructor has deleted, which would break every other deck.
 *
 * @param handOut if the decks are for the students who have this hand-out
 */
export function courseDecks(handOut?: string): Plugin {
  return {
    name: 'kata:decks',
    enforce: 'pre',
    resolveId: (source) => (source === DECKS ? `\0${DECKS}` : undefined),
    load(id) {
      if (id !== `\0${DECKS}`) return undefined;
      const decks = decksFor(handOut).map(([name, text]) => [name, inlineLessonPictures(text)]);
      return `export default ${JSON.stringify(decks)};`;
    },
    transform(code, id) {
      if (!id.endsWith('/scenes/scenes.ts')) return undefined;
      // Find the imported scenes whose solution is gone, and delete every line that names one of them.
      const lost = [...code.matchAll(/^import \{ (.+) \} from '(.*)'/gm)]
        .filter(([, , file = '']) => lacksSolution(join(dirname(id), file)))
        .flatMap(([, names = '']) => names.split(', '))
        .map((name) => new RegExp(`.*\\b${name}\\b.*`, 'g'));
      return lost.reduce((rest, lines) => rest.replaceAll(lines, ''), code);
    },
    hotUpdate({ file }) {
      if (!file.endsWith('.md')) return;
      this.environment.moduleGraph.invalidateAll();
      this.environment.hot.send({ type: 'full-reload' });
    },
  };
}

function decksFor(handOut: string | undefined): readonly (readonly [string, string])[] {
  if (handOut === undefined) return deckNames().map((name) => [name, deckText(name)]);
  const answers = exercises().map((each) => readAnswer(each, unwrittenStub(each)));
  return deckNamesFor(handOut).map((name) => [name, studentsDeck(deckText(name), answers)]);
}

function lacksSolution(scene: string): boolean {
  const solutions = readFileSync(scene, 'utf8').match(/\.\.\/\.\.\/solutions\/[^']+/g) ?? [];
  return solutions.some((file) => !existsSync(join(dirname(scene), file)));
}

/** The name of the virtual module with the decks, which slides/player/decks.ts imports. */
const DECKS = 'kata:decks';
