// The simulated disk. `Disk` is what a process sees. `DiskContents` keeps the flushed state apart from the writes since
// the last flush, so that a crash can lose or damage those writes in one of the ways that `DiskLoss` lists.
import { copyPlain } from './plain-data.ts';
import { culprit } from './running.ts';
import { RuleBroken } from './rule-broken.ts';

/**
 * The data that a crash takes from a disk. `torn-tail` keeps half of the last unflushed append, and
 * `last-character` all but its last character. With `garbage`, the file still has its new length, but there's
 * noise where the rest would be. With `hole`, the appends arrive out of order: an earlier one is noise of its
 * length, and later ones are whole. That takes two unflushed appends to one key. With fewer, nothing is lost.
 */
export type DiskLoss =
  | 'nothing'
  | 'unflushed'
  | 'last-character'
  | 'torn-tail'
  | 'garbage'
  | 'hole'
  | 'everything';

/** What a file has where a write didn't arrive: visible garbage, or zeros, as many file systems leave. */
export type Noise = '▒' | '\0';

/** The flush failed: nothing written since the last flush is known to be safe. */
export class FlushFailed extends Error {
  override readonly name = 'FlushFailed';
}

/**
 * Stable storage, which survives a restart. Values are copied when they're written and when they're read. A crash
 * *may* take unflushed data, but never flushed data.
 *
 * ```ts
 * class Voter extends Process<{ term: number }> {
 *   term = this.disk.read<number>('term') ?? 0;
 *   receive({ term }: { term: number }): void {
 *     this.disk.write('term', term);
 *     this.disk.flush();
 *   }
 * }
 * ```
 */
export interface Disk {
  /** Returns a copy of the last value written under the key, or undefined. Changing it doesn't change the disk. */
  read<T>(key: string): T | undefined;
  /** Replaces the value under the key. @throws RuleBroken if it couldn't be a message */
  write(key: string, value: unknown): void;
  /** Adds text to the end of the text under the key. @throws RuleBroken if the value there isn't text */
  append(key: string, text: string): void;
  /** Saves everything written so far, so that it survives a crash. @throws FlushFailed if the disk fails */
  flush(): void;
}

type Append = { readonly kind: 'append'; readonly key: string; readonly text: string };
type Write = Append | { readonly kind: 'write'; readonly key: string; readonly value: unknown };

/** The contents of a disk, and the part of them that a crash may take. */
export interface SavedDisk {
  readonly durable: ReadonlyMap<string, unknown>;
  readonly current: ReadonlyMap<string, unknown>;
  readonly unflushed: readonly Write[];
}

/** The contents of one disk. The world decides when an effect counts and when a flush fails. */
export class DiskContents {
  /**
   * Whether written values are frozen. That takes longer than copying them, and a process only ever reads copies, so a
   * world may do without it.
   */
  freezes = true;
  #durable = new Map<string, unknown>();
  #current = new Map<string, unknown>();
  #unflushed: Write[] = [];
  /** The number of unflushed writes at which the overwritten ones are dropped. */
  #compactsAt = MANY_WRITES;

  read(key: string): unknown {
    return this.#current.get(key);
  }

  get hasUnflushedWrites(): boolean {
    return this.#unflushed.length > 0;
  }

  /** The values that no crash takes. */
  flushed(): Iterable<unknown> {
    return this.#durable.values();
  }

