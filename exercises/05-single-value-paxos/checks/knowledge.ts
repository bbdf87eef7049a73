// The invariants for generated tables in which only proposers are judged. They go by what a proposer has heard, so a
// guess counts even where it happens to do no harm. They aren't in the test file, because most of their code allows for
// designs in which a proposer hears more than promises. In a fact, `by` is the process that acts, and `peer` the other end
// of its message. 'accept' is a message that it sent, and 'got promise' one that it received.
import { list } from '#harness';
import type { Proposal } from '../single-value-paxos.ts';
import { request } from './cluster.ts';
import {
  highest,
  isAbove,
  isMajority,
  learnedIn,
  type PaxosRule,
  peersOf,
  reportIn,
  votesKnownTo,
  winning,
} from './state.ts';
import { ballotName, ignoredReport } from './wording.ts';

/** Lets a proposer adopt any value that it has heard of. The test file's `validity` only judges the other values. */
export function unlessReported(validity: PaxosRule): PaxosRule {
  const rule: PaxosRule = (proposal, history, next) => {
    if (proposal.type !== 'accept' || next === history.state) return;
    const isReported = votesKnownTo(proposal.by, history).some(
      ({ value }) => value === proposal.value,
    );
    return isReported ? undefined : validity(proposal, history, next);
  };
  return Object.defineProperty(rule, 'name', { value: validity.name });
}

/**
 * Lets the test file's `p2c` object only to a proposer that has ignored a report. If it breaks in any other way, an
 * acceptor or a count of promises has broken its own invariant first, and that one names the cause.
 */
export function unlessMisled(p2c: PaxosRule): PaxosRule {
  const rule: PaxosRule = (fact, history, next) =>
    ofKnowledge.picksHighestReport(fact, history, next) && p2c(fact, history, next);
  return Object.defineProperty(rule, 'name', { value: p2c.name });
}

export const ofKnowledge = {
  /** A proposer takes the value of the highest report, or of any proposal above that which it has heard of. */
  picksHighestReport(proposal, history, next) {
    if (proposal.type !== 'accept' || next === history.state) return;
    const { by, ballot, value } = proposal;
    const promises = history.all('got promise', { by, ballot });
    const topOf = (some: typeof promises) => highest(some.flatMap((each) => reportIn(each) ?? []));
    const follows = (top: Proposal | undefined) => {
      if (top ? top.value === value : history.last('call', { by, label: request(value).label }))
        return true;
      const known = [...votesKnownTo(by, history), ...history.all('accept', { by })];
      return known.some((each) => each.value === value && !(top && isAbove(top, each)));
    };
    if (follows(topOf(promises))) return;
    // A proposer that leaves its accept to a timer may have picked the value before the last promises arrived.
    const earlier = promises.map((_, count) => promises.slice(0, count));
    if (earlier.some((some) => isMajority(peersOf(some).length, history) && follows(topOf(some))))
      return;
    return ignoredReport(proposal, topOf(promises), history);
  },

  /** A proposer only learns a value if it has heard of a majority of votes in one ballot. */
  learnsFromMajority(note, history) {
    if (note.type !== 'note' || learnedIn(note) === undefined) return;
    const votes = votesKnownTo(note.by, history).filter(({ value }) => value === learnedIn(note));
    if (winning(votes, history).length > 0) return;
    const but = `${note.by} ${note.text}, but`;
    if (votes.length === 0) return [`${but} no acceptor had told it of that value.`];
    const told = list(votes.map(({ by, ballot }) => `${by} in ballot ${ballotName(ballot)}`));
    return [
      `${but} it knew of no majority of the ${history.members.length} acceptors in one ballot. It only knew of votes by ${told}.`,
    ];
  },
} satisfies Record<string, PaxosRule>;

export const { learnsFromMajority, picksHighestReport } = ofKnowledge;
