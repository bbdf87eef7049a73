import { count, violated } from '#harness';
import { clients } from './figures.ts';
import type { AnyMessage } from './messages.ts';
import { COLLECT_MS } from './network.ts';
import { keepsToTheTable, serve, THREE, withOneWrite, write } from './scripts.ts';
import { Answers } from './server.ts';

// Some attempts set aside a range of rounds for each term. A few questions show how many reads it takes to leave it.

/** Three hours with a thousand reads a second. */
const MOST_READS = 10_000_000;

interface Range {
  readonly first: number;
  readonly step: number;
  /** So many questions of term 1 come before the one that has the first round of term 2. */
  readonly size: number;
}

/** Nothing, unless the rounds move in equal steps, each term begins equally far from the last, and a term can get there. */
function rangeOfATerm(): Range | undefined {
  if (!keepsToTheTable('Confirm')) return undefined;
  const network = withOneWrite(THREE);
  const { trace } = network.world;
  const [first = NaN, second = NaN, ...later] = [false, false, true, true].map((restarts) => {
    if (restarts) {
      network.world.crash('s1').restart('s1');
      network.elect('s1', ['s2']);
      network.replicate('s1', ['s2']);
    }
    const { length } = trace;
    serve(network, 'bob', ['s2']);
    const sent = trace.all('send').filter(({ index }) => index > length);
    return sent.map(({ message }) => message as AnyMessage).find((it) => it.type === 'Confirm')
      ?.round;
  });
  const step = second - first;
  const size = ((later[0] ?? NaN) - first) / step;
  const isRegular = Number.isInteger(size) && later[1] === first + 2 * size * step;
  return isRegular && size > 0 && size <= MOST_READS ? { first, step, size } : undefined;
}

/** We skip the reads, and s2 only sends its yes to the last of them. That arrives in term 2. */
export function withAYesFromBeyondTheRange(): void {
  const range = rangeOfATerm();
  if (range === undefined) return;
  const { first, step, size } = range;
  const round = first + size * step;
  const nth = count(size + 1);
  const network = withOneWrite(THREE, clients, { s2: Answers });
  const { world } = network;
  const { length } = world.trace;
  world.call(
    's2',
    `gets question ${nth}`,
    (it) => it instanceof Answers && it.raftYes('s1', round),
  );
  world.crash('s1').restart('s1');
  network.elect('s1', ['s3']);
  network.replicate('s1', ['s2', 's3']);
  network.elect('s3', ['s2']);
  write(network, 's3', 'y', ['s2']);
  network.read('carol', 's1');
  world.runFor(COLLECT_MS);
  network.hear('s1', ['s2']);
  if (!network.hasValue('carol')) return;
  const yes = world.trace.all('deliver').findLast(({ from, process }) => {
    return from === 's2' && process === 's1';
  });
  const gave = `s1 gave carol an old value in term 2, because it counted a yes from term 1.`;
  const why = `Term 1 began with round ${first}, so its question ${nth} has round ${round}, like the first of term 2.`;
  violated(
    `${gave} ${why} The reads before that question aren't shown.`,
    world.trace,
    world.trace.at(length),
    yes,
    world.trace.all('send').at(-1),
  );
}
