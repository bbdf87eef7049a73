import type { Action as AnyAction, Happened, ProcessId } from '#harness';
import type { Message } from '../write-ahead-log.ts';

/** Something that the store heard, said or did. */
export interface Action extends AnyAction {
  readonly does:
    | 'appends'
    | 'writes'
    | 'flushes'
    | 'says saved'
    | 'shows'
    | 'rewinds'
    | 'says rewound'
    | 'recovers'
    | 'stops'
    | 'loses writes'
    | 'is damaged';
  readonly client?: ProcessId | undefined;
  /** `a=blue`. Only `a` if it has no value, or if a client drew a number that nobody has heard of yet. */
  readonly entry?: string | undefined;
  readonly entries?: readonly string[] | undefined;
  /** What it says about the damage. */
  readonly where?: string | undefined;
  /** The number of entries that a client wants to keep. */
  readonly to?: number | undefined;
  readonly append?: Append | undefined;
  /** What a crash has left under the keys that it hit. */
  readonly left?: Happened['left'];
}

interface Append {
  readonly key: string;
  readonly text: string;
}

export interface Entry {
  readonly text: string;
  /** The client who wrote it. After a restart, it gets no reply. */
  readonly client?: ProcessId | undefined;
  readonly isDrawn: boolean;
  /** The action by which somebody first heard of it. From then on, it counts. */
  readonly told?: Action;
}

/** The log as it should be. */
export interface Past {
  readonly log: readonly Entry[];
  /** So many entries had arrived at the last write. A flush doesn't save the others. */
  readonly written: number;
  /** So many were flushed after they were written. */
  readonly safe: number;
  /** Entries that clients have removed. */
  readonly removed: readonly { readonly text: string; readonly by: Action }[];
  /** Set while a client waits for this. */
  readonly rewindsTo: number | undefined;
  /** How far the file has come with that. */
  readonly cut: 'not written' | 'not flushed' | 'done';
  readonly isDamaged: boolean;
  /** The appends since the last flush or start. */
  readonly unflushed: readonly Append[];
  /** A crash has left a hole, and the store hasn't started since. */
  readonly hasHole: boolean;
  /** The entries that the store gave up when it ended its log at a hole. */
  readonly leftovers: readonly string[];
}

export const NOTHING: Past = {
  log: [],
  written: 0,
  safe: 0,
  removed: [],
  rewindsTo: undefined,
  cut: 'done',
  isDamaged: false,
  unflushed: [],
  hasHole: false,
  leftovers: [],
};

/** The steps in which a test damages the file begin with this: `its disk turns blue into glue`. */
export const DAMAGE = 'its disk turns';

/** The kinds of events that show an action, other than damage. */
export const KINDS = ['deliver', 'send', 'note', 'flush', 'write', 'append', 'forgot'] as const;

export function actionsIn(event: Happened): readonly Action[] {
  const { kind, process: by, at, index } = event;
  const action = (does: Action['does'], more: Partial<Action> = {}): readonly Action[] => [
    { by, does, at, index, ...more },
  ];
  if (kind === 'flush') return action('flushes');
  if (kind === 'write') return action('writes');
  if (kind === 'append')
    return action('writes', { append: { key: `${event.key}`, text: `${event.text}` } });
  if (kind === 'forgot') return action('loses writes', { left: event.left });
  if (kind === 'step') return String(event.label).startsWith(DAMAGE) ? action('is damaged') : [];
  if (kind === 'note') {
    const { recovered } = (event.about ?? {}) as { recovered?: readonly string[] | null };
    if (recovered === undefined) return [];
    if (recovered !== null) return action('recovers', { entries: recovered });
    return action('stops', { where: String(event.text).replace(/^stops: damaged /, '') });
  }
  const message = event.message as Message;
  if (kind === 'deliver') {
    const client = event.from as ProcessId;
    if (message.type === 'set') return action('appends', { client, entry: inWords(message) });
    if (message.type === 'draw') return action('appends', { client, entry: message.key });
    return message.type === 'rewind' ? action('rewinds', { client, to: message.to }) : [];
  }
  if (kind !== 'send') return [];
  const client = event.to as ProcessId;
  if (message.type === 'saved') return action('says saved', { client, entry: inWords(message) });
  if (message.type === 'value') return action('shows', { client, entry: inWords(message) });
  return message.type === 'rewound' ? action('says rewound', { client, to: message.to }) : [];
}

export function remember(past: Past, action: Action): Past {
  const { log, written, unflushed } = past;
  const { does, entry = '', client, to = 0, entries = [], append } = action;
  switch (does) {
    case 'appends':
      return { ...past, log: [...log, { text: entry, client, isDrawn: !entry.includes('=') }] };
    case 'writes':
      return {
        ...past,
        unflushed: append ? [...unflushed, append] : unflushed,
        written: log.length,
        cut: past.rewindsTo === undefined ? 'done' : 'not flushed',
      };
    case 'flushes':
      return {
        ...past,
        safe: written,
        unflushed: [],
        cut: past.cut === 'not flushed' ? 'done' : past.cut,
      };
    case 'rewinds':
      return { ...past, rewindsTo: to, cut: to < log.length ? 'not written' : 'done' };
    case 'says rewound':
      return {
        ...past,
        removed: [...past.removed, ...log.slice(to).map(({ text }) => ({ text, by: action }))],
        log: log.slice(0, to),
        written: Math.min(written, to),
        safe: Math.min(past.safe, to),
        rewindsTo: undefined,
        cut: 'done',
      };
    case 'says saved':
    case 'shows': {
      const at = indexOf(past, action);
      const known = log[at];
      if (known === undefined) return past;
      return { ...past, log: log.with(at, { ...known, text: entry, told: known.told ?? action }) };
    }
    case 'recovers':
      return {
        ...NOTHING,
        // Now readers can see all of them.
        log: entries.map((text, i) => ({
          text,
          isDrawn: log[i]?.isDrawn ?? false,
          told: log[i]?.told ?? action,
        })),
        written: entries.length,
        safe: entries.length,
        removed: past.removed,
        isDamaged: past.isDamaged,
        leftovers: past.hasHole
          ? log.slice(entries.length).map(({ text }) => text)
          : past.leftovers,
      };
    case 'loses writes': {
      const isHole = action.left?.some(([key, text]) => hasHoleIn(key, `${text}`, past)) ?? false;
      return { ...past, hasHole: past.hasHole || isHole, unflushed: [] };
    }
    case 'is damaged':
      return { ...past, isDamaged: true };
    case 'stops':
      return past;
  }
}

/** Whether the text ends in noise instead of one append, and then all later appends. */
function hasHoleIn(key: string, text: string, { unflushed }: Past): boolean {
  let rest = text;
  for (const { text: append } of unflushed.filter((each) => each.key === key).toReversed()) {
    if (!rest.endsWith(append))
      return (
        rest !== text && [...'▒\0'].some((noise) => rest.endsWith(noise.repeat(append.length)))
      );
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
  // The same entry may also be waiting for a flush, and nobody can tell them apart.
  const at = log.findLastIndex((each, i) => i < safe && isSame(each, entry));
  return at >= 0 ? at : log.findLastIndex((each) => isSame(each, entry));
}

export function isSame(entry: Entry | undefined, text: string): boolean {
  if (entry === undefined || entry.text.includes('=')) return entry?.text === text;
  return /^\w+=\d+$/.test(text) && keyOf(text) === entry.text;
}

export function keyOf(entry: string): string {
  return entry.split('=')[0] as string;
}

function inWords({ key, value }: { readonly key: string; readonly value: string | null }): string {
  return value === null ? key : `${key}=${value}`;
}
