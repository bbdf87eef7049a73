// What somebody can do after taking a tour over.
import { label } from '../story/label.ts';
import type { Director } from './director.ts';
import type { TakeOver } from './tour.ts';

export interface Move {
  /** Has the form of a step's name in an outage (`step-names.ts`), by which the cluster places its button. */
  readonly name: string;
  /** A move for the whole `world` has no place in the cluster. */
  readonly kind: 'choice' | 'fault' | 'timeout' | 'world';
  readonly make: () => void;
}

/** All moves that are possible now. */
export function possibleMoves(director: Director, { calls, crashes }: TakeOver): readonly Move[] {
  const { world } = director;
  const { trace } = world;
  const moves: Move[] = [];
  const offer = (kind: Move['kind'], name: string, make: () => void) =>
    moves.push({ kind, name, make });

  for (const sent of world.onTheWay().map((index) => trace.at(index))) {
    if (sent.kind !== 'send') continue;
    const arrival = `${sent.from} → ${sent.to}: ${label(sent.message, trace.says)}`;
    offer('choice', arrival, () => world.deliverNow(sent.index));
    // A message to oneself doesn't cross the network.
    if (sent.from === sent.to) continue;
    offer('fault', `lose ${arrival}`, () => world.loseNow(sent.index));
    offer('fault', `a copy of ${arrival}`, () => world.deliverAgain(sent.index));
  }
  for (const id of world.ids) {
    const { up, paused, timers } = world.machine(id);
    if (!up) offer('choice', `${id} restarts`, () => world.restart(id));
    else if (crashes.includes(id)) offer('fault', `${id} crashes`, () => director.crash(id));
    if (paused) offer('choice', `${id} resumes`, () => world.resume(id));
    for (const { name } of paused ? [] : timers.running())
      offer('timeout', `${id}: ${name} timeout`, () => world.fire(id, name));
  }
  for (const [id, words, act] of calls?.(trace) ?? [])
    if (world.machine(id).up) offer('choice', `${id} ${words}`, () => world.call(id, words, act));
  offer('world', `Run ${RUN_MS} ms`, () => world.runFor(RUN_MS));
  if (director.isPartitioned) offer('world', 'Heal the network', director.heal);
  return moves;
}

/** Enough for a few round trips, and few enough events to read. */
const RUN_MS = 100;
