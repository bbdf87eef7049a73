// A storyboard says how a slide tells a simulated run (see slides/scenes/). It lists stops, the moments at which the
// presenter pauses on a picture with a caption, and has functions that read each process's value out of the trace. A
// stop is described by a condition and not by a time, so the same storyboard also fits the run of an attendee's code.
// `tell` finds the stops in a trace, and stage.ts draws them.
import type { ProcessId } from '../../engine/simulator/process.ts';
import type { TraceEvent } from '../../engine/simulator/trace.ts';
import type { TraceData } from '../../engine/counterexample/trace-data.ts';
import { Moments } from '../space-time/moments.ts';

/** What a story needs of a trace. */
interface Played {
  readonly processes: readonly ProcessId[];
  readonly events: readonly TraceEvent[];
}

/** The processes of a scene, and how their values are drawn. */
export interface Cast {
  /** Clients, from left to right. Each is only on the stage while a stop names it. */
  readonly people: readonly ProcessId[];
  /** The servers, from left to right. Without any, the stage shows the people's lifelines. */
  readonly servers: readonly ProcessId[];
  /** The shape of each value. Its colour goes with the shape. */
  readonly shapes: Readonly<Record<string, ActorShape>>;
  /** How many answers a process needs, such as a majority of votes. */
  readonly count?: { readonly needed: number };
  /** How many entries of its log a server shows. Their values are joined by commas. */
  readonly slots?: number;
  /** Words next to a name, like what somebody wants. */
  readonly labels?: Readonly<Record<ProcessId, string>>;
  /** The words in front of a server's value, such as `voted for`. */
  readonly holds?: string;
  /** The words on the arrow of a message that carries this value. Without them, the arrow has the value's chip. */
  labelMessage?(value: string): string | undefined;
  /** Whether servers do what they are asked to, instead of storing it. */
  readonly works?: boolean;
}

/** How a scene is told: what its values look like, and where it stops. It has no times, places or payloads. */
export interface Storyboard extends Cast {
  /** The content of a message: a value, `?` for a question, or undefined if it isn't worth a look. */
  carries(sent: Carried): string | undefined;
  /** The value that an entry leaves with its process: stored, promised, voted for, read. */
  has(event: TraceEvent, before: string | undefined): string | undefined;
  /** The line between a server and its value from this entry on, such as `**Follower**, term 1`. */
  role?(event: TraceEvent, before: string | undefined): string | undefined;
  /** The name of the timer that a server's ring shows. */
  readonly timer?: string;
  /** What somebody knows from this entry on, in a word or two beside the value: `✓ done`, `no answer`. */
  knows?(event: TraceEvent): string | undefined;
  readonly count?: {
    readonly needed: number;
    /** Starts a count, with the process's own vote if it has one. */
    begins(event: TraceEvent): readonly string[] | undefined;
    /** Whether an entry ends the count, so that later answers are ignored. */
    ends(event: TraceEvent): boolean;
  };
  /** Whether a process leads from this entry on, or doesn't any more. */
  leads?(event: TraceEvent): boolean | undefined;
  /**
   * Whose turn it is from this entry on, and the name of that turn: `p1 1.p1`. A stop with `turns` shows them
   * all on a time line.
   */
  turn?(event: TraceEvent): string | undefined;
  readonly stops: readonly Stop[];
}

export type ActorShape = 'disc' | 'burst' | 'box';
type Carried = Extract<TraceEvent, { readonly kind: 'send' | 'deliver' | 'lose' }>;

