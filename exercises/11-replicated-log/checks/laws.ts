import {
  type Breach,
  type Deed,
  type Happened,
  Laws,
  list,
  type ProcessId,
  show,
  type Trace,
  when,
} from '#harness';
import { willingVoters, winsIn } from '../../shared/raft-log/elections.ts';
import type { AppendEntries, AppendEntriesReply, Entry, Message } from '../replicated-log.ts';

/** Something that a server did with its log, or told a client. */
export type LogDeed = Deed &
  (
    | { readonly does: 'starts' | 'stops' }
    | { readonly does: 'leads'; readonly term: number }
    | { readonly does: 'saves' | 'adds' | 'loses'; readonly log: Log }
    | {
        readonly does: 'agrees';
        readonly upTo: number;
        readonly whom: ProcessId;
        readonly term: number;
      }
    | { readonly does: 'applies'; readonly nth: number; readonly entry: Entry | undefined }
    | {
        readonly does: 'confirms' | 'refuses';
        readonly client: ProcessId | undefined;
        readonly id: number | undefined;
      }
  );

type Saving = Extract<LogDeed, { readonly log: Log }>;

export type Log = readonly Entry[];
export type Logs = Readonly<Record<ProcessId, Log>>;

export interface Past {
  /** The log on each disk. */
  readonly logs: Logs;
  /** Everything that any server has applied, in order. */
  readonly committed: Log;
  /** How much of it each server has applied since it started. */
  readonly applied: Readonly<Record<ProcessId, number>>;
  /** The last term that each server led, unless it has lost or replaced entries since then. */
  readonly led: Readonly<Record<ProcessId, number>>;
}

export type Name =
  | 'matching'
  | 'saved'
  | 'kept'
  | 'shared'
  | 'order'
  | 'majority'
  | 'safe'
  | 'answers';
/** The laws about steps 1 to 4. A wrong commit doesn't break them. */
export const LOG_LAWS: readonly Name[] = ['matching', 'saved', 'shared'];

