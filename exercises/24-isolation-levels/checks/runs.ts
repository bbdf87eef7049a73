// Plays a schedule one step at a time. rules.ts judges what the clients have seen.
import { covered, simulate, type Simulation } from '#harness';
import { Database, type Level } from '../isolation-levels.ts';
import { Client, itemOf, type Step } from './client.ts';
import { type ClientTransaction, conflicts, messagesOf, transactionsIn } from './history.ts';
import { CLIENTS, type Row } from './schedules.ts';

export type World = Simulation<Database | Client>;

/** It reads every key in the end, which shows the final order of the appends. */
const AUDIT = 'audit';

export const covers = { 'two open transactions use one key': 20 };

export function cluster(clients: readonly string[]) {
  return {
    processes: { db: Database },
    clients: Object.fromEntries(clients.map((name) => [name, Client])),
  };
}

/** Lets a client send one request. The call has the words of the request's arrow, so that diagrams only show the arrow. */
export function request(world: World, who: string, level: Level, step: Step): void {
  const appends = messagesOf(world.trace).filter((it) => it.sentBy === who && it.type === 'append');
  const words = step.replace('append', `append ${itemOf(who, appends.length + 1)}`);
  world.call(who, words, (client) => {
    (client as Client).level = level;
    (client as Client).perform([step]);
  });
}

/** Returns a function that plays a schedule. All transactions ask for `level`, except those of the clients in `others`. */
export function playAt(level: Level, others: Readonly<Record<string, Level>> = {}) {
  return ({ rows }: { readonly rows: readonly Row[] }): World => {
    const names = CLIENTS.filter((name) => rows.some(({ who }) => who === name));
    const world: World = simulate<Database | Client>(cluster([...names, AUDIT])).boot();
    const history = () => transactionsIn(messagesOf(world.trace));
    const play = (who: string, step: Step) => {
      request(world, who, others[who] ?? level, step);
      world.run();
    };

    for (const { who, step, times } of rows)
      for (let nth = 0; nth < (times ?? 1); nth++) {
        play(who, step);
        if (times !== undefined) play(who, 'commit');
      }
    const open = history().filter(({ outcome }) => outcome === 'unknown');
    for (const who of names) if (open.some(({ client }) => client === who)) play(who, 'commit');
    const played = history();
    const keys = new Set(played.flatMap(({ steps }) => steps.map(({ key }) => key)));
    for (const key of keys) play(AUDIT, `read ${key}`);
    play(AUDIT, 'commit');

    if (
      played.some((a) => played.some((b) => beginsDuring(a, b) && conflicts(a, b, 'serializable')))
    )
      covered('two open transactions use one key');
    return world;
  };
}

function beginsDuring({ beganAt }: ClientTransaction, other: ClientTransaction): boolean {
  return other.beganAt < beganAt && beganAt < (other.endedAt ?? Infinity);
}
