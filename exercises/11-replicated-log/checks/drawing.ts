import {
  BadFigure,
  fails,
  hangs,
  type Line,
  play,
  type Posted,
  type ProcessId,
  readFigure,
  restarts,
  type Stage,
} from '#harness';
import { willingVoters } from '../../shared/raft-log/elections.ts';
import {
  type AppendEntries,
  type AppendEntriesReply,
  heartbeatMs,
  type Message,
  type WriteReply,
} from '../replicated-log.ts';
import { FIRST_TERM, logOf, needsAllSteps } from './cluster.ts';
import { entryCount, lastNews, type Logs, named, showLog } from './laws.ts';
import { Network } from './network.ts';
import { Choosy } from './partners.ts';

/** Plays a run of the game once, and only what's drawn. */
export function drawing(text: string): void {
  const { columns, rows } = readFigure(text);
  const cells = rows[0]?.deed === 'logs' ? rows[0].answers : undefined;
  const logs = columns.map(
    (id) => [id, logOf((cells?.get(id) ?? '1a').replace("''", ''))] as const,
  );
  needsAllSteps();
  play(rows, [() => new Drawn(Object.fromEntries(logs), cells)]);
}

type Sent = Posted<Message>;

/** What the rows have told about a leader's term. */
interface Reign {
  readonly term: number;
  /** Of its log, which may not be on its disk yet. */
  length: number;
  /** The followers whose yes to all of that has arrived, with nothing older after it. */
  readonly complete: Set<ProcessId>;
}

/** The network of the walks, with its laws and duties. Rows choose the moves. */
class Drawn extends Network implements Stage {
  readonly #firstRow: Line['answers'] | undefined;
  readonly #reigns = new Map<ProcessId, Reign>();
  /** By link: what each row has ended with. */
  readonly #history = new Map<string, (readonly Sent[])[]>();
  /** It has taken a liberty of the brief, such as an empty entry. So predictions don't apply, but laws and duties do. */
  #goesOwnWay = false;

  constructor(logs: Logs, firstRow: Line['answers'] | undefined) {
    super({
      logs,
      firstTerm: FIRST_TERM,
      server: Choosy,
      laws: [],
      duties: 'clients',
    });
    this.#firstRow = firstRow;
  }

  readonly verbs: Stage['verbs'] = {
    logs: (line) =>
      line.answers === this.#firstRow || this.#cannot(line, 'only the first row can set the logs'),
    leads: (line) => this.#leads(line),
    gets: (line) => this.#gets(line),
    sends: (line) => this.#sends(line, 'arrive'),
    tells: (line) => this.#sends(line, 'are held up'),
    offers: (line) => this.#offers(line),
    repeats: (line) => this.#repeats(line),
    restarts: ({ who }) => {
      this.#goesOwnWay ||= this.#lengthOf(who) < (this.#reignOf(who)?.length ?? 0);
      restarts(this.world, who);
      this.passes(0);
    },
  };

