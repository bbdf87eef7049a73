import {
  backwards,
  BadFigure,
  fails,
  type Figure,
  hangs,
  type Line,
  list,
  play,
  type ProcessId,
  readFigure,
  restarts,
  show,
  type Stage,
  violated,
} from '#harness';
import { RaftStage, TURNS } from '../../shared/raft-stage.ts';
import {
  type AppendEntries,
  type Entry,
  heartbeatMs,
  type Message,
  patienceMs,
  type Write,
  type WriteReply,
} from '../replicated-log.ts';
import { FIRST_TERM, logOf, needsAllSteps, type World } from './cluster.ts';
import type { Topic } from './duties.ts';
import {
  isSame,
  lastNews,
  type Log,
  LOG_LAWS,
  named,
  type Past,
  showCommand,
  showLog,
} from './laws.ts';
import { Network } from './network.ts';
import { Careful, Patient } from './partners.ts';

export { drawing } from './drawing.ts';

/** Plays a schedule as it's drawn, and fails where an attempt does something else. */
export function figure(text: string): () => void {
  const drawn = readFigure(text);
  const has = (verb: string) => drawn.rows.some(({ deed }) => deed.split(' ').includes(verb));
  // Without these lines, it's about logs, and steps 1 to 4 are enough.
  const topic = has('hears') ? 'clients' : has('applied') ? 'commits' : 'logs';
  const stages = TURNS.map((turn) => () => new Cluster(drawn, turn, topic));
  return () => {
    if (topic !== 'logs') needsAllSteps();
    play(drawn.rows, stages);
  };
}

/** The network of the walks, with its laws and duties. A leader that may step down and does so ends the figure. */
class Cluster extends RaftStage<Past> implements Stage {
  protected readonly world: World;
  protected readonly judge = () => this.#network.past;
  readonly #network: Network;
  readonly #isPlain: boolean;
  /** The last server that won an election. */
  #leader: ProcessId = '';

