// Keeps the log of `npm run etcd` from growing for ever, although the attendee's code knows nothing of snapshots. Logs
// are numbered, and each message names its sender's log. This file saves the snapshot between two logs, and handles
// messages from another log: a server that's ahead says 'i am further', the other answers 'i am behind', and then gets
// the snapshot.
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { EtcdSnapshot } from '../../etcd/own-etcd.ts';
import type { ProcessId } from '../../../engine/simulator/process.ts';
import { type CompactionMessage, machineMs } from '../node-event.ts';
import { writeAtomically } from '../../../workspace/system/write-atomically.ts';
import { removeFile, syncFolder } from '../../../base/platform/files.js';

/** The snapshot from which a log starts. It's saved in V8's format: JSON would spell a zero byte with six characters. */
export interface Beginning {
  /** The number of the log, counted from 1. */
  readonly log: number;
  readonly snapshot: EtcdSnapshot;
  /** The term in which this server begins. */
  readonly term: number;
}

/**
 * Log compaction without changing the code that replicates the log. All servers end it after the same entry, save a
 * snapshot, and begin the next one. A server never takes part in an old log again. One that has missed the end gets the
 * snapshot from another. So a snapshot costs an election, and Raft's own would cost a message and index offsets.
 */
export class LogCompaction {
  readonly #path: string;
  readonly #tell: (to: ProcessId, about: CompactionMessage) => void;
  /** When each server was last told something of each kind. */
  readonly #toldMs = new Map<string, number>();
  /** The log that this server is in. */
  number = 1;

  /** `path` is that of the first log's journal. */
  constructor(path: string, tell: (to: ProcessId, about: CompactionMessage) => void) {
    [this.#path, this.#tell] = [path, tell];
  }

  get journal(): string {
    return this.number === 1 ? this.#path : `${this.#path}.log-${this.number}`;
  }

  get #file(): string {
    return `${this.#path}.snapshot`;
  }

  /** After a restart, loads the snapshot from which this server's current log began. The first log has none. */
  load(): Beginning | undefined {
    if (!existsSync(this.#file)) return undefined;
    const beginning = deserialize(readFileSync(this.#file)) as Beginning;
    this.number = beginning.log;
    return beginning;
  }

  /**
   * Switches to another log. The snapshot is safe on disk before the old journal goes.
   * @throws what the file system says
   */
  begin(beginning: Beginning): void {
    writeAtomically(this.#file, serialize(beginning), { flush: true });
    syncFolder(dirname(this.#file));
    removeFile(this.journal);
    this.number = beginning.log;
  }

  /** Handles a message from another log, or about compaction. Returns the snapshot, if the message has a newer one. */
  hear(
    from: ProcessId,
    log: number,
    about: CompactionMessage | undefined,
  ): EtcdSnapshot | undefined {
    if (log > this.number && about?.kind === 'snapshot')
      return (deserialize(about.bytes) as Beginning).snapshot;
    // Messages of the old log are still on their way when it ends. So only a server that asks gets a snapshot.
    if (log > this.number) this.#sendThrottled(from, 'i am behind');
    if (log < this.number)
      this.#sendThrottled(from, about?.kind === 'i am behind' ? 'snapshot' : 'i am further');
    return undefined;
  }

  /** Sends a message about compaction, unless the same one went to that server a moment ago. */
  #sendThrottled(to: ProcessId, kind: CompactionMessage['kind']): void {
    const name = `${to} ${kind} ${this.number}`;
    const pauseMs = kind === 'snapshot' ? SNAPSHOT_PAUSE_MS : PAUSE_MS;
    if (machineMs() - (this.#toldMs.get(name) ?? -Infinity) < pauseMs) return;
    if (!this.#toldMs.has(name) && this.#toldMs.size > MAX_REMEMBERED) this.#toldMs.clear();
    this.#toldMs.set(name, machineMs());
    this.#tell(to, kind === 'snapshot' ? { kind, bytes: readFileSync(this.#file) } : { kind });
  }
}

const PAUSE_MS = 50;
/** The least time between two snapshots for one server: long enough to send and to save a large one. */
const SNAPSHOT_PAUSE_MS = 1_000;
const MAX_REMEMBERED = 100;
