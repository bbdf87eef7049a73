import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';

/**
 * The text of a file, which is UTF-8 unless a byte order mark says that it's UTF-16. Each line ends in `\n`, so lines have
 * the numbers that the editor shows. A letter in a legacy code page becomes U+FFFD, which does no harm in a comment.
 *
 * @throws TypeError for such a letter, with `fatal`
 */
export function savedText(
  bytes: Uint8Array,
  { fatal = false, keepsLineEnds = false } = {},
): string {
  const text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal }).decode(bytes);
  return keepsLineEnds ? text : text.replaceAll(/\r\n?/g, '\n');
}
