// The fixed run with which a level opens: a number or two, and the plainest fault of that level's kind.
import { drawFor, list } from '#harness';
import { checkDelivery } from './budgets.ts';
import { Load } from './load.ts';
import type { Event } from './events.ts';
import type { ServerClass } from './watched.ts';

const TELL = { kind: 'tell', process: 's1', atMs: 0, n: 41 } as const;
const OTHERS = ['s2', 's3', 's4'];
const SEED = 1;

export const OPENINGS = {
  loss: [
    TELL,
    ...OTHERS.map((to) => ({ kind: 'cut', from: 's1', to, atMs: 0, forMs: 500 }) as const),
  ],
  partition: [TELL, { kind: 'partition', groups: [['s1'], OTHERS], atMs: 0, forMs: 30_000 }],
  death: [
    TELL,
    { kind: 'cut', from: 's1', to: 's3', atMs: 0, forMs: 2_000 },
    { kind: 'crash', process: 's1', atMs: 2_000 },
    // A number may die with the only server that knows it, so servers that never talk would pass without this one.
    { ...TELL, process: 's2', atMs: 2_000, n: 7 },
  ],
  restart: [TELL, { kind: 'restart', process: 's2', atMs: 2_000, downMs: 100 }],
} satisfies Record<string, readonly Event[]>;

/** Three of twenty servers die, and then a client tells one number. */
export function checkOneAmongTwenty(Attempt: ServerClass): void {
  const load = new Load(Attempt, drawFor('opening', SEED));
  const dead = ['s7', 's12', 's18'];
  for (const id of dead) load.world.crash(id);
  load.tell(TELL.process, TELL.n);
  checkDelivery(load.finish(), ` ${list(dead)} died at 0 ms.`);
}