  constructor(drawn: Figure, turn: number, duties: Topic) {
    super(drawn, turn);
    this.#isPlain = turn < 2;
    this.#network = new Network({
      logs: this.firstLogs((cell = '1a') => this.#log(cell)),
      firstTerm: FIRST_TERM + this.manner.before,
      latencyMs: 1,
      server: this.#isPlain ? Patient : Careful,
      laws: duties === 'logs' ? ['kept', ...LOG_LAWS] : [],
      duties,
    });
    this.world = this.#network.world;
  }

  readonly verbs: Stage['verbs'] = {
    logs: () => {},
    restarts: ({ who }) => {
      restarts(this.world, this.id(who), this.manner);
      this.#network.passes(0);
    },
    leads: (line) => this.#leads(this.#inOrder(line)),
    gets: ({ who, what }) => {
      if (this.id(who) === this.#leader && !this.#stillLeads(who)) return false;
      return this.#network.asks('alice', this.id(who), this.#command(what));
    },
    tells: (line) => this.#tells(this.#inOrder(line)),
    sends: (line) => this.#stillLeads(line.who) && this.#sends(this.#inOrder(line)),
    beats: ({ who, answers }) => {
      // A careful leader always repeats some entries.
      if (this.#isPlain) this.#network.checkRests(this.id(who), this.#reached(answers), 1);
    },
    repeats: (line) => this.#repeats(this.#inOrder(line)),
    answers: (line) => this.#repeats(line),
    applied: ({ answers }) => this.#applied(answers),
    hears: ({ what }) => this.#hears(what),
  };

  #reached(answers: Line['answers']): readonly ProcessId[] {
    return [...answers.keys()].map((who) => this.id(who));
  }

  #stillLeads(who: string): boolean {
    return this.#network.duties.leaders.includes(this.id(who));
  }

  #inOrder(line: Line): Line {
    if (!this.manner.isBackwards) return line;
    return { ...line, answers: backwards({ deed: '', answers: line.answers }).answers };
  }

  /** What's drawn, after everything that came before. */
  #log(drawn: string): Log {
    const earlier = Array.from({ length: this.manner.before }, (_, i): Entry => {
      return { term: 1, command: `e${i + 1}` };
    });
    const log = logOf(drawn, this.manner.before);
    return [
      ...earlier,
      ...log.map((entry) => ({ ...entry, command: this.#command(entry.command) })),
    ];
  }

  /** The command behind a letter. Without any, it would be a new leader's own entry. */
  #command(letter: string): string {
    return String(this.manner.values[letter] ?? letter) || ' ';
  }

  /** Whether a new leader added an entry of its own. Then it commits earlier, and others can't win any more. */
  #hasOwnEntries(): boolean {
    return Object.values(this.judge().logs).some((log) =>
      log.some(({ command }) => command === ''),
    );
  }

  /** It wins an election. Without a column for the others, all of them may vote. */
  #leads({ who, what, answers }: Line): boolean {
    const id = this.id(who);
    this.#leader = id;
    this.#network.campaignsUpTo(id, this.term(what));
    const voters = answers.size === 0 ? this.others(id) : this.#reached(answers);
    if (this.#network.collectsVotes(id, voters)) return true;
    if (this.#hasOwnEntries()) return false;
    throw new BadFigure(`${who} leads ${what}`, `${who} didn't win`);
  }

  /** Its messages arrive, but not the last answer. A leader may need the earlier ones to go back, or to send more. */
  #tells({ who, answers }: Line): void {
    const [network, leader] = [this.#network, this.id(who)];
    for (const [each, drawn] of answers) {
      const id = this.id(each);
      for (let rounds = 0; rounds < TELLING_ROUNDS && !this.#has(id, drawn); rounds++) {
        const requests = network.takeFresh(leader, id);
        for (const request of requests) network.delivers(request);
        if (requests.length === 0) network.passes(heartbeatMs);
        else if (!this.#has(id, drawn)) network.arrives(id, leader);
      }
      this.#mustHave(id, drawn, leader);
    }
  }

  /** The leader and each follower talk until nothing changes any more. */
  #sends({ who, answers }: Line): void {
    const [leader, followers] = [this.id(who), this.#reached(answers)];
    // The second time, all of them hear of what was committed in the meantime.
    for (const id of [...followers, ...followers]) this.#talk(leader, id);
    for (const [each, drawn] of answers) this.#mustHave(this.id(each), drawn, leader);
  }

  #talk(leader: ProcessId, id: ProcessId): void {
    let last = '';
    for (let rounds = 0; rounds < MOST_ROUNDS; rounds++) {
      const said = this.#network.talks(leader, id, 1);
      if (said.length === 0) this.#network.passes(heartbeatMs);
      else if (show(said) === last) return;
      else last = show(said);
    }
  }

  /** Whether a log is as drawn, apart from what new leaders added. */
  #has(id: ProcessId, drawn: string): boolean {
    const log = (this.judge().logs[id] ?? []).filter(({ command }) => command !== '');
    const wanted = this.#log(drawn);
    return log.length === wanted.length && log.every((entry, i) => isSame(entry, wanted[i]));
  }

  #mustHave(id: ProcessId, drawn: string, leader: ProcessId): void {
    if (drawn === 'any' || this.#has(id, drawn)) return;
    const { logs } = this.judge();
    const [own = [], its = []] = [logs[id], logs[leader]];
    const wanted = this.#log(drawn);
    const news = lastNews(this.world.trace, leader, id);
    const next = wanted.findIndex((entry, i) => !isSame(entry, own[i]));
    const sent = this.world.trace.all('send').findLast(({ process, to, message }) => {
      return process === leader && to === id && (message as Message).type === 'AppendEntries';
    });
    const { prevLogIndex = 0, entries = [] } = (sent?.message ?? {}) as Partial<AppendEntries>;
    const isSent = prevLogIndex <= next && next < prevLogIndex + entries.length;
    const written = its.filter(({ command }) => command !== '');
    const lacked = wanted.find((entry, i) => !isSame(entry, written[i]));
    const leads = `${leader} leads, and its log`;
    // If the leader is to blame, its last message to this follower is marked.
    const blame =
      next >= 0 && !isSent && isSame(its[next], wanted[next])
        ? `${leads} is ${showLog(its)}. But it doesn't send entry ${next + 1} to ${id}, whose log is ${showLog(own)}.${news}`
        : lacked &&
          `${leads} should be ${showLog(wanted)} by now, but it's ${showLog(its)}. So ${id} can't get ${named(lacked)}.`;
    if (blame && sent) violated(blame, this.world.trace, sent);
    if (blame) fails(this.world, leader, blame);
    const what = `${id}'s log is ${showLog(own)}, but it should be ${showLog(wanted)} by now`;
    fails(this.world, id, `${what}. ${leads} is ${showLog(its)}.${news}`);
  }

  /** Everything that it ever told the others arrives again, in the order that does most harm: the oldest last. */
  #repeats({ who, answers }: Line): void {
    for (const [each, drawn] of answers) {
      const id = this.id(each);
      const past = this.#network.sent.filter(({ from, to }) => from === this.id(who) && to === id);
      const before = this.judge().logs[id] ?? [];
      for (const sent of past.toReversed()) this.#network.delivers(sent);
      if (show(this.judge().logs[id]) !== show(before)) this.#mustHave(id, drawn, this.#leader);
    }
  }

  #applied(answers: Line['answers']): void {
    const world = this.world;
    for (const [who, drawn] of answers) {
      const id = this.id(who);
      const { committed, applied, logs } = this.judge();
      const letters = drawn === NOTHING ? [] : drawn.split(' ');
      const should = letters.map((letter) => this.#command(letter));
      const commands = committed
        .slice(this.manner.before, applied[id])
        .flatMap(({ command }) => command || []);
      const isMore = this.#hasOwnEntries() || commands.length === should.length;
      if (isMore && should.every((command, i) => command === commands[i])) continue;
      const own = commands.map(showCommand).join(' ') || NOTHING;
      const last = should.at(-1);
      const have = Object.keys(logs).filter((each) =>
        logs[each]?.some(({ command }) => command === last),
      );
      const why = have.length === 0 ? '' : ` ${list(have)} ${have.length > 1 ? 'have' : 'has'} it.`;
      hangs(
        world,
        id,
        `${id} applied ${own}, but it should have applied ${should.map(showCommand).join(' ') || NOTHING} by now.${why}`,
      );
    }
  }

  /** The last answer that a client got. */
  #hears(what: string): void {
    const world = this.world;
    if (what === 'unknown') this.#network.passes(2 * patienceMs);
    const asked = world.trace.all('deliver').findLast(({ from }) => from === 'alice');
    if (asked === undefined) throw new BadFigure(`alice hears ${what}`, 'nobody got her write');
    const { id, command } = asked.message as Write;
    const reply = world.trace
      .all('send')
      .findLast(({ to, message }) => to === 'alice' && (message as WriteReply).id === id);
    const { outcome, leaderId } = (reply?.message ?? {}) as Partial<WriteReply>;
    const given = outcome === 'not leader' ? `ask ${leaderId ?? 'nobody'}` : outcome;
    const wanted = what.replace(/s\d/, (who) => this.id(who));
    if (given === wanted) return;
    const server = asked.process;
    const heard = given === undefined ? 'heard nothing' : `heard '${given}'`;
    fails(
      world,
      server,
      `alice asked ${server} to write ${showCommand(command)}, and ${heard}. She should have heard '${wanted}'.`,
    );
  }
}

const NOTHING = 'nothing';
/** Enough to go back over an empty entry and then send one entry at a time, each with a heartbeat of its own. */
const TELLING_ROUNDS = 10;
/** Enough to back up through the longest log in a figure, one entry for each heartbeat. */
const MOST_ROUNDS = 40;
