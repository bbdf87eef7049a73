// Runs the attendee's class in a real process, with sockets for its messages, a file for its disk, and Node's timers.
//
// Each start, message, timeout or operation of the workload is one `Step`. `#runStep` lets the `Host` run the handler.
// The handler calls back into the `World` methods at the end of the class, which collect its effects in the step. Then
// the `Reporter` tells the command what happened, and lets the step's messages leave.
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { blockWhile } from '../../../base/platform/signals.js';
import type { Live } from '../../../teaching/live/live.ts';
import { sentToNobody } from '../../../engine/simulator/process-names.ts';
import { Host, type World } from '../../../engine/simulator/host.ts';
import { orderFields } from '../../../engine/simulator/message-fields.ts';
import type { ProcessId } from '../../../engine/simulator/process.ts';
import { RuleBroken } from '../../../engine/simulator/rule-broken.ts';
import { troubleOf } from '../../../workspace/runner/trouble.ts';
import { type ControlMessage, type ParticipantConfig, tellCommand } from '../control-messages.ts';
import type { Gateway } from '../gateway/gateway.ts';
import {
  OUTSIDE,
  type AttemptParticipant,
  StateMachineAdapter,
} from '../gateway/state-machine-adapter.ts';
import { Journal, type Writes } from '../journal.ts';
import { machineMs, type NodeEvent, type LiveMessage } from '../node-event.ts';
import { timerNamed } from '../recording.ts';
import { isFarAway, type ObjectStore } from '../s3/object-store.ts';
import type { UdpTransport } from '../transport.ts';
import { type Door, openDoor } from './door.ts';
import { FloodLimit } from './flood-limit.ts';
import { Reporter } from './reporter.ts';
import { LiveStep, type StepEvent } from './step.ts';
import { RealTimers } from './timers.ts';
import { ClosedLoop } from './workload.ts';

export class RealWorld implements World {
  readonly #role: ParticipantConfig;
  readonly #live: Live;
  readonly #transport: UdpTransport;
  readonly #reporter: Reporter;
  readonly #workload: ClosedLoop;
  readonly #floodLimit: FloodLimit;
  readonly #timers = new RealTimers();
  /** How many real seconds one second on the process's clock takes. */
  readonly #timeScale: number;
  /** The flushes that the journal had when this process started. */
  readonly #recovered: NodeEvent['saved'];

  // Only a server for external clients has these.
  readonly #gateway: Gateway | undefined;
  readonly #door: Door | undefined;
  /** The door again, if it applies a replicated log to our etcd. */
  readonly #stateMachine: StateMachineAdapter | undefined;

  // Only the process that stands for an object store uses these.
  readonly #store: ObjectStore | undefined;
  #lastStoreRequest = Promise.resolve();

  // Log compaction replaces these two.
  #host!: Host;
  #journal!: Journal;

  /** The ports of all participants. The attendee's code starts when the command has sent them. */
  #ports: Readonly<Record<ProcessId, number>> | undefined;
  /** The processes on the other side of a network partition. Their messages are dropped on arrival. */
  #deafTo: readonly ProcessId[] = [];
  /** The step that's running, or else the last one. */
  #step!: LiveStep;
  #keyCount = 0;

