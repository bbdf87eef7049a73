// Generates random walks. Single random moves would seldom get as far as a second change of the ISR, so walks also have
// phrases: a few moves that belong together. A failing walk still shrinks move by move.
import { type Draw, Lists } from '#harness';
import { brokers, type Name } from './cluster.ts';
import type { Action, Move } from './moves.ts';

type Phrase = readonly [weight: number, ...actions: Action[]];

const ASKS = ['reaches the controller', 'hears the news'] as const;

const BY_ONE_BROKER: readonly Phrase[] = [
  [3, 'fetches'],
  [4, 'hears the news', 'fetches', 'fetches'],
  [3, 'fetches, but the answer is slow'],
  [2, 'hears the news', 'fetches, but the answer is slow'],
  [1, 'sends a slow fetch'],
  [1, 'gets late messages'],
  [2, 'hears the news'],
  [1, 'is elected'],
  [1, 'is elected', 'gets a record'],
  [1, 'is elected, but not told'],
  [1, 'replaces the leader'],
  [1, 'pauses for an hour'],
  [1, 'restarts'],
  [1, 'restarts, but hears no news', 'is elected'],
];

/** A walk is generated before it's known who leads, so each broker gets these moves. They do little at a follower. */
const BY_THE_LEADER: readonly Phrase[] = [
  [2, 'gets a record'],
  [1, 'gets a record from producer2'],
  [1, 'gets the same value again'],
  [1, 'gets the same value from producer2'],
  [2, 'checks for lag'],
  [1, 'checks for lag', 'checks for lag'],
  [2, 'reaches the controller'],
  [1, ...ASKS],
  [1, 'loses its proposals'],
];

/** Phrases for all three brokers, which a walk has in every order of the three. */
const phrasesFor = (leader: Name, follower: Name, straggler: Name): Move[][] => [
  // Two brokers commit a record without the third.
  [
    ...toMoves(leader, ['is elected', 'gets a record']),
    ...toMoves(follower, ['hears the news', 'fetches', 'fetches']),
    ...toMoves(leader, ['checks for lag', 'checks for lag', ...ASKS]),
  ],
  // The third is the first to reach a new leader.
  [
    `${leader} is elected`,
    ...toMoves(straggler, ['hears the news', 'fetches, but the answer is slow']),
    `${leader} reaches the controller`,
  ],
];
const ORDERS = ['abc', 'acb', 'bac', 'bca', 'cab', 'cba'].map(
  (order) => [...order] as [Name, Name, Name],
);

const PHRASES_PER_WALK = 80;

const toMoves = (id: Name, actions: readonly Action[]) =>
  actions.map((action): Move => `${id} ${action}`);

/** Each walk has its own odds, so that in some of them a broker hardly fetches, or nobody restarts. */
function drawMix(draw: Draw): Move[][] {
  const vary = (weight: number) => weight * draw.pick(weight > 1 ? [1, 2] : [0, 1, 2]);
  const repeat = (times: number, moves: Move[]) => Array<Move[]>(times).fill(moves);
  const oddsOfThree = vary(1);
  return [
    ...ORDERS.flatMap((order) => phrasesFor(...order)).flatMap((moves) =>
      repeat(oddsOfThree, moves),
    ),
    ...BY_ONE_BROKER.flatMap(([weight, ...actions]) => {
      const odds = vary(weight);
      return brokers.flatMap((id) => repeat(odds * draw.pick([1, 3]), toMoves(id, actions)));
    }),
    ...BY_THE_LEADER.flatMap(([weight, ...actions]) =>
      repeat(
        vary(weight) * draw.pick([3, 9]),
        brokers.flatMap((id) => toMoves(id, actions)),
      ),
    ),
  ];
}

/** A counterexample only keeps a second producer or a repeated value if it needs them. */
function* withPlainerWrites(walk: readonly { move: Move }[]) {
  for (const [i, { move }] of walk.entries()) {
    const plain = move.replace(/gets (a record|the same value) .*/, 'gets a record') as Move;
    if (plain !== move) yield walk.with(i, { move: plain });
  }
}

export const anyMoves = new Lists<{ move: Move }>(
  'move',
  ({ move }) => move,
  (draw) => {
    const mix = drawMix(draw);
    const phrases = Array.from({ length: PHRASES_PER_WALK }, () => draw.pick(mix));
    return phrases.flat().map((move) => ({ move }));
  },
  undefined,
  withPlainerWrites,
);