  /** The values under some keys. */
  under(keys: readonly string[]): readonly (readonly [key: string, value: unknown])[] {
    return keys.filter((key) => this.#current.has(key)).map((key) => [key, this.read(key)]);
  }

  write(key: string, value: unknown): void {
    const copy = copyPlain(value, `disk '${key}'`, this.freezes);
    this.#apply(this.#current, { kind: 'write', key, value: copy });
    if (this.#unflushed.length >= this.#compactsAt) this.#dropOverwritten();
  }

  /** Frees the values that no crash can bring back. Otherwise a process that never flushes would fill the memory. */
  #dropOverwritten(): void {
    // A crash may take the last write alone, so that one overwrites nothing for sure.
    const last = this.#unflushed.splice(-1);
    const newest = new Map<string, number>();
    this.#unflushed.forEach(({ kind, key }, i) => kind === 'write' && newest.set(key, i));
    // A crash lists the lost keys in the order of their first writes, so those stay.
    const first = new Map(this.#unflushed.map(({ key }, i) => [key, i] as const).toReversed());
    const needed = this.#unflushed.filter(
      ({ key }, i) => i === first.get(key) || i >= (newest.get(key) ?? 0),
    );
    this.#unflushed = [...needed, ...last];
    this.#compactsAt = MANY_WRITES + 2 * needed.length;
  }

  append(key: string, text: string): void {
    const before = this.#current.get(key) ?? '';
    if (typeof before !== 'string' || typeof text !== 'string') {
      throw new RuleBroken(
        `${culprit()} called disk.append('${key}', …), which only adds text to text. Use disk.write for other values.`,
      );
    }
    this.#apply(this.#current, { kind: 'append', key, text });
  }

  flush(): void {
    for (const { key } of this.#unflushed) this.#durable.set(key, this.#current.get(key));
    this.#unflushed = [];
  }

  /** Applies a crash. Returns the keys that have lost something. */
  crash(loss: DiskLoss, noise: Noise = '▒'): readonly string[] {
    const unflushed = this.#unflushed;
    const gone = loss === 'everything' ? [...this.#current.keys()] : unflushed.map((w) => w.key);
    switch (loss) {
      case 'nothing':
        this.flush();
        return [];
      case 'everything':
        this.#durable = new Map();
        break;
      case 'unflushed':
        break;
      case 'hole': {
        const hole = holeIn(unflushed);
        if (hole === undefined) return this.crash('nothing');
        const lost = { ...hole, text: noise.repeat(hole.text.length) };
        for (const write of unflushed) this.#apply(this.#durable, write === hole ? lost : write);
        gone.splice(0, gone.length, hole.key);
        break;
      }
      case 'last-character':
      case 'torn-tail':
      case 'garbage': {
        const last = unflushed.pop();
        for (const write of unflushed) this.#apply(this.#durable, write);
        if (last?.kind === 'append') {
          const { length } = last.text;
          const kept = last.text.slice(0, loss === 'last-character' ? -1 : Math.floor(length / 2));
          const rest = loss === 'garbage' ? garbage(last.text.slice(kept.length), noise) : '';
          this.#apply(this.#durable, { ...last, text: kept + rest });
        }
        gone.splice(0, unflushed.length);
      }
    }
    this.#current = new Map(this.#durable);
    this.#unflushed = [];
    return [...new Set(gone)];
  }

  /** Returns the current contents. */
  save(): SavedDisk {
    return {
      durable: new Map(this.#durable),
      current: new Map(this.#current),
      unflushed: [...this.#unflushed],
    };
  }

  /** Restores saved contents. */
  load({ durable, current, unflushed }: SavedDisk): void {
    this.#durable = new Map(durable);
    this.#current = new Map(current);
    this.#unflushed = [...unflushed];
    this.#compactsAt = MANY_WRITES;
  }

  #apply(cells: Map<string, unknown>, write: Write): void {
    if (write.kind === 'write') cells.set(write.key, write.value);
    else cells.set(write.key, ((cells.get(write.key) as string | undefined) ?? '') + write.text);
    if (cells === this.#current) this.#unflushed.push(write);
  }
}

/** Fewer unflushed writes take too little memory to look through them. */
const MANY_WRITES = 100;

/**
 * Chooses the append that a `hole` destroys: the middle one of those that a later append can overtake, so that there
 * can be whole ones on both sides.
 */
function holeIn(unflushed: readonly Write[]): Append | undefined {
  const writes = unflushed.filter((write) => write.kind === 'write' || write.text !== '');
  const overtaken = writes.filter((write, i): write is Append => {
    const later = writes.slice(i + 1).filter(({ key }) => key === write.key);
    // A later write replaces the whole text, and the hole with it.
    return later.length > 0 && [write, ...later].every(({ kind }) => kind === 'append');
  });
  return overtaken[Math.floor(overtaken.length / 2)];
}

/**
 * Replaces a text with noise, except for its last character. Disks write the parts of a file in any order, so that
 * character can arrive without those before it, and a damaged record then seems to have its end.
 */
function garbage(text: string, noise: Noise): string {
  return noise.repeat(Math.max(0, text.length - 1)) + text.slice(-1);
}
