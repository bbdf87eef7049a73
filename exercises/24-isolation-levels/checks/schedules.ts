// A schedule says in which order the clients take their steps. The test file draws some as tables, and this file
// generates others.
import { type Draw, Lists, readSchedule } from '#harness';
import type { Step } from './client.ts';

/** A client's first step begins a transaction, and so does its first step after a commit or an abort. */
export interface Row {
  readonly who: string;
  readonly step: Step;
  /** Makes the step a transaction of its own, which commits and is repeated so many times. */
  readonly times?: number;
}

export const CLIENTS = ['alice', 'bob', 'carol', 'dave'];
const KEYS = ['x', 'y', 'z'];

/** Reads a table that has a numbered line for each step, and a column for each client. */
export function table(text: string): { readonly rows: readonly Row[] } {
  const { rows } = readSchedule(text);
  return {
    rows: rows.flatMap(({ answers }) =>
      [...answers].map(([who, step]) => ({ who, step: step as Step })),
    ),
  };
}

/** Which reads and appends a client may choose from. */
type Role = (who: string) => readonly ('read' | 'append to')[];

/** Generates schedules of up to so many clients. Few keys make conflicts likely. */
export function schedules(
  maxClients: number,
  roleOf: Role = () => ['read', 'append to'],
): Lists<Row> {
  const generate = (draw: Draw) => {
    const clients = CLIENTS.slice(0, draw.integer(Math.min(2, maxClients), maxClients));
    const keys = KEYS.slice(0, draw.integer(1, KEYS.length));
    /** The key that each open transaction has used last. */
    const open = new Map<string, string>();
    const rows = Array.from({ length: draw.integer(4, 20) }, (): Row => {
      const who = draw.pick(clients);
      const lastKey = open.get(who);
      if (lastKey !== undefined && draw.chance(4)) {
        open.delete(who);
        return { who, step: draw.chance(6) ? 'abort' : 'commit' };
      }
      // Real transactions often change what they have just read.
      const key = lastKey !== undefined && draw.chance(3) ? lastKey : draw.pick(keys);
      open.set(who, key);
      return { who, step: `${draw.pick(roleOf(who))} ${key}` };
    });
    // Half of the schedules begin with a version of every key, because code treats new keys differently.
    const who = clients.at(-1)!;
    const filling = keys.map((key): Row => ({ who, step: `append to ${key}` }));
    return draw.chance(2) ? [...filling, { who, step: 'commit' } as const, ...rows] : rows;
  };
  return new Lists('step', inWords, generate);
}

function inWords({ who, step, times }: Row): string {
  return `${who}: ${step}${times === undefined ? '' : ` and commit, ${times} times`}`;
}

/** Bob commits so many transactions while one of Alice's stays open, and then she reads the same key again. */
export function longReader(times: number): { readonly rows: readonly Row[] } {
  return {
    rows: [
      { who: 'bob', step: 'append to x' },
      { who: 'bob', step: 'commit' },
      { who: 'alice', step: 'read x' },
      { who: 'bob', step: 'append to x', times },
      { who: 'alice', step: 'read x' },
    ],
  };
}
