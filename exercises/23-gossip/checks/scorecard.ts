// Measures a design's latency and costs while clients tell numbers to the servers, which gossip them.
import { drawFor, type Figures } from '#harness';
import { Load } from './load.ts';
import type { ServerClass } from './watched.ts';

const SECONDS = 5;
const SEED = 1;

/** What a design costs under load. The seed is fixed, so the same code always gets the same figures. */
export function measure({ Server }: { readonly Server: ServerClass }): Figures {
  const load = new Load(Server, drawFor('scorecard', SEED)).tellFor(SECONDS).finish();
  const tenths = (value: number) => Math.round(value * 10) / 10;
  const figures = {
    'latency, median, ms': load.latencyMs(0.5),
    'latency, 99%, ms': load.latencyMs(0.99),
    'messages per number': tenths(load.total('messages')),
    'bytes per number, busiest': Math.round(Math.max(...load.perNumber('bytes'))),
    'flushes per number': tenths(load.total('flushes')),
    'disk bytes per number': Math.round(Math.max(...load.perNumber('written'))),
  };
  return { ...figures, 'catching up after a crash, ms': catchUpMs(load) };
}

/** s1 is down for a second of load. Returns the time from its restart until all servers know all numbers. */
function catchUpMs(load: Load): number {
  const { world } = load;
  world.loseAtCrash('s1', 1, 'unflushed').crash('s1');
  load.tellFor(1);
  const { nowMs } = world.restart('s1');
  return load.finish().missing() || load.isStopped ? Infinity : Math.round(world.nowMs - nowMs);
}
