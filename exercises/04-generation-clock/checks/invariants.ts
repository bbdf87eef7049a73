// Safety. The central invariant is `oneLeader`.
// In a fact, `by` is the process that acts, and `peer` the other end of its message. 'prepare' is a message that it sent,
// and 'got prepare' one that it received. A rule objects by returning a sentence, and the earlier facts that show it.
// `state.yeses` are the replicas' 'promise' and 'accepted' messages. A campaign is one try of a coordinator to become
// leader.
import { type Fact, needsHistory, type Rule } from '#harness';
import type { Message } from '../generation-clock.ts';
import {
  answersTo,
  type GenerationHistory,
  isMajority,
  ofOwner,
  ongoing,
  promisesFor,
  runsWhileHeld,
  type State,
  thisCampaign,
  wasInTime,
} from './state.ts';
import { wrongLeader, yesInWords } from './wording.ts';

export type Invariant = Rule<Message, State>;

export const ofReplicas = {
  /** A replica neither promises nor accepts a generation below one that it has promised or accepted. */
  keepsPromises(fact, { state }) {
    const { type, by } = fact;
    if (type !== 'promise' && type !== 'accepted') return;
    const higher = state.yeses.find((each) => each.generation > fact.generation && each.by === by);
    if (!higher || wasInTime(fact, state)) return;
    return [`${by} ${yesInWords(fact)}, although it had ${yesInWords(higher)}.`, higher];
  },

  /** A replica promises each generation to only one coordinator, which may get that promise again. */
  promisesOnce(fact, history, next) {
    // `next` is the state after this fact. Its `yeses` stay the same object if the promise only repeats an earlier one.
    if (fact.type !== 'promise' || next.yeses === history.state.yeses) return;
    const { by, peer, generation } = fact;
    const other = ofOwner(history.state.yeses, fact).find((each) => each.peer !== peer);
    if (!other) return;
    if (history.members.includes(peer))
      return [`${by} sent its promise to ${peer}, a replica. Answer with this.send(from, …).`];
    if (other.type === 'promise') {
      const twice = `twice: to ${other.peer} and to ${peer}`;
      return [`${by} promised generation ${generation} ${twice}. Now both could lead it.`, other];
    }
    if (wasInTime(fact, history.state)) return;
    // It may have saved this promise earlier, and crashed before it could answer.
    const [first] = history.all('got prepare', { by, peer, generation });
    if (first && first.index < other.index && answersTo(first, history).length === 0) return;
    return [
      `${by} ${yesInWords(fact)}, although it had ${yesInWords(other)}. So ${other.peer} already leads it.`,
      other,
    ];
  },
} satisfies Record<string, Invariant>;

export const ofCoordinators = {
  /** A coordinator only hands out values in a generation that it has won. */
  onlyLeadersWrite: needsHistory<Invariant>((fact, history) => {
    if (fact.type !== 'accept' || isFromStub(fact, history)) return;
    const states = runsWhileHeld(fact, history).map((call) => history.stateBefore(call));
    if ([history.state, ...states].some(({ leaders }) => ongoing(leaders, fact))) return;
    const sent = `${fact.by} handed out a value in generation ${fact.generation}`;
    return [`${sent}, but it doesn't lead that one.`];
  }),

  /** Each campaign has a generation above all that the coordinator has used. */
  generationsRise: needsHistory<Invariant>((fact, history) => {
    if (fact.type !== 'prepare' || isFromStub(fact, history)) return;
    const { by, generation } = fact;
    const begun = thisCampaign(by, history).last('prepare', { by });
    if (begun?.generation === generation) return;
    if (runsWhileHeld(fact, history).length > 0 && ongoing(history.state.campaigns, fact)) return;
    const asked = `${by} asked for generation ${generation}`;
    const used = history.state.campaigns.find((it) => it.generation >= generation && it.by === by);
    if (used?.generation === generation)
      return [`${asked} for the second time. Every run needs a new one.`, used];
    if (used)
      return [`${asked}, although it had already used generation ${used.generation}.`, used];
  }),
} satisfies Record<string, Invariant>;

/** Whether a stub sent this message. Stubs aren't judged, because a table may let them ask for any generation. */
export const isFromStub = (fact: Fact<Message>, history: GenerationHistory) =>
  history.causeOf(fact, 'call')?.label.startsWith('sends');

/** Invariant: a generation has one leader. That has asked for it since its restart, and has promises from a majority. */
export const oneLeader: Invariant = (fact, history, next) => {
  const { leaders, campaigns } = history.state;
  if (next.leaders.length === leaders.length) return;
  const leader = next.leaders.findLast(({ by }) => by === fact.by)!;
  const isFirst = leaders.every(({ generation }) => generation !== leader.generation);
  const hasAsked = ongoing(campaigns, leader);
  const hasWon = isMajority(promisesFor(leader, history), history);
  return isFirst && hasAsked && hasWon ? undefined : wrongLeader(leader, history);
};