export const laws = new Laws<LogDeed, Past, Name>({
  nothing: beginning([]),
  deedsIn,
  remember,
  showDisk: ({ log }) => `the log ${showLog(entriesIn(log))}`,
  laws: {
    /** If two logs have an entry of the same term at the same place, they're the same up to there. */
    matching: (deed, { logs }, now) => {
      if (deed.does !== 'saves' && deed.does !== 'adds') return undefined;
      const { by } = deed;
      const log = now.logs[by] ?? [];
      for (const [other, its] of Object.entries(logs)) {
        const last = log.findLastIndex(({ term }, i) => term === its[i]?.term);
        const at = log.findIndex((entry, i) => i <= last && !isSame(entry, its[i]));
        if (other === by || at < 0) continue;
        const both = `Both have an entry of term ${log[last]?.term} at ${last + 1}`;
        const differ = `but at ${at + 1}, ${by} has ${named(log[at])} and ${other} has ${named(its[at])}`;
        return [`The logs of ${by} and ${other} don't match${when(deed)}. ${both}, ${differ}.`];
      }
      return undefined;
    },

    /** A follower only says yes to what it has saved, and if its leader has the same. */
    saved: (deed, { logs, led }, _, trace) => {
      if (deed.does !== 'agrees') return undefined;
      const { by, upTo, whom, term } = deed;
      const [own, its] = [logs[by] ?? [], logs[whom] ?? []];
      const what = `${by} told ${whom}${when(deed)} that their logs are the same up to entry ${upTo}`;
      if (own.length < upTo) {
        const last = own.length === 0 ? 'has none' : `ends at entry ${own.length}`;
        return [`${what}, but its own log on disk ${last}.`];
      }
      // A leader whose term is over ignores the answer.
      const at = its.slice(0, upTo).findIndex((entry, i) => !isSame(entry, own[i]));
      if (led[whom] !== term || at < 0) return undefined;
      const differ = `as entry ${at + 1}, ${by} has ${named(own[at])} on disk, and ${whom} has ${named(its[at])}`;
      return [`${what}. But ${differ}.${answeredWhat(deed, at + 1, trace)}`];
    },

    kept: 'in the test file',

    /** A follower may have confirmed whatever it has in common with its leader. So it keeps that, even for a moment. */
    shared: (deed, { logs, led }, _, trace) => {
      const got = deed.does === 'saves' ? arrivalBefore(deed, trace) : undefined;
      const message = got?.message as Message | undefined;
      if (deed.does !== 'saves' || !got || message?.type !== 'AppendEntries') return undefined;
      const { by, log } = deed;
      const [own = [], its = []] = [logs[by], logs[got.from]];
      const at = own.findIndex((entry, i) => isSame(entry, its[i]) && !isSame(entry, log[i]));
      if (at < 0 || led[got.from] !== message.term) return undefined;
      const what = `${by} had entry ${at + 1}, ${named(own[at])}, and removed it from its log${when(deed)}`;
      return [`${what}, although ${got.from} leads, and has the same one. It may be committed.`];
    },

    /** Everybody applies the same entries in the same order, each of them once. */
    order: (deed, { committed, applied }, _, trace) => {
      if (deed.does !== 'applies') return undefined;
      const { by, nth, entry } = deed;
      const before = applied[by] ?? 0;
      if (entry === undefined) {
        return [`${by} applied entry ${nth}${when(deed)}, but its log has no such entry.`];
      }
      if (nth <= before) {
        const first = trace?.all('note').findLast(({ process, index, about }) => {
          const { applies } = (about ?? {}) as Partial<About>;
          return process === by && applies === nth && index < (deed.index ?? 0);
        });
        const times = first ? `:${when(first)} and${when(deed)}` : '';
        return [`${by} applied entry ${nth}, ${named(entry)}, twice${times}.`];
      }
      if (nth > before + 1) {
        return [`${by} applied entry ${nth}${when(deed)}, but it left out entry ${before + 1}.`];
      }
      const known = committed[nth - 1];
      if (known === undefined || isSame(known, entry)) return undefined;
      const first = firstToApply(nth, trace);
      const what = `${by} applied ${named(entry)} as entry ${nth}${when(deed)}`;
      const other = `${first?.by ?? 'another server'} had applied ${named(known)} there${when(first ?? {})}`;
      return [`${what}, but ${other}.${unchecked(deed, trace)}`, ...(first ? [first] : [])];
    },

    /** An entry is only applied when a majority has it. */
    majority: (deed, { logs, committed }, _, trace) => {
      if (deed.does !== 'applies' || deed.entry === undefined) return undefined;
      const { by, nth, entry } = deed;
      if (committed[nth - 1] !== undefined) return undefined;
      const [servers, have] = [Object.keys(logs), having(nth, entry, logs)];
      const what = `${by} applied entry ${nth}, ${named(entry)}${when(deed)}`;
      if (2 * have.length <= servers.length) {
        const whose = have.length === 0 ? 'nobody' : `only ${list(have)}`;
        return [
          `${what}, when ${whose} had it on disk. That's no majority of ${servers.length}.${oldYes(deed, have, trace) || tooFar(deed, logs, trace)}`,
        ];
      }
      return undefined;
    },

    /** No server can win an election without an entry that's applied, not even after a crash. */
    safe: (deed, past, now, trace) => {
      const { logs, committed } = past;
      if (deed.does === 'loses') return lostInACrash(deed, past, now, trace);
      if (deed.does !== 'applies' || deed.entry === undefined) return undefined;
      const { by, nth, entry } = deed;
      const rival = committed[nth - 1] ? undefined : rivalOf(nth, entry, logs);
      if (rival === undefined) return undefined;
      const have = having(nth, entry, logs);
      const what = `${by} applied entry ${nth}, ${named(entry)}${when(deed)}`;
      const why = `${rival}'s last entry is from term ${logs[rival]?.at(-1)?.term}, so ${list(willingVoters(rival, logs, Object.keys(logs)))} can vote for ${rival}`;
      return [
        `${what}, because ${list(have)} had it. But ${rival} can still be elected and replace that entry: ${why}.`,
      ];
    },

    /** A client only hears *done* about a command that was applied, and *not leader* if it isn't in the log. */
    answers: (deed, { committed, applied, logs }, _, trace) => {
      if (deed.does === 'refuses') {
        const { by } = deed;
        const asked = commandOf(deed, trace);
        const entry = logs[by]?.find(({ command }) => command === asked);
        if (entry === undefined || !tookItself(deed, entry, trace)) return undefined;
        const what = `${by} took '${entry.command}' into its log in term ${entry.term}`;
        return [
          `${what}, but told its client${when(deed)} that it doesn't lead. So the client writes it again, and the log may have it twice.`,
        ];
      }
      if (deed.does !== 'confirms') return undefined;
      const { by } = deed;
      const command = commandOf(deed, trace);
      const at = committed.findIndex((entry) => entry.command === command);
      if (at >= 0 && at < (applied[by] ?? 0)) return undefined;
      return [`${by} told a client that '${command}' is done${when(deed)}, but hadn't applied it.`];
    },
  },
});

