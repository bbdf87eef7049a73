import { pictures } from './pictures.ts';
import { runScene, untouched } from '../scenes/scene.ts';
import { scenes } from '../scenes/scenes.ts';
import { draw } from '../../harness/web/stage/stage.ts';
import { STAGE_STYLE, STILL_STYLE } from '../../harness/web/stage/style.ts';
import { HEIGHT, WIDTH } from '../../harness/web/stage/view.ts';
import { tell } from '../../harness/web/stage/storyboard.ts';

/** A picture of the slides, like `half-of-four`, or a stop of a scene, like the fourth of `raft-split-vote-4`. */
export function pictureNamed(name: string): string {
  return pictures[name] ?? stopOf(name);
}

/**
 * A picture as an SVG file for a README. `deckStyle` is the text of `colours.css`. The file brings its own ground,
 * because GitHub's theme can differ from the system's.
 */
export function pictureFile(inside: string, deckStyle: string): string {
  const [width, height] = [WIDTH + 2 * MARGIN, HEIGHT + 2 * MARGIN];
  const style = STAGE_STYLE + STILL_STYLE;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${SHOWN_WIDTH}" height="${Math.round((SHOWN_WIDTH * height) / width)}" viewBox="${-MARGIN} ${-MARGIN} ${width} ${height}">
<style>${tokensUsedIn(style + inside, deckStyle)}${style}</style>
<rect x="${-MARGIN}" y="${-MARGIN}" width="${width}" height="${height}" rx="${MARGIN}" fill="var(--ground)"/>
${inLines(inside)}
</svg>
`;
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
  const { trace, trouble } = runScene(found, found.code, untouched(found));
  if (trace === undefined) throw new Error(trouble);
  return draw(tell(found.storyboard, trace, trouble), Number(stop) - 1);
}

/** One element a line, so that a diff shows what moved. Rounded, so that every machine writes the same. */
export function inLines(inside: string): string {
  return inside
    .replaceAll('><', '>\n<')
    .replaceAll(/\d+\.\d+/g, (number) => String(Math.round(Number(number) * 10) / 10));
}

/** In px: the text is as large as that of a README. */
const SHOWN_WIDTH = 640;
const MARGIN = 32;
