import { UserError } from '../../base/user-error.js';
import { savedText } from '../../teaching/attempt/saved-text.ts';

/**
 * The text of a file in which every letter counts, because it has people's names or will be written again. Nothing says
 * which legacy code page a file is in, and a wrong guess would turn `Łucja` into `£ucja`, so such a file is refused.
 *
 * @param file Its name for the message
 * @throws UserError if it's neither UTF-8, nor UTF-16 with a byte order mark
 */
export function exactText(bytes: Uint8Array, file: string): string {
  try {
    return savedText(bytes, { fatal: true });
  } catch {
    const line = savedText(bytes).split('\uFFFD')[0]!.split('\n').length;
    const format = /\.csv$/i.test(file) ? '"CSV UTF-8" in your spreadsheet' : 'UTF-8';
    throw new UserError(
      `${file} isn't saved as UTF-8, so we can't tell which letter is meant in line ${line}.`,
      `save it as ${format}, and run this again`,
    );
  }
}
