// Random walks that test the attendee's follower, s2, under leaders that somebody else has written ("partners"). They
// ask whether they still lead, and s2 has to say yes only within its own term. `play` plays a row of verbs.ts.
import type { Draw, ProcessId } from '#harness';
import { LARGE } from '../../shared/variants.ts';
import { shuffled, walksOfMoves } from '../../shared/walk-moves.ts';
import { canHavePartners } from './approach.ts';
import { THREE } from './cluster.ts';
import { others } from './exchange.ts';
import { AsksAnyRounds } from './partners.ts';
import { type Moves, repeat, SILENCES_MS, startRun } from './runs.ts';
import { ScriptedServer } from './server.ts';
import type { ReadProtocol } from './state.ts';

/**
 * The numbers that partners give their questions. A follower has to echo any: falling, repeated, 0, negative, a fraction,
 * or a clock's time.
 */
const ROUNDS = [7, 3, 7, 7, 0, 0, -1, 0.5, LARGE.clockMs];
// prettier-ignore
const PARTNER_MIX = [
  'the leader asks', 'the leader asks', 'an old question arrives', 'a partner is elected',
  'a partner is elected while s2 is asked', 'the follower restarts', 'time passes',
] as const;

/** Two partners lead, and s2 only follows. Their rounds are any numbers: they go down and repeat. */
export const partnerWalks = (protocol: ReadProtocol, count: number) => () => {
  if (!canHavePartners(protocol)) return;
  walksOfMoves({ count, length: 16, mix: PARTNER_MIX, begin: () => partnerMoves(protocol) });
};

function partnerMoves(protocol: ReadProtocol): Moves<(typeof PARTNER_MIX)[number]> {
  const serverFor = (id: ProcessId) => (id === 's2' ? ScriptedServer : AsksAnyRounds);
  // Messages take no time, so an election fits into the shortest timer.
  const { run, play } = startRun(protocol, THREE, [], 0, serverFor);
  const { elections } = run.history.state;
  const lead = (id: ProcessId, campaigns: number) => {
    repeat(campaigns, () => play(`${id} campaigns`));
    play(`${id} leads at once`, others(run, id));
    play(`${id} replicates`, others(run, id));
  };
  // Sometimes nine campaigns fail first, so that the term has two digits.
  const elect = (draw: Draw) => lead(draw.pick(['s1', 's3']), draw.pick([0, 0, 0, 9]));
  /** The winner of an election, by default the last, sends s2 a question for each round. s2's replies are checked. */
  const ask = (rounds: number[], { by, term } = elections.at(-1)!, meanwhile = () => {}) => {
    play(`${by} probes term ${term} with rounds ${rounds.join(' ')}`, ['s2']);
    meanwhile();
    play('s2 replies');
    // The replies get lost. Otherwise the partner would run the attempt's `handleConfirmReply`, for rounds that it never
    // chose.
    play('s2 loses', [by]);
  };
  lead('s1', 0);
  return {
    'the leader asks': (draw) => ask(shuffled(ROUNDS, draw).slice(-draw.pick([1, 1, 4, 9]))),
    'an old question arrives'(draw) {
      if (draw.chance(2)) ask([1]);
      const old = elections.length > 1 && draw.pick(elections.slice(0, -1));
      if (old) ask([draw.pick(ROUNDS)], old);
    },
    'a partner is elected': elect,
    'a partner is elected while s2 is asked': (draw) =>
      ask([draw.pick(ROUNDS)], elections.at(-1), () => elect(draw)),
    'the follower restarts': () => play('s2 restarts'),
    'time passes': (draw) => play(`rest ${draw.pick(SILENCES_MS)} ms`),
  };
}
