// Words the failure when a read gets no value in time: whether the leader asked its followers, whether they answered, and
// what got lost. A "question" is a message with which a leader asks a follower whether it still leads. A "kiosk" is a
// client with many open reads.
import { count, declareRules, hangs, list, owes, type ProcessId } from '#harness';
import { type Conditions, hasNoDelays } from './conditions.ts';
import { noted, type ReadRun } from './state.ts';

declareRules({ rules: ['servesReads'] });

type Recording = Pick<ReadRun, 'trace' | 'messages' | 'history'>;

interface Unserved {
  readonly client: ProcessId;
  /** Which read of a kiosk. Other clients have only one. */
  readonly id?: number;
  /** The place in the trace where it began. */
  readonly since: number;
  readonly leader: ProcessId;
  /** Those that the leader can talk to. */
  readonly followers: readonly ProcessId[];
  readonly withinMs: number;
}

/**
 * Fails the test, and appends `more` to its sentence. The diagram marks the read, the leader's first question, and the
 * last answer that it got.
 */
export function failUnservedRead(run: Recording, read: Unserved, more = ''): never {
  const { trace, history } = run;
  const { client: peer, id, leader: by, followers, withinMs } = read;
  const arrivals = history.all('got Read', { by, peer });
  const arrival = arrivals.find((each) => each.cause >= read.since && each.id === (id ?? each.id));
  const since = arrival?.index ?? read.since;
  const { length } = arrival
    ? history.since(arrival).all('Refused', { by, peer, id: arrival.id })
    : [];
  const refused = length === 0 ? '' : `${by} refused it${length === 1 ? '' : ` ${length} times`}. `;
  const notes = history.since(history.state.elections.at(-1)).all('note');
  const why = notes.some((note) => noted(note).commits)
    ? refused + whereItIsStuck(run, { ...read, since })
    : `${by} has committed no entry of its term.`;
  const whose = id === undefined ? `${peer}'s read` : `${peer}'s read ${id}`;
  const majority = `${followers.length + 1} of ${history.members.length} servers can talk`;
  const sentence = `${whose} got no value in ${withinMs} ms, although ${by} leads and ${majority}.`;
  try {
    // `hangs` throws, and adds a hint if a message type looks misspelled. `owes` adds the rule's name and the marks.
    hangs(run, by, `${sentence} ${why} ${more}`.trim());
  } catch (error) {
    const answer = history.state.received.findLast((each) => each.by === by && each.index > since);
    const facts = [{ index: arrival?.cause ?? since }, arrival, sentBy(run, by, since)[0], answer];
    owes(
      'servesReads',
      (error as Error).message,
      trace,
      ...facts.map((fact) => fact && trace.at(fact.index)),
    );
  }
}

/** The messages about reads that a server has sent to others since this place in the trace. */
const sentBy = ({ history }: Recording, id: ProcessId, since: number) =>
  history.state.sent.filter(({ by, peer, index }) => by === id && peer !== id && index > since);

/** The first step of a read that didn't happen. Only questions that were sent after the read arrived count. */
function whereItIsStuck(
  run: Recording,
  { since, client, id: read, leader, followers }: Unserved,
): string {
  const sent = sentBy(run, leader, since);
  if (sent.length === 0) return `${leader} has asked no server since the read arrived.`;
  if (!sent.some(({ peer }) => followers.includes(peer)))
    return `${leader} asked others, but not ${list(followers)}.`;
  const lost = new Set(run.trace.all('lose').map(({ cause }) => cause));
  const questions = sent.filter(({ index }) => !lost.has(index));
  if (questions.length === 0) return `${leader}'s questions got lost, and it hasn't asked again.`;
  const asked = followers.filter((id) => questions.some(({ peer }) => peer === id));
  /** A follower's messages to the leader, except those that answer something sent before the read arrived. */
  const repliesOf = (id: ProcessId) =>
    sentBy(run, id, since).filter((reply) => {
      const { kind, cause = 0 } = run.trace.at(reply.cause);
      return reply.peer === leader && (kind !== 'deliver' || cause > since);
    });
  const silent = asked.filter((id) => repliesOf(id).length === 0);
  if (silent.length > 0) return `${leader} asked, but ${list(silent)} ignored the question.`;
  const unasked = followers.filter((id) => !asked.includes(id));
  if (unasked.length > 0) return `${leader} asked others, but not ${list(unasked)}.`;
  const unheard = asked.filter((id) => repliesOf(id).every(({ index }) => lost.has(index)));
  if (unheard.length > 0)
    return `The answers of ${list(unheard)} got lost, and ${leader} hasn't asked since.`;
  const values = run.history.since({ index: since }).all('Value');
  const ownValue = values.findLast(({ peer, id }) => peer === client && id === read);
  if (ownValue && lost.has(ownValue.index))
    return `Its value got lost, and ${leader} hasn't sent it again.`;
  if (ownValue) return 'Its value came too late.';
  const served = values[0]?.peer;
  if (served === client) return `${leader} answered another read of ${client}, but not this one.`;
  if (served) return `${leader} answered ${served}, but not ${client}.`;
  return `${list(asked)} answered ${leader}, which has applied all that's committed. With ${leader} itself, that's a majority.`;
}

/** `12 reads came at once`. A single read needs no words. */
export function describeLoad(reads: number, gapMs: number, writes: number): string {
  if (writes > 1)
    return `${writes} writes came before each read, so s1 always had entries to apply`;
  const many = reads === 1 ? 'a read came' : `${count(reads)} reads came at once`;
  if (gapMs === 0) return reads === 1 ? '' : many;
  return gapMs < 1 ? 'reads came without a pause' : `${many} every ${gapMs} ms`;
}

/** Sentences about the delays, the load and the fault under which a read failed. */
export function describeConditions(conditions: Conditions): string {
  const { replyMs, applyMs, currentLoad, previousLoad, fault } = conditions;
  const slow = hasNoDelays(conditions)
    ? ''
    : `Replies took ${replyMs} ms, and applying ${applyMs}.`;
  const advice = fault === 'stall' && 'If s1 gives up on a read, it has to refuse it.';
  const past = previousLoad && `Before, ${previousLoad}.`;
  return [slow, currentLoad && `Now, ${currentLoad}.`, advice || past].filter(Boolean).join(' ');
}
