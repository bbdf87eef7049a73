// A ZIP from Windows may have its names in a legacy code page, and doesn't say which. They're read in code page 437, as
// the format prescribes, which is right for `Müller`, but turns `Søren` into `S¢ren`. So each such letter is followed by
// U+FFFD, the sign for an unknown character. The guess stays, because it keeps Müller and Möller apart.

const MARK = '\uFFFD';
const GUESSED = /[^\p{ASCII}\uFFFD]?\uFFFD/gu;

/** A name that wasn't saved as Unicode, with a mark after each letter that's a guess. */
export function withGuessMarks(name: string): string {
  return name.replaceAll(/\P{ASCII}/gu, `$&${MARK}`);
}

export function hasGuess(name: string): boolean {
  return name.includes(MARK);
}

/** The name in code page 437, which is what the keys in `marks.csv` are made from. */
export function withoutGuessMarks(name: string): string {
  return name.replaceAll(/(?<=[^\p{ASCII}\uFFFD])\uFFFD/gu, '');
}

/** The name with `placeholder` for each letter that's a guess. */
export function withoutGuesses(name: string, placeholder = '?'): string {
  return name.replaceAll(GUESSED, placeholder);
}

/** Completes a sentence about such a name. */
export const UNKNOWN_CODE_PAGE = `some names are in a code page that the ZIP doesn't state, so each letter before a ${MARK} is a guess`;
