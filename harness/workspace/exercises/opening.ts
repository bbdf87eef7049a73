// A test file of the kata opens with its exercise's main property, which people can copy. The grader follows.

/** The text above the grader, or undefined if the file has no opening. */
export function openingOf(testFile: string): string | undefined {
  const end = testFile.indexOf(GRADER_HEADING);
  return end < 0 ? undefined : testFile.slice(0, end);
}

/** What somebody has who follows the opening's last comment: the opening, with the guarantee that's quoted there. */
export function copiedOpening(testFile: string): string | undefined {
  return openingOf(testFile)?.replace(/^\/\/ +(?=(safety|liveness)\('my-property')/m, '');
}

const GRADER_HEADING = '// ── The grader';
