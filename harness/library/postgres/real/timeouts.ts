// Reads the timeouts that a session has set. The server only stores them (stand-ins.ts), and the simulation counts them.
import { valuesIn } from '../wire.ts';
import type { Backend } from './backend.ts';
import { TIMEOUTS } from './stand-ins.ts';

/** A session's statement, lock and idle-in-transaction timeouts. With 0, a timeout is off. */
export type Timeouts = Readonly<Record<'statementMs' | 'lockMs' | 'idleMs', number>>;

export async function timeoutsOf(backend: Backend): Promise<Timeouts> {
  const frames = await backend.query(TIMEOUTS.map((name) => `show kata.${name}`).join(';'));
  const [statementMs = 0, lockMs = 0, idleMs = 0] = frames
    .filter(({ type }) => type === 'D')
    .map(({ body }) => {
      const [value] = valuesIn(body);
      const [, amount, unit = 'ms'] = /^\s*([\d.]+)\s*(\w+)?\s*$/.exec(`${value}`) ?? [];
      const ms = Math.round(Number(amount) * Number(UNIT_MS[unit]));
      if (Number.isNaN(ms)) throw new Error(`'${value}' is no timeout of PostgreSQL. Write '2s'.`);
      return ms;
    });
  return { statementMs, lockMs, idleMs };
}

const UNIT_MS: Record<string, number> = { us: 1e-3, ms: 1, s: 1e3, min: 6e4, h: 36e5, d: 864e5 };
