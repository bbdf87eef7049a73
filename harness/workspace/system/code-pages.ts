// Decodes file names in archives that aren't UTF-8, so that students' names come out right. It tries several legacy
// code pages, and takes the one whose result has the fewest "oddities": character sequences that real names rarely
// have.
import { isUtf8 } from 'node:buffer';
import { tryToGet } from './try-to-get.ts';

/**
 * The file names of one archive. Many programs don't say which code page they write, so it's the one in which all names
 * together look most like words. In doubt it's Western: by itself, Łukasz in 852 can't be told from Øukasz in 850.
 */
export function decodedNames(names: readonly Buffer[]): readonly string[] {
  const legacy = names.filter((name) => !isUtf8(name)).slice(0, MAX_SAMPLES);
  const scores = CODE_PAGES.map((decode) => {
    // A folder counts once, however many files it has.
    const parts = tryToGet(() => new Set(legacy.flatMap((name) => decode(name).split('/'))));
    return parts ? oddities([...parts].join('/')) : Infinity;
  });
  const decode = CODE_PAGES[scores.indexOf(Math.min(...scores))] ?? decodeWestern;
  return names.map((name) =>
    isUtf8(name) ? name.toString() : (tryToGet(() => decode(name)) ?? decodeWestern(name)),
  );
}

/**
 * Decodes a Western European name as code page 850, which has all Latin letters of 437 in the same places, or as
 * Latin-1 if that gives fewer oddities.
 */
export function decodeWestern(bytes: Buffer): string {
  const [latin, dos] = [bytes.toString('latin1'), byTable(bytes, CP850)];
  return oddities(latin) < oddities(dos) ? latin : dos;
}

function byTable(bytes: Buffer, table: string): string {
  return Array.from(bytes, (byte) => table[byte - 0x80] ?? String.fromCharCode(byte)).join('');
}

function oddities(text: string): number {
  return ODD.reduce((sum, pattern) => sum + (text.match(pattern)?.length ?? 0), 0);
}

const ODD = [
  // The lines of a box and other signs, but for those that people put between words.
  /[^\p{L} -~©®£§°«»×]|(?<=\p{L})[©®£§°«»×](?=\p{L})/gu,
  /(?<=\p{Ll})\p{Lu}/gu,
  // Three accented letters in a row.
  /(?<=[À-ž]{2})[À-ž]/g,
  // Two scripts in a word.
  /[a-z](?=[Ѐ-ӿ一-鿿])|[Ѐ-ӿ一-鿿](?=[a-z])/gi,
  // Letters that names hardly have, and half-width katakana.
  /[ÿƒĺŕ\uFF61-\uFF9F]/g,
];
/** The first of equally good ones is taken. The last three are 866, 932 and 936, and throw on bytes that they lack. */
const CODE_PAGES = [
  decodeWestern,
  (bytes: Buffer) => byTable(bytes, CP852),
  ...['ibm866', 'shift_jis', 'gbk'].map(
    (label) => (bytes: Buffer) => new TextDecoder(label, { fatal: true }).decode(bytes),
  ),
];
/** So many names are enough to tell. An archive with `node_modules` may have a hundred times as many. */
const MAX_SAMPLES = 2000;
/** The characters of the DOS code pages 850 and 852, from the byte 0x80 on. */
const CP850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00AD±‗¾¶§÷¸°¨·¹³²■\u00A0';
const CP852 =
  'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00AD˝˛ˇ˘§÷¸°¨˙űŘř■\u00A0';
