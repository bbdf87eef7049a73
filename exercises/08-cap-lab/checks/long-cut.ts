// Two long network partitions, to catch a node that fills a fixed-size buffer, or gives up on its peers for good.
import {
  type ClientOperation,
  hangs,
  leap,
  LEAP_MS,
  show,
  simulate,
  type Simulation,
  unexpected,
  waitUntil,
} from '#harness';
import { when } from '../../shared/wording.ts';
import { lastOf } from '../../shared/client-operations.ts';
import { type Mode, operationTimeoutMs, type Value } from '../cap-lab.ts';
import { type AnyProcess, cluster, request } from './cluster.ts';

const PEERS = ['n2', 'n3'] as const;
/** The writes during each partition. The first has more than a buffer or a limit of 256, and they take over a minute. */
const WRITES = [300, 25];
/** So many days pass in the middle of each partition. */
const DAYS = 40;
const PAUSE_MS = 250;
const LATENCY_MS = 2;
/** The time that an asynchronous write may take to reach the others. */
const SPREAD_MS = 10_000;

/** Twice, n1 is cut off for many writes and days. After each cut, its next write has to reach the others. */
export const longCut = (mode: Mode) => (): void => {
  // Many events are allowed, because nodes may gossip, or repeat every write, all the time.
  const world = simulate<AnyProcess>({
    ...cluster(['n1', ...PEERS], LATENCY_MS),
    maxEvents: 2_000_000,
  });
  for (const [nth, writes] of WRITES.entries()) playCut(world, mode, writes, nth > 0);
};

function playCut(
  world: Simulation<AnyProcess>,
  mode: Mode,
  writes: number,
  isSecond: boolean,
): void {
  const links = PEERS.flatMap((id) => [['n1', id] as const, [id, 'n1'] as const]);
  const value = isSecond ? 'newer' : 'new';
  world.cut(links, 'n1 is cut off');
  for (let nth = 0; nth < writes; nth++) {
    if (nth === Math.floor(writes / 2)) leap(world, DAYS * LEAP_MS.days);
    const { label, act } = request(mode, nth);
    world.call('n1', label, act).runFor(PAUSE_MS);
  }
  const write = runOperation(world.heal(links, 'n1 is cut off'), 'n1', mode, value);
  const before = `Before that, n1 had been cut off ${isSecond ? 'a second time, ' : ''}for ${writes} writes and ${DAYS} days.`;
  if (write.end?.how !== 'responded') {
    hangs(world, 'n1', `n1 didn't finish its ${mode} write, although the cut was over. ${before}`);
  }
  if (mode !== 'local') return;
  const { trace } = world.runFor(SPREAD_MS);
  for (const id of PEERS) {
    const { end } = runOperation(world, id, 'local');
    if (end?.value === value) continue;
    const sentence = `n1 wrote ${show(value)}${when(write)}, when the cut was over, but ${id} still read ${show(end?.value)}${when(end ?? {})}. ${before}`;
    unexpected(sentence, trace, trace.at(write.index ?? 0), trace.at(end?.index ?? 0));
  }
}

/** A node does one operation, until it responds or gives up. */
function runOperation(
  world: Simulation<AnyProcess>,
  id: string,
  mode: Mode,
  value?: Value,
): ClientOperation {
  const { label, act } = request(mode, value);
  const last = () => lastOf(world.trace, id) as ClientOperation;
  world.call(id, label, act);
  waitUntil(world, () => last().end !== undefined, operationTimeoutMs);
  return last();
}