/** The past before a run. With all names from the beginning, the order of events doesn't show. */
export function beginning(servers: readonly ProcessId[]): Past {
  const each = <Value>(value: Value) => Object.fromEntries(servers.map((id) => [id, value]));
  return { logs: each([]), committed: [], applied: each(0), led: each(0) };
}

/** Judges a run by all laws. Returns what happened in it. */
export function check(trace: Trace, servers: readonly ProcessId[]): Past {
  return trace.events.reduce((past, event) => laws.after(past, event, trace), beginning(servers));
}

/** What has happened after some more events. It judges nothing. */
export function pastAfter(events: readonly Happened[], past = laws.nothing): Past {
  return events.flatMap(deedsIn).reduce(remember, past);
}

/** The sentence for a server that has removed a committed entry. */
export function removed(
  deed: Saving,
  nth: number,
  { committed }: Past,
  trace?: Trace,
): Breach<Deed> {
  const { by, log } = deed;
  const entry = committed[nth - 1];
  const first = firstToApply(nth, trace);
  const instead = log[nth - 1]
    ? `replaced it by ${named(log[nth - 1])}`
    : 'removed it from its log';
  // If the entry was applied too early, this server may be right to replace it.
  const winner =
    first && trace && rivalOf(nth, entry, pastAfter(trace.events.slice(0, first.index)).logs);
  if (first && winner) {
    const early = `${first.by} applied entry ${nth}, ${named(entry)}${when(first)}, before it was committed`;
    const rival = `${winner} could still win an election without it`;
    return [`${early}: ${rival}. Then ${by} ${instead}${when(deed)}.`, first];
  }
  const what = `${by} had entry ${nth}, ${named(entry)}, and ${instead}${when(deed)}`;
  return [`${what}, ${alreadyApplied(first)}.`, ...(first ? [first] : [])];
}

/** A crash may take a committed entry from a disk, as long as a majority has it. */
function lostInACrash(
  deed: Saving,
  { logs, committed }: Past,
  now: Past,
  trace?: Trace,
): Breach<Deed> {
  const { by, log } = deed;
  const at = committed.findIndex(
    (entry, i) => isSame(logs[by]?.[i], entry) && !isSame(log[i], entry),
  );
  const rival = at < 0 ? undefined : rivalOf(at + 1, committed[at], now.logs);
  if (rival === undefined) return undefined;
  const what = `${by} lost entry ${at + 1}, ${named(committed[at])}, in a crash${when(deed)}`;
  const known = alreadyApplied(firstToApply(at + 1, trace));
  return [`${what}, ${known}. Now ${rival} can win an election without it.`];
}

function alreadyApplied(first: Deed | undefined): string {
  return `although ${first?.by ?? 'a server'} had already applied it${when(first ?? {})}`;
}

function deedsIn(event: Happened): readonly LogDeed[] {
  if (!isServer(event.process)) return [];
  const { kind, process: by, at, index, about, message, to, key } = event;
  // Without a place, deeds of different runs are the same: that keeps the number of states small.
  const place = at === undefined ? { by } : { by, at, index };
  if (kind === 'start') return [{ does: 'starts', ...place }];
  if (kind === 'crash') return [{ does: 'stops', ...place }];
  if (kind === 'write' && key === 'log') {
    return [{ does: 'saves', log: entriesIn(event.value), ...place }];
  }
  if (kind === 'append' && key === 'log') {
    return [{ does: 'adds', log: entriesIn(event.text), ...place }];
  }
  if (kind === 'forgot') {
    const left = event.left?.find(([name]) => name === 'log');
    return left ? [{ does: 'loses', log: entriesIn(left[1]), ...place }] : [];
  }
  if (kind === 'note') {
    const { leads: term, applies, entry } = (about ?? {}) as Partial<About>;
    if (term !== undefined) return [{ does: 'leads', term, ...place }];
    return applies === undefined ? [] : [{ does: 'applies', nth: applies, entry, ...place }];
  }
  const { type, id, outcome } = (message ?? {}) as Partial<Message & Words>;
  if (kind === 'send' && type === 'AppendEntriesReply' && to !== undefined) {
    const { success, matchIndex: upTo = 0, term } = message as AppendEntriesReply;
    return success ? [{ does: 'agrees', upTo, whom: to, term, ...place }] : [];
  }
  if (kind !== 'send' || type !== 'WriteReply') return [];
  if (outcome === 'done') return [{ does: 'confirms', client: to, id, ...place }];
  return outcome === 'not leader' ? [{ does: 'refuses', client: to, id, ...place }] : [];
}

