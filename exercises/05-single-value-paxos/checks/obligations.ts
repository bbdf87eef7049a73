// Progress: what a process owes. And the rules of the lesson that don't make code unsafe by themselves.
// In a fact, `by` is the process that acts, and `peer` the other end of its message. 'prepare' is a message that it sent,
// and 'got prepare' one that it received. 'other' is a type that the lesson doesn't declare, such as a rejection. A rule
// objects by returning a sentence, and the earlier facts that show it.
import { type Fact, list, type Rule, same, show, unexpected } from '#harness';
import { compare, lowest, type Message, nextBallot } from '../single-value-paxos.ts';
import { proposers, RIVAL } from './cluster.ts';
import {
  highest,
  isAbove,
  isMajority,
  learnedNoteOf,
  type PaxosHistory,
  peersOf,
  type State,
  winning,
} from './state.ts';
import { askedTo, ballotName } from './wording.ts';

type Request = Fact<Message, 'got prepare' | 'got accept'>;

/** Whether a request is ahead of all others that its acceptor has got, and still has no yes. */
function isOwed(request: Request, history: PaxosHistory): boolean {
  const { type, by, peer, ballot } = request;
  // What it has accepted is news for any process. A promise is only for the proposer that asked.
  if (type === 'got prepare' && history.last('promise', { by, peer, ballot })) return false;
  if (type === 'got accept' && history.last('accepted', { by, ballot })) return false;
  // Acceptors that count votes among themselves may answer with the result.
  if (history.last('got accepted', { by }) && winning(history.state.votes, history).length > 0)
    return false;
  return (
    highest([...history.all('got accept', { by }), ...history.all('got prepare', { by })]) ===
    request
  );
}

/** Whether a request is an accept, and its acceptor hasn't promised that ballot. */
export const isUnprepared = ({ type, by, ballot }: Request, history: PaxosHistory) =>
  type === 'got accept' && !history.last('promise', { by, ballot });

/** An acceptor says yes to a request unless it has got a higher one. */
export const acceptorAnswers: Rule<Message, State> = (request, history) => {
  if (request.type !== 'got prepare' && request.type !== 'got accept') return;
  return isUnprepared(request, history) ? undefined : unanswered(request, history);
};

/** It also says yes to an accept whose prepare it has missed. Otherwise each lost prepare would cost a vote. */
export const acceptsWithoutPromise: Rule<Message, State> = (request, history) => {
  if (request.type !== 'got accept') return;
  return isUnprepared(request, history) ? unanswered(request, history) : undefined;
};

function unanswered(request: Request, history: PaxosHistory): ReturnType<Rule<Message>> {
  if (!isOwed(request, history)) return;
  const astray = misdirected(request, history);
  if (astray) return [astray];
  const { type, by, peer } = request;
  const yes = type === 'got prepare' ? "'promise', ballot, accepted" : "'accepted', ballot, value";
  const other = history.since(request).last('other', { by });
  const instead = other ? ` ${by} sent '${other.ownType}', a type that the tests don't know.` : '';
  return [
    `${by} didn't answer when ${peer} asked it to ${askedTo(request)}. It hadn't promised a higher ballot, so it should have sent ${peer} { type: ${yes} }.${instead}`,
  ];
}

/** The sentence for an acceptor that has sent its yes elsewhere, or for another ballot. */
function misdirected(request: Request, history: PaxosHistory): string | undefined {
  const { type, by, peer, ballot } = request;
  const [answer] = history
    .since(request)
    .all(type === 'got prepare' ? 'promise' : 'accepted', { by });
  if (!answer) return undefined;
  if (!same(answer.ballot, ballot))
    return `${by} answered for ballot ${show(answer.ballot)} when ${peer} asked it to ${askedTo(request)}.`;
  const isBroadcast = history.last('promise', { by, ballot, peer: by });
  const where = isBroadcast ? `${by} itself, and broadcast only reaches acceptors` : answer.peer;
  return `${by}'s answer never reached ${peer}, which had asked it to ${askedTo(request)}. It went to ${where}. Use this.send(from, …).`;
}

/**
 * The majority that has answered a proposer's current ballot. Undefined if there is none, or if the proposer needn't go
 * on: it has learned a value, or may give the ballot up after a rejection or a timeout.
 */
