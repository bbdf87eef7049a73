import { type Draw, type ProcessId, shuffled, walksOfMoves } from '#harness';
import { Silent } from './client.ts';
import { clients } from './figures.ts';
import { type Cast, COLLECT_MS, Network } from './network.ts';
import { FIVE, judge, keepsToTheTable, serve, write } from './scripts.ts';
import { SaysNo } from './server.ts';

// Random walks in which each move is a whole episode, with one read or with dozens. A script tries one thing at a time.
// Here each of them happens to a leader that has been through others, and in any term.

const EPISODES = [
  'reads get their values',
  'reads pile up',
  'a write is done',
  'the leader lags or catches up',
  'answers are very late',
  'old answers come again',
  'old questions come again',
  'an old read is repeated',
  'the leader is replaced',
  'the leader is replaced, and comes back',
  'a follower restarts',
] as const;

export function withAnyCareer(): void {
  const mayMix = keepsToTheTable('ConfirmReply');
  const begin = (first: Draw) => new Career(first, mayMix).episodes;
  walksOfMoves({ count: 24, length: 12, mix: EPISODES, begin });
}

/** Two names that begin alike. */
const KIOSKS = ['kiosk1', 'kiosk11'];

class Career {
  readonly #network: Network;
  #leader: ProcessId = 's1';
  readonly #reads: (readonly [kiosk: ProcessId, id: number])[] = [];
  #writes = 0;

  /** `mayMix`: some servers may answer old questions as a partner would. */
  constructor(first: Draw, mayMix: boolean) {
    const ids = FIVE.slice(0, first.pick([3, 3, 4, 5]));
    const partners = mayMix && first.chance(2) ? ids : [];
    const cast: Cast = {
      ...Object.fromEntries(KIOSKS.map((id) => [id, Silent])),
      ...Object.fromEntries(partners.map((id) => [id, SaysNo])),
    };
    this.#network = new Network(ids, [...clients, ...KIOSKS], 1, cast);
    this.#network.elect('s1', this.#followers);
    this.#network.replicate('s1', this.#followers);
  }

