import type { ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { ProcessId } from '../../../engine/simulator/process.ts';
import { remember } from '../../../workspace/system/state-dir.ts';
import { LiveCluster, type ClusterListener } from '../cluster.ts';
import { type EtcdLogEntry, meaningOf, read } from './etcd-log.ts';
import { machineMs } from '../node-event.ts';
import type { Reaper } from '../reaper.ts';

/**
 * A recorded run of etcd, for machines without it. Press the keys of that run to see what happened then. To record
 * another one, play it, and copy `.kata/etcd.log`.
 */
export class RecordedEtcd extends LiveCluster {
  static readonly version = '3.4.23';
  #left: readonly EtcdLogEntry[];
  /** What the log said after the last key, and nobody has heard yet. */
  readonly #due = new Set<EtcdLogEntry>();
  /** What was due when somebody pressed another key. It's said only once. */
  #refused: EtcdLogEntry | undefined | null = null;

  constructor(ids: readonly ProcessId[], reaper: Reaper, listener: ClusterListener) {
    super(ids, reaper, listener);
    const log = readFileSync(new URL('etcd-3.4.23.txt', import.meta.url), 'utf8');
    this.#left = read(log);
    // It's where the real one would be.
    remember('etcd.log', log);
  }

  override start(): void {
    this.#goOn('start');
  }

  override kill(id: ProcessId): void {
    const pid = this.#goOn(`kill ${id}`);
    if (pid !== undefined) this.report(id, 'crash', { pid, killed: true });
  }

  override pause(): void {
    this.#goOn('pause');
  }

  override cut(id: ProcessId): void {
    if (this.#goOn(`cut ${id}`) !== undefined) super.cut(id);
  }

  override heal(): void {
    if (this.#goOn('heal') !== undefined) super.heal();
  }

  /** If this is what somebody did next, plays how it went. Returns the rest of that line. */
  #goOn(done: string): string | undefined {
    const [next, ...rest] = this.#left;
    if (next?.text.startsWith(done) !== true) return this.#refuse(next, rest[0]);
    // Somebody may be quicker than last time.
    for (const entry of this.#due) this.#hear(entry);
    const end = rest.findIndex(({ id }) => id === undefined);
    const answers = end < 0 ? rest : rest.slice(0, end);
    this.#left = rest.slice(answers.length);
    for (const entry of answers) {
      this.#due.add(entry);
      setTimeout(() => this.#hear(entry), entry.at - next.at).unref();
    }
    return next.text.slice(done.length + 1);
  }

  #refuse(next: EtcdLogEntry | undefined, later: EtcdLogEntry | undefined): undefined {
    if (this.#refused === next) return;
    this.#refused = next;
    const [what = ''] = next?.text.split(' ') ?? [];
    const key = later?.text.startsWith('kill') === true ? 'kill all' : KEYS[what];
    const text =
      key === undefined ? 'The recording is over.' : `The recording goes on with ${key}.`;
    this.listener.happened({ kind: 'log', process: '', at: machineMs(), data: { text } });
  }

  #hear(entry: EtcdLogEntry): void {
    if (!this.#due.delete(entry)) return;
    const meaning = meaningOf(entry.text);
    if (meaning === undefined) return;
    this.listener.happened({ ...meaning, process: entry.id ?? '', at: machineMs() });
  }

  protected override launch(): ChildProcess {
    throw new Error('a recording has no processes');
  }

  protected override applyCuts(): void {}
}

/** What the screen calls the keys. */
const KEYS: Readonly<Record<string, string>> = {
  start: 'restart',
  kill: 'kill',
  cut: 'cut off',
  heal: 'heal',
};
