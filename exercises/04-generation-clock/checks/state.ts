// The protocol's variables, which are all that the model checker remembers, and functions that search a history. A
// campaign is one try of a coordinator to become leader. In a fact, `by` is the process that acts, and `peer` the other
// end of its message. 'prepare' is a message that it sent, and 'got prepare' one that it received.
import { type Fact, GRACE_MS, type History, type ProcessId } from '#harness';
import type { Message } from '../generation-clock.ts';

export type GenerationHistory = History<Message, State>;
/** A replica's promise, or its word that it has accepted a value. */
export type Yes = Fact<Message, 'promise' | 'accepted'>;

/** A coordinator asked for a generation, or began to lead it. */
export interface Claim extends Pick<Yes, 'by' | 'generation' | 'at' | 'index'> {
  readonly isOver: boolean;
}

export type Request = Fact<Message, 'got prepare' | 'got accept'>;

interface OpenRequest extends Pick<Request, 'type' | 'by' | 'peer' | 'generation'> {
  /** When it arrived, its replica had sent no yes that forbids another one to this request. */
  readonly wasInTime: boolean;
}

export interface State {
  readonly yeses: readonly Yes[];
  readonly unanswered: readonly OpenRequest[];
  /** A campaign is over when its coordinator crashes. */
  readonly campaigns: readonly Claim[];
  /** A leadership is over when its coordinator crashes, or runs again. */
  readonly leaders: readonly Claim[];
}

export const initial = (): State => ({ yeses: [], unanswered: [], campaigns: [], leaders: [] });

/** The state after a fact. A repeated message or note changes nothing. */
export function next(state: State, fact: Fact<Message>): State {
  const { yeses, campaigns, leaders } = state;
  const { type, by, peer } = fact;
  if (type === 'crash') {
    const unanswered = state.unanswered.filter((each) => each.by !== by);
    return {
      yeses,
      unanswered,
      campaigns: withEnded(campaigns, by),
      leaders: withEnded(leaders, by),
    };
  }
  if (type === 'got prepare' || type === 'got accept') return withRequest(state, fact);
  if (type === 'call' && fact.label === 'runs')
    return { ...state, leaders: withEnded(leaders, by) };
  if (type === 'prepare') return withClaim(state, 'campaigns', fact, fact.generation);
  if (type === 'note') {
    const { leads } = (fact.about ?? {}) as { readonly leads?: unknown };
    return typeof leads === 'number' ? withClaim(state, 'leaders', fact, leads) : state;
  }
  if (type !== 'promise' && type !== 'accepted' && type !== 'reject') return state;
  const answered = findOpenRequest(fact, state);
  const unanswered = answered
    ? state.unanswered.filter((each) => each !== answered)
    : state.unanswered;
  const isNew =
    type !== 'reject' &&
    !ofOwner(yeses, fact).some((each) => each.type === type && each.peer === peer);
  return isNew || answered
    ? { ...state, unanswered, yeses: isNew ? insert(yeses, fact) : yeses }
    : state;
}

function withRequest(state: State, request: Request): State {
  const { type, by, peer, generation } = request;
  const isInTime = state.yeses.every((yes) => yes.by !== by || isNewest(request, yes.generation));
  return {
    ...state,
    unanswered: insert(state.unanswered, { type, by, peer, generation, wasInTime: isInTime }),
  };
}

/** Whether a replica has to say yes to a request, if `top` is the highest generation that it got before. */
export const isNewest = ({ type, generation }: Request, top: number) =>
  type === 'got accept' ? generation >= top : generation > top;

/** The request that an answer is for. Of several copies, a yes is for the first, and a reject for the last. */
function findOpenRequest(answer: Fact<Message, 'promise' | 'accepted' | 'reject'>, state: State) {
  const copies = ofOwner(state.unanswered, answer).filter(({ peer }) => peer === answer.peer);
  if (answer.type === 'reject') return copies.at(-1);
  return copies.find(
    ({ type }) => type === (answer.type === 'promise' ? 'got prepare' : 'got accept'),
  );
}

