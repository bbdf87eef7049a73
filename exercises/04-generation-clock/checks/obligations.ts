// What a process owes, and what the lesson forbids although it's not unsafe by itself.
// In a fact, `by` is the process that acts, and `peer` the other end of its message. 'prepare' is a message that it sent,
// and 'got prepare' one that it received. 'other' is a type that the lesson doesn't declare. A rule objects by returning a
// sentence, and the earlier facts that show it.
import { type Fact, list, type ProcessId, type Rule, same, show } from '#harness';
import type { Message } from '../generation-clock.ts';
import { labels } from './cluster.ts';
import { isFromStub } from './invariants.ts';
import {
  answersTo,
  findDeferral,
  rejectsHeardBy,
  highestReportedIn,
  isMajority,
  isNewest,
  ongoing,
  thisCampaign,
} from './state.ts';
import type { GenerationHistory, Request, State } from './state.ts';
import { yesInWords, likelyCauseHint, requestInWords, rejectInWords } from './wording.ts';

type Obligation = Rule<Message, State>;

/** A replica answers every request. */
export const replicaAnswers: Obligation = (fact, history) => {
  if (fact.type !== 'got prepare' && fact.type !== 'got accept') return;
  if (answersTo(fact, history).length > 0) return;
  const { by, peer } = fact;
  const silent = `${by} didn't answer ${requestInWords(fact)}.`;
  const [astray] = history.members.flatMap((id) => answersTo({ ...fact, peer: id }, history));
  if (!astray) return [`${silent} It should have ${rightAnswerInWords(fact, history)} it.`];
  const instead = `It sent '${astray.type}' to ${astray.peer === by ? 'itself' : astray.peer} instead.`;
  return [
    `${silent} ${instead} A broadcast doesn't reach ${peer}, so use this.send(from, …).`,
    astray,
  ];
};

/** A reject reports the replica's newest generation, and that isn't below the one that it rejects. */
export const rejectIsTrue: Obligation = (fact, { state }) => {
  if (fact.type !== 'reject') return;
  const { by, peer, generation, promised } = fact;
  const higher = state.yeses.find((each) => each.generation > promised && each.by === by);
  if (higher)
    return [
      `${by} told ${peer} that it had promised generation ${promised}, although it had ${yesInWords(higher)}.`,
      higher,
    ];
  if (promised < generation)
    return [
      `${by} rejected generation ${generation} from ${peer}, although it had only promised ${promised}.`,
    ];
};

/** A request gets one answer, which is about that request. A reject needs a reason. */
export const answerFits: Obligation = (fact, history) => {
  const { type, by, peer } = fact;
  if (peer === undefined || type.startsWith('got')) return;
  const request = findRequestBehind(fact, history);
  if (request?.peer !== peer) return;
  const answered = (how: string) => `${by} answered ${requestInWords(request)} ${how}.`;
  const sent = type === 'other' ? fact.ownType : type;
  const [first] = answersTo(request, history);
  if (first?.type === type) return;
  if (first) return [answered(`twice: with '${first.type}' and with ${show(sent)}`), first];
  if (type === 'reject') {
    const top = highestBefore(request, history);
    if (isNewest(request, top))
      return [
        `${by} rejected ${requestInWords(request)}, because it had promised ${fact.promised}. It should have ${AGREED[request.type]} it.`,
      ];
    if (fact.promised <= top) return;
    return [
      `${by} told ${peer} that it had promised generation ${fact.promised}, but no request was above ${top}.`,
    ];
  }
  const yes = request.type === 'got prepare' ? 'promise' : 'accepted';
  if (type !== yes)
    return [answered(`with the type ${show(sent)}, instead of '${yes}' or 'reject'`)];
  if (fact.generation !== request.generation)
    return [
      `${by} ${AGREED[request.type]} generation ${fact.generation} when ${peer} asked for ${request.generation}.`,
    ];
  if (type === 'accepted' && request.type === 'got accept' && !same(fact.value, request.value))
    return [answered(`with ${show(fact.value)} instead`)];
};

/** The request that a message answers. A row waits for each answer, so a short timer can only answer the last request. */
function findRequestBehind(sent: Fact<Message>, history: GenerationHistory): Request | undefined {
  const direct = history.causeOf(sent, 'got prepare') ?? history.causeOf(sent, 'got accept');
  if (direct || !history.members.includes(sent.by) || !findDeferral(sent, history)) return direct;
  const { by } = sent;
  const sinceCrash = history.sinceCrashOf(by);
  const prepare = sinceCrash.last('got prepare', { by });
  const request = sinceCrash.since(prepare).last('got accept', { by }) ?? prepare;
  // Once the answer has left, later timers may send what they like.
  const isOpen = request && answersTo(request, history).every(({ cause }) => cause === sent.cause);
  return isOpen ? request : undefined;
}

