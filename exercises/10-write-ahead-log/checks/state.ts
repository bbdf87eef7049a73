// The model that the invariants compare the store with: which entries its log should have, which of them are flushed,
// and which a client has heard of.
import type { Fact, ProcessId, Rule } from '#harness';
import type { Message } from '../write-ahead-log.ts';
import { type Action, actionIn, type Append } from './actions.ts';

/** The characters that a crash leaves in place of lost data. */
const NOISE = ['▒', '\0'];

export type LogRule = Rule<Message, Past>;

export interface Entry {
  /** The key and the value: `a=blue`. */
  readonly text: string;
  /** The client who wrote it. After a restart, it gets no reply. */
  readonly client: ProcessId | undefined;
  /** The store picks a random value. Until a client hears of it, `text` is only the key. */
  readonly isDrawn: boolean;
  /** The action by which a client first heard of the entry. From then on, the entry must survive. */
  readonly told: Action | undefined;
}

/** The log as it should be. */
export interface Past {
  readonly log: readonly Entry[];
  /** How many entries of `log` had arrived when the store last wrote to its file. A flush doesn't save the others. */
  readonly written: number;
  /** How many entries of `log` were written and then flushed. */
  readonly safe: number;
  /** Entries that clients have removed. */
  readonly removed: readonly { readonly text: string; readonly by: Action }[];
  /** While a client waits for a rewind: it removes the entries from `to` up to `end`, and later ones arrived after it. */
  readonly rewind: { readonly to: number; readonly end: number } | undefined;
  /** How far that rewind's cut of the file has come. */
  readonly cut: 'not written' | 'not flushed' | 'done';
  readonly isDamaged: boolean;
  /** The appends since the last flush or start. */
  readonly unflushed: readonly Append[];
  /** A crash has left a hole (noise before a whole append), and the store hasn't started since. */
  readonly hasHole: boolean;
  /** The entries that the store gave up when it ended its log at a hole. */
  readonly leftovers: readonly string[];
}

export const EMPTY: Past = {
  log: [],
  written: 0,
  safe: 0,
  removed: [],
  rewind: undefined,
  cut: 'done',
  isDamaged: false,
  unflushed: [],
  hasHole: false,
  leftovers: [],
};

export function next(past: Past, fact: Fact<Message>): Past {
  const action = actionIn(fact);
  if (action === undefined) return past;
  const { log, written, unflushed, rewind } = past;
  const { does, entry = '', client, to = 0, entries = [], append } = action;
  switch (does) {
    case 'gets a write':
      return {
        ...past,
        log: [...log, { text: entry, client, isDrawn: !entry.includes('='), told: undefined }],
      };
    case 'writes':
      return {
        ...past,
        unflushed: append ? [...unflushed, append] : unflushed,
        written: log.length,
        cut: isCutOver(past) ? 'done' : 'not flushed',
      };
    case 'flushes':
      return {
        ...past,
        safe: written,
        unflushed: [],
        cut: past.cut === 'not flushed' ? 'done' : past.cut,
      };
    case 'rewinds':
      return {
        ...past,
        rewind: { to, end: log.length },
        cut: to < log.length ? 'not written' : 'done',
      };
    case 'says rewound': {
      const gone = log.slice(to, rewind?.end).map(({ text }) => ({ text, by: action }));
      const leftOf = (count: number) => Math.max(Math.min(count, to), count - gone.length);
      return {
        ...past,
        removed: [...past.removed, ...gone],
        log: log.toSpliced(to, gone.length),
        written: leftOf(written),
        safe: leftOf(past.safe),
        rewind: undefined,
        cut: 'done',
      };
    }
    case 'says saved':
    case 'shows': {
      const at = indexOf(past, action);
      const known = log[at];
      if (known === undefined) return past;
      return { ...past, log: log.with(at, { ...known, text: entry, told: known.told ?? action }) };
    }
    case 'recovers': {
      const due = pastBehind(past, entries).log;
      return {
        ...EMPTY,
        // Now readers can see all of them.
        log: entries.map((text, i) => ({
          text,
          client: undefined,
          isDrawn: due[i]?.isDrawn ?? false,
          told: due[i]?.told ?? action,
        })),
        written: entries.length,
        safe: entries.length,
        removed: past.removed,
        isDamaged: past.isDamaged,
        leftovers: past.hasHole
          ? due.slice(entries.length).map(({ text }) => text)
          : past.leftovers,
      };
    }
    case 'loses writes': {
      // `left` has what the crash left on the disk, under each key that it hit.
      const isHole = action.left?.some(([key, text]) => hasHoleIn(key, `${text}`, past)) ?? false;
      return { ...past, hasHole: past.hasHole || isHole, unflushed: [] };
    }
    case 'is damaged':
      return { ...past, isDamaged: true };
    case 'stops':
      return past;
  }
}

/** Whether a write can't be part of a cut. While the answer to a rewind waits, the store may go on with later entries. */
function isCutOver({ rewind, cut, log }: Past): boolean {
  return rewind === undefined || (cut === 'done' && log.length > rewind.end);
}

/** The past that a recovery has to fit. The store may have carried out a rewind that it hasn't confirmed, and gone on. */
export function pastBehind(past: Past, entries: readonly string[]): Past {
  const { log, rewind } = past;
  if (rewind === undefined || rewind.to >= rewind.end) return past;
  const { to, end } = rewind;
  const hasGoneOn = entries.length > to && isSame(log[end], entries[to]!);
  return hasGoneOn ? { ...past, log: log.toSpliced(to, end - to) } : past;
}

/** Whether the text ends in noise instead of one append, and then all later appends. */
function hasHoleIn(key: string, text: string, { unflushed }: Past): boolean {
  let rest = text;
  for (const { text: append } of unflushed.filter((each) => each.key === key).toReversed()) {
    if (!rest.endsWith(append))
      return rest !== text && NOISE.some((noise) => rest.endsWith(noise.repeat(append.length)));
    rest = rest.slice(0, rest.length - append.length);
  }
  return false;
}

/** The place of the entry that a client hears of, or -1. */
export function indexOf({ log, safe }: Past, { does, entry = '', client }: Action): number {
  if (does === 'says saved')
    return log.findIndex(
      (each) => each.client === client && each.told?.does !== does && isSame(each, entry),
    );
  if (does !== 'shows') return -1;
  // A read prefers a flushed entry: an equal one may be waiting for a flush, and the reply can't tell them apart.
  const at = log.findLastIndex((each, i) => i < safe && isSame(each, entry));
  return at >= 0 ? at : log.findLastIndex((each) => isSame(each, entry));
}

/** Whether a text is this entry. Any number fits a drawn entry whose value is still unknown. */
export function isSame(entry: Entry | undefined, text: string): boolean {
  if (entry === undefined || entry.text.includes('=')) return entry?.text === text;
  return /^\w+=\d+$/.test(text) && keyOf(text) === entry.text;
}

export function keyOf(entry: string): string {
  return entry.split('=')[0] as string;
}
