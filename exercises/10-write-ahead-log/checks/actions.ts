// Translates the facts of a run into what they mean for the log: a write arrived, was flushed, was confirmed, and so on.
// A client can `set` a key, have the store `draw` a random number for it, or `rewind` the log to its first entries.
import type { Fact, ProcessId } from '#harness';
import type { Message } from '../write-ahead-log.ts';

/** Something that the store heard, said or did. */
export interface Action extends Pick<Fact<Message>, 'by' | 'at' | 'index'> {
  readonly does:
    | 'gets a write'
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
  /** What the store recovers. */
  readonly entries?: readonly string[] | undefined;
  /** Where the log is damaged, according to a store that stops. */
  readonly where?: string | undefined;
  /** The number of entries that a client wants to keep. */
  readonly to?: number | undefined;
  readonly append?: Append | undefined;
  /** What a crash has left under the keys that it hit. */
  readonly left?: Fact<Message, 'forgot'>['left'];
}

export interface Append {
  readonly key: string;
  readonly text: string;
}

/** The label of a call that damages the file begins with these words: `its disk turns blue into glue`. */
export const DAMAGE = 'its disk turns';

/** The kinds of events that show an action, other than damage. */
export const KINDS = ['deliver', 'send', 'note', 'flush', 'write', 'append', 'forgot'] as const;

export function actionIn(fact: Fact<Message>): Action | undefined {
  const { by, at, index, peer: client } = fact;
  switch (fact.type) {
    case 'got set':
      return { by, at, index, does: 'gets a write', client, entry: entryIn(fact) };
    case 'got draw':
      return { by, at, index, does: 'gets a write', client, entry: fact.key };
    case 'got rewind':
      return { by, at, index, does: 'rewinds', client, to: fact.to };
    case 'saved':
      return { by, at, index, does: 'says saved', client, entry: entryIn(fact) };
    case 'value':
      return { by, at, index, does: 'shows', client, entry: entryIn(fact) };
    case 'rewound':
      return { by, at, index, does: 'says rewound', client, to: fact.to };
    case 'write':
      return { by, at, index, does: 'writes' };
    case 'append':
      return { by, at, index, does: 'writes', append: { key: fact.key, text: fact.text } };
    case 'flush':
      return { by, at, index, does: 'flushes' };
    case 'forgot':
      return { by, at, index, does: 'loses writes', left: fact.left };
    case 'call':
      return fact.label.startsWith(DAMAGE) ? { by, at, index, does: 'is damaged' } : undefined;
    case 'note': {
      const entries = recoveredIn(fact);
      if (entries !== null) return entries && { by, at, index, does: 'recovers', entries };
      return { by, at, index, does: 'stops', where: fact.text.replace(/^stops: damaged /, '') };
    }
    default:
      return undefined;
  }
}

/**
 * The entries in the note that the store makes when it starts. Null if it stops because of damage, and undefined for
 * other notes.
 */
export function recoveredIn({ about }: { readonly about: unknown }) {
  return (about as { readonly recovered?: readonly string[] | null } | undefined)?.recovered;
}

function entryIn({ key, value }: { readonly key: string; readonly value: string | null }): string {
  return value === null ? key : `${key}=${value}`;
}