/** Whether a replica may have decided on this yes before the higher ones that it has sent, and then held it back. */
export const wasInTime = (yes: Yes, state: State) =>
  findOpenRequest(yes, state)?.wasInTime === true;

/** Adds a campaign or a leadership, unless it's going on already. */
function withClaim(
  state: State,
  key: 'campaigns' | 'leaders',
  fact: Fact<Message>,
  generation: number,
) {
  const added = { by: fact.by, generation, at: fact.at, index: fact.index, isOver: false };
  return ongoing(state[key], added) ? state : { ...state, [key]: insert(state[key], added) };
}

/** The claims, with all those of one process marked as over. */
const withEnded = (claims: readonly Claim[], by: ProcessId) =>
  claims.map((each) => (each.by === by && !each.isOver ? { ...each, isOver: true } : each));

type Owner = Pick<Claim, 'by' | 'generation'>;

/** A copy with one more item. It's sorted by process, so that the model checker's states don't tell which came first. */
const insert = <T extends Owner>(all: readonly T[], added: T) =>
  all.toSpliced(all.findLastIndex(({ by }) => by <= added.by) + 1, 0, added);

/** The claims or yeses of one process in one generation. */
export const ofOwner = <T extends Owner>(all: readonly T[], { by, generation }: Owner) =>
  all.filter((each) => each.generation === generation && each.by === by);

/** A process's claim on a generation, unless that's over. */
export const ongoing = (claims: readonly Claim[], { by, generation }: Owner) =>
  claims.findLast((each) => each.generation === generation && each.by === by && !each.isOver);

/** The promises that replicas have sent to a coordinator for a generation. */
export const promisesFor = ({ by, generation }: Owner, { state }: GenerationHistory) =>
  state.yeses.filter(
    (yes) => yes.generation === generation && yes.type === 'promise' && yes.peer === by,
  );

export const isMajority = (voters: readonly unknown[], { members }: GenerationHistory) =>
  voters.length > members.length / 2;

/** What happened since a coordinator's last call of `run`, or its crash. */
export const thisCampaign = (by: ProcessId, history: GenerationHistory) =>
  history.sinceCrashOf(by).since(history.last('call', { by, label: 'runs' }));

/** The rejects that a coordinator has got since its last crash. */
export const rejectsHeardBy = (by: ProcessId, history: GenerationHistory) =>
  history.sinceCrashOf(by).all('got reject', { by });

export const highestReportedIn = (rejects: readonly { readonly promised: number }[]) =>
  Math.max(0, ...rejects.map(({ promised }) => promised));

/** What a replica sent back after a request, and before its next request or crash. */
export function answersTo(request: Fact<Message>, history: GenerationHistory) {
  const { by, peer } = request;
  const later = history.since(request);
  const end = Math.min(
    later.all('got prepare', { by })[0]?.index ?? Infinity,
    later.all('got accept', { by })[0]?.index ?? Infinity,
    later.all('crash', { by })[0]?.index ?? Infinity,
  );
  return [
    ...later.all('promise', { by, peer }),
    ...later.all('accepted', { by, peer }),
    ...later.all('reject', { by, peer }),
  ].filter(({ index }) => index < end);
}

/** If a process has left a message to short timers: the fact that it set the first of them. */
export function findDeferral(
  fact: Fact<Message>,
  history: GenerationHistory,
  withinMs = GRACE_MS,
): Fact<Message> | undefined {
  const timeout = history.causeOf(fact, 'timeout');
  const set = timeout && history.causeOf(timeout, 'timer-set');
  if (!set || set.ms > withinMs) return undefined;
  return findDeferral(set, history, withinMs - set.ms) ?? set;
}

/** The calls of `run` that came while a message waited for a short timer, so that it may be from an earlier campaign. */
export function runsWhileHeld(message: Fact<Message>, history: GenerationHistory) {
  const deferral = findDeferral(message, history);
  return deferral ? history.since(deferral).all('call', { by: message.by, label: 'runs' }) : [];
}
