// Turns what the processes of a live cluster report into an ordinary `Trace`. Reports arrive in any order, and a killed
// process may never send its last ones. So the events are sorted by the machine's clock, the most recent ones are held
// back, and missing sends, flushes and message losses are reconstructed.
import { DiskContents } from '../../engine/simulator/disk.ts';
import type { Timer } from '../../engine/simulator/timers.ts';
import { CODES, NO_CAUSE, NO_PROCESS, Trace } from '../../engine/simulator/trace.ts';
import type { ProcessId } from '../../engine/simulator/process.ts';
import { endsJudging, ON_THEIR_WAY_MS, type NodeEvent } from './node-event.ts';

/** Merges the events of real processes into a trace, for the same invariants as a simulated run. */
export class LiveRecording {
  readonly #processes: ProcessId[];
  readonly #events: NodeEvent[] = [];
  #hasEnded = false;
  /** For each process: the time of its latest event. Its reports come in order. */
  readonly #latestMs: Map<ProcessId, number>;

  constructor(processes: readonly ProcessId[]) {
    this.#processes = [...processes];
    this.#latestMs = new Map(processes.map((id) => [id, 0]));
  }

  /** Records an event. Returns false if the recording is full, or has ended. */
  add(event: NodeEvent): boolean {
    this.#hasEnded ||= endsJudging(event);
    if (this.#hasEnded || this.#events.length >= MAX_EVENTS) return false;
    const at = Math.max(event.at, this.#latestMs.get(event.process) ?? 0);
    // A process may take another step before a signal reaches it.
    this.#events.push(event.kind === 'crash' ? { ...event, at } : event);
    if (this.#latestMs.has(event.process)) this.#latestMs.set(event.process, at);
    const from = event.sent?.from;
    // External clients get their column at their first message.
    if (from !== undefined && !this.#processes.includes(from)) this.#processes.push(from);
    return true;
  }

  /** The run so far, as a trace. It begins with the first event, and leaves out what may not be complete yet. */
  trace(untilMs = this.#completeMs()): Trace {
    const trace = new Trace(this.#processes);
    const places = new Map(this.#processes.map((id, place) => [id, place]));
    const disks = new Map(this.#processes.map((id) => [id, new DiskContents()]));
    const indexes = new Map<string, number>();
    const complete = this.#events.filter(({ at }) => at < untilMs);
    const events = [...complete, ...savedIn(complete), ...lostIn(complete)].toSorted(
      (a, b) => a.at - b.at,
    );
    const beganMs = events[0]?.at ?? 0;
    // To a tenth of a ms, because people read it.
    const since = (at: number) => Math.round(10 * (at - beganMs)) / 10;
    const record = ({ kind, process, at, key, cause = '', to, ms, data }: NodeEvent): number => {
      const place = places.get(process) ?? NO_PROCESS;
      const number = to === undefined ? (ms ?? 0) : (places.get(to) as number);
      const because = indexes.get(cause) ?? NO_CAUSE;
      const index = trace.record(CODES[kind], since(at), place, because, number, data);
      if (key !== undefined) indexes.set(key, index);
      return index;
    };
    for (const event of events) {
      const { sent } = event;
      if (sent !== undefined && !indexes.has(sent.key)) {
        const { from, key, message: data } = sent;
        record({ kind: 'send', process: from, at: event.at, key, to: event.process, data });
      }
      const disk = disks.get(event.process);
      const index = record(event);
      const { key = '', value, text = '' } = (event.data ?? {}) as Partial<Written>;
      if (event.kind === 'write') disk?.write(key, value);
      if (event.kind === 'append') disk?.append(key, text);
      if (event.kind === 'flush') disk?.flush();
      const gone = event.kind === 'crash' ? (disk?.crash('unflushed') ?? []) : [];
      if (gone.length === 0) continue;
      const data = { keys: gone, left: disk?.under(gone) };
      trace.record(
        CODES.forgot,
        event.at - beganMs,
        places.get(event.process) ?? 0,
        index,
        0,
        data,
      );
    }
    return trace;
  }

  /**
   * The time up to which every event has its causes here. A step is reported before its messages leave, but a busy
   * command may read the receiver's report long before the sender's.
   */
  #completeMs(): number {
    let untilMs = Math.max(...this.#latestMs.values()) - ON_THEIR_WAY_MS;
    for (const { sent, at } of this.#events)
      if (sent && sent.at > (this.#latestMs.get(sent.from) ?? Infinity))
        untilMs = Math.min(untilMs, at);
    return untilMs;
  }
}

/**
 * What a process flushed right before it was killed, and couldn't report any more. It's listed after the crash, because
 * its cause is unknown: a leader that has stepped down in that step would seem to cut its own log.
 */
function savedIn(events: readonly NodeEvent[]): readonly NodeEvent[] {
  const flushes = new Map<ProcessId, number>();
  const crashes = new Map<ProcessId, number>();
  return events.flatMap(({ kind, process, at, saved }): readonly NodeEvent[] => {
    const known = flushes.get(process) ?? 0;
    if (kind === 'flush') flushes.set(process, known + 1);
    if (kind === 'crash') crashes.set(process, at);
    const crashedAt = crashes.get(process);
    if (saved === undefined || crashedAt === undefined || saved.flushes <= known) return [];
    flushes.set(process, saved.flushes);
    const place = { process, at: crashedAt };
    return saved.last
      .slice(known - saved.flushes)
      .flatMap((writes): readonly NodeEvent[] => [
        ...writes.map((write) => ({ kind: write.kind, ...place, data: write })),
        { kind: 'flush', ...place },
      ]);
  });
}

/** Makes a 'lose' event for each message that nobody received, because the other process was down. */
function lostIn(events: readonly NodeEvent[]): readonly NodeEvent[] {
  const ended = new Set(events.map(({ kind, cause }) => (kind === 'send' ? undefined : cause)));
  return events.flatMap(({ kind, key = '', at }) =>
    kind === 'send' && !ended.has(key)
      ? [{ kind: 'lose', process: '', at: at + LATEST_MS, cause: key, data: 'nobody was there' }]
      : [],
  );
}

interface Written {
  readonly key: string;
  readonly value: unknown;
  readonly text: string;
}

/** The longest time that a message takes. */
const LATEST_MS = 20;
/** The recording's limit. This many events take about 200 MB. */
const MAX_EVENTS = 300_000;

/** The data of a timer in a trace. */
export function timerNamed(name: string): Timer {
  return { name, setBy: NO_CAUSE };
}
