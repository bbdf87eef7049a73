import {
  list,
  type Posted,
  type ProcessId,
  type Step,
  type Trace,
  type TraceEvent,
  violated,
} from '#harness';
import {
  type AppendEntries,
  type AppendEntriesReply,
  electionTimeoutMs,
  type Message,
  patienceMs,
  type Write,
  type WriteReply,
} from '../replicated-log.ts';
import {
  entryCount,
  isSame,
  lastNews,
  type Log,
  named,
  type Past,
  showCommand,
  showLog,
} from './laws.ts';

/** What's judged. Each includes those before it, and for logs, steps 1 to 4 are enough. */
export type Topic = 'logs' | 'commits' | 'old terms' | 'clients';

type Sent = Posted<Message>;

/** What one server has heard since it started. */
interface Life {
  term: number;
  /** The leader that it has heard in its term. */
  leaderId?: ProcessId;
  /** If it has won its term. */
  reign?: Reign;
}

interface Reign {
  readonly wonAt: number;
  /** It has started to wait for a leader, so it has probably stepped down. */
  hasEnded: boolean;
  readonly writes: Posted<Write>[];
  /** What each follower has confirmed with its last answer, unless that one was late. */
  readonly confirmed: Map<ProcessId, number>;
  /** When each follower last said yes. */
  readonly heardAt: Map<ProcessId, number>;
}

/** The laws say what must never happen. This is what the brief says that a server has to do. */
export class Duties {
  readonly #ids: readonly ProcessId[];
  readonly #trace: Trace;
  readonly #topic: Topic;
  readonly #lives: Map<ProcessId, Life>;
  /** The newest message that has arrived on each link, as an index in the trace. A server may ignore older ones. */
  readonly #newest = new Map<string, number>();
  /** Each write and its answer, by `alice 1`. */
  readonly #writes = new Map<
    string,
    { readonly got: Posted<Write>; readonly term: number; answer?: Posted<WriteReply> }
  >();

  constructor(ids: readonly ProcessId[], term: number, trace: Trace, topic: Topic) {
    this.#ids = ids;
    this.#trace = trace;
    this.#topic = topic;
    this.#lives = new Map(ids.map((id) => [id, { term }]));
  }

  termOf(id: ProcessId): number {
    return this.#lifeOf(id).term;
  }

