import { type Draw, shuffled, walksOfMoves } from '#harness';
import { COLLECT_MS, SILENCES_MS } from './network.ts';
import { FIVE, judge, withASilentKiosk } from './scripts.ts';

// Random walks in which nothing happens but reads, and few questions and answers get through. Each value needs
// enough yeses of its own, whatever the leader has done with older reads.

const MIX = [
  'a client reads',
  'a client reads',
  'a client asks again',
  'a follower answers',
  'a follower answers',
  'followers answer late',
  'late answers arrive',
  'late answers arrive',
  'old answers come again',
  'a majority answers',
  'all questions get lost',
  'time passes',
] as const;

export function withAnyTallies(): void {
  walksOfMoves({ count: 40, length: 30, mix: MIX, begin: movesIn });
}

function movesIn(first: Draw): Record<(typeof MIX)[number], (draw: Draw) => void> {
  const ids = FIVE.slice(0, first.pick([3, 5, 5]));
  const followers = ids.slice(1);
  const network = withASilentKiosk(ids);
  let reads = 0;
  const read = (id: number) => network.open([['kiosk', id]], 's1');
  const some = (draw: Draw, count: number) => shuffled(followers, draw).slice(0, count);
  const lose = () => followers.forEach((id) => network.lose('s1', id));
  const answer = (draw: Draw, count: number) => {
    const reached = some(draw, count);
    network.ask('s1', reached);
    network.hear('s1', reached);
    judge(network);
    if (draw.chance(2)) lose();
  };
  return {
    'a client reads': () => read(++reads),
    'a client asks again': (draw) => read(Math.max(0, reads - draw.pick([0, 0, 0, 1, 2]))),
    'a follower answers': (draw) => answer(draw, 1),
    'a majority answers': (draw) => answer(draw, followers.length / 2),
    'followers answer late': (draw) => network.ask('s1', some(draw, draw.pick([1, 2, 4]))),
    'late answers arrive': (draw) => {
      if (draw.chance(2)) read(++reads);
      if (draw.chance(2)) network.hear('s1', some(draw, draw.pick([1, 2, 4])));
      else for (const id of some(draw, 2)) network.overtake(id, 's1');
      judge(network);
    },
    'old answers come again': (draw) => {
      read(++reads);
      network.world.runFor(COLLECT_MS);
      network.replay(followers, ['s1'], { newest: 40, backwards: draw.chance(2) });
      judge(network);
    },
    'all questions get lost': lose,
    'time passes': (draw) => network.rest(draw.pick([COLLECT_MS, ...SILENCES_MS])),
  };
}