function majorityAwaiting(
  { type, by, ballot }: Fact<Message, 'got promise' | 'got accepted'>,
  history: PaxosHistory,
) {
  const ids = peersOf(history.all(type, { by, ballot }));
  if (by === RIVAL || !isMajority(ids.length, history)) return undefined;
  const sinceCrash = history.sinceCrashOf(by);
  if (learnedNoteOf(by, history) || !same(sinceCrash.last('prepare', { by })?.ballot, ballot))
    return undefined;
  const meanwhile = sinceCrash.since(sinceCrash.all('prepare', { by, ballot })[0]);
  return (meanwhile.last('got other', { by }) ?? meanwhile.last('timeout', { by }))
    ? undefined
    : ids;
}

/** A proposer learns the value once a majority has accepted its ballot. */
export const proposerLearns: Rule<Message, State> = (vote, history) => {
  if (vote.type !== 'got accepted') return;
  const ids = majorityAwaiting(vote, history);
  if (!ids) return;
  return [
    `${vote.by} learned nothing, although ${list(ids)} told it that they accepted ballot ${ballotName(vote.ballot)}. That's a majority.`,
  ];
};

/** A proposer sends its accept once a majority has promised its ballot. */
export const proposerProposes: Rule<Message, State> = (promise, history) => {
  if (promise.type !== 'got promise') return;
  const { by, ballot } = promise;
  // As in the paper, the value may go only to those that promised.
  const asked = peersOf(history.all('accept', { by, ballot }));
  const ids = !isMajority(asked.length, history) && majorityAwaiting(promise, history);
  if (!ids) return;
  if (asked.length > 0)
    return [
      `${by} sent its accept for ballot ${ballotName(ballot)} only to ${list(asked)}. Ask all acceptors, because any of them may be down.`,
    ];
  return [
    `${by} didn't propose a value in ballot ${ballotName(ballot)}, although ${list(ids)} had promised it. That's a majority.`,
  ];
};

/** A proposer that has learned a value starts no more ballots for that client. */
export const stopsWhenDone: Rule<Message, State> = (prepare, history) => {
  if (prepare.type !== 'prepare' || !history.last('note')) return;
  const { by, ballot } = prepare;
  const note = learnedNoteOf(by, history.since(history.last('call', { by })));
  if (!note) return;
  const sentence = `${by} started ballot ${ballotName(ballot)}, although it had already ${note.text}.`;
  return [`${sentence} There's nothing left to do, so it should have stopped.`, note];
};

/** Each new ballot of a proposer is higher than its last. It may repeat a prepare, but not after a restart. */
export const ballotsRise: Rule<Message, State> = (prepare, history) => {
  if (prepare.type !== 'prepare' || prepare.by === RIVAL) return;
  const { by, ballot } = prepare;
  const last = history.last('prepare', { by });
  if (!last || isAbove(prepare, last) || history.sinceCrashOf(by).last('prepare', { by, ballot }))
    return;
  const sentence = `${by} started ballot ${ballotName(ballot)}, although it had already used ballot ${ballotName(last.ballot)}.`;
  return [sentence, last];
};

/** No two proposers share a ballot. A table relies on that even where neither gets as far as a proposal. */
export const ballotsDiffer: Rule<Message, State> = (prepare, history) => {
  if (prepare.type !== 'prepare' || prepare.by === RIVAL) return;
  const { by, ballot } = prepare;
  const [first] = history.all('prepare', { ballot });
  if (!first || first.by === by) return;
  const sentence = `${first.by} and ${by} both started ballot ${ballotName(ballot)}.`;
  return [`${sentence} Every ballot belongs to only one proposer.`, first];
};

/** Each of 200 ballots is above all that came before it, whichever way round they are compared. */
export function ballotsAreOrdered(): void {
  const ballots = [lowest];
  for (let i = 0; i < 200; i++) {
    const ballot = nextBallot(ballots[i]!, proposers[i % 3]!);
    for (const before of ballots) {
      const [up, down] = [compare(ballot, before), compare(before, ballot)];
      if (up > 0 && down < 0) continue;
      const [one, other] = [ballotName(ballot), ballotName(before)];
      unexpected(
        `Ballot ${one} came after ${other}, so it has to be higher. But compare(${one}, ${other}) is ${up}, and compare(${other}, ${one}) is ${down}.`,
      );
    }
    ballots.push(ballot);
  }
}
