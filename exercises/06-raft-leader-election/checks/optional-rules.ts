// Some rules of the lesson harm no safety property, and the rest of the election works without them. Each is only judged
// by the guarantee that `judges` it, so that breaking it costs no other points.
import { GRACE_MS, says, simulate, StubPeer, type Process } from '#harness';
import type { Election } from '../../shared/election/cluster.ts';
import type { MonitorSetting } from '../../shared/election/monitor.ts';
import { type ElectionPost, grantsVote } from '../../shared/election/protocol.ts';
import { RaftServer } from '../raft-leader-election.ts';
import { attempt } from './cluster.ts';

/** exercises/shared/election/obligations.ts says what each of these demands. */
export const OPTIONAL_RULES = [
  'repeating',
  'counting',
  'announcing',
  'joining',
  'randomizing',
] as const;

/** The attempt, with a monitor that judges these optional rules. Default: those that the running guarantee judges. */
export const attemptJudgedBy = (judges?: MonitorSetting['judges']): Election => ({
  ...attempt,
  refereeOf: (setting) => attempt.refereeOf({ ...setting, optional: OPTIONAL_RULES, judges }),
});

/** Only if the attempt's voters answer an old request can its candidates get a no and a yes from one voter in one term. */
export const countsEachYes = { name: 'counting', applies: () => answersTo(5, 4).length === 2 };

/** Only a voter that repeats its yes shows whether it still knows after a crash whom it has voted for. */
export const saysYesTwice = () => answersTo(4, 4).filter(grantsVote).length === 2;

/** What a new server answers when one candidate asks for its vote in each of these terms. */
function answersTo(...terms: readonly number[]): readonly ElectionPost[] {
  const world = simulate<Process<never>>({
    processes: { s1: RaftServer, s2: StubPeer, s3: StubPeer },
    latencyMs: 0,
  });
  for (const term of terms) {
    const request = { term, candidateId: 's2', lastLogIndex: 0, lastLogTerm: 0 };
    says(world, 's2', 's1', { type: 'RequestVote', ...request });
    world.runFor(GRACE_MS);
  }
  const sent = world.trace.all('send') as readonly ElectionPost[];
  return sent.filter(({ message }) => message.type === 'RequestVoteReply');
}
