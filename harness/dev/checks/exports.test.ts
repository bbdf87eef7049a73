// A documented name mustn't vanish, and an undocumented one mustn't become a promise, so both lists have to be equal.
import { parseSync } from 'rolldown/utils';
import { expect, test } from 'vitest';
import { read } from '../verify/files.ts';

/** The names that a file exports, with those of types. */
function listExports(file: string): readonly string[] {
  const { staticExports } = parseSync(file, read(file)).module;
  const entries = staticExports.flatMap((statement) => statement.entries);
  return entries.map(({ exportName }) => exportName.name ?? '*').toSorted();
}

/** The names in the first column of the tables under the headings that match. */
function listDocumented(page: string, heading: RegExp): readonly string[] {
  const sections = read(page).split(/^## /m);
  const text = sections.filter((section) => heading.test(section)).join('');
  const cells = text.match(/^\| `[^|]*/gm) ?? [];
  return cells.flatMap((cell) => cell.match(/\w+/g) ?? []).toSorted();
}

test.for([
  ['harness/index.ts', 'docs/exports.md', /^/],
  ['harness/author.ts', 'docs/exports.md', /^In an attendee's file/],
  ['harness/library/index.ts', 'docs/library/reference.md', /^Exports/],
] as const)('%s exports exactly the names in %s', ([file, page, heading]) => {
  expect(listExports(file)).toEqual(listDocumented(page, heading));
});

test('#harness has at most 173 exports, so that an author can read the list', () => {
  expect(listExports('harness/index.ts').length).toBeLessThanOrEqual(173);
});
