import { pictures } from './pictures.ts';
import { runScene, untouched } from '../scenes/scene.ts';
import { scenes } from '../scenes/scenes.ts';
import { draw } from '../../harness/web/stage/stage.ts';
import { STAGE_STYLE } from '../../harness/web/stage/style.ts';
import { tell } from '../../harness/web/stage/storyboard.ts';
import { viewBoxOf } from '../../harness/web/stage/diagram.ts';

/** A picture of the slides, like `half-of-four`, or a stop of a scene, like the fourth of `raft-split-vote-4`. */
export function pictureNamed(name: string): string {
  return pictures[name] ?? stopOf(name);
}

/**
 * A picture as an SVG file for a README. `deckStyle` is the text of `colours.css`. The file brings its own ground,
 * because GitHub's theme can differ from the system's.
 */
export function pictureFile(inside: string, deckStyle: string): string {
  const viewBox = viewBoxOf(inside);
  const [x = 0, y = 0, width = 0, height = 0] = viewBox.split(' ').map(Number);
  // Unlike a page, a file has to say where HTML and SVG begin inside each other.
  const body = inLines(
    `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="24" fill="var(--panel)"/>${inside}`,
  )
    .replaceAll('<div class="placed', '<div xmlns="http://www.w3.org/1999/xhtml" class="placed')
    .replaceAll('<svg ', `<svg ${SVG} `);
  const style = rulesUsedIn(body);
  return `<svg ${SVG} class="picture" width="${Math.round(width * SCALE)}" height="${Math.round(height * SCALE)}" viewBox="${viewBox}">
<style>${tokensUsedIn(style + body, deckStyle)}\n${style}</style>
${body}
</svg>
`;
}

/** Leaves out the rules that begin with a class which the picture doesn't have, so that those change no file. */
function rulesUsedIn(picture: string): string {
  const classes = picture.match(/(?<=class=")[^"]*/g)?.flatMap((each) => each.split(' ')) ?? [];
  const used = new Set(['picture', ...classes]);
  const isUsed = (selector: string) => used.has(/^\.([\w-]+)/.exec(selector)?.[1] ?? 'picture');
  return STAGE_STYLE.split('\n')
    .filter((rule) => rule !== '' && rule.replace(/ \{.*/, '').split(', ').some(isUsed))
    .join('\n');
}

/** Defines the tokens that a picture names, in light and dark. A token for another page thus changes no picture's file. */
function tokensUsedIn(picture: string, deckStyle: string): string {
  const used = new Set(picture.match(/(?<=var\()--[\w-]+/g));
  const [light, dark] = deckStyle
    .split(IN_THE_DARK)
    .map((rules) =>
      [...rules.matchAll(/(--[\w-]+):[^;]+;/g)]
        .flatMap(([declaration, token = '']) => (used.has(token) ? declaration : []))
        .join(' '),
    );
  return `:root { ${light} }\n${IN_THE_DARK} { :root { ${dark} } }`;
}

const IN_THE_DARK = '@media (prefers-color-scheme: dark)';

function stopOf(name: string): string {
  const [, scene = '', stop] = /^(.+)-(\d+)$/.exec(name) ?? [];
  const found = scenes.get(scene);
  if (found === undefined) throw new Error(`There's no picture named ${name}.`);
  const run = runScene(found, found.code, untouched(found));
  if (run.events.length === 0) throw new Error(run.trouble);
  return draw(tell(found.storyboard, run), Number(stop) - 1);
}

/** One shape or label a line, so that a diff shows what moved. Rounded, so that every machine writes the same. */
export function inLines(inside: string): string {
  return inside
    .replaceAll(/>(?=<(?:foreignObject|g|path|text)\b)/g, '>\n')
    .replaceAll(/\d+\.\d{2,}/g, (number) => String(Math.round(Number(number) * 10) / 10));
}

/** Makes a picture's text as large as that of a README. */
const SCALE = 0.54;
const SVG = 'xmlns="http://www.w3.org/2000/svg"';
