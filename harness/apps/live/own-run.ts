// The attendee's side of a live run. It loads the exercise's `live.ts`, gives the nemesis a cluster of the attendee's
// code, records that cluster's events, and judges the recording with the exercise's own invariants.
import { judge, type Outcome } from '../../teaching/guarantee/judge.ts';
import type { Live } from '../../teaching/live/live.ts';
import type { ProcessId } from '../../engine/simulator/process.ts';
import { settings } from '../../engine/simulator/run-settings.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { compileTests } from '../../workspace/exercises/compiled-tests.ts';
import { erasedFile } from '../../workspace/exercises/load-attempt.ts';
import { isPlain, width } from '../../workspace/terminal/plain.ts';
import { visible } from '../../workspace/terminal/visible.ts';
import type { NamedCluster } from './nemesis.ts';
import type { ClusterListener } from './cluster.ts';
import type { Commentary } from './commentary.ts';
import { loadLive } from './load-live.ts';
import { type Code, OwnCluster } from './own-cluster.ts';
import { LiveRecording } from './recording.ts';
import type { NodeEvent } from './node-event.ts';
import type { Reaper } from './reaper.ts';
import { launcherOf } from '../../workspace/build/programs.js';

/** An attendee's code as a real cluster, with its recording and verdict. */
export class OwnRun implements NamedCluster {
  readonly name = 'yours';
  readonly ids: readonly ProcessId[];
  readonly servers: readonly ProcessId[];
  readonly needed: readonly ProcessId[];
  readonly #live: Live;
  readonly #recording: LiveRecording;
  readonly cluster: (listener: ClusterListener) => OwnCluster;

  private constructor(
    live: Live,
    code: Code,
    reaper: Reaper,
    isAlone: boolean,
    gateways: GatewayPorts,
  ) {
    const clients = isAlone ? [] : Object.keys(live.clients ?? {});
    this.servers = Object.keys(live.processes);
    this.ids = [...this.servers, ...clients];
    this.needed = clients.length === 0 ? this.servers : clients;
    this.#live = live;
    this.#recording = new LiveRecording(this.ids);
    this.cluster = (listener) => new OwnCluster(this.ids, code, reaper, listener, gateways);
  }

  /** Prepares a run of the file `attempt`. With `isAlone`, the cluster has no built-in clients, only external ones. */
  static async of(
    exercise: Exercise,
    attempt: string,
    reaper: Reaper,
    isAlone: boolean,
    gateways: GatewayPorts = isAlone ? ETCD_PORTS : {},
  ) {
    const live = await compileTests(exercise, exercise.live);
    const program = await launcherOf('participant');
    return new OwnRun(
      await loadLive(live, attempt),
      { program, live, attempt, erased: erasedFile(attempt), isAlone },
      reaper,
      isAlone,
      gateways,
    );
  }

  get hasLeader(): boolean {
    return this.#live.hasLeader === true;
  }

  get isOnlyForCurl(): boolean {
    return this.#live.door?.applied === undefined;
  }

  get hasObjectStore(): boolean {
    return this.#live.objectStore !== undefined;
  }

  recorded(event: NodeEvent): boolean {
    return this.#recording.add(event);
  }

  verdict(commentary: Commentary): string {
    return closingMessage(this.judged(), commentary);
  }

  hasBroken(): boolean {
    return this.judged().verdict !== 'holds';
  }

  /** Judges what was recorded, by the same invariants as a simulated run. */
  judged(wantsPicture = false): Outcome {
    const trace = this.#recording.trace();
    const run = () => {
      settings.traces?.push(trace);
      this.#live.judge(trace);
    };
    return judge(
      {
        id: 'live',
        kind: 'example',
        promise: 'Real processes keep the same guarantees.',
        points: 0,
        runs: 1,
        covers: {},
        check: { kind: 'once', scripts: [run] },
      },
      { trace: wantsPicture, reportFormat: { plain: isPlain(), width: width() } },
    );
  }
}

/** The sentence that ends a live run. It never says that a guarantee holds, because this was only one run. */
export function closingMessage({ verdict, story }: Outcome, commentary: Commentary): string {
  if (verdict !== 'holds') return visible(story);
  const counted = commentary.counted();
  return counted === undefined ? 'Nobody got anywhere.' : `No guarantee broke in ${counted}.`;
}

/** The ports for external clients. The system picks the missing ones. */
type GatewayPorts = Readonly<Record<ProcessId, number>>;

/** The ports of `npm run etcd`. The first is etcd's default, which its clients try by themselves. */
const ETCD_PORTS = { s1: 2379, s2: 22379, s3: 32379 };
