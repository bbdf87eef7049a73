// Sentences, and the search for a likely cause. Nothing here decides a verdict.
// In a fact, `by` is the process that acts, and `peer` the other end of its message. 'prepare' is a message that it sent,
// and 'got prepare' one that it received.
import { type Fact, GRACE_MS, list, type ProcessId, type Rule, show } from '#harness';
import type { Message } from '../generation-clock.ts';
import {
  rejectsHeardBy,
  highestReportedIn,
  isMajority,
  ongoing,
  ofOwner,
  promisesFor,
  thisCampaign,
} from './state.ts';
import type { Claim, GenerationHistory, Yes } from './state.ts';

export const yesInWords = (yes: Yes) =>
  yes.type === 'promise'
    ? `promised generation ${yes.generation} to ${yes.peer}`
    : `accepted a value from ${yes.peer} in generation ${yes.generation}`;

export const rejectInWords = ({ peer, promised }: Fact<Message, 'got reject'>) =>
  `${peer} had already told it about generation ${promised}`;

export const requestInWords = (request: Fact<Message, 'got prepare' | 'got accept'>) =>
  request.type === 'got accept'
    ? `${request.peer}'s value ${show(request.value)} in generation ${request.generation}`
    : `${request.peer}'s request for generation ${request.generation}`;

/** Says why a coordinator mustn't lead the generation that it leads. */
export function wrongLeader(leader: Claim, history: GenerationHistory): ReturnType<Rule<Message>> {
  const { by, generation } = leader;
  const { campaigns, leaders } = history.state;
  const became = `${by} became leader of generation ${generation}`;
  const asked = ofOwner(campaigns, leader);
  if (asked.length === 0) return [`${became}, but it never asked for it.`];
  if (!ongoing(campaigns, leader))
    return [`${became} with old promises. It has to run again first.`, ...asked];
  const other = leaders.find((each) => each.generation === generation);
  if (other?.by === by)
    return [
      `${became} for the second time. Nobody can tell its new values from its old ones.`,
      other,
    ];
  const promises = promisesFor(leader, history);
  const voters = promises.map((each) => each.by);
  if (other && isMajority(voters, history)) {
    const both = voters.filter((id) => promisesFor(other, history).some((each) => each.by === id));
    const twice = `${list(both)} promised generation ${generation} to ${other.by} and to ${by}.`;
    return [`${twice} So both lead it, and nobody can tell their values apart.`, other];
  }
  const size = history.members.length;
  const who = voters.length === 0 ? 'no replica' : `only ${list(voters)}`;
  const tooFew = `${became}, although ${who} had promised it. It needs ${Math.floor(size / 2) + 1} of ${size} replicas.`;
  const others = history.members.flatMap((id) => miscounted(leader, id, history.sinceCrashOf(by)));
  if (others.length === 0) return [tooFew, ...promises];
  return [`${tooFew} It can't count ${list(others.map(({ what }) => what))}.`, ...others];
}

/** The last answer of a replica that a coordinator may have taken for one more promise. */
function miscounted({ by, generation }: Claim, peer: ProcessId, sinceCrash: GenerationHistory) {
  const [vote, copy] = sinceCrash.all('got promise', { by, peer, generation }).slice(-2);
  if (vote) return copy ? { ...copy, what: `${peer}'s promise twice` } : [];
  const [last] = (['got promise', 'got reject', 'got accepted'] as const)
    .flatMap((type) => sinceCrash.all(type, { by, peer }))
    .toSorted((a, b) => b.index - a.index);
  if (!last) return [];
  return {
    ...last,
    what: `${peer}'s ${last.type.replace('got ', '')} of generation ${last.generation}`,
  };
}

/** Something that may have kept a coordinator from leading, but shouldn't have. */
export function likelyCauseHint({ by, index }: Fact<Message>, history: GenerationHistory): string {
  const timeouts = thisCampaign(by, history).all('timeout', { by });
  // A short timer has probably only put off some work.
  const isLong = (timeout: Fact<Message>) =>
    (history.causeOf(timeout, 'timer-set')?.ms ?? 0) > GRACE_MS;
  const last = timeouts.findLast((each) => each.index < index && isLong(each));
  if (last) return ` Its timer '${last.timer}' had run out before that.`;
  const heard = highestReportedIn(rejectsHeardBy(by, history));
  return heard ? ` The rejects that it got reported at most ${heard}.` : '';
}
