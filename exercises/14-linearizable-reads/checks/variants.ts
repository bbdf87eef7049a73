// Each table of the test file is played in several variants, and has to come out the same. A "question" is a message with
// which a leader asks a follower whether it still leads.
import type { Row, Schedule } from '#harness';
import { rowOf } from '../../shared/rows.ts';
import { canHavePartners } from './approach.ts';
import type { ReadProtocol } from './state.ts';

/** Each variant ends with this wait, to catch a server that gives a stale value when a read times out. */
const FINAL_WAIT_MS = 6_000;

/**
 * A table as it's drawn, and with odd values. One with questions is also played `with partners`: servers that say
 * no to a question of an old term, where the attempt might stay silent.
 */
export function variants({ rows }: Schedule, protocol: ReadProtocol): Row[][] {
  const hasQuestions = rows.some(({ deed }) => deed.endsWith('asks'));
  const setups = [[], ['with the servers reversed', 'x is punctuation', 'y is ""']];
  if (hasQuestions && canHavePartners(protocol)) setups.push(['with partners']);
  return setups.map((setup) => [...setup.map(rowOf), ...rows, rowOf(`rest ${FINAL_WAIT_MS} ms`)]);
}