/** The highest generation that a replica got before this request. Its answers could lack one that a crash cut off. */
function highestBefore({ by, index }: Request, history: GenerationHistory): number {
  let top = 0;
  for (const type of ['got prepare', 'got accept'] as const)
    for (const each of history.all(type))
      if (each.by === by && each.index < index) top = Math.max(top, each.generation);
  return top;
}

const rightAnswerInWords = (request: Request, history: GenerationHistory) =>
  isNewest(request, highestBefore(request, history)) ? AGREED[request.type] : 'rejected';

const AGREED = { 'got prepare': 'promised', 'got accept': 'accepted' };

/** A leader that has heard of a higher generation hands out no more values. */
export const stepsDown: Obligation = (fact, history) => {
  if (fact.type !== 'accept' || isFromStub(fact, history)) return;
  const { by, generation } = fact;
  const higher = rejectsHeardBy(by, history).find(({ promised }) => promised > generation);
  if (!higher) return;
  return [
    `${by} handed out a value in generation ${generation}, although ${rejectInWords(higher)}.`,
    higher,
  ];
};

/** Each call of `run` takes one generation, above all that the coordinator has heard of. */
export const jumpsAhead: Obligation = (fact, history) => {
  if (fact.type !== 'prepare' || isFromStub(fact, history)) return;
  const { by, generation } = fact;
  if (thisCampaign(by, history).last('prepare', { by })?.generation === generation) return;
  const asked = `${by} asked for generation ${generation}`;
  if (generation <= 0 || !Number.isInteger(generation))
    return [`${asked}, but generations are whole numbers from 1 up.`];
  const heard = rejectsHeardBy(by, history).find(({ promised }) => promised >= generation);
  if (heard) return [`${asked}, although ${rejectInWords(heard)}.`, heard];
  if (!history.since(history.last('prepare', { by })).last('call', { by, label: 'runs' }))
    return [`${asked}, although nobody had called run() again.`];
};

/** A call of `run` sends a prepare to every replica. */
const asksEveryReplica: Obligation = (fact, history) => {
  if (fact.type !== 'call' || fact.label !== 'runs') return;
  const sent = history.since(fact).all('prepare', { by: fact.by });
  const asked = sent.map(({ peer }) => peer);
  const missed = history.members.filter((id) => !asked.includes(id));
  if (missed.length === 0) return;
  const unknown = history.since(fact).last('other', { by: fact.by });
  if (unknown) return [`${fact.by} ran, but sent ${show(unknown.ownType)} instead of 'prepare'.`];
  return [
    `${fact.by} ran, but sent no prepare to ${list(missed)}. Ask every replica, because any of them may be down.`,
  ];
};

/** A coordinator leads once a majority has promised. */
const leadsWithMajority: Obligation = (fact, history) => {
  const won = fact.type === 'got promise' && victoryOf(fact.by, history);
  if (!won || ongoing(history.state.leaders, won)) return;
  const sentence = `${fact.by} doesn't lead generation ${won.generation}, although ${list(won.voters)} promised it.`;
  return [`${sentence} That's a majority.${likelyCauseHint(fact, history)}`];
};

/** A leader hands out each value that it's given. */
const leaderWrites: Obligation = (fact, history) => {
  const won = fact.type === 'call' && fact.label === labels.writes && victoryOf(fact.by, history);
  if (!won || history.since(fact).last('accept', { by: fact.by })) return;
  const sentence = `${fact.by} stopped leading generation ${won.generation} without a reason, and handed out no value.`;
  return [sentence + likelyCauseHint(fact, history)];
};

export const coordinatorGoesOn = [asksEveryReplica, leadsWithMajority, leaderWrites];

/** The generation that a coordinator has won since its last `run`: a majority promised it, and no reject was higher. */
function victoryOf(by: ProcessId, history: GenerationHistory) {
  if (!history.last('call', { by, label: 'runs' })) return; // A stub owes nothing.
  const campaign = thisCampaign(by, history);
  const generation = campaign.last('prepare', { by })?.generation;
  if (!generation || highestReportedIn(campaign.all('got reject', { by })) > generation) return;
  const promises = campaign.all('got promise', { by, generation });
  const voters = [...new Set(promises.map(({ peer }) => peer))];
  return isMajority(voters, history) && { by, generation, voters };
}