export interface Stop {
  /**
   * Where the stop is: at the first matching entry after the previous stop, or at the end of the run. Without it, no
   * time passes.
   */
  readonly when?: ((event: TraceEvent) => boolean) | 'end';
  /** Whether the stop comes after everything that the process does because of the entry. */
  readonly acts?: boolean;
  /** The last caption of a run that has no such entry. Without one, the story goes on with the next stop. */
  otherwise?(end: Now): string | undefined;
  /** The caption: at most 14 words. If it depends on the run, it's worked out from it. */
  readonly say: string | ((now: Now, turns: readonly StoryboardTurn[]) => string);
  /** The processes that the stop is about, of which the last one acts. Default: the process of the entry. */
  readonly on?: readonly ProcessId[];
  /** Whether those processes are shown counting answers, one by one. */
  readonly counts?: boolean;
  /** Whether the stop is about the answers that are missing. */
  readonly misses?: boolean;
  /** Whose quorums are drawn around the servers. */
  readonly quorums?: readonly ProcessId[];
  /** Compares the values of the last two processes in `on`, with a word between them. */
  order?(now: Now): OrderArrow;
  /** Whether to hide the values of the servers that the acting process hasn't heard from. */
  readonly hides?: boolean;
  /** Whether the time line of all turns is shown. */
  readonly turns?: boolean;
  /** How the last turn ended: words below it. */
  result?(now: Now): string;
}

export interface OrderArrow {
  readonly word: string;
  /** `open` means that nobody can tell the order, so a line between lifelines is dashed. */
  readonly look?: 'good' | 'bad' | 'open';
}

export interface StoryboardTurn {
  readonly who: ProcessId;
  readonly name: string;
  readonly at: number;
}

/** The state of every process at some moment. */
export type Now = Readonly<Record<ProcessId, StageState>>;

export interface StageState {
  readonly has?: string;
  readonly role?: string;
  readonly knows?: string;
  /** All values that the process has had so far, each with the index of its entry. */
  readonly had: readonly { readonly value: string; readonly index: number }[];
  /** The answers that it has got in its latest count. */
  readonly heard: Answers;
  /** The longest that `heard` ever was. */
  readonly most: Answers;
  readonly isCounting: boolean;
  readonly leads: boolean;
}

type Answers = readonly { readonly from: ProcessId; readonly value: string }[];

/** A stop of the storyboard, with the entry of the run at which it happens. */
export interface LocatedStop extends Stop {
  readonly on: readonly ProcessId[];
  readonly caption: string;
  readonly index: number;
  readonly at: number;
}

/** A message worth a look, and the entry that ended its journey. */
export interface Flight {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly value: string;
  readonly sent: TraceEvent;
  readonly end: TraceEvent | undefined;
}

/** A run, matched against its storyboard: what the stage needs to draw each stop. */
export interface Retelling {
  readonly storyboard: Storyboard;
  readonly trace: Played;
  readonly moments: Moments;
  readonly stops: readonly LocatedStop[];
  readonly flights: readonly Flight[];
}

/** Finds the storyboard's stops in a run, even in one of wrong code. `trouble` is the reason if it ended early. */
export function tell(
  storyboard: Storyboard,
  {
    data,
    events,
    trouble,
  }: { data: TraceData; events: Played['events']; trouble: string | undefined },
): Retelling {
  const trace = { events, processes: data.processes };
  const last = events.at(-1)!;
  const stops: LocatedStop[] = [];
  const moments = new Moments(data);
  const retelling = { storyboard, trace, moments, stops, flights: flightsIn(storyboard, trace) };
  for (const stop of storyboard.stops) {
    const event = find(stop);
    if (event !== undefined) {
      const moment = { index: stop.acts ? endOf(event) : withQuestions(event), at: event.at };
      const caption = captionOf(stop, moment.index);
      stops.push({ on: [event.process], ...stop, ...moment, caption });
      continue;
    }
    const end = trouble ? undefined : stop.otherwise?.(stageAfter(retelling, last.index));
    if (end === undefined) continue;
    stops.push(atEnd(end));
    return retelling;
  }
  if (trouble !== undefined || stops.length === 0) stops.push(atEnd(trouble ?? NOTHING_HAPPENED));
  return retelling;

  function find({ when }: Stop): TraceEvent | undefined {
    const before = stops.at(-1)?.index ?? -1;
    if (when === undefined) return events[before];
    if (when === 'end') return trouble === undefined ? last : undefined;
    return events.find((event) => event.index > before && when(event));
  }

  function endOf({ index }: TraceEvent): number {
    return events.findLast((each) => each.cause === index)?.index ?? index;
  }

  /** Questions leave at once, so their stop shows them on their way, or lost. */
  function withQuestions(event: TraceEvent): number {
    const step = event.kind === 'send' ? event.cause : event.index;
    const asked = events.findLast(
      (each) => each.kind === 'send' && each.cause === step && storyboard.carries(each) === '?',
    );
    if (asked === undefined) return event.index;
    return events[asked.index + 1]?.kind === 'lose' ? asked.index + 1 : asked.index;
  }

  function captionOf({ say }: Stop, index: number): string {
    if (typeof say === 'string') return say;
    return say(stageAfter(retelling, index), turnsUntil(retelling, index));
  }

  function atEnd(caption: string): LocatedStop {
    const { index, at } = last;
    return { on: stops.at(-1)?.on ?? [], say: caption, caption, index, at };
  }
}