  /** The servers that believe that they lead, the one with the highest term last. */
  get leaders(): readonly ProcessId[] {
    return this.#ids
      .filter((id) => this.#lifeOf(id).reign?.hasEnded === false)
      .toSorted((a, b) => this.termOf(a) - this.termOf(b));
  }

  /** Keeps track of terms and leaders. Call it before `judge`. */
  follow({ trigger, got, sent, did }: Step<Message>): void {
    const id = trigger.process;
    // A crash may hide that it has started a term.
    const begun =
      trigger.kind === 'timeout' && trigger.timer === 'election' && sent.length === 0
        ? this.termOf(id) + 1
        : 0;
    const term = Math.max(this.termOf(id), begun, termIn(got), termIn(sent[0]));
    if (term > this.termOf(id) || trigger.kind === 'restart') this.#lives.set(id, { term });
    const life = this.#lifeOf(id);
    if (got?.message.type === 'AppendEntries' && got.message.term === term)
      life.leaderId = got.from;
    for (const event of did) {
      if (life.reign && event.kind === 'timer-set' && event.timer === 'election')
        life.reign.hasEnded = true;
      if (event.kind !== 'note' || !event.text.startsWith('leads term')) continue;
      life.reign ??= {
        wonAt: event.at,
        hasEnded: false,
        writes: [],
        confirmed: new Map(),
        heardAt: new Map(),
      };
    }
  }

  /** @throws Broken */
  judge(step: Step<Message>, before: Past, now: Past): void {
    const { trigger, got, sent, did } = step;
    const id = trigger.process;
    const { term, reign } = this.#lifeOf(id);
    if (got?.message.type === 'Write')
      this.#writes.set(`${got.from} ${got.message.id}`, { got: got as Posted<Write>, term });
    for (const each of sent) {
      if (each.message.type === 'WriteReply' && this.#topic === 'clients')
        this.#checkAnswer(each as Posted<WriteReply>, step);
      if (each.message.type !== 'AppendEntries' || reign) continue;
      const took = got?.message.type === 'Write' ? `took ${got.from}'s write and ` : '';
      const what = `${id} ${took}sent entries in term ${each.message.term}`;
      this.#breaks(`${what}, although it doesn't lead.`, each);
    }
    if (did.some(({ kind }) => kind === 'crash')) return;
    if (reign?.hasEnded) this.#checkStepsDown(trigger, reign);
    if (reign && now.committed.length > before.committed.length) this.#checkOwnEntry(step, now);
    if (got === undefined) {
      if (trigger.kind === 'timeout' && trigger.timer === 'heartbeat')
        this.#checkCommits(trigger, now);
      return;
    }
    const link = `${got.from} ${id}`;
    const isNew = (got.cause ?? 0) > (this.#newest.get(link) ?? 0);
    if (isNew) this.#newest.set(link, got.cause ?? 0);
    const { message } = got;
    if (message.type === 'Write' && this.#topic === 'clients')
      this.#checkWrite(got as Posted<Write>);
    if (message.type === 'AppendEntries') this.#checkFollows(step, isNew, before, now);
    if (message.type === 'AppendEntriesReply' && message.term === term) {
      reign?.confirmed.set(got.from, isNew && message.success ? message.matchIndex : 0);
      if (isNew && message.success && !reign?.hasEnded) reign?.heardAt.set(got.from, got.at);
    }
  }

  /** Within its term, a leader only steps down if it hasn't heard from a majority for a while. */
  #checkStepsDown(trigger: TraceEvent, { wonAt, heardAt }: Reign): void {
    const { process: id, at } = trigger;
    const isLately = (ms: number) => at - ms < electionTimeoutMs.min;
    const heard = this.#ids.filter((each) => isLately(heardAt.get(each) ?? -Infinity));
    const why = isLately(wonAt)
      ? `only ${at - wonAt} ms after it won term ${this.termOf(id)}`
      : 2 * (heard.length + 1) > this.#ids.length && `just after ${list(heard)} had answered`;
    if (why)
      this.#breaks(
        `${id} stepped down ${why}, although it hadn't heard of a higher term.`,
        trigger,
      );
  }

  #checkFollows(step: Step<Message>, isNew: boolean, before: Past, now: Past): void {
    const [got, { sent }] = [step.got as Posted<AppendEntries>, step];
    const { process: id, from } = got;
    const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = got.message;
    const reply = sent.find(({ message }) => message.type === 'AppendEntriesReply') as
      | Posted<AppendEntriesReply>
      | undefined;
    const [old = [], log = []] = [before.logs[id], now.logs[id]];
    const news = () =>
      `${from}'s message with ${entries.length === 0 ? 'nothing new' : showLog(entries)} after entry ${prevLogIndex} of term ${prevLogTerm}`;
    if (term < this.termOf(id)) {
      // After a crash, it may not know the higher term.
      if (reply?.message.term === term) return;
      const late = `That's from term ${term}, and ${id} is in term ${this.termOf(id)}`;
      if (reply?.message.success) this.#breaks(`${id} said yes to ${news()}. ${late}.`, reply);
      if (!startsWith(log, old))
        this.#breaks(
          `${id} changed its log from ${showLog(old)} to ${showLog(log)} for ${news()}. ${late}.`,
          got,
        );
      return;
    }
    if (!isNew) return;
    if (reply === undefined)
      this.#breaks(`${id} didn't answer ${news()}, although ${from} leads its term.`, got);
    const { success, matchIndex } = reply.message;
    const fits = prevLogIndex === 0 || old[prevLogIndex - 1]?.term === prevLogTerm;
    if (fits && !success)
      this.#breaks(
        `${id} said no to ${news()}, although that fits onto its log on disk, ${showLog(old)}.`,
        reply,
      );
    if (!success) return;
    const last = prevLogIndex + entries.length;
    if (matchIndex < last)
      this.#breaks(
        `${id} only confirmed ${entryCount(matchIndex)}, although ${news()} goes up to entry ${last}.`,
        reply,
      );
    const applied = now.applied[id] ?? 0;
    if (this.#topic === 'logs' || applied >= Math.min(leaderCommit, last)) return;
    this.#breaks(
      `${id} didn't apply entry ${applied + 1}, ${named(log[applied])}, although ${from} said that it's committed, and their logs are the same up to entry ${last}.`,
      reply,
    );
  }

  /** By its next heartbeat, a leader has applied each write of its term that a majority has confirmed. */
  #checkCommits(trigger: TraceEvent, { logs, applied }: Past): void {
    const id = trigger.process;
    const { term, reign } = this.#lifeOf(id);
    if (this.#topic === 'logs' || !reign || reign.hasEnded) return;
    const [log = [], done = 0] = [logs[id], applied[id]];
    const at = log.findIndex(
      (entry, i) => i >= done && entry.term === term && entry.command !== '',
    );
    const have = this.#ids.filter((each) => (reign.confirmed.get(each) ?? 0) > at);
    if (at < 0 || 2 * (have.length + 1) <= this.#ids.length) return;
    this.#breaks(
      `${id} leads term ${term}, but hasn't applied entry ${done + 1}, ${named(log[done])}, although ${list(have)} confirmed entry ${at + 1}, which is from that term. With itself, that's ${have.length + 1} of ${this.#ids.length}.`,
      trigger,
    );
  }

  /** Counting an old term's entry is wrong even if no rival happens to be left. Only if all have it, there can't be one. */
  #checkOwnEntry({ trigger, did }: Step<Message>, { logs, committed }: Past): void {
    const id = trigger.process;
    const term = this.termOf(id);
    const mark = did.findLast(({ kind }) => kind === 'note');
    const have = this.#ids.filter((each) => (logs[each]?.at(-1)?.term ?? 0) >= term);
    if (this.#topic === 'logs' || this.#topic === 'commits') return;
    if (mark === undefined || 2 * have.length > this.#ids.length) return;
    if (this.#ids.every((each) => startsWith(logs[each] ?? [], committed))) return;
    this.#breaks(
      `${id} leads term ${term}, and committed entry ${committed.length}, ${named(committed.at(-1))}, although no majority has an entry of term ${term} yet.`,
      mark,
    );
  }

  #checkWrite(got: Posted<Write>): void {
    const { process: id, from, message } = got;
    const { term, reign, leaderId } = this.#lifeOf(id);
    const { answer } = this.#writes.get(`${from} ${message.id}`) ?? {};
    const refuses = answer?.message.outcome === 'not leader';
    if (reign) {
      if (refuses && !reign.hasEnded) {
        const { length } = [...this.#writes.values()].filter(
          (each) => each.got.process === id && each.term === term && !each.answer,
        );
        const busy = length > 1 ? ` ${length} other writes were waiting for its answer.` : '';
        this.#breaks(`${id} leads, but it told ${from} that it's not the leader.${busy}`, answer);
      }
      reign.writes.push(got);
      return;
    }
    if (!refuses)
      this.#breaks(
        `${id} doesn't lead, but it didn't answer ${from}'s write with 'not leader'.`,
        answer ?? got,
      );
    const hint = answer.message.leaderId ?? undefined;
    const hasRestarted = () => this.#trace.all('restart').some(({ process }) => process === id);
    if (hint === leaderId || (leaderId === undefined && hasRestarted())) return;
    this.#breaks(
      `${id} named ${hint ?? 'no server'} as the leader, although ${leaderId ?? 'no leader'} has reached it in term ${term}.`,
      answer,
    );
  }

  #checkAnswer(answer: Posted<WriteReply>, step: Step<Message>): void {
    const { process: id, to, message } = answer;
    const write = this.#writes.get(`${to} ${message.id}`);
    if (write?.got.process !== id)
      this.#breaks(
        `${id} answered ${to}'s write number ${message.id}, which it never got.`,
        answer,
      );
    write.answer ??= answer;
    if (message.outcome !== 'done') return;
    const { got, term } = write;
    const { command } = got.message;
    const isIt = (event: TraceEvent) =>
      event.kind === 'note' &&
      event.process === id &&
      isSame((event.about as { entry?: Log[0] } | undefined)?.entry, { term, command });
    if (step.did.some(isIt) || this.#trace.events.slice(got.index).some(isIt)) return;
    this.#breaks(
      `${id} told ${to} that '${command}' is done, but it hasn't applied an entry for that write, which it got in term ${term}.`,
      got,
      answer,
    );
  }

  /** What's still missing after a leader has talked to a majority. It's only put into words when time is up. */
  missing(id: ProcessId, followers: readonly ProcessId[], past: Past): (() => never) | undefined {
    const { logs, applied } = past;
    const { term, reign } = this.#lifeOf(id);
    const writes = reign?.writes ?? [];
    const log = logs[id] ?? [];
    const own = log.filter((entry) => entry.term === term && entry.command !== '');
    const lost = writes.findIndex(({ message }, i) => own[i]?.command !== message.command);
    if (lost >= 0) return () => this.#lostAWrite(writes, lost, own[lost]?.command);
    const empty = log.filter((entry) => entry.term === term).length - own.length;
    if (this.#topic === 'clients' && (own.length > writes.length || empty > 1)) {
      const more = `more to its log in term ${term} than its clients' ${writes.length} writes and one empty entry`;
      return () => this.#breaks(`${id} added ${more}: ${showLog(log)}.`, this.#lastOf(id));
    }
    const behind = followers.find((each) => !startsWith(logs[each] ?? [], log));
    if (behind) {
      const what = `${id} leads, and all messages arrive, but ${behind} doesn't get its log ${showLog(log)}.`;
      const its = `${behind}'s log on disk stays ${showLog(logs[behind] ?? [])}.`;
      const news = () => lastNews(this.#trace, id, behind);
      return () => this.#breaks(`${what} ${its}${news()}`, this.#lastOf(behind));
    }
    if (this.#topic === 'logs') return undefined;
    const due = own.length > 0 ? log.length : (applied[id] ?? 0);
    const late = [id, ...followers].find((each) => (applied[each] ?? 0) < due);
    if (late) {
      const why = `${list([id, ...followers])} have them, and all their messages arrive. ${id} leads`;
      const sentence = `${late} has only applied ${applied[late]} of ${due} entries, although ${why}.`;
      return () => this.#appliedTooFew(sentence, late, id);
    }
    const unheard = writes.find(({ from, message, at }) => {
      const { answer } = this.#writes.get(`${from} ${message.id}`) ?? {};
      return !answer || (answer.message.outcome !== 'done' && answer.at - at < patienceMs);
    });
    if (unheard === undefined) return undefined;
    const what = `${id} has applied ${unheard.from}'s write '${unheard.message.command}'`;
    return () => this.#breaks(`${what}, but didn't answer 'done'.`, unheard, this.#lastOf(id));
  }

  /** The picture ends with the lost one. */
  #lostAWrite(writes: readonly Posted<Write>[], place: number, instead?: string): never {
    const lost = writes[place] as Posted<Write>;
    const all = writes.slice(Math.max(0, place - 3), place + 1).map(({ from, message }) => {
      return `${showCommand(message.command)} (${from}'s number ${message.id})`;
    });
    const isLater = writes.slice(place).some(({ message }) => message.command === instead);
    const its = `${lost.from}'s ${showCommand(lost.message.command)}`;
    const kept = instead
      ? `where ${its} belongs, its log on disk has ${isLater ? 'a later write' : showCommand(instead)}`
      : `its log on disk ends before ${its}`;
    const got = `got the write${place > 0 ? 's' : ''} ${place > 3 ? '… ' : ''}${list(all)}`;
    const id = lost.process;
    this.#breaks(`${id} leads term ${this.termOf(id)}, and ${got}. But ${kept}.`, lost);
  }

  /** If the leader's commitIndex has gone back, the picture shows that moment. */
  #appliedTooFew(sentence: string, late: ProcessId, leader: ProcessId): never {
    const lowered = this.#trace.all('note').findLast(({ process, about }) => {
      return process === leader && (about as { lowers?: true } | undefined)?.lowers;
    });
    if (lowered === undefined) this.#breaks(sentence, this.#lastOf(late));
    this.#breaks(`At ${lowered.at} ms, ${leader} ${lowered.text}. Later, ${sentence}`, lowered);
  }

  #lastOf(id: ProcessId): TraceEvent | undefined {
    return this.#trace.events.findLast(({ process }) => process === id);
  }

  #lifeOf(id: ProcessId): Life {
    return this.#lives.get(id) as Life;
  }

  #breaks(sentence: string, ...marks: readonly (TraceEvent | undefined)[]): never {
    violated(sentence, this.#trace, ...marks);
  }
}

function termIn(sent: Sent | undefined): number {
  return sent && 'term' in sent.message ? sent.message.term : 0;
}

function startsWith(log: Log, start: Log): boolean {
  return start.every((entry, i) => isSame(entry, log[i]));
}
