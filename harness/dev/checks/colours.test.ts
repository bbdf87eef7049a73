// All pages have one look, in light and in dark, as long as each takes its colours from web/colours.css.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../workspace/system/paths.js';
import { pathsIn } from '../verify/files.ts';

const TOKENS = 'harness/web/colours.css';

/** The files that may have colours of their own, and why. */
const EXCEPTIONS = {
  'harness/engine/counterexample/charts/canvas.ts':
    "A lab's chart is a file for a report, which is always on white.",
  'slides/player/get-the-kata.ts': 'Some cameras only read a QR code that is black on white.',
};

const read = (file: string) => readFileSync(join(ROOT, file), 'utf8');
// Instructors add their own decks, scenes and pictures to the rest of slides/, in any colours that they like.
const sources = [...pathsIn('harness', 'slides/player'), 'slides/style.css']
  .filter((file) => /\.(css|html|[jt]s)$/.test(file) && !/\.test\.ts$|\/fixtures\//.test(file))
  .map((file) => ({ file, text: read(file) }));

const COLOUR = new RegExp(
  [
    /(?<![\w.&}])#(?:[\da-f]{3,4}|[\da-f]{6}|[\da-f]{8})(?![\w(-]| \{)/,
    /(?<![\w.])(?:rgba?|hsla?|hwb|oklab|oklch)\([\d.][^)]*\)/,
    /(?<=(?:color|background|fill|stroke|border|outline|shadow|--\w)[\w-]*(?:: (?:[\w.]+ )*|="))(?:white|black|gr[ae]y|silver|red|green|blue|yellow|orange|purple)\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gi',
);

/** The colours that a source spells out. Those of a mask don't count, because only their opacity has an effect. */
function coloursIn(text: string): readonly string[] {
  return text.replaceAll(/\bmask(-image)?:[^;]*/g, '').match(COLOUR) ?? [];
}

test.each([
  ['a { color: #0a5dc2; box-shadow: 0 0 2px #0004; }', ['#0a5dc2', '#0004']],
  ['<path fill="white" stroke="rgb(0 0 0)"/>', ['white', 'rgb(0 0 0)']],
  ['a { border: 1px solid red; white-space: pre; }', ['red']],
  ['#face { color: var(--ink); } this.#add(1); &#160; {page}#0140', []],
])('the colours in %s are %j', (text, colours) => {
  expect(coloursIn(text)).toEqual(colours);
});

test('only colours.css defines a colour', () => {
  const strays = sources
    .filter(({ file }) => file !== TOKENS && !(file in EXCEPTIONS))
    .flatMap(({ file, text }) => coloursIn(text).map((colour) => `${file}: ${colour}`));
  expect(strays, `Use a token of ${TOKENS}, or add one there`).toEqual([]);
});

test.each(Object.keys(EXCEPTIONS))('%s still needs its exception', (file) => {
  expect(coloursIn(read(file))).not.toEqual([]);
});

/** The cluster's script puts these names together, and sets them to the heights of its rows. */
const COMPUTED_NAMES = new Set(['--upper', '--lower']);
const DEFINITION = /--[\w-]+(?='?:)|(?<=setProperty\(\s*')--[\w-]+/g;

// A browser silently drops a declaration with an unknown token.
test('each token that is used without a fallback is defined', () => {
  const defined = new Set(sources.flatMap(({ text }) => text.match(DEFINITION) ?? []));
  const unknown = sources.flatMap(({ file, text }) =>
    [...new Set(text.match(/(?<=var\()--[\w-]+(?=\))/g))]
      .filter((token) => !defined.has(token) && !COMPUTED_NAMES.has(token))
      .map((token) => `${file}: ${token}`),
  );
  expect(unknown).toEqual([]);
});