function isServer(id: ProcessId): boolean {
  return /^s\d$/.test(id);
}

interface About {
  readonly leads: number;
  readonly applies: number;
  readonly entry: Entry;
}

interface Words {
  readonly id: number;
  readonly outcome: string;
}

function remember(past: Past, deed: LogDeed): Past {
  const { by } = deed;
  switch (deed.does) {
    case 'starts':
      return {
        ...past,
        logs: { ...past.logs, [by]: past.logs[by] ?? [] },
        applied: { ...past.applied, [by]: 0 },
      };
    case 'stops':
      return { ...past, applied: { ...past.applied, [by]: 0 }, led: { ...past.led, [by]: 0 } };
    case 'leads':
      return { ...past, led: { ...past.led, [by]: deed.term } };
    case 'adds':
      return { ...past, logs: { ...past.logs, [by]: [...(past.logs[by] ?? []), ...deed.log] } };
    case 'saves':
    case 'loses':
      return { ...past, logs: { ...past.logs, [by]: deed.log }, led: { ...past.led, [by]: 0 } };
    case 'applies': {
      const { committed, applied } = past;
      const isNew = deed.nth === committed.length + 1 && deed.entry !== undefined;
      return {
        ...past,
        committed: isNew ? [...committed, deed.entry as Entry] : committed,
        applied: { ...applied, [by]: deed.nth },
      };
    }
    default:
      return past;
  }
}

/** The command of the write that a server answers. */
function commandOf(
  { client, id }: LogDeed & { readonly does: 'confirms' | 'refuses' },
  trace?: Trace,
): string | undefined {
  if (trace === undefined) return undefined;
  const known = commands.get(trace) ?? { seen: 0, byWrite: new Map<string, string>() };
  commands.set(trace, known);
  for (const { events } = trace; known.seen < events.length; known.seen++) {
    const event = events[known.seen];
    if (event?.kind !== 'deliver') continue;
    const message = event.message as Message;
    if (message.type === 'Write') known.byWrite.set(`${message.id} ${event.from}`, message.command);
  }
  return known.byWrite.get(`${id} ${client}`);
}

/** What has arrived in each run so far. A flood has a thousand writes. */
const commands = new WeakMap<Trace, { seen: number; readonly byWrite: Map<string, string> }>();

/** Whether a server put an entry into its log as the leader. If a write comes late, others may have done that. */
function tookItself(deed: LogDeed, entry: Entry, trace?: Trace): boolean {
  const isNew = (arrivalBefore(deed, trace)?.message as Message | undefined)?.type === 'Write';
  if (isNew || trace === undefined) return false;
  return winsIn(trace).some(({ leader, term }) => leader === deed.by && term === entry.term);
}

/** The message that a server was handling. */
function arrivalBefore({ index = -1 }: Deed, trace?: Trace) {
  const cause = trace?.events[trace.events[index]?.cause ?? -1];
  return cause?.kind === 'deliver' ? cause : undefined;
}

/** A server that lacks an entry, although its log is good enough for the votes of a majority. */
function rivalOf(nth: number, entry: Entry | undefined, logs: Logs): ProcessId | undefined {
  const servers = Object.keys(logs);
  const canWin = (id: ProcessId) => 2 * willingVoters(id, logs, servers).length > servers.length;
  return servers.find((id) => !isSame(logs[id]?.[nth - 1], entry) && canWin(id));
}

function having(nth: number, entry: Entry, logs: Logs): readonly ProcessId[] {
  return Object.keys(logs).filter((id) => isSame(logs[id]?.[nth - 1], entry));
}

/** ` It counted s2's yes from term 4.`, if a follower said in an earlier term that it had this entry. */
function oldYes(
  { by, nth, entry }: LogDeed & { readonly does: 'applies' },
  have: readonly ProcessId[],
  trace?: Trace,
): string {
  const old = trace?.all('deliver').findLast(({ process, from, message }) => {
    const { type, success, term, matchIndex } = message as AppendEntriesReply;
    const isYes = type === 'AppendEntriesReply' && success && matchIndex >= nth;
    return isYes && process === by && !have.includes(from) && term < (entry?.term ?? 0);
  });
  if (old === undefined) return '';
  return ` It counted ${old.from}'s yes from term ${(old.message as AppendEntriesReply).term}.`;
}

