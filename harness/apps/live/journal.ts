// The disk of a participant in a live cluster, kept in one real file so that it survives `kill -9`. Each record in the
// file is a four-byte length, followed by the writes of one flush in V8's serialization format.
import {
  appendFileSync,
  closeSync,
  fdatasync,
  fdatasyncSync,
  openSync,
  readFileSync,
} from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import type { DiskContents, SavedDisk } from '../../engine/simulator/disk.ts';
import { truncate } from '../../base/platform/files.js';

/** What one flush made safe. */
export type Writes = SavedDisk['unflushed'];

/**
 * A process's disk as a write-ahead log. Every flush appends the writes since the last one, and syncs the file.
 * Unflushed data is only in memory: a file would keep it, because `kill -9` doesn't stop the operating system.
 */
export class Journal {
  readonly #path: string;
  readonly #file: number;
  /** Whether the file has data for which no sync has begun. */
  #hasUnsyncedData = false;
  /** What waits for the next sync. Undefined while none is running. */
  #waiting: (() => void)[] | undefined;

  constructor(path: string) {
    this.#path = path;
    this.#file = openSync(path, 'a+');
  }

  /** Fills a disk with everything that was flushed, and returns that. */
  load(contents: DiskContents): readonly Writes[] {
    const bytes = readFileSync(this.#file);
    let at = 0;
    const all: Writes[] = [];
    while (at + HEAD <= bytes.length) {
      const end = at + HEAD + bytes.readUInt32LE(at);
      if (end > bytes.length) break;
      const writes = deserialize(bytes.subarray(at + HEAD, end)) as Writes;
      for (const write of writes) {
        if (write.kind === 'write') contents.write(write.key, write.value);
        else contents.append(write.key, write.text);
      }
      at = end;
      all.push(writes);
    }
    // The process died while it wrote the rest, so nobody was told that it's safe.
    if (at < bytes.length) truncate(this.#path, at);
    // It may also have died before its last sync.
    if (at > 0) fdatasyncSync(this.#file);
    contents.flush();
    return all;
  }

  /**
   * Appends the disk's unflushed writes, and waits for the sync. @throws what the file system says, for example ENOSPC
   */
  flush(contents: DiskContents): void {
    this.write(contents);
    fdatasyncSync(this.#file);
    this.#hasUnsyncedData = false;
  }

  /**
   * Appends like `flush`, but doesn't sync. No message may reveal these writes before `whenSafe` calls back.
   * @throws as `flush` does
   */
  write(contents: DiskContents): void {
    const data = serialize(contents.save().unflushed);
    const head = Buffer.alloc(HEAD);
    head.writeUInt32LE(data.length);
    // Unlike writeSync, it never stops halfway without a word when the disk is almost full.
    appendFileSync(this.#file, Buffer.concat([head, data]));
    this.#hasUnsyncedData = true;
  }

  /**
   * Calls `act` once all earlier writes are synced, in the order of the calls. Many steps share a sync (group commit).
   */
  whenSafe(act: () => void): void {
    if (this.#waiting !== undefined) return void this.#waiting.push(act);
    this.#waiting = [act];
    queueMicrotask(() => this.#sync());
  }

  #sync(): void {
    const acts = this.#waiting?.splice(0) ?? [];
    if (acts.length === 0) return (this.#waiting = undefined);
    const goOn = (error?: Error | null) => {
      if (error) throw error;
      for (const act of acts) act();
      this.#sync();
    };
    if (!this.#hasUnsyncedData) return goOn();
    this.#hasUnsyncedData = false;
    fdatasync(this.#file, goOn);
  }

  close(): void {
    this.whenSafe(() => closeSync(this.#file));
  }
}

/** The bytes before each entry. They hold its length. */
const HEAD = 4;
