// The base class of the clusters that `npm run live` and `npm run etcd` inject faults into. It starts, kills and pauses
// child processes, keeps track of network partitions, and reports all that as events. A subclass says how to launch a
// process and how to enforce a partition, for the attendee's code (own-cluster.ts) or a real system (real/).
import type { ChildProcess } from 'node:child_process';
import type { ProcessId } from '../../engine/simulator/process.ts';
import { machineMs, type NodeEvent } from './node-event.ts';
import type { Reaper } from './reaper.ts';
import { HAS_SIGSTOP } from '../../base/platform/signals.js';

/** Gets every event of a cluster, in the order in which it's reported. */
export interface ClusterListener {
  happened(event: NodeEvent): void;
  /** A process ended because of the code under test. */
  stopped(id: ProcessId, sentence: string): void;
}

/** A cluster of real processes on this machine, with fault injection: kill, pause, partition. */
export abstract class LiveCluster {
  /** All participants. */
  readonly ids: readonly ProcessId[];
  readonly canPause: boolean = HAS_SIGSTOP;
  /** The temporary folder for the participants' files. */
  protected readonly folder: string;
  protected readonly listener: ClusterListener;
  protected readonly children = new Map<ProcessId, ChildProcess>();
  protected cutOff: readonly ProcessId[] = [];
  /** The processes that a partition doesn't affect. */
  protected spared: readonly ProcessId[] = [];
  readonly #paused = new Set<ProcessId>();
  /**
   * When each process was killed. Its crash gets that time, because others may notice the death before it's reported.
   */
  readonly #killedMs = new Map<ProcessId, number>();
  readonly #reaper: Reaper;

  constructor(ids: readonly ProcessId[], reaper: Reaper, listener: ClusterListener) {
    this.ids = ids;
    this.folder = reaper.folder;
    this.#reaper = reaper;
    this.listener = listener;
  }

  protected abstract launch(id: ProcessId): ChildProcess;
  /** Enforces the current network partition. */
  protected abstract applyCuts(): void;

  /** Starts each process that isn't running. */
  start(): void {
    for (const id of this.ids) {
      const running = this.children.get(id);
      // On a busy machine, it takes a moment until a killed process is gone.
      if (this.#killedMs.has(id)) running?.once('exit', () => this.start());
      if (running !== undefined) continue;
      const child = this.launch(id);
      this.children.set(id, child);
      this.#reaper.watch(child);
      child.once('exit', (_, signal) => {
        this.children.delete(id);
        this.#paused.delete(id);
        const data = { pid: child.pid, killed: signal === 'SIGKILL' };
        const at = this.#killedMs.get(id) ?? machineMs();
        this.#killedMs.delete(id);
        this.listener.happened({ kind: 'crash', process: id, at, data });
      });
    }
  }

  kill(id: ProcessId): void {
    this.children.get(id)?.kill('SIGKILL');
    // Read the clock after the signal. Otherwise a step in between would be recorded after its process's crash.
    if (this.children.has(id)) this.#killedMs.set(id, machineMs());
  }

  /** Pauses a process, or resumes the paused ones if there are any. */
  pause(id: ProcessId | undefined): void {
    const paused = [...this.#paused];
    this.#paused.clear();
    for (const each of paused) {
      this.hold(each, false);
      this.report(each, 'resume');
    }
    if (paused.length > 0 || id === undefined) return;
    if (!this.children.has(id) || !this.hold(id, true)) return;
    this.#paused.add(id);
    this.report(id, 'pause');
  }

  /** Stops a process, or lets it go on. Returns whether that worked. */
  protected hold(id: ProcessId, isHeld: boolean): boolean {
    return this.children.get(id)?.kill(isHeld ? 'SIGSTOP' : 'SIGCONT') === true;
  }

  /** Keeps the cluster's built-in clients, if it has any, from beginning operations until this time. */
  rest(_untilMs: number): void {}

  /** Partitions a process from all others, except those that are `spared`. */
  cut(id: ProcessId, spared: readonly ProcessId[] = []): void {
    if (this.cutOff.includes(id)) return;
    this.spared = spared;
    this.cutOff = [...this.cutOff, id];
    this.applyCuts();
    this.#reportLinks('cut', id);
  }

  heal(): void {
    const healed = this.cutOff;
    this.cutOff = [];
    this.applyCuts();
    for (const id of healed) this.#reportLinks('heal', id);
  }

  #reportLinks(kind: 'cut' | 'heal', id: ProcessId): void {
    const others = this.ids.filter((other) => other !== id && !this.spared.includes(other));
    const links = others.flatMap((other) => [
      [id, other],
      [other, id],
    ]);
    const text = kind === 'cut' ? `${id} is cut off` : `${id} reaches the others again`;
    this.listener.happened({ kind, process: '', at: machineMs(), data: { text, links } });
  }

  protected report(id: ProcessId, kind: NodeEvent['kind'], data?: object): void {
    this.listener.happened({ kind, process: id, at: machineMs(), data });
  }
}