/** How far each log matches, and how far it committed, if that's several entries too many. */
function tooFar(
  { by, nth, index = -1 }: LogDeed & { readonly does: 'applies' },
  logs: Logs,
  trace?: Trace,
): string {
  const cause = trace?.all('note').find((note) => note.index === index)?.cause;
  const last = trace?.all('note').findLast((note) => {
    return note.cause === cause && note.process === by && (note.about as About | null)?.applies;
  });
  const upTo = (last?.about as About | undefined)?.applies ?? nth;
  if (cause === undefined || upTo <= nth) return '';
  const matches = Object.entries(logs).map(([id, log]) => {
    const last = (logs[by] ?? []).findLastIndex((entry, i) => isSame(log[i], entry));
    return `${last + 1} on ${id}`;
  });
  return ` The logs match its own up to entry ${list(matches)}, but it committed up to entry ${upTo}.`;
}

/** ` s1's message only covers the first 2.`, if a follower applies entries that it hasn't compared yet. */
function unchecked({ by, nth }: LogDeed & { readonly does: 'applies' }, trace?: Trace): string {
  const last = trace?.all('deliver').findLast(({ process }) => process === by);
  const { type, prevLogIndex, entries } = (last?.message ?? {}) as Partial<AppendEntries>;
  const upTo = (prevLogIndex ?? 0) + (entries?.length ?? 0);
  if (last === undefined || type !== 'AppendEntries' || upTo >= nth) return '';
  return ` ${last.from}'s message only covers the log up to entry ${upTo}.`;
}

/** What a follower answered. If it has just got this entry and written nothing, its field `log` may well be right. */
function answeredWhat({ by, index }: LogDeed, nth: number, trace?: Trace): string {
  const got = arrivalBefore({ by, index }, trace);
  if (got === undefined) return '';
  const { prevLogIndex, entries = [] } = got.message as AppendEntries;
  if (entries.length === 0) return ' That was its answer to a heartbeat without entries.';
  const hasSaved = trace?.events
    .slice(got.index, index)
    .some((event) => 'key' in event && event.key === 'log');
  if (hasSaved || entries[nth - 1 - prevLogIndex] === undefined) return '';
  return ` ${by} had just got that entry, but didn't save it.`;
}

function firstToApply(nth: number, trace?: Trace): Deed | undefined {
  const event = trace?.all('note').find(({ about }) => (about as About | null)?.applies === nth);
  return event && { by: event.process, at: event.at, index: event.index };
}

export function isSame(a: Entry | undefined, b: Entry | undefined): boolean {
  return a?.term === b?.term && a?.command === b?.command;
}

/** On disk, an entry is a line: `4 x`. A torn line is none. */
function entriesIn(lines: unknown): Log {
  return [...String(lines ?? '').matchAll(/(\d+) (.*)\n/g)].map(([, term, command = '']) => {
    return { term: Number(term), command };
  });
}

/** `x of term 4` */
export function named(entry: Entry | undefined): string {
  return entry === undefined
    ? 'nothing'
    : `${entry.command ? showCommand(entry.command) : 'an empty entry'} of term ${entry.term}`;
}

/** A word stands for itself. Anything else gets quotes, or `4'0'` would look like term 40, and `4' '` like `4''`. */
export function showCommand(command: string): string {
  if (typeof command !== 'string') return `(${show(command)})`;
  if (command.length > MOST_CHARACTERS)
    return `'${command.slice(0, 8)}…' (${command.length} characters)`;
  return /^[a-z]\w*$/i.test(command) ? command : `'${command}'`;
}

const MOST_CHARACTERS = 40;

/** `[1a 2b]` */
export function showLog(log: Log): string {
  return `[${showEntries(log)}]`;
}

/** `1a 2b`, as in the figures. Of a long log, it's the end. */
export function showEntries(log: Log): string {
  const more = log.length > MOST_SHOWN ? `(${log.length - MOST_SHOWN} more) ` : '';
  const end = log.slice(-MOST_SHOWN);
  return more + end.map(({ term, command }) => `${term}${showCommand(command)}`).join(' ');
}

const MOST_SHOWN = 12;

/** ` The last message from s1 to s2 had nothing new after entry 2.` */
export function lastNews(trace: Trace, from: ProcessId, to: ProcessId): string {
  const last = trace
    .all('send')
    .findLast(
      (each) =>
        each.process === from &&
        each.to === to &&
        (each.message as Message).type === 'AppendEntries',
    );
  if (last === undefined) return ` ${from} never sent anything to ${to}.`;
  const { prevLogIndex, entries } = last.message as AppendEntries;
  const news = entries.length === 0 ? 'nothing new' : showLog(entries);
  return ` The last message from ${from} to ${to} had ${news} after entry ${prevLogIndex}.`;
}

export function entryCount(count: number): string {
  return `${count} ${count === 1 ? 'entry' : 'entries'}`;
}
