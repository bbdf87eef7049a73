// Measures the figures in the chart `waits` of deck 06: how long five servers that start together take to elect a leader.
import { expect, test } from 'vitest';
import {
  remediesOf,
  SERVERS,
  START,
} from '../../../exercises/07-election-stall-lab/checks/lab/settings.ts';
import {
  RaftServer,
  type Settings,
} from '../../../solutions/07-election-stall-lab/election-stall-lab.ts';
import { quantile } from '../../../exercises/shared/quantile.ts';
import { simulate } from '../../index.ts';

const PATIENCE_MS = 20_000;

/** The median time until plain Raft has a leader, with timeouts from 150 ms to `max`. */
function measureFirstLeaderMs(max: number, runs: number): number {
  const settings = { ...remediesOf(START), electionTimeoutMs: { min: 150, max } };
  class PlainServer extends RaftServer {
    override get settings(): Settings {
      return settings;
    }
  }
  const processes = Object.fromEntries(SERVERS.map((id) => [id, () => new PlainServer()]));
  const times = Array.from({ length: runs }, (_, nth) => {
    const world = simulate({ processes, seed: nth + 1, latencyMs: [5, 15], maxEvents: 500_000 });
    while (world.nowMs < PATIENCE_MS) {
      const [win] = world.runFor(500).trace.all('note');
      if (win !== undefined) return win.at;
    }
    return Infinity;
  });
  return Math.round(quantile(times, 0.5));
}

test.for([
  { max: 150, runs: 1, medianMs: Infinity },
  { max: 155, runs: 100, medianMs: 1989 },
  { max: 300, runs: 100, medianMs: 192 },
])(
  'with timeouts from 150 to $max ms, the first leader takes $medianMs ms',
  ({ max, runs, medianMs }) => {
    expect(measureFirstLeaderMs(max, runs)).toBe(medianMs);
  },
);
