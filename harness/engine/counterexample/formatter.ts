// A `Formatter` translates a system's runs into the words of its protocol: a sentence for each message, and a
// picture of each process's state. It's copied onto the `Trace` before a run is shown. `processViewsIn` goes through a
// trace, and asks the formatter after each event how that event's process looks.
import { STEPS, type Trace, type TraceEvent } from '../simulator/trace.ts';

/** A state formatter: how a system's messages, timers and processes are shown. */
export interface Formatter<Message extends { readonly type: string }> {
  /**
   * A message as a sentence of its protocol: `append after entry 2 of term 4: nothing new`. A type may be missing,
   * because an answer may add messages of its own, which are shown with their fields.
   */
  readonly says: {
    readonly [Type in Message['type']]?: (message: Extract<Message, { type: Type }>) => string;
  };
  /** What a process does when this timer runs out: `stops waiting`. */
  readonly timeouts?: (timer: string) => string | undefined;
  /**
   * Returns how a process looks after one of its events. If it returns undefined or throws, the view stays as it was.
   */
  readonly stands?: (seen: Seen<Message>) => ProcessView | undefined;
  /** What tokens mean: `Each entry has its term, and ✓ means committed.` */
  readonly legend?: string;
  /** The earlier wording of messages that `says` has reworded. Stored links and tokens name their steps by it. */
  readonly formerlySaid?: Partial<Formatter<Message>['says']>;
  /** Divides a counterexample into turns, unless it was played in turns. See `atRequestsAndFaults`. */
  readonly divides?: (trace: Trace, marks: readonly number[]) => NonNullable<Trace['turns']>;
  /** The requests that are still open at the end of a run. They're listed if the run is stuck, or had to be stopped. */
  readonly waiting?: (trace: Trace) => readonly WaitingRequest[];
  /**
   * In a project's stuck run: the steps in which a server had the request that `sentence` is about, and a word by which
   * that request is recognised in a function's arguments. The code of one of those steps is listed.
   */
  readonly stuckRequest?: (
    trace: Trace,
    sentence: string,
  ) => { readonly name: string; readonly steps: readonly TraceEvent[] } | undefined;
  /** For a run that's mostly idle traffic: the entries to tell and to step through, the most important first. */
  readonly highlights?: (trace: Trace) => readonly TraceEvent[] | undefined;
  /**
   * Guides a diagram that has to leave events out. It keeps a `milestone`, such as an election or a client's write,
   * however long ago that was, and drops `chatter`, such as a heartbeat, before anything else. Most events are neither.
   * `got` is the event's message, if the event is an arrival.
   */
  readonly importance?: (
    event: TraceEvent,
    got: Message | undefined,
  ) => EventImportance | undefined;
  /** A paragraph for a counterexample, with a line for each process. */
  readonly overview?: {
    readonly title: string;
    /** From the events of one process, up to the last marked one of the run. Undefined leaves it out. */
    readonly line: (events: readonly TraceEvent[]) => string | undefined;
  };
}

export type EventImportance = 'milestone' | 'chatter';

/** A request that hasn't succeeded. */
export interface WaitingRequest {
  readonly name: string;
  readonly sinceMs: number;
  /** What it asks for, and what has become of its tries. */
  readonly text: string;
}

/** A formatter with its message type erased. */
export type AnyFormatter = Formatter<never>;

/** What a formatter's `stands` gets to see of one process, at one of its events. */
export interface Seen<Message> {
  /**
   * The process's fields. A formatter that serves several implementations can only rely on those that all have.
   */
  readonly fields: Readonly<Record<string, never>>;
  /** The event's content: the message that the process sends, the one that it gets, or the data of its note. */
  readonly sent: Message | undefined;
  readonly got: Message | undefined;
  readonly noted: Readonly<Record<string, unknown>>;
  /** The receiver of `sent`. */
  readonly to?: string | undefined;
  /** The sender of `got`. */
  readonly from?: string | undefined;
  /** The name of the process. */
  readonly process?: string;
  /** True from a crash until the restart. `fields` still has what the crash wiped, so go by `disk`. */
  readonly isDown?: boolean;
  /** What the process has written to its disk, by key. At a crash, this is already just what survives. */
  readonly disk?: ReadonlyMap<string, unknown>;
  readonly before: ProcessView;
}

