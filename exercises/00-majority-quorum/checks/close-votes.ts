// Votes that only the last replica decides, in clusters that are too large or too oddly named for a table.
import {
  breaksRule,
  checkSmallest,
  GRACE_MS,
  type ProcessId,
  Scope,
  type StubPeer,
  says,
  show,
  simulate,
  violates,
  waitUntil,
} from '#harness';
import { type Answer, Coordinator, type Message, QuorumCollector } from '../majority-quorum.ts';
import { askingCall, stubPeers } from './cluster.ts';
import { checkListUnchanged, inEachStep, type RuleName, type StepInvariant } from './rules.ts';

const numbered = (n: number) => Array.from({ length: n }, (_, i) => `r${i + 1}`);

/** Plain names come first, since they read best. Then come names that are easy to mix up, names out of order, and names with two digits. */
const CLUSTERS = [
  numbered(5),
  ['a1', 'b1', 'A1', 'a01', 'a10'],
  numbered(8).toReversed(),
  numbered(11),
];
/** Replicas that anna never asks. Two look like names above, and every plain object seems to have the key `constructor`. */
const STRANGERS = ['B1', 'r', 'constructor'];

/** The rules that judge a vote with answers that don't count. Without 'reaches', a collector that does nothing would pass. */
export const COUNTING: readonly RuleName[] = ['one voice', 'reaches'];

/**
 * For an `example`: a vote that stays open until the last replica gives the `winner`'s answer. With `isNoisy`, that answer
 * first comes from strangers and from replicas that have voted already, and must not count.
 */
export function closeVotes(
  winner: Answer,
  invariant: StepInvariant,
  { isNoisy = false, watchesList = false } = {},
): () => void {
  const loser = winner === 'yes' ? 'no' : 'yes';
  return () => {
    for (const asked of CLUSTERS) {
      const world = simulate<Coordinator | StubPeer<Message>>({
        processes: stubPeers([...asked, ...STRANGERS]),
        clients: { anna: Coordinator },
      });
      const sendAnswer = (id: ProcessId, answer: Answer) =>
        says(world, id, 'anna', { type: 'answer', answer });
      const [last = '', ...others] = asked;
      // anna's code gets this copy, and must not change it.
      const lent = [...asked];
      world.call('anna', `asks ${asked.length} replicas`, askingCall(asked, lent)[1]);
      waitUntil(world, () => world.trace.all('deliver').length > 0, 10 + GRACE_MS);
      // As many votes against the winner as leave the outcome open. Yes needs more than half, and no only half.
      const losers = Math.floor((winner === 'yes' ? others.length : asked.length) / 2);
      for (const [i, id] of others.entries()) sendAnswer(id, i < losers ? loser : winner);
      if (isNoisy) for (const id of [...others, ...STRANGERS]) sendAnswer(id, winner);
      sendAnswer(last, winner);
      inEachStep(invariant, isNoisy ? COUNTING : undefined)(world.run());
      if (watchesList) checkListUnchanged(lent, asked);
    }
  };
}

/** The votes against the winner in a large vote. If the check fails, `checkSmallest` looks for fewer that fail, too. */
const MOST_LOSING_VOTES = 130;

/**
 * For an `example`: a close vote of about 260 replicas, which is more than 32 bits or a buffer of 256 hold. The collector
 * is called directly. Just before the deciding answer, all other replicas answer a second time.
 */
export const largeVote = (winner: Answer) => (): void =>
  checkSmallest(MOST_LOSING_VOTES, (losers) => {
    const asked = numbered(2 * losers + (winner === 'yes' ? 1 : 0));
    const collector = new QuorumCollector([...asked]);
    const votes = { yes: 0, no: 0 };
    const scope = new Scope(COUNTING);
    const checkReply = (id: ProcessId, answer: Answer, which = ''): void => {
      if (scope.hasLeftTheScript) return;
      const outcome = collector.onReply(id, answer);
      const isDecided = votes.yes + votes.no === asked.length;
      const right = isDecided ? ({ yes: 'reached', no: 'failed' } as const)[winner] : undefined;
      if (outcome === right) return;
      const late = winner === 'yes' ? 'reaches' : 'fails';
      const rule = outcome === undefined ? late : which === '' ? 'outcome' : 'one voice';
      if (!scope.judges(rule)) return scope.leaveOut(rule);
      const fail = outcome === 'reached' && votes.yes <= asked.length / 2 ? violates : breaksRule;
      fail(
        rule,
        `${votes.yes} of ${asked.length} replicas had said yes, and ${votes.no} no. onReply returned ${show(outcome)} for ${id}'s ${which}answer, but it should return ${show(right)}.`,
      );
    };
    for (const [i, id] of asked.entries()) {
      // The losing votes come first.
      const answer = i < losers === (winner === 'yes') ? 'no' : 'yes';
      votes[answer]++;
      checkReply(id, answer);
      if (i === asked.length - 2)
        for (const it of asked.slice(0, -1)) checkReply(it, winner, 'second ');
    }
  });
