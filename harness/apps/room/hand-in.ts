// Whether the instructor has somebody's current code. Nobody remembers that: each report has digests of the code on the
// laptop, each answer has digests of the files in the collection, and both ends compare the two.
import { digestText } from '../../engine/text/digest.ts';
import { bytesIn, type CodeDigests, type HandedIn, type RoomAnswer } from './report.ts';
import { LIMITS } from '../../teaching/attempt/limits.ts';

/** Somebody's code, by the ids of its exercises. */
export type CodeFiles = HandedIn['files'];

export type HandInState =
  | { readonly kind: 'not asked' | 'no code' | 'missing' | 'older' | 'up to date' }
  /** The instructor has everything except these exercises, whose files can't be sent. */
  | { readonly kind: 'too long'; readonly exercises: readonly string[] };

/** Compares the code on a laptop with what the room holds, according to its latest answer. */
export function findHandInState(
  { collects, held }: Pick<RoomAnswer, 'collects' | 'held'>,
  readCode: () => CodeFiles,
): HandInState {
  if (!collects) return { kind: 'not asked' };
  const code = withoutBlankFiles(readCode());
  if (Object.keys(code).length === 0) return { kind: 'no code' };
  if (held === undefined) return { kind: 'missing' };
  const changed = listChanged(digestFiles(code), held);
  if (changed.length === 0) return { kind: 'up to date' };
  const { tooLong } = packFiles(code);
  if (changed.every((id) => tooLong.includes(id))) return { kind: 'too long', exercises: changed };
  return { kind: 'older' };
}

/** The exercises whose present code the room doesn't hold. Those that it doesn't know can't be handed in, so they don't count. */
export function listChanged(present: CodeDigests, held: CodeDigests): readonly string[] {
  return Object.keys(present).filter((id) => id in held && held[id] !== present[id]);
}

export function digestFiles(code: CodeFiles): CodeDigests {
  const files = Object.entries(withoutBlankFiles(code));
  return Object.fromEntries(files.map(([id, text]) => [id, digestHandedInFile(text)]));
}

/** Half an emoji comes back from the disk as U+FFFD, so both get the same digest. */
export function digestHandedInFile(text: string): string {
  return digestText(text.replaceAll(/\p{Cs}/gu, '\ufffd'));
}

/** A blank file is no attempt, and mustn't replace one that was handed in earlier. */
export function withoutBlankFiles(code: CodeFiles): CodeFiles {
  return Object.fromEntries(Object.entries(code).filter(([, text]) => text.trim() !== ''));
}

/** Chooses the files that fit into one request. Short ones go first, so that a long one can't use up the limit for the others. */
export function packFiles(code: CodeFiles): Omit<HandedIn, 'key'> {
  const files: Record<string, string> = {};
  const tooLong: string[] = [];
  let total = 0;
  const all = Object.entries(withoutBlankFiles(code));
  for (const [id, text] of all.toSorted((a, b) => a[1].length - b[1].length)) {
    const size = bytesIn(JSON.stringify({ [id]: text }));
    if (bytesIn(text) > LIMITS.attemptBytes || total + size > LIMITS.handInBytes) {
      tooLong.push(id);
      continue;
    }
    files[id] = text;
    total += size;
  }
  return { files, tooLong };
}

/** The message for an attendee whose files for these exercises are too long to send. */
export function tooLongToHandIn(exercises: readonly string[]): string {
  const files = exercises.map((id) => `${id.slice(3)}.ts`).join(' and ');
  return `Too long to hand in: ${files}. Your instructor has the rest. Shorten it, and hand in again.`;
}
