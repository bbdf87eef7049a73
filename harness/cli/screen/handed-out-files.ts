// What `npm run update -- --hand-out` says about the instructor's own files: which ones students get, and which they don't.
import { COURSE_FILE } from '../../base/hand-out-files.js';
import { plural } from '../../engine/text/plural.ts';
import type { Choice } from '../../workspace/exercises/hand-out-choice.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { width } from '../../workspace/terminal/plain.ts';
import { visible } from '../../workspace/terminal/visible.ts';

/** A folder that was included weeks ago may have got a file since that isn't for students. */
export function describeAdded(paths: readonly string[]): readonly string[] {
  const heading =
    "These are new in the folders that you've included, so check them before you push:";
  return paths.length > 0 ? [listUnder(heading, paths)] : [];
}

/** The paragraphs to print, or none if only the kata's own files have stayed behind. */
export function describeLeftBehind({ files, unknown, copies }: Choice): readonly string[] {
  const taken = new Set([...files.keys()].flatMap(foldersAbove));
  // A folder of which nothing goes gets one line.
  const byPlace = Map.groupBy(
    unknown,
    (path) => foldersAbove(path).find((it) => !taken.has(it)) ?? path,
  );
  const lines = [
    ...[...byPlace].map(([place, paths]) =>
      paths.length === 1 ? `${paths[0]}` : `${place} (${plural(paths.length, 'file')})`,
    ),
    ...copies
      .filter(({ path }) => !files.has(path))
      .map(({ path, has }) => `${path} (it has ${has})`),
  ];
  if (lines.length === 0) return [];
  return [
    listUnder("These are in your commit too, but students don't get them:", lines),
    paragraph(
      `To hand out a file or a folder on purpose, add a line such as include=syllabus.pdf to ${COURSE_FILE}, and run this again.`,
    ),
  ];
}

function listUnder(heading: string, lines: readonly string[]): string {
  const indented = lines.map((line) => paragraph(visible(line), width() - 4, '   '));
  return [paragraph(heading), ...indented].join('\n');
}

/** `a/` and `a/b/` for `a/b/c.md`. */
function foldersAbove(path: string): readonly string[] {
  return [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1));
}