function flightsIn(storyboard: Storyboard, trace: Played): readonly Flight[] {
  const ends = new Map<number | undefined, TraceEvent>();
  for (const event of trace.events) {
    if (event.kind === 'deliver' || event.kind === 'lose') ends.set(event.cause, event);
  }
  return trace.events.flatMap((sent) => {
    if (sent.kind !== 'send') return [];
    const value = storyboard.carries(sent);
    const { process: from, to } = sent;
    return value === undefined ? [] : [{ from, to, value, sent, end: ends.get(sent.index) }];
  });
}

/** The state of each process after an entry. */
export function stageAfter({ storyboard, trace }: Retelling, index: number): Now {
  const nobody: StageState = { had: [], heard: [], most: [], isCounting: false, leads: false };
  const now = Object.fromEntries(trace.processes.map((id) => [id, nobody]));
  for (const event of trace.events.slice(0, index + 1)) {
    const before = now[event.process];
    if (before !== undefined) now[event.process] = stateAfter(storyboard, before, event);
  }
  return now;
}

/** A process's state after one of its events, as the storyboard's functions read that event. */
function stateAfter(storyboard: Storyboard, before: StageState, event: TraceEvent): StageState {
  let after = before;
  const { count } = storyboard;
  const own = count?.begins(event)?.map((value) => ({ from: event.process, value }));
  if (own !== undefined) after = { ...after, heard: own, isCounting: true, leads: false };
  if (count?.ends(event) === true) after = { ...after, isCounting: false };
  if (event.kind === 'deliver' && after.isCounting) {
    const value = storyboard.carries(event);
    const isAnswer = value !== undefined && value !== '?';
    if (isAnswer) after = { ...after, heard: [...after.heard, { from: event.from, value }] };
  }
  const role = storyboard.role?.(event, before.role);
  if (role !== undefined) after = { ...after, role };
  const knows = storyboard.knows?.(event);
  if (knows !== undefined) after = { ...after, knows };
  const has = storyboard.has(event, before.has);
  if (has !== undefined) {
    after = { ...after, has, had: [...after.had, { value: has, index: event.index }] };
  }
  const most = after.heard.length > after.most.length ? after.heard : after.most;
  return { ...after, most, leads: storyboard.leads?.(event) ?? after.leads };
}

/** The links that are cut after an entry, each in one direction, like `s1 s3`. */
export function cutsAfter(trace: Played, index: number): ReadonlySet<string> {
  const cuts = new Set<string>();
  for (const event of trace.events.slice(0, index + 1)) {
    if (event.kind === 'cut') for (const link of event.links) cuts.add(link.join(' '));
    if (event.kind === 'heal') for (const link of event.links) cuts.delete(link.join(' '));
  }
  return cuts;
}

/** Whose turn it was, one after the other, up to an entry. */
export function turnsUntil(
  { storyboard, trace }: Retelling,
  index: number,
): readonly StoryboardTurn[] {
  return trace.events.slice(0, index + 1).flatMap((event) => {
    const [who, name = ''] = storyboard.turn?.(event)?.split(' ') ?? [];
    return who === undefined ? [] : [{ who, name, at: event.at }];
  });
}

export const NOTHING_HAPPENED = 'Nothing happened in this run.';