/** The state of a process, as it's drawn. */
export interface ProcessView {
  /** `follower in term 4` */
  readonly is: string;
  /** A second line in small print. A change of this line alone isn't pointed out. */
  readonly also?: string;
  /** Drawn with a crown. */
  readonly leads?: boolean;
  readonly has?: readonly Token[];
  /** Drawn on a time axis that all processes share. A token is on that axis, too, if its `small` is a number. */
  readonly intervals?: readonly Interval[];
}

/** A stretch of time, such as what an uncertain clock says. */
export interface Interval {
  readonly label: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** A value that a process has. With a number as its `place`, and with `isSure` set either way, it's drawn as an entry of a replicated log. */
export interface Token {
  readonly value: string;
  /** Its term, its ballot or its version. */
  readonly small?: string | number;
  /** Its column, such as its index in a log. Without one, a process has only one token. */
  readonly place?: number | string;
  /** The process knows that it's final. */
  readonly isSure?: boolean;
}

/** The new view of a process, by the index of the entry that changed it. */
export function processViewsIn(trace: Trace): ReadonlyMap<number, ProcessView> {
  const { stands } = trace as Trace & AnyFormatter;
  const changed = new Map<number, ProcessView>();
  const fields = new Map<string, Seen<never>['fields']>();
  const now = new Map<string, ProcessView>();
  const disks = new Map<string, Map<string, unknown>>();
  const down = new Set<string>();
  for (const event of stands === undefined ? [] : trace.events) {
    const { index, kind, process } = event;
    const after = STEPS.has(kind) ? trace.changes?.get(index)?.after : undefined;
    if (after !== undefined) fields.set(process, Object.fromEntries(after) as never);
    if (kind === 'crash') down.add(process);
    if (kind === 'restart') down.delete(process);
    const disk = disks.getOrInsert(process, new Map());
    updateDisk(disk, event, trace.events[index + 1]);
    const state = { process, fields: fields.get(process) ?? {}, disk, isDown: down.has(process) };
    const before = now.get(process) ?? { is: '' };
    try {
      const next = stands?.({ ...state, ...partsOf(event), before });
      const view = next && { ...next, has: next.has?.slice(-MAX_TOKENS) ?? [] };
      const text = JSON.stringify(view ?? before);
      if (view === undefined || text === JSON.stringify(before) || /undefined/.test(text)) continue;
      now.set(process, view);
      changed.set(index, JSON.parse(text) as ProcessView);
    } catch {
      // The fields belong to the code under test, so anything may be in them.
    }
  }
  return changed;
}

/** What the trace's formatter makes of an event. */
export function importanceOf(trace: Trace, event: TraceEvent): EventImportance | undefined {
  try {
    return (trace as Trace & AnyFormatter).importance?.(event, partsOf(event).got);
  } catch {
    // The message comes from the code under test, so any of its fields may be missing.
    return undefined;
  }
}

/** Applies an event to its process's disk. What a crash loses is recorded in the `next` entry. */
function updateDisk(disk: Map<string, unknown>, event: TraceEvent, next?: TraceEvent): void {
  if (event.kind === 'write') disk.set(event.key, event.value);
  if (event.kind === 'append') disk.set(event.key, `${disk.get(event.key) ?? ''}${event.text}`);
  if (event.kind !== 'crash' || next?.kind !== 'forgot') return;
  for (const key of next.keys) disk.delete(key);
  for (const [key, value] of next.left) disk.set(key, value);
}

function partsOf(event: TraceEvent): Pick<Seen<never>, 'sent' | 'to' | 'from' | 'got' | 'noted'> {
  return {
    sent: event.kind === 'send' ? (event.message as never) : undefined,
    to: event.kind === 'send' ? event.to : undefined,
    from: event.kind === 'deliver' ? event.from : undefined,
    got: event.kind === 'deliver' ? (event.message as never) : undefined,
    noted: event.kind === 'note' ? { ...(event.about as object) } : {},
  };
}

/** Of a longer log, only the end is drawn. */
export const MAX_TOKENS = 8;
