// The running commentary of `npm run live`. It follows the events of one cluster, keeps track of who is up, who leads
// and whether clients get answers, and says in sentences what has changed. The screen draws its scoreboard from this
// state, and the nemesis asks it whom to hit, and when the cluster has recovered from the last fault.
import { beginningIn, endingIn } from '../../teaching/scripted/client-notes.ts';
import { list } from '../../engine/text/list.ts';
import type { ProcessId } from '../../engine/simulator/process.ts';
import { HERE } from '../../workspace/system/localhost.ts';
import { machineMs, ON_THEIR_WAY_MS, type NodeEvent } from './node-event.ts';
import { NOT_YOUR_LOG, ClientHistory } from './gateway/client-history.ts';
import { offersAtStart, offersForLeader } from './gateway/offered-commands.ts';

/** The colour of a line. It only adds emphasis, so the words have to be clear without it. */
export type Tone = 'good' | 'bad' | 'quiet' | 'plain';
export type Say = (atMs: number, text: string, tone?: Tone) => void;

/** One participant at this moment, in a few words. */
export interface ParticipantStatus {
  readonly id: ProcessId;
  readonly words: string;
  readonly tone: Tone;
}

/** What's known about one participant. `done` counts its answers, and `doneBefore` is that count at the last tick. */
interface ParticipantState {
  state: 'starting' | 'up' | 'dead' | 'stopped' | 'paused' | 'cut off';
  /** The term or generation that it leads, as far as it knows. */
  leads?: string;
  /** The last thing that it noted. Saying it again is no news. */
  noted?: string;
  /** The gateway's port. */
  gateway?: number | undefined;
  /** What it asked for last, if it's a client. */
  asks?: string;
  done: number;
  doneBefore: number;
}

/** What a process may add to a note. */
interface NoteDetails {
  /** The term or ballot that it has won. */
  readonly leads?: number;
  /** Whether a gap between two such numbers is normal, as between ballots. Between terms, it means a failed election. */
  readonly skipsNumbers?: boolean;
  /** What's wrong with the answer that a client has got. */
  readonly wrong?: string;
}

/** Turns the events of a cluster into sentences and a scoreboard. */
export class Commentary {
  /** The requests made with curl. */
  readonly history = new ClientHistory();
  readonly #say: Say;
  readonly #rest: ((untilMs: number) => void) | undefined;
  readonly #hasLeader: boolean;
  readonly #isOnlyForCurl: boolean;
  #restsUntilMs = 0;
  /** When the history of curl's requests is judged next, and the kind of the last wrong read, which isn't repeated. */
  #judgeMs = 0;
  #wrong: string | undefined;
  #electedAt = 0;
  #cuts = 0;
  readonly #all: Map<ProcessId, ParticipantState>;
  #leader: { readonly id: ProcessId; readonly number: number } | undefined;
  #elections = 0;
  readonly #reasons = new Map<ProcessId, string>();
  /** When the leader was lost, or operations last ended. */
  #lostAt: number | undefined;
  #lastDone: number | undefined;
  #lastWritten = 0;
  /** When a process last failed or came back. */
  #changedAt = 0;
  /** Whether a server noticed that the leader is gone. */
  #hasMissed = false;
  #isStuck = false;
  /** What clients ask for: reads, writes, or both. */
  readonly #asked = new Set<string>();
  #unanswered = 0;
  #killed = 0;
  /** A line that stays on the scoreboard. */
  #pinned = LEGEND;
  #sent = 0;
  #arrived = 0;
  #lost = 0;

