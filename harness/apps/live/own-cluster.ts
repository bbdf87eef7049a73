// A live cluster of the attendee's own code. It forks one process for each participant (participant.ts), tells them
// each other's ports, and passes their reports on. Pauses and partitions are orders that the participants carry out.
import { type ChildProcess, fork } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProcessId } from '../../engine/simulator/process.ts';
import { NODE_OPTIONS_FOR_ATTEMPTS, takePreforked } from '../../workspace/runner/prefork.ts';
import { LiveCluster, type ClusterListener } from './cluster.ts';
import type { ControlMessage, FromParticipant, ParticipantConfig } from './control-messages.ts';
import { endsJudging } from './node-event.ts';
import type { Reaper } from './reaper.ts';
import { PROGRAMS } from '../../workspace/build/programs.js';
import { removeFile } from '../../base/platform/files.js';

/** What all participants run: a program of ours, which loads the exercise's `live.ts` and the attempt. */
export type Code = Pick<ParticipantConfig, 'live' | 'attempt' | 'erased' | 'isAlone'> & {
  readonly program: string;
};

/** The attendee's classes, one process for each participant. */
export class OwnCluster extends LiveCluster {
  override readonly canPause = true;
  readonly #code: Code;
  readonly #ports: Record<ProcessId, number> = {};
  readonly #gateways: Record<ProcessId, number>;
  readonly #lives = new Map<ProcessId, number>();
  #isQuiet = false;

  /** `gateways` are the ports for external clients. The system picks the missing ones. */
  constructor(
    ids: readonly ProcessId[],
    code: Code,
    reaper: Reaper,
    listener: ClusterListener,
    gateways: Readonly<Record<ProcessId, number>>,
  ) {
    super(ids, reaper, listener);
    this.#code = code;
    this.#gateways = { ...gateways };
  }

  protected override launch(id: ProcessId): ChildProcess {
    const life = this.#lives.get(id) ?? 0;
    this.#lives.set(id, life + 1);
    const { program, ...code } = this.#code;
    const child =
      takePreforked('participant') ??
      fork(program, [PROGRAMS.participant], {
        execArgv: NODE_OPTIONS_FOR_ATTEMPTS,
        serialization: 'advanced',
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      });
    for (const stream of [child.stdout, child.stderr]) stream?.resume();
    const [port, gateway] = [this.#ports[id] ?? 0, this.#gateways[id] ?? 0];
    tell(child, { ...code, folder: this.folder, id, life, port, gateway, isQuiet: this.#isQuiet });
    child.on('message', (said: FromParticipant) => {
      if (said.kind === 'happened') for (const event of said.events) this.listener.happened(event);
      if (said.kind === 'happened' && said.events.some(endsJudging)) this.hush();
      if (said.kind === 'stopped') this.listener.stopped(id, said.sentence);
      if (said.kind === 'listens') this.#ports[id] = said.port;
      if (said.kind === 'listens' && said.gateway !== undefined) this.#gateways[id] = said.gateway;
      // No participant can begin before all have a port.
      if (said.kind !== 'listens' || Object.keys(this.#ports).length < this.ids.length) return;
      for (const each of this.children.values())
        tell(each, { ports: this.#ports, gateways: this.#gateways });
      this.applyCuts();
    });
    return child;
  }

  /** Ends the recording: from now on, participants only report what the screen needs. */
  hush(): void {
    this.#isQuiet = true;
    for (const child of this.children.values()) tell(child, { isQuiet: true });
  }

  /** A participant holds itself still while a file is there. Unlike SIGSTOP, that works on every system. */
  protected override hold(id: ProcessId, isHeld: boolean): boolean {
    const [child, file] = [this.children.get(id), join(this.folder, `${id}.paused`)];
    if (isHeld && child !== undefined) {
      writeFileSync(file, '');
      tell(child, { pausedWhile: file });
    } else removeFile(file);
    return true;
  }

  override rest(restsUntilMs: number): void {
    for (const child of this.children.values()) tell(child, { restsUntilMs });
  }

  /** The receiver drops the messages. That needs no privileges, and works on every system. */
  protected override applyCuts(): void {
    for (const [id, child] of this.children) {
      if (this.spared.includes(id)) continue;
      const others = this.ids.filter((other) => other !== id && !this.spared.includes(other));
      tell(child, { deafTo: this.cutOff.includes(id) ? others : this.cutOff });
    }
  }
}

function tell(child: ChildProcess, what: ParticipantConfig | ControlMessage): void {
  // The child may have ended just now. Without a callback, that would be an error that nobody catches.
  if (child.connected) child.send(what, () => {});
}
