import { type Draw, type ProcessId, shuffled, walksOfMoves } from '#harness';
import { Silent } from './client.ts';
import { COLLECT_MS, Network, SILENCES_MS } from './network.ts';
import { FIVE, judge, judgeValues, write } from './scripts.ts';

// Random walks in small steps. Messages take no time, and s1 only applies when a move says so. So reads wait for long,
// in any state. Two moves end that in the worst way: all yeses before any entry, and all entries before any yes.

const READS = [
  'a client reads',
  'several read',
  'a twin reads',
  'a client asks again',
  'reads queue up behind a write',
] as const;
const ANSWERS = [
  'a follower answers',
  'followers answer late',
  'late answers arrive',
  'old answers come again',
  'all questions get lost',
  'time passes',
] as const;
const LOG = [
  'a write is done',
  'a write waits',
  'a read comes in the middle of a backlog',
  'an entry is applied',
  's1 is elected',
] as const;
const RIVALS = [
  'a rival is elected',
  'the rival commits',
  's1 campaigns in vain',
  's1 is replaced, and comes back',
] as const;
const ENDS = ['a majority answers', 'the yeses come first', 'the entries come first'] as const;

type Name = (typeof READS | typeof ANSWERS | typeof LOG | typeof RIVALS | typeof ENDS)[number];

/** Each value needs enough yeses of its own, whatever the leader has done with older reads. */
export function withAnyTallies(): void {
  const mix: readonly Name[] = [
    ...READS,
    ...READS,
    ...ANSWERS,
    ...ENDS,
    'a follower answers',
    'followers answer late',
  ];
  walk({ count: 200, length: 7, mix, last: 'the entries come first' }, judge);
  walk({ count: 12, length: 40, mix }, judge);
}

/** The leader is always some entries behind. */
export function withAnyBacklog(): void {
  const mix: readonly Name[] = [...READS, ...LOG, ...ENDS, 'a write is done'];
  walk({ count: 100, length: 7, mix, last: 'the yeses come first' }, judgeValues);
}

/** Others lead in between, and overwrite its log. */
export function withAnyRivals(): void {
  const mix: readonly Name[] = [
    ...READS,
    ...LOG,
    ...RIVALS,
    ...RIVALS,
    ...ENDS,
    'time passes',
    'late answers arrive',
  ];
  walk({ count: 70, length: 10, mix, last: 'the yeses come first' }, judge);
}

type Walks = Omit<Parameters<typeof walksOfMoves<Name>>[0], 'begin'>;

function walk(walks: Walks, check: (network: Network) => void): void {
  const begin = (first: Draw) => {
    const { network, moves } = new Laggard(first);
    const judged = Object.entries(moves).map(([name, move]) => {
      return [name, (draw: Draw) => (move(draw), check(network))];
    });
    return Object.fromEntries(judged) as typeof moves;
  };
  walksOfMoves({ ...walks, begin });
}

/** Name and number run together for read 11 of the first, and read 1 of the second. */
const KIOSKS = ['kiosk1', 'kiosk11'] as const;

class Laggard {
  readonly network: Network;
  readonly #followers: readonly ProcessId[];
  /** Often so few that a value comes back. Without any, each write has its own. */
  readonly #values: readonly string[];
  readonly #reads: (readonly [kiosk: ProcessId, id: number])[] = [];
  #writes = 0;
  #rival: { readonly id: ProcessId; readonly voters: readonly ProcessId[] } | undefined;