  readonly episodes: Record<(typeof EPISODES)[number], (draw: Draw) => void> = {
    'reads get their values': (draw) => this.#serve(draw, draw.pick([1, 1, 3, 12, 60])),
    'reads pile up': (draw) => this.#pileUp(draw, this.#leader, this.#followers),
    'a write is done': (draw) => this.#write(draw),
    'the leader lags or catches up': () => {
      const { lagging } = this.#network;
      if (lagging.has(this.#leader)) this.#network.apply(this.#leader);
      else lagging.add(this.#leader);
    },
    'answers are very late': (draw) => {
      const network = this.#network;
      this.#serve(draw);
      this.#open(draw, 1, this.#leader);
      network.ask(this.#leader, this.#followers);
      network.world.runFor(draw.pick([700, 12_000]));
      network.hear(this.#leader, this.#followers);
      this.#serve(draw);
    },
    'old answers come again': (draw) => {
      this.#open(draw, 1, this.#leader);
      this.#hearThePast(draw, this.#leader);
    },
    'old questions come again': (draw) => this.#askThePast(draw),
    'an old read is repeated': (draw) => {
      if (this.#reads.length === 0) return;
      const [kiosk, id] = draw.pick(this.#reads);
      this.#network.apply(this.#leader);
      this.#network.open([[kiosk, id]], this.#leader);
      this.#network.serve(kiosk, this.#leader, this.#followers, { id, asksAgain: true });
      judge(this.#network);
    },
    'the leader is replaced': (draw) => this.#replace(draw),
    'the leader is replaced, and comes back': (draw) => {
      const old = this.#leader;
      this.#replace(draw);
      if (draw.chance(4)) this.#network.world.crash(old).restart(old);
      if (draw.chance(2)) this.#network.lagging.add(old);
      this.#elect(draw, old, draw.pick([1, 1, 1, 9]), this.#others(old));
      this.#begin(draw);
    },
    'a follower restarts': (draw) => {
      const id = draw.pick(this.#followers);
      this.#network.world.crash(id).restart(id);
    },
  };

  get #followers(): readonly ProcessId[] {
    return this.#others(this.#leader);
  }

  #others(...not: readonly ProcessId[]): readonly ProcessId[] {
    return this.#network.ids.filter((id) => !not.includes(id));
  }

  /** The leader catches up. Just enough followers answer, and the questions to the others get lost or wait. */
  #serve(draw: Draw, count = 1): void {
    const network = this.#network;
    const leader = this.#leader;
    const followers = shuffled(this.#followers, draw);
    const loyal = followers.slice(0, Math.floor(network.ids.length / 2));
    const lost = draw.chance(2) || count > 12 ? followers.slice(loyal.length) : [];
    const client = draw.pick(['bob', 'carol']);
    network.apply(leader);
    for (let n = 0; n < count; n++) serve(network, client, loyal, leader);
    for (const id of lost) network.lose(leader, id);
    judge(this.#network);
  }

  /** Some reads arrive, and their questions get as far as some of these servers, or all the way back. */
  #pileUp(draw: Draw, at: ProcessId, reachable: readonly ProcessId[]): void {
    this.#open(draw, draw.pick([1, 2, 3, 5, 12]), at);
    const some = () => reachable.filter(() => !draw.chance(3));
    if (!draw.chance(4)) this.#network.ask(at, some());
    if (!draw.chance(3)) this.#network.hear(at, some(), draw.pick([1, 1, 2]));
    judge(this.#network);
  }

  #open(draw: Draw, count: number, at: ProcessId): void {
    for (let n = 0; n < count; n++) this.#reads.push([draw.pick(KIOSKS), this.#reads.length + 1]);
    this.#network.open(this.#reads.slice(-count), at);
  }

  #hearThePast(draw: Draw, id: ProcessId): void {
    this.#network.world.runFor(draw.pick([0, COLLECT_MS]));
    this.#network.replay(this.#others(id), [id], { newest: 40, backwards: draw.chance(2) });
    judge(this.#network);
  }

  /** Those of an earlier term get a no, in the leader's own term. */
  #askThePast(draw: Draw): void {
    const some = this.#followers.filter(() => !draw.chance(4));
    this.#network.replay([this.#leader], some, { newest: 20, backwards: draw.chance(2) });
    this.#network.hear(this.#leader, some);
    judge(this.#network);
  }

  #write(draw: Draw, followers = this.#followers): void {
    const value = draw.chance(4) ? draw.pick(['', '0', 'null']) : `v${++this.#writes}`;
    write(this.#network, this.#leader, value, followers);
  }

  /** The old leader doesn't hear of it, and gets more reads. In the end, it has the new one's log. */
  #replace(draw: Draw): void {
    const network = this.#network;
    const old = this.#leader;
    const [next = old, ...others] = shuffled(this.#followers, draw);
    const voters = others.slice(0, Math.floor(network.ids.length / 2));
    this.#elect(draw, next, 1, voters);
    this.#write(draw, voters);
    this.#pileUp(draw, old, others.slice(voters.length));
    if (draw.chance(2)) network.hear(old, this.#others(old));
    if (draw.chance(2)) this.#hearThePast(draw, old);
    if (draw.chance(2)) network.lagging.add(old);
    network.replicate(next, this.#followers);
    judge(this.#network);
  }

  /** All logs are the same by then, so it wins. Its other tries only raise the term. */
  #elect(draw: Draw, id: ProcessId, tries: number, voters: readonly ProcessId[]): void {
    this.#network.replicate(this.#leader, this.#followers);
    for (let n = 1; n < tries; n++) this.#network.campaign(id);
    // If no time passes, the timers of the last term are still running.
    this.#network.elect(id, voters, draw.pick([0, undefined]));
    this.#leader = id;
  }

  /** Reads may be confirmed before the first entry of the term is committed. */
  #begin(draw: Draw): void {
    if (draw.chance(3)) this.#askThePast(draw);
    this.#pileUp(draw, this.#leader, this.#followers);
    this.#network.replicate(this.#leader, this.#followers);
    judge(this.#network);
    if (draw.chance(2)) this.#serve(draw);
  }
}