  #leads(line: Line): boolean {
    const { who } = line;
    const voters = [...line.answers.keys()];
    if (this.#reignOf(who))
      return this.#cannot(line, `${who} still leads, as far as it knows, so it doesn't campaign`);
    const missing = Math.floor(this.ids.length / 2) - voters.length;
    if (missing > 0)
      return this.#cannot(
        line,
        `${who} needs the votes of a majority, its own included. Choose 'votes' for ${missing} more of the servers in this row`,
      );
    this.campaignsUpTo(who);
    // A lazy leader's disk may lag behind the log that it votes by.
    this.#goesOwnWay ||= [...this.#reigns].some(
      ([id, { term, length }]) => term === this.duties.termOf(id) && this.#lengthOf(id) < length,
    );
    const { logs } = this.past;
    const willing = willingVoters(who, logs, this.ids);
    const against = voters.find((id) => !willing.includes(id));
    if (against !== undefined) {
      const [its, own] = [against, who].map((id) => showLog(logs[id] ?? []));
      return this.#cannot(
        line,
        `${against} has the log ${its}, so it doesn't vote for ${who} with ${own}`,
      );
    }
    if (!this.collectsVotes(who, voters)) return this.#cannot(line, `${who} didn't win`);
    const length = this.#lengthOf(who);
    this.#goesOwnWay ||= length > (logs[who]?.length ?? 0);
    this.#reigns.set(who, { term: this.duties.termOf(who), length, complete: new Set() });
    return true;
  }

  #gets({ who, what, answers }: Line): void {
    const [command = '', client = ''] = what.split(' from ');
    const { length } = this.world.trace.all('send');
    this.asks(client, who, command);
    const sent = this.world.trace.all('send').slice(length);
    const refuses = sent.some(({ message }) => (message as WriteReply).outcome === 'not leader');
    const reign = this.#reignOf(who);
    if (reign) reign.length++;
    reign?.complete.clear();
    if (refuses) this.#did(who, answers, 'not leader', `told ${client} that it doesn't lead`);
    else this.#did(who, answers, 'takes it', `took ${client}'s write, because it leads`);
  }

  #sends(line: Line, lastAnswers: 'arrive' | 'are held up'): boolean {
    const { who, answers } = line;
    const reign = this.#reignOf(who);
    if (reign === undefined) return this.#cannot(line, `${who} doesn't lead`);
    if (!this.#beats(who)) return false;
    const replies: (readonly Sent[])[] = [];
    for (const id of this.others(who).filter((each) => answers.has(each))) {
      const last = this.#fills(who, id, reign);
      if (last === undefined) return false;
      replies.push(last);
      const { term } = replyIn(last) as AppendEntriesReply;
      if (term > reign.term)
        this.#did(id, answers, 'refuses', `refused, because it's in term ${term}`);
      else
        this.#applied(
          id,
          answers,
          `took ${who}'s log, and `,
          `${who} had applied ${this.past.applied[who]}`,
        );
    }
    if (lastAnswers === 'are held up') return true;
    const before = this.past.applied[who] ?? 0;
    for (const reply of replies.flat()) {
      this.delivers(reply);
      reign.complete.add(reply.from);
    }
    // It may commit with its next heartbeat.
    if (answers.get(who) !== `applied ${this.past.applied[who]}`) this.#beats(who);
    const count = this.past.applied[who] ?? 0;
    const last = this.past.logs[who]?.[count - 1];
    // An old term's entry is safe once all servers have confirmed it.
    const isOld = count > before && last?.term !== reign.term;
    this.#goesOwnWay ||= isOld && reign.complete.size === this.others(who).length;
    const upTo = last === undefined ? '' : `The last one is ${named(last)}. `;
    this.#applied(
      who,
      answers,
      '',
      `${upTo}It won term ${reign.term}, and its log is ${showLog(this.past.logs[who] ?? [])}`,
    );
    return true;
  }

  /** Talks until a follower has all, or refuses the term. Returns its last answers, or nothing if the leader gives up. */
  #fills(who: ProcessId, id: ProcessId, reign: Reign): readonly Sent[] | undefined {
    for (let round = 0; round < 4 * reign.length + SPARE_ROUNDS; round++) {
      const requests = this.takeFresh(who, id);
      if (requests.length === 0 && !this.#beats(who)) return undefined;
      const again = requests.flatMap(({ message }) => (message as AppendEntries).entries ?? []);
      if (reign.complete.has(id) && again.length > 0)
        fails(
          this.world,
          who,
          `${who} sent ${showLog(again)} to ${id} again, although ${id} had confirmed its whole log.`,
        );
      const replies = this.#answersTo(requests);
      const reply = replyIn(replies);
      if (reply === undefined) continue;
      if (reply.term > reign.term || (reply.success && reply.matchIndex >= reign.length)) {
        this.#remembers(requests, replies);
        return replies;
      }
      // It sends its log in parts, so it can commit in between.
      this.#goesOwnWay ||= replies.some(({ message }) => (message as AppendEntriesReply).success);
      for (const each of replies) this.delivers(each);
    }
    if (this.#lengthOf(who) < reign.length) this.duties.missing(who, [id], this.past)?.();
    const [own, its] = [who, id].map((each) => showLog(this.past.logs[each] ?? []));
    const news = lastNews(this.world.trace, who, id);
    return hangs(
      this.world,
      id,
      `${who} kept talking to ${id}, but ${id} never confirmed its log ${own}. ${id} has ${its}.${news}`,
    );
  }

  #offers(line: Line): boolean {
    const { who, what, answers } = line;
    const nth = Number(what.replace('entry ', ''));
    const reign = this.#reignOf(who);
    if (reign === undefined) return this.#cannot(line, `${who} doesn't lead`);
    if (nth > reign.length) return this.#cannot(line, `${who}'s log has no entry ${nth}`);
    const chooses = (only: number | undefined) =>
      this.world.call(who, only ? `sends only entry ${only}` : 'sends all again', (server) => {
        if (server instanceof Choosy) server.only = only;
      });
    chooses(nth);
    if (!this.#beats(who)) return false;
    chooses(undefined);
    for (const id of answers.keys()) {
      const log = showLog(this.past.logs[id] ?? []);
      const requests = this.takeFresh(who, id);
      const replies = this.#answersTo(requests);
      this.#remembers(requests, replies);
      const said = replyIn(replies)?.success ? 'yes' : 'no';
      const state = `It had the log ${log}, and is in term ${this.duties.termOf(id)}`;
      this.#did(
        id,
        answers,
        said,
        `said ${said} to ${who}'s entry ${nth}, sent in term ${reign.term}. ${state}`,
      );
    }
    return true;
  }

  #repeats(line: Line): boolean {
    const { who, what, answers } = line;
    for (const id of answers.keys()) {
      const sent = this.#history.get(`${who} ${id}`)?.at(what.includes('first') ? 0 : -1);
      if (sent === undefined)
        return this.#cannot(
          line,
          `in no earlier row has ${who} sent entries to ${id}, or answered some`,
        );
      for (const each of sent) this.delivers(each);
      this.#reignOf(id)?.complete.delete(who);
    }
    return true;
  }

  #answersTo(requests: readonly Sent[]): readonly Sent[] {
    return requests.flatMap((request) => {
      this.delivers(request);
      return this.takeFresh(request.to, request.from);
    });
  }

  #remembers(...batches: readonly (readonly Sent[])[]): void {
    for (const batch of batches) {
      const link = `${batch[0]?.from} ${batch[0]?.to}`;
      this.#history.set(link, [...(this.#history.get(link) ?? []), batch]);
    }
  }

  /** Waits for a heartbeat. False if this server doesn't lead then: one that hears from no majority may step down. */
  #beats(id: ProcessId): boolean {
    const { length } = this.duties.leaders;
    this.passes(heartbeatMs);
    this.#goesOwnWay ||= this.duties.leaders.length < length;
    return this.duties.leaders.includes(id);
  }

  #reignOf(id: ProcessId): Reign | undefined {
    return this.duties.leaders.includes(id) ? this.#reigns.get(id) : undefined;
  }

  #lengthOf(id: ProcessId): number {
    return this.past.logs[id]?.length ?? 0;
  }

  #applied(id: ProcessId, answers: Line['answers'], before: string, after: string): void {
    const count = this.past.applied[id] ?? 0;
    this.#did(
      id,
      answers,
      `applied ${count}`,
      `${before}has applied ${entryCount(count)}. ${after}`,
    );
  }

  /** Checks the prediction in a server's cell. */
  #did(id: ProcessId, answers: Line['answers'], cell: string, sentence: string): void {
    if (!this.#goesOwnWay && answers.get(id) !== cell) fails(this.world, id, `${id} ${sentence}.`);
  }

  /** If the attempt has gone its own way, the rest of the run just doesn't apply. */
  #cannot({ who, what }: Line, why: string): false {
    if (this.#goesOwnWay) return false;
    throw new BadFigure(`${who} … ${what}`.trim(), why);
  }
}

function replyIn(sent: readonly Sent[]): AppendEntriesReply | undefined {
  return sent.map(({ message }) => message).findLast((each) => each.type === 'AppendEntriesReply');
}

/** A leader may go back and forward one entry at a time, and wait for a heartbeat each time. These are on top. */
const SPARE_ROUNDS = 8;
