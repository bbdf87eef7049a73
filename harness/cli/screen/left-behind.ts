// What `npm run update -- --hand-out` says about the instructor's own files that students don't get.
import { COURSE_FILE } from '../../base/hand-out-files.js';
import { plural } from '../../engine/text/plural.ts';
import type { Choice } from '../../workspace/exercises/hand-out-choice.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { visible } from '../../workspace/terminal/visible.ts';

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
      .map(({ path, of }) => `${path} (it has most of the solution of ${of})`),
  ];
  if (lines.length === 0) return [];
  const list = lines.map((line) => paragraph(visible(line), undefined, '   ')).join('\n');
  return [
    `${paragraph("These are in your commit too, but students don't get them:")}\n${list}`,
    paragraph(
      `To hand out a file or a folder on purpose, add a line such as include=syllabus.pdf to ${COURSE_FILE}, and run this again.`,
    ),
  ];
}

/** `a/` and `a/b/` for `a/b/c.md`. */
function foldersAbove(path: string): readonly string[] {
  return [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1));
}