  constructor(first: Draw) {
    const ids = FIVE.slice(0, first.pick([3, 3, 5]));
    const cast = Object.fromEntries(KIOSKS.map((id) => [id, Silent]));
    this.network = new Network(ids, ['alice', ...KIOSKS], 0, cast);
    this.#followers = ids.slice(1);
    this.#values = first.pick([[], [], ['x', 'y'], ['x', '']]);
    this.network.lagging.add('s1');
    this.network.elect('s1', this.#followers);
    if (first.chance(4)) return;
    this.network.replicate('s1', this.#followers);
    this.#apply(Infinity);
  }

  readonly moves: Record<Name, (draw: Draw) => void> = {
    'a client reads': () => this.#read(),
    'several read': (draw) => {
      for (let n = draw.pick([2, 3, 5, 9]); n > 0; n--) this.#read();
    },
    'a twin reads': (draw) => {
      const [, id = 0] = this.#reads.findLast(([kiosk]) => kiosk === KIOSKS[1]) ?? [];
      this.#read([KIOSKS[0], draw.chance(2) ? id : Number(`1${id}`)]);
    },
    'a client asks again': (draw) => {
      const recent = this.#reads.slice(-draw.pick([1, 2, 4, 12]));
      if (recent.length > 0) this.network.open([draw.pick(recent)], 's1');
    },
    'reads queue up behind a write': (draw) => {
      this.moves['a write is done'](draw);
      if (draw.chance(3)) this.moves['a write waits'](draw);
      for (let n = draw.pick([1, 1, 2]); n > 0; n--) this.#read();
      if (!draw.chance(4)) this.#talk(this.#loyal);
      for (let n = draw.pick([0, 1, 1, 2]); n > 0; n--) this.#read();
      if (draw.chance(2)) this.network.open([draw.pick(this.#reads.slice(-3))], 's1');
      if (draw.chance(2)) this.moves[draw.pick(ENDS)](draw);
    },
    'a follower answers': (draw) => {
      this.#talk(this.#some(draw, 1));
      if (draw.chance(2)) this.#lose();
    },
    'followers answer late': (draw) => this.network.ask('s1', this.#some(draw)),
    'late answers arrive': (draw) => {
      if (draw.chance(2)) this.#read();
      if (draw.chance(2)) this.network.hear('s1', this.#some(draw));
      else for (const id of this.#some(draw)) this.network.overtake(id, 's1');
    },
    'old answers come again': (draw) => {
      this.#read();
      this.network.world.runFor(COLLECT_MS);
      this.network.replay(this.#followers, ['s1'], { newest: 40, backwards: draw.chance(2) });
    },
    'all questions get lost': () => this.#lose(),
    'time passes': (draw) => this.network.rest(draw.pick([COLLECT_MS, 450, ...SILENCES_MS])),
    'a write is done': (draw) => write(this.network, 's1', this.#value(draw), this.#loyal),
    'a read comes in the middle of a backlog': (draw) => {
      for (let n = draw.pick([2, 2, 3]); n > 0; n--) this.moves['a write is done'](draw);
      if (draw.chance(3)) this.moves['a write waits'](draw);
      this.#read();
      this.#apply(draw.pick([0, 1, 1, 2]));
      this.#talk(this.#loyal);
      if (draw.chance(2)) this.moves['the entries come first'](draw);
    },
    'a write waits': (draw) => this.network.write('alice', this.#value(draw), 's1'),
    'an entry is applied': () => this.#apply(1),
    's1 is elected': (draw) => {
      if (draw.chance(4)) this.network.world.crash('s1').restart('s1');
      if (draw.chance(2)) this.#hearsTheRival();
      if (this.network.elect('s1', this.#followers, 0)) this.#rival = undefined;
      if (draw.chance(2)) this.network.replicate('s1', this.#loyal);
    },
    'a rival is elected': (draw) => {
      const [id = '', ...voters] = this.#some(draw, 1 + this.#followers.length / 2);
      if (!this.network.elect(id, voters, 0)) return;
      this.#rival = { id, voters };
      if (!draw.chance(4)) this.network.write('alice', this.#value(draw), id);
      if (draw.chance(2)) this.network.replicate(id, voters);
    },
    'the rival commits': (draw) => {
      if (this.#rival === undefined) return;
      write(this.network, this.#rival.id, this.#value(draw), this.#rival.voters);
      if (draw.chance(2)) this.#hearsTheRival();
    },
    's1 campaigns in vain': (draw) => {
      for (let n = draw.pick([1, 2, 3]); n > 0; n--) this.network.campaign('s1');
      this.network.world.runFor(draw.pick([COLLECT_MS, 2_000]));
      this.#talk(this.#followers);
    },
    's1 is replaced, and comes back': (draw) => {
      if (draw.chance(2)) this.moves['the entries come first'](draw);
      this.moves['a rival is elected'](draw);
      if (this.#rival !== undefined)
        write(this.network, this.#rival.id, this.#value(draw), this.#rival.voters);
      this.moves[draw.pick(['a client reads', 'several read'] as const)](draw);
      if (draw.chance(3)) this.network.world.runFor(draw.pick([COLLECT_MS, 700, 1_500]));
      if (draw.chance(3)) this.moves['s1 campaigns in vain'](draw);
      this.#hearsTheRival();
      this.moves['s1 is elected'](draw);
      this.#read();
      if (!draw.chance(4)) this.moves['the yeses come first'](draw);
    },
    'a majority answers': (draw) => this.#talk(this.#some(draw, this.#followers.length / 2)),
    'the yeses come first': () => {
      for (let n = 0; n < 2; n++) this.#talk(this.#loyal);
      this.network.replicate('s1', this.#loyal);
      while (this.#apply(1));
    },
    // Without a heartbeat, because its answers would confirm the reads.
    'the entries come first': (draw) => {
      this.network.hear('s1', this.#followers);
      this.#apply(Infinity);
      this.#talk(this.#some(draw, 1));
    },
  };

  /** Those that haven't voted for a rival. */
  get #loyal(): readonly ProcessId[] {
    const gone = this.#rival === undefined ? [] : [this.#rival.id, ...this.#rival.voters];
    return this.#followers.filter((id) => !gone.includes(id));
  }

  #some(draw: Draw, count = draw.pick([1, 2, 4])): readonly ProcessId[] {
    return shuffled(this.#followers, draw).slice(0, count);
  }

  #value(draw: Draw): string {
    return this.#values.length > 0 ? draw.pick(this.#values) : `v${++this.#writes}`;
  }

  #read(read: readonly [ProcessId, number] = [KIOSKS[1], this.#reads.length + 1]): void {
    this.#reads.push(read);
    this.network.open([read], 's1');
  }

  #talk(followers: readonly ProcessId[]): void {
    this.network.ask('s1', followers);
    this.network.hear('s1', followers);
  }

  #lose(): void {
    for (const id of this.#followers) this.network.lose('s1', id);
  }

  /** Returns whether there's more. */
  #apply(entries: number): boolean {
    return this.network.applySome('s1', () => entries);
  }

  #hearsTheRival(): void {
    if (this.#rival !== undefined) this.network.replicate(this.#rival.id, ['s1']);
  }
}
