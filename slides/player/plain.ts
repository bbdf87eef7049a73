// Renders all decks as static HTML, with the scenes as pictures. It runs in Node while the slides are built, and the
// result goes into the page as a fallback, which main.ts removes once it's running.
/// <reference types="vite/types/importMeta.d.ts" />
import { marked } from 'marked';
import { escape } from '../../harness/engine/text/escape.ts';
import { decks } from './decks.ts';
import { pictures } from '../pictures/pictures.ts';
import { runScene, untouched } from '../scenes/scene.ts';
import { scenes } from '../scenes/scenes.ts';
import { putLabsIntoWords } from './plain-lab.ts';
import { draw } from '../../harness/web/stage/stage.ts';
import { STAGE_STYLE } from '../../harness/web/stage/style.ts';
import { tell } from '../../harness/web/stage/storyboard.ts';
import { framePicture } from '../../harness/web/stage/diagram.ts';

async function renderDecks(): Promise<string> {
  const links = decks.map(({ name, title }) => `<li><a href="#${name}">${escape(title)}</a></li>`);
  const texts = await Promise.all(
    decks.map(async ({ name, slides }) => {
      const plain = await Promise.all(slides.map(({ text }) => plainSlide(text)));
      return `<article id="${name}">${plain.join('<hr>')}</article>`;
    }),
  );
  return `<style>${STAGE_STYLE}</style><ul>${links.join('')}</ul>${texts.join('')}`;
}

async function plainSlide(text: string): Promise<string> {
  const html = marked.parse(text.replaceAll(/<!--[^]*?-->/g, ''), { async: false });
  return (await putLabsIntoWords(html)).replaceAll(
    /<([a-z]+-[a-z-]+)(?: \w+="(.*?)")?>(.*?)<\/\1>/g,
    (_, element: string, name: string, words: string) => ELEMENTS[element]?.(name) || words,
  );
}

/** The static replacement for each custom element of the slides. It gets the value of the element's attribute. */
const ELEMENTS: Readonly<Record<string, (name: string) => string>> = {
  'still-picture': (name) => framePicture(pictures[name] ?? ''),
  'space-time-story': plainStory,
  'get-the-kata': () => String(import.meta.env['REPOSITORY']),
};

/** Each stop of a scene, with its caption. */
function plainStory(name: string): string {
  const scene = scenes.get(name);
  if (scene === undefined) return '';
  const retelling = tell(scene.storyboard, runScene(scene, scene.code, untouched(scene)));
  return retelling.stops
    .map(({ caption }, i) => `<h3>${escape(caption)}</h3>${framePicture(draw(retelling, i))}`)
    .join('');
}

/**
 * All decks as HTML, one after the other, for browsers that can't run the slides. It's computed while this module
 * loads, because Vite's runner can't import a lab afterwards.
 */
export const plainDecks = await renderDecks();
