// Runs a cluster in a broken network, and measures how long it has a usable leader. The tests and the lab share this.
import { type ProcessId, simulate, type Trace } from '#harness';
import type { Message, RaftServer as AttemptedServer, Settings } from '../election-stall-lab.ts';
import { cutAtMs, type Topology } from './networks.ts';

/** The exports of the file under test. */
export interface Attempt {
  readonly RaftServer: typeof AttemptedServer;
}

export const measuredMs = 60_000;

/** An event that we measure: a server became leader, got a message, or answered a candidate. */
interface Seen {
  readonly at: number;
  readonly id: ProcessId;
  readonly what: 'leads' | Message['type'];
  readonly term: number;
  readonly from: ProcessId;
}

export interface Run {
  readonly trace: Trace;
  readonly measures: Measures;
  /** When the longest stall began. */
  readonly stalledFromMs: number;
}

/** Runs one topology: its leader is elected at once, and at `cutAtMs` the network breaks. */
export function run(
  { RaftServer }: Attempt,
  { servers, leader, stale, faults }: Topology,
  settings: Settings,
  { seed, forMs = measuredMs }: { readonly seed: number; readonly forMs?: number },
): Run {
  const seen: Seen[] = [];
  // A minute has tens of thousands of events. Searching them would take longer than the run, so we record the
  // few that we need.
  class Watched extends RaftServer {
    override get settings(): Settings {
      return settings;
    }

    override receive(message: Message, from: ProcessId): void {
      // A server may ignore a request with a higher term. Only its answer shows whether it joined that term.
      const { term } = message as { readonly term: number };
      if (message.type !== 'PreVote' && message.type !== 'RequestVote')
        seen.push({ at: this.now(), id: this.id, what: message.type, term, from });
      super.receive(message, from);
    }

    protected override send(to: ProcessId, message: Message): void {
      const { id } = this;
      if (message.type === 'RequestVoteReply')
        seen.push({ at: this.now(), id, what: message.type, term: message.term, from: id });
      super.send(to, message);
    }

    protected override note(text: string, about?: unknown): void {
      const term = (about as { leads?: unknown } | undefined)?.leads;
      if (typeof term === 'number')
        seen.push({ at: this.now(), id: this.id, what: 'leads', term, from: this.id });
      super.note(text, about);
    }
  }
  const processes = Object.fromEntries(
    servers.map((id) => {
      const log = id === stale ? [2] : [2, 2];
      return [id, () => new Watched({ currentTerm: 2, log })];
    }),
  );
  const world = simulate({ processes, faults, seed, latencyMs: [5, 15], maxEvents: 500_000 });
  const { trace } = world.fire(leader, 'election').runFor(cutAtMs + forMs);
  return { trace, ...measure(seen, servers.length, cutAtMs + forMs) };
}

/**
 * A leader is usable as long as a majority, including itself, has answered a heartbeat within this time: two
 * intervals between heartbeats. It stops being usable when it sees a higher term.
 */
export const answeredWithinMs = 100;

export interface Measures {
  readonly usablePercent: number;
  readonly changes: number;
  readonly longestStallMs: number;
  /** When the last stall ended, which is the end of the run if it never did. */
  readonly lastStalledMs: number;
}

function measure(seen: readonly Seen[], size: number, untilMs: number): Omit<Run, 'trace'> {
  const majority = Math.floor(size / 2) + 1;
  const leads = new Map<ProcessId, { term: number; answers: Map<ProcessId, number> }>();
  const spans: [from: number, to: number][] = [];
  const open = new Map<ProcessId, [from: number, to: number]>();
  let changes = 0;
  const ends = (id: ProcessId, at: number): void => {
    leads.delete(id);
    const span = open.get(id);
    open.delete(id);
    if (span !== undefined) span[1] = Math.min(span[1], at);
  };
  for (const { at, id, what, term, from } of seen) {
    const own = leads.get(id);
    if (what === 'leads') {
      ends(id, at);
      leads.set(id, { term, answers: new Map([[id, Infinity]]) });
      if (at > cutAtMs) changes += 1;
    } else if (own !== undefined && term > own.term) {
      ends(id, at);
    } else if (own !== undefined && what === 'AppendEntriesReply' && term === own.term) {
      own.answers.set(from, at);
      const latest = [...own.answers.values()].toSorted((a, b) => b - a);
      const to = (latest[majority - 1] ?? -Infinity) + answeredWithinMs;
      const span = open.get(id);
      if (to < at) continue;
      if (span !== undefined && span[1] >= at) {
        span[1] = Math.max(span[1], to);
      } else {
        const fresh: [number, number] = [at, to];
        open.set(id, fresh);
        spans.push(fresh);
      }
    }
  }
  return summary(spans, changes, untilMs);
}

function summary(
  spans: readonly (readonly [number, number])[],
  changes: number,
  untilMs: number,
): Omit<Run, 'trace'> {
  let lastStalledMs = 0;
  let usableMs = 0;
  let longestStallMs = 0;
  let stalledFromMs = cutAtMs;
  let end = cutAtMs;
  const stalls = (until: number): void => {
    if (until > end) lastStalledMs = until;
    if (until - end <= longestStallMs) return;
    longestStallMs = until - end;
    stalledFromMs = end;
  };
  for (const [from, to] of spans.toSorted((a, b) => a[0] - b[0])) {
    const [begin, last] = [Math.max(from, end), Math.min(to, untilMs)];
    if (last <= begin) continue;
    stalls(begin);
    usableMs += last - begin;
    end = last;
  }
  stalls(untilMs);
  const usablePercent = (100 * usableMs) / (untilMs - cutAtMs);
  return {
    measures: { usablePercent, changes, longestStallMs, lastStalledMs },
    stalledFromMs,
  };
}