  /**
   * @param rest Stops the built-in clients for a while. Without it, they go on while people use curl.
   * @param hasLeader Whether the cluster is only well once a process leads, whatever else has happened.
   * @param isOnlyForCurl Whether the gateways lack etcd's API and `?quick`, so that neither is offered.
   */
  constructor(
    ids: readonly ProcessId[],
    say: Say,
    rest?: (untilMs: number) => void,
    { hasLeader = false, isOnlyForCurl = false } = {},
  ) {
    this.#isOnlyForCurl = isOnlyForCurl;
    this.#hasLeader = hasLeader;
    this.#rest = rest;
    this.#say = say;
    this.#all = new Map(ids.map((id) => [id, { state: 'starting', done: 0, doneBefore: 0 }]));
  }

  get isStarting(): boolean {
    return [...this.#all.values()].some(({ state }) => state === 'starting');
  }

  /** Whether all is well right now, so that there's something to break: a leader, or clients that get answers. */
  get isWell(): boolean {
    if (this.isStarting) return false;
    if (this.#leader !== undefined) return this.#lostAt === undefined;
    return !this.#hasLeader && this.#hasAnswered;
  }

  /** Whether clients have also got answers again, if there are any. */
  get isServing(): boolean {
    return this.isWell && (this.#asked.size === 0 || this.#hasAnswered);
  }

  get hasElected(): boolean {
    return this.#elections > 0;
  }

  /** Whether the newest leader has confirmed something, if there are clients. An answer of the old one may be late. */
  get hasTakenOver(): boolean {
    return this.isWell && (this.#asked.size === 0 || this.#lastWritten > this.#electedAt);
  }

  get #hasAnswered(): boolean {
    return (this.#lastDone ?? 0) > this.#changedAt;
  }

  /** The process that the next fault hits: the leader if it's up, or the first that's up if nobody has led yet. */
  target(): ProcessId | undefined {
    if (this.#leader !== undefined && this.#seen(this.#leader.id).state === 'up') {
      return this.#leader.id;
    }
    if (this.#elections > 0) return undefined;
    return [...this.#all].find(([, { state }]) => state === 'up')?.[0];
  }

  /**
   * Reports that the code under test has stopped a process. Others often stop for the same reason, which is said once.
   */
  stopped(id: ProcessId, sentence: string): void {
    this.#lose(id, 'stopped', machineMs());
    const known = [...this.#reasons.values()].includes(sentence);
    this.#reasons.set(id, sentence);
    if (!known) this.#say(machineMs(), `${id} stopped. ${sentence}`, 'bad');
  }

  /** The error of each stopped process. */
  get reasons(): ReadonlyMap<ProcessId, string> {
    return this.#reasons;
  }

  happened(event: NodeEvent): void {
    const { kind, process: id, at } = event;
    const atGateway = this.history.happened(event);
    if (atGateway?.step === 'asked') this.#restClients(at);
    if (atGateway !== undefined) return;
    if (kind === 'send' && ++this.#sent === SILENCE && this.#arrived === 0) {
      this.#say(at, 'No message arrives. Does a firewall block UDP on 127.0.0.1?', 'bad');
    }
    if (kind === 'deliver') this.#arrived++;
    if (kind === 'lose') this.#lost++;
    if (kind === 'cut' || kind === 'heal') return this.#link(event);
    if (kind === 'log' && id === '') {
      this.#pinned = (event.data as { text: string }).text;
      return;
    }
    const seen = this.#all.get(id);
    if (seen === undefined) return;
    const { gateway: before } = seen;
    seen.gateway = event.gateway ?? before;
    switch (kind) {
      case 'start':
        seen.state = 'up';
        if ([...this.#all.values()].every(({ state }) => state === 'up')) {
          this.#say(at, `${list([...this.#all.keys()])} are up.`);
          const ports = [...this.#all].flatMap(([id, { gateway: port }]) =>
            port ? { id, port } : [],
          );
          for (const offer of offersAtStart(ports, this.#isOnlyForCurl)) this.#say(at, offer);
        }
        return;
      case 'restart':
        // A client that restarts by itself was never down.
        if (seen.state === 'dead') this.#say(at, `${id} is back.`);
        if (seen.gateway !== undefined && seen.gateway !== before) {
          this.#say(at, `Its old port is taken. ${id} is at ${HERE}:${seen.gateway} now.`);
        }
        seen.state = 'up';
        return;
      case 'crash': {
        if (seen.state === 'stopped') return;
        const { pid, killed } = (event.data ?? {}) as { pid?: number; killed?: boolean };
        if (pid === undefined) return;
        if (killed) this.#killed++;
        const how = killed ? `kill -9 ${pid}` : `Process ${pid} ended`;
        this.#say(at, `${how}: ${this.#named(id)} is dead.`, 'bad');
        return this.#lose(id, 'dead', at);
      }
      case 'pause':
        this.#say(at, `${this.#named(id)} is paused.`, 'bad');
        return this.#lose(id, 'paused', at);
      case 'resume':
        this.#say(at, `${id} goes on. It doesn't know that it was gone.`);
        return this.#regain(id);
      case 'log':
        return this.#say(at, `${id} logs: ${(event.data as { text: string }).text}`, 'quiet');
      case 'timeout':
        return this.#reportMissedLeader(id, event);
      case 'note':
        return this.#note(id, seen, event);
    }
  }

  /**
   * Pauses the built-in clients while somebody uses curl. A new leader is only behind until the next write, so with
   * clients that never stop, no person could see a stale read.
   */
  #restClients(at: number): void {
    if (this.#rest === undefined || this.#asked.size === 0) return;
    if (at > this.#restsUntilMs) {
      const clients = [...this.#all].flatMap(([id, { asks }]) => (asks === undefined ? [] : id));
      this.#say(at, `Your turn: ${list(clients)} wait until a minute after your last curl.`);
    }
    this.#restsUntilMs = at + REST_MS;
    this.#rest(this.#restsUntilMs);
  }

  #link({ kind, at, data }: NodeEvent): void {
    const { text, links } = data as { text: string; links: readonly (readonly [ProcessId])[] };
    const id = links[0]?.[0] ?? '';
    this.#say(at, `${text}.`, kind === 'cut' ? 'bad' : 'plain');
    if (kind === 'cut') this.#cuts++;
    if (kind === 'cut') this.#lose(id, 'cut off', at);
    else this.#regain(id);
  }

  /**
   * Interprets a process's note: a client's operation begins or ends, a server leads, a client gets a wrong
   * answer, or other news to pass on.
   */
  #note(id: ProcessId, seen: ParticipantState, event: NodeEvent): void {
    const {
      text,
      about,
      tone = 'good',
    } = event.data as {
      readonly text: string;
      readonly about: unknown;
      readonly tone?: Tone;
    };
    const happened = { kind: 'note', process: id, text, about };
    const ending = endingIn(happened);
    const { leads, skipsNumbers = !Number.isInteger(leads), wrong } = (about ?? {}) as NoteDetails;
    if (wrong !== undefined) return this.#say(event.at, `Wrong answer: ${wrong}`, 'bad');
    const begun = beginningIn(happened);
    if (begun !== undefined) {
      seen.asks = begun.op;
      return void this.#asked.add(`${begun.op}s`);
    }
    if (ending?.how === 'responded' && seen.asks === 'write') this.#lastWritten = event.at;
    if (ending?.how === 'responded') this.#answer(seen, event.at);
    else if (ending !== undefined) this.#unanswered++;
    if (ending !== undefined) return;
    // Where clients say what they get, a server's notes are no answers.
    if (leads === undefined && about !== undefined && this.#asked.size === 0) {
      this.#answer(seen, event.at);
    }
    if (seen.noted === text) return;
    seen.noted = text;
    if (leads === undefined) return this.#say(event.at, `${id} ${text}.`, tone);
    this.#elections++;
    const before = this.#leader?.number ?? 0;
    const isNew = leads > before;
    const gap = this.#lostAt === undefined || !isNew ? '' : ` after ${ms(event.at - this.#lostAt)}`;
    const failed = !skipsNumbers && isNew && before > 0 ? leads - before - 1 : 0;
    const why =
      failed === 0
        ? ''
        : ` ${failed === 1 ? 'One election' : `${failed} elections`} had no winner.`;
    this.#say(event.at, `${id} ${text}${gap}.${why}`, 'good');
    if (seen.gateway !== undefined && isNew) {
      const offers = offersForLeader({ id, port: seen.gateway }, this.#isOnlyForCurl);
      for (const offer of offers) this.#say(event.at, offer);
    }
    // The servers that the leader can reach will follow it. Any other still believes in an older term.
    for (const each of this.#all.values()) if (each.state === 'up') delete each.leads;
    seen.leads = /\d+$/.exec(text)?.[0] ?? '';
    if (!isNew) return;
    this.#leader = { id, number: leads };
    this.#electedAt = event.at;
    this.#lostAt = undefined;
  }

  #answer(seen: ParticipantState, at: number): void {
    seen.done++;
    if (this.#isStuck) {
      this.#say(at, `Clients get answers again, after ${ms(at - (this.#lastDone ?? at))}.`, 'good');
    }
    this.#isStuck = false;
    this.#lastDone = at;
  }

  /** Mentions the first timer that runs out after the leader was lost, because that's what starts an election. */
  #reportMissedLeader(id: ProcessId, { at, data }: NodeEvent): void {
    if (this.#lostAt === undefined || this.#hasMissed) return;
    // That's the heartbeat of an old leader.
    if (this.#seen(id).leads !== undefined) return;
    // These timers have nothing to do with leaders.
    if (/\b(apply|patience)\b/.test(String(data))) return;
    this.#hasMissed = true;
    this.#say(at, `${id} hears from no leader: its timer '${String(data)}' ran out.`, 'quiet');
  }

  #lose(id: ProcessId, state: ParticipantState['state'], at: number): void {
    const seen = this.#seen(id);
    seen.state = state;
    this.#changedAt = at;
    if (state === 'dead') delete seen.leads;
    if (id !== this.#leader?.id) return;
    this.#lostAt ??= at;
    this.#hasMissed = false;
  }

  #regain(id: ProcessId): void {
    this.#seen(id).state = 'up';
    // If nobody has taken over, it still leads.
    if (id === this.#leader?.id) this.#lostAt = undefined;
    else delete this.#seen(id).leads;
  }

  #seen(id: ProcessId): ParticipantState {
    return this.#all.get(id) as ParticipantState;
  }

  #named(id: ProcessId): string {
    return id === this.#leader?.id && this.#lostAt === undefined ? `leader ${id}` : id;
  }

  // ── The scoreboard ─────────────────────────────────────────────────────────────────────────────

  rows(): readonly ParticipantStatus[] {
    return [...this.#all].map(([id, { state, leads, done }]): ParticipantStatus => {
      if (state !== 'up') return { id, words: state, tone: state === 'starting' ? 'quiet' : 'bad' };
      if (done > 0) return { id, words: `${done.toLocaleString('en')} done`, tone: 'plain' };
      if (leads === undefined) return { id, words: 'up', tone: 'plain' };
      return { id, words: `leads ${leads}`, tone: 'good' };
    });
  }

  /** For each participant, one character that shows what it has done since the last call. `LEGEND` explains them. */
  cells(): readonly string[] {
    this.#reportIfStuck();
    return [...this.#all].map(([id, seen]) => {
      const fresh = seen.done - seen.doneBefore;
      seen.doneBefore = seen.done;
      if (seen.state === 'dead' || seen.state === 'starting') return ' ';
      // A process that's cut off may still answer those on its side.
      if (fresh > 0) return BARS[Math.min(fresh, BARS.length - 1)] as string;
      if (seen.state !== 'up') return '.';
      return id === this.#leader?.id ? '█' : '─';
    });
  }

  /** Tells of wrong reads at the gateway. If judging takes long, it's done less often. */
  judgeHistory(now = machineMs()): void {
    if (now < this.#judgeMs) return;
    const beganMs = machineMs();
    for (const { at, story, isQuick, kind } of this.history.news(now - ON_THEIR_WAY_MS)) {
      if (kind === this.#wrong) continue;
      this.#wrong = kind;
      this.#say(at, `Stale read: ${story}`, 'bad');
      if (isQuick) this.#say(at, NOT_YOUR_LOG);
    }
    this.#judgeMs = now + 10 * (machineMs() - beganMs);
  }

  /** Whether the cluster only serves external clients: it has gateways, and no clients of its own. */
  get #isForOutsiders(): boolean {
    return (
      this.#asked.size === 0 && [...this.#all.values()].some(({ gateway }) => gateway !== undefined)
    );
  }

  /** Says once that clients have stopped getting answers. */
  #reportIfStuck(): void {
    // External clients may just want nothing for a while.
    if (this.#isForOutsiders) return;
    const now = machineMs();
    // After a rest, clients take up to a second to ask again.
    const sinceMs = Math.max(this.#lastDone ?? now, this.#restsUntilMs + STUCK_MS);
    if (this.#isStuck || now - sinceMs < STUCK_MS) return;
    this.#isStuck = true;
    this.#say(now, 'No client gets an answer.', 'bad');
  }

  /** Two short lines below the rows. */
  score(): readonly [string, string] {
    // Another system's messages can't be counted. The own etcd loses none on purpose, and soon stops reporting them.
    const losses =
      this.#sent === 0 || this.#isForOutsiders
        ? ''
        : `${this.#lost.toLocaleString('en')} of ${this.#sent.toLocaleString('en')} messages lost, 2% on purpose`;
    const hasAnswered = (this.#lastDone ?? 0) > (this.#lostAt ?? Infinity);
    const since =
      this.#lostAt === undefined || hasAnswered ? undefined : machineMs() - this.#lostAt;
    return [since === undefined ? this.#pinned : `Without a leader for ${ms(since)}`, losses];
  }

  /** What a verdict is about: `1,734 reads and writes`, or `7 elections`. Undefined if nobody got anywhere. */
  counted(): string | undefined {
    const done = [...this.#all.values()].reduce((sum, each) => sum + each.done, 0);
    if (done > 0) return `${done.toLocaleString('en')} ${this.#words}`;
    if (this.#elections === 0) return undefined;
    return this.#elections === 1 ? 'one election' : `${this.#elections} elections`;
  }

  /** The injected faults, and the number of requests with an unknown outcome. */
  suffered(): string {
    const kills = `${this.#killed} processes were killed`;
    const cuts = `leader was cut off ${this.#cuts === 1 ? 'once' : `${this.#cuts} times`}`;
    const both = this.#killed === 0 ? `The ${cuts}` : `${kills}, the ${cuts}`;
    const killed = this.#cuts === 0 ? kills : both;
    if (this.#asked.size === 0) return `${killed}.`;
    return `${killed}, and clients gave up on ${this.#unanswered} other ${this.#words}.`;
  }

  get #words(): string {
    return this.#asked.size === 0 ? 'answers' : [...this.#asked].toSorted().join(' and ');
  }
}

function ms(time: number): string {
  return `${Math.round(time).toLocaleString('en')} ms`;
}

/** If none of this many messages has arrived, something blocks the network. */
const SILENCE = 100;
/** How long the built-in clients rest after a curl: long enough to press a few keys, and to copy the next command. */
const REST_MS = 60_000;
const BARS = '─▁▂▃▄▅▆▇';
const LEGEND = '█ leads  ─ up  ▃ answers  . out of reach';
/** After this long without an answer, clients count as stuck. It's longer than one needs with all its retries. */
const STUCK_MS = 1_200;