  constructor(
    role: ParticipantConfig,
    live: Live,
    transport: UdpTransport,
    store: ObjectStore | undefined,
    gateway: Gateway | undefined,
  ) {
    this.#role = role;
    this.#live = live;
    this.#transport = transport;
    this.#store = store;
    this.#gateway = gateway;
    this.#reporter = new Reporter(role.isQuiet);
    this.#floodLimit = new FloodLimit(role);
    this.#workload = new ClosedLoop(role.id, live, {
      call: ({ label, act }) =>
        this.#runStep({ kind: 'step', data: { label } }, () =>
          this.#host.run(`the step '${label}'`, act),
        ),
      restart: () => this.#restartInPlace(),
    });
    this.#door = gateway && openDoor(role, live, gateway, this.#asServer());
    this.#stateMachine = this.#door instanceof StateMachineAdapter ? this.#door : undefined;
    this.#timeScale = live.objectStore !== undefined && isFarAway() ? REMOTE_STORE_TIME_SCALE : 1;
    const flushes = this.#openHostAndJournal(this.#stateMachine?.firstDisk ?? {});
    this.#recovered = { flushes: flushes.length, last: flushes.slice(-MAX_UNREPORTED_FLUSHES) };
    transport.leadsTo((sent) => this.#receive(sent));
    tellCommand({ kind: 'listens', port: transport.port, gateway: gateway?.port });
  }

  /** Carries out a message from the command. */
  obey({ ports, gateways, deafTo, restsUntilMs, isQuiet, pausedWhile }: ControlMessage): void {
    if (pausedWhile !== undefined) blockWhile(pausedWhile);
    if (isQuiet) this.#reporter.endRecording();
    if (restsUntilMs !== undefined) this.#workload.restsUntilMs = restsUntilMs;
    if (deafTo !== undefined) this.#deafTo = deafTo;
    if (gateways !== undefined) this.#door?.knows(gateways);
    if (ports === undefined) return;
    const hasStarted = this.#ports !== undefined;
    this.#ports = ports;
    if (!hasStarted) this.#start(this.#role.life === 0 ? 'start' : 'restart', this.#recovered);
  }

  // ── Starting the attendee's code ───────────────────────────────────────────────────────────────

  /** Makes a host whose disk has `initialDisk`, and replays the journal onto that. Returns the journal's flushes. */
  #openHostAndJournal(initialDisk: object): readonly Writes[] {
    const { id, folder } = this.#role;
    const { processes, clients = {} } = this.#live;
    const maker = { ...processes, ...clients }[id];
    if (maker === undefined) throw new Error(`nobody is called ${id}`);
    this.#host = new Host(this, id, Object.keys(processes), maker);
    for (const [key, value] of Object.entries(initialDisk)) this.#host.contents.write(key, value);
    this.#journal = new Journal(this.#stateMachine?.compaction.journal ?? join(folder, id));
    return this.#journal.load(this.#host.contents);
  }

  #start(kind: 'start' | 'restart', saved?: NodeEvent['saved']): void {
    this.#runStep({ kind, gateway: this.#gateway?.port, saved }, () => this.#host.build());
    this.#stateMachine?.begun();
    this.#workload.start();
  }

  /** Gives a client that can only be asked once a new instance. The trace shows a crash and a restart. */
  #restartInPlace(): void {
    this.#timers.cancelAll();
    this.#workload.stop();
    this.#reportBetweenSteps({ kind: 'crash', cause: this.#step.key });
    this.#start('restart');
  }

  /** After a snapshot, a new instance begins an empty log. That ends the recording: the invariants know only one log. */
  #beginNextLog(initialDisk: object, text: string): void {
    this.#reporter.endRecording();
    this.#timers.cancelAll();
    this.#workload.stop();
    this.#journal.close();
    this.#openHostAndJournal(initialDisk);
    this.#runStep({ kind: 'log', data: { text, endsJudging: true } }, () => this.#host.build());
  }

  /** Counts the logs from 1. Each compaction ends one, and begins the next (see gateway/log-compaction.ts). */
  get #logNumber(): number {
    return this.#stateMachine?.compaction.number ?? 1;
  }

  /** What the door may do to this process. */
  #asServer(): AttemptParticipant {
    return {
      name: () => this.#newKey(),
      pass: (to, sent) => {
        const port = this.#ports?.[to];
        if (to === this.#role.id) this.#receive(sent);
        else if (port !== undefined) this.#transport.send(sent, port);
      },
      beginLog: (disk, text) => this.#beginNextLog(disk, text),
      startTimer: (timer, ms) => this.#startTimer(timer, ms, ''),
      read: (key) => this.#host.contents.read(key),
    };
  }

  // ── What makes the attendee's code take a step ─────────────────────────────────────────────────

  #receive(sent: LiveMessage): void {
    if (this.#ports === undefined) return;
    const { key, from, message, by = from } = sent;
    if (this.#deafTo.includes(by)) {
      const isRecorded = !this.#reporter.isQuiet && sent.aboutCompaction === undefined;
      if (isRecorded)
        this.#reportBetweenSteps({ kind: 'lose', cause: key, data: 'the link was cut', sent });
      return;
    }
    if (this.#stateMachine?.takes(sent)) return;
    this.#runStep({ kind: 'deliver', cause: key, sent }, () => this.#host.receive(message, from));
    // One request at a time, so that the answers are reported in the order in which the store gave them.
    this.#lastStoreRequest = this.#lastStoreRequest.then(() => this.#forwardToStore(message, from));
  }

  /** If this process stands for an object store, sends a message there over HTTP. The answer is a step of its own. */
  async #forwardToStore(message: unknown, from: ProcessId): Promise<void> {
    const { objectStore } = this.#live;
    if (objectStore === undefined || this.#store === undefined) return;
    const answer = await this.#store.ask(objectStore.request(message));
    if (answer === undefined) return;
    const label = `hears ${answer.status}`;
    this.#runStep({ kind: 'step', data: { label } }, () =>
      this.#host.run(label, (bridge) => {
        objectStore.answer(bridge as never, answer, { message, from });
      }),
    );
  }

  /** `cause` is the key of the event that set the timer. */
  #startTimer(timer: string, ms: number, cause: string): void {
    this.#timers.set(timer, ms * this.#timeScale, () =>
      this.#runStep({ kind: 'timeout', cause, data: timer }, () => this.#host.timeout(timer)),
    );
  }

  // ── Running a step ─────────────────────────────────────────────────────────────────────────────

  /** Runs a handler to completion, and then carries out its effects. */
  #runStep(trigger: StepEvent, handler: () => void): void {
    const step = new LiveStep(this.#role.id, this.#newKey(), trigger);
    this.#step = step;
    try {
      handler();
    } catch (error) {
      return this.#stopAfter(error);
    }
    for (const effect of step.localEffects) effect();
    this.#reporter.reportAndRelease(step, this.#journal);
    if (!this.#reporter.isQuiet) this.#workload.observe(step.events);
  }

  /** Reports a handler's error, and ends the process. Its code is wrong, so the step's effects are dropped. */
  #stopAfter(error: unknown): void {
    const { sentence } = troubleOf(error);
    this.#step.record({ kind: 'throw', data: { text: sentence } });
    tellCommand({ kind: 'happened', events: this.#step.events });
    tellCommand({ kind: 'stopped', sentence });
    this.#gateway?.close();
    this.#transport.close();
    process.disconnect?.();
  }

  #reportBetweenSteps(event: StepEvent): void {
    tellCommand({
      kind: 'happened',
      events: [{ process: this.#role.id, at: machineMs(), ...event }],
    });
  }

  /** A key for an event. It's unique among all processes and their restarts. */
  #newKey(): string {
    return `${this.#role.id} ${this.#role.life} ${++this.#keyCount}`;
  }

  // ── `World`: what a handler calls during its step ──────────────────────────────────────────────

  send(_: Host, to: ProcessId, given: unknown): void {
    const { id, isAlone } = this.#role;
    const step = this.#step;
    const message = orderFields(id, given, this.#live.messages ?? []);
    if (to === OUTSIDE && this.#gateway !== undefined) return this.#answerExternalClient(message);
    const port = this.#ports?.[to];
    if (port === undefined) {
      throw new RuleBroken(sentToNobody(id, to, Object.keys(this.#ports ?? {})));
    }
    this.#floodLimit.countMessage(step.atMs);
    const key = this.#newKey();
    const sent: LiveMessage = { key, from: id, at: step.atMs, message, log: this.#logNumber };
    step.record({ kind: 'send', key, to, data: message });
    if (to === id) step.localEffects.push(() => setImmediate(() => this.#receive(sent)));
    else if (!isAlone && randomInt(100) < LOST_PERCENT)
      step.record({ kind: 'lose', process: '', cause: key, data: 'it was lost' });
    else step.outputs.push(() => this.#transmit(sent, port));
  }

  #transmit(sent: LiveMessage, port: number): void {
    const delayMs = this.#role.isAlone ? 0 : randomDelayMs();
    // Even a timer of 1 ms takes several on a busy machine, and clients wait for a chain of messages.
    if (delayMs === 0) this.#transport.send(sent, port);
    else setTimeout(() => this.#transport.send(sent, port), delayMs);
  }

  #answerExternalClient(message: unknown): void {
    const key = this.#newKey();
    this.#step.record({ kind: 'send', key, to: OUTSIDE, data: message });
    this.#step.outputs.push(() => {
      this.#door?.answered(message);
      if (!this.#reporter.isQuiet)
        this.#reportBetweenSteps({ kind: 'deliver', process: OUTSIDE, cause: key });
    });
  }

  setTimer(_: Host, timer: string, ms: number): void {
    const key = this.#newKey();
    this.#step.record({ kind: 'timer-set', key, ms, data: timerNamed(timer) });
    this.#step.localEffects.push(() => this.#startTimer(timer, ms, key));
  }

  cancelTimer(_: Host, timer: string): void {
    this.#step.record({ kind: 'timer-cancel', data: timer });
    this.#step.localEffects.push(() => this.#timers.cancel(timer));
  }

  flush({ contents }: Host): void {
    try {
      // A quiet reporter holds the outputs back until the journal is synced, so the handler needn't wait for that.
      if (this.#reporter.isQuiet) this.#journal.write(contents);
      else this.#journal.flush(contents);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
      throw new RuleBroken(`The disk is full, so ${this.#role.id} can't save anything.`, 'nowhere');
    }
    this.#step.record({ kind: 'flush' });
  }

  record(_: Host, kind: 'note' | 'log' | 'write' | 'append', data: object): void {
    this.#step.record({ kind, data });
    if (kind !== 'note') return;
    // A note may say that a log entry is applied. Clients can see that, so it's an output.
    const { about } = data as { readonly about?: unknown };
    const logNumber = this.#logNumber;
    this.#step.outputs.push(() => this.#stateMachine?.noted(about, logNumber));
  }

  now(): number {
    return Math.floor(this.#step.wallClockMs / this.#timeScale);
  }

  random(): number {
    return randomInt(2 ** 32) / 2 ** 32;
  }
}

/** Delays one message in ten by up to 20 ms. The loopback interface is so fast that messages would hardly ever race. */
function randomDelayMs(): number {
  return randomInt(10) === 0 ? randomInt(20) : 0;
}

/** The share of messages that are dropped on purpose. */
const LOST_PERCENT = 2;
/** An attempt waits 100 ms for an answer, and a store on the other side of the world takes longer. */
const REMOTE_STORE_TIME_SCALE = 5;
/** A killed process may not have reported its last flushes, so its successor reports so many again. A step has one or two. */
const MAX_UNREPORTED_FLUSHES = 100;
