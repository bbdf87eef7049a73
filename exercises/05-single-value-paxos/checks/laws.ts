import {
  type Breach,
  type Deed as AnyDeed,
  type Happened,
  type Law,
  Laws,
  list,
  type ProcessId,
  same,
  show,
  type Trace,
  type TraceEvent,
  violated,
  when,
} from '#harness';
import {
  type Ballot,
  compare,
  lowest,
  type Message,
  type Proposal,
  type Value,
} from '../single-value-paxos.ts';

/** An action that concerns a proposal. */
export interface Deed extends AnyDeed, Proposal {
  readonly does: 'wants' | 'promises' | 'hears' | 'proposes' | 'accepts' | 'learns';
  /** The proposal that a promise reports. An acceptance has it if only a promise shows it. */
  readonly reported?: Proposal | undefined;
  /** The same deed without that, which is all that the past keeps. */
  readonly plain?: Deed;
}

/** The deeds that still matter, in an order that doesn't depend on time. */
export type Past = readonly Deed[];
export type Name = 'ballots' | 'promises' | 'majority' | 'p2c' | 'agreement' | 'learned';

/** Judges a run by some of the laws, or by all. Returns what happened in it. */
export function check(trace: Trace, ...names: readonly Name[]): Past {
  return lawsFor(trace.processes.filter(isAcceptor).length).check(trace, ...names);
}

/** The test file states the central invariant, for a cluster with so many acceptors. */
export function judgeAgreementBy(invariant: typeof agreement): void {
  agreement = invariant;
}

let agreement: (past: Past, size: number) => Breach<Deed>;

/** The laws of a cluster with so many acceptors. */
export const lawsFor = (n: number) =>
  new Laws<Deed, Past, Name>({
    nothing: [],
    deedsIn,
    isRepeat: (deed, past) => past.some((each) => isRepeat(deed, each)),
    remember,
    showDisk: show,
    laws: lawsOf(n),
  });

const lawsOf = (n: number): Readonly<Record<Name, Law<Deed, Past>>> => ({
  /** A ballot carries one value, and belongs to one proposer. */
  ballots: (deed, past) => {
    if (deed.does !== 'proposes') return undefined;
    const other = only(past, 'proposes').find(({ ballot }) => same(ballot, deed.ballot));
    if (other === undefined) return undefined;
    const ballot = `ballot ${name(deed.ballot)}`;
    const sentence =
      other.by === deed.by
        ? `${deed.by} proposed two values in ${ballot}: ${show(other.value)}${when(other)} and ${show(deed.value)}${when(deed)}. A ballot carries only one value.`
        : `${other.by} and ${deed.by} both proposed a value in ${ballot}. Every ballot belongs to only one proposer.`;
    return [sentence, other];
  },

  /** An acceptor ignores everything below its promise, and a promise reports what it accepted last. */
  promises: (deed, past, _, trace) => {
    const { does, by, ballot, reported } = deed;
    if (does !== 'promises' && (does !== 'accepts' || reported)) return undefined;
    const own = past.filter((each) => each.by === by);
    const higher = only(own, 'promises').find((each) => isAbove(each, deed));
    if (higher !== undefined) {
      const did =
        does === 'promises' ? `promised ballot ${name(ballot)}` : `accepted ${title(deed)}`;
      return [
        `${by} ${did}${when(deed)}, although it had promised the higher ballot ${name(higher.ballot)}${when(higher)}. It must ignore everything below its promise.`,
        higher,
      ];
    }
    if (does === 'accepts') return undefined;
    const last = highest(only(own, 'accepts').filter((each) => isAbove(deed, each)));
    const promise = `Its promise of ballot ${name(ballot)}${when(deed)}`;
    if (last !== undefined && (reported === undefined || isAbove(last, reported))) {
      const later = reported && only(own, 'accepts').find((each) => isSame(each, reported));
      if (later?.index !== undefined && later.index > (last.index ?? 0)) {
        return [
          `${by} let ${show(later.value)} from ballot ${name(later.ballot)} replace ${show(last.value)} from the higher ballot ${name(last.ballot)}. ${promise} reported only the lower one.`,
          last,
          later,
        ];
      }
      const hid = `${by} hid what it had accepted. ${promise} reported ${reported ? title(reported) : 'nothing'} instead of ${title(last)}.`;
      const again = trace?.all('deliver').findLast(({ process, index, message }) => {
        const isBetween = index > (last.index ?? 0) && index < (deed.index ?? 0);
        const its = message as Message;
        return process === by && isBetween && its.type === 'accept' && later && isSame(its, later);
      });
      if (again === undefined) return [hid, last];
      return [
        `${hid} In between, the older accept had arrived again${when(again)}.`,
        last,
        { by, index: again.index },
      ];
    }
    if (!reported || only(past, 'proposes').some((each) => isSame(each, reported)))
      return undefined;
    const sentence = `${by} reported ${title(reported)}, but nobody proposed that.`;
    return last ? [`${sentence} It had accepted ${title(last)}.`, last] : [sentence];
  },

  /** A proposer has heard the promises of a majority before it proposes anything. */
  majority: (deed, past, _, trace) => {
    if (deed.does !== 'proposes') return undefined;
    const heard = promisesFor(past, deed);
    if (2 * heard.length > n) return undefined;
    if (heard.length === 0) {
      return [`${deed.by} proposed ${title(deed)}${when(deed)} without a single promise.`];
    }
    const voters = heard.map(({ value }) => String(value));
    const others = trace ? uncounted(trace, deed, voters) : [];
    const also =
      others.length === 0 ? '' : ` It can't count ${list(others.map(({ what }) => what))}.`;
    return [
      `${deed.by} proposed ${show(deed.value)}${when(deed)}, although only ${list(voters)} had promised it ballot ${name(deed.ballot)}. It needs ${Math.floor(n / 2) + 1} of ${n} acceptors.${also}`,
      ...(others.length === 0 ? heard : others),
    ];
  },

  /** Lamport's P2c, for a new proposal, and for older ones when something below them is accepted. */
  p2c: (deed, _, now) => {
    if (deed.does === 'proposes') return judgeP2c(deed, deed, now, n);
    if (deed.does !== 'accepts') return undefined;
    const above = only(now, 'proposes').filter((each) => isAbove(each, deed));
    return above.map((each) => judgeP2c(each, deed, now, n)).find((breach) => breach !== undefined);
  },

  agreement: ({ does }, _, now) =>
    does === 'proposes' || does === 'accepts' ? agreement(now, n) : undefined,

  /** Only a chosen value can be learned. */
  learned: (deed, past) => {
    if (deed.does !== 'learns') return undefined;
    if (chosen(past, n).some(({ value }) => same(value, deed.value))) return undefined;
    const votes = only(past, 'accepts').filter(({ value }) => same(value, deed.value));
    const learned = `${deed.by} learned ${show(deed.value)}${when(deed)}`;
    if (votes.length === 0) {
      const others = only(past, 'accepts');
      return [
        `${learned}, but nobody had accepted that. ${others.length === 0 ? '' : `By then, ${inWords(others, 'had accepted')}.`}`.trim(),
        ...others,
      ];
    }
    const isOne = votes.every((vote) => isSame(vote, votes[0] as Deed));
    return [
      isOne
        ? `${learned}, but only ${votes.length} of ${n} acceptors had accepted it: ${list(votes.map(({ by }) => by).toSorted())}.`
        : `${learned}, but no majority of the ${n} acceptors had accepted it in the same ballot. By then, ${inWords(votes, 'had accepted')}.`,
      ...votes,
    ];
  },
});

export function isWanted(past: Past, value: Value): boolean {
  return only(past, 'wants').some((each) => each.value === wish(value));
}

/** The violation if a proposal has no client's value. */
export function nobodyAsked(deed: Deed): Breach<Deed> {
  const { by, value } = deed;
  return [`${by} proposed ${title(deed)}${when(deed)}, but no client asked for ${show(value)}.`];
}

/** The violation if both proposals are chosen. */
export function twoValues(first: Deed, other: Deed, past: Past, n: number): Breach<Deed> {
  const votes = [first, other].flatMap((each) => votesFor(past, each));
  const sentence = `Two values were chosen: ${inWords(votes)}.`;
  // The model checker doesn't watch which promises arrive.
  const isWatched = only(past, 'hears').length > 0;
  const hasty = [other, first].find((each) => 2 * promisesFor(past, each).length <= n);
  if (!isWatched || hasty === undefined) return [sentence, ...votes];
  const count = `${promisesFor(past, hasty).length} of ${n} acceptors`;
  return [
    `${sentence} ${hasty.by} had proposed ${show(hasty.value)}${when(hasty)} with promises from only ${count}. It needs ${Math.floor(n / 2) + 1}.`,
    hasty,
    ...votes,
  ];
}

/** The promises that a proposer had heard for its ballot when it sent a proposal. */
function promisesFor(past: Past, proposal: Deed): Past {
  return only(past, 'hears').filter(
    ({ by, ballot, index = 0 }) =>
      by === proposal.by && same(ballot, proposal.ballot) && index <= (proposal.index ?? Infinity),
  );
}

/** What else a proposer has heard since its restart, and may have taken for a promise. One for each acceptor. */
function uncounted(trace: Trace, { by, ballot, index = 0 }: Deed, voters: readonly ProcessId[]) {
  const isBefore = (event: TraceEvent) => event.process === by && event.index < index;
  const restart = trace.all('restart').findLast(isBefore)?.index ?? -1;
  const got = trace.all('deliver').filter((event) => isBefore(event) && event.index > restart);
  return trace.processes.filter(isAcceptor).flatMap((id) => {
    const answers = got
      .filter(({ from }) => from === id)
      .map(({ message, index }) => ({ ...(message as Message), index }))
      .filter(({ type }) => type !== 'accepted');
    const copies = answers.filter((each) => each.type === 'promise' && same(each.ballot, ballot));
    const last = voters.includes(id) ? copies[1] : answers.at(-1);
    if (last === undefined) return [];
    const what = voters.includes(id)
      ? 'promise twice'
      : last.type === 'promise'
        ? `promise of ballot ${name(last.ballot)}`
        : last.type;
    return [{ by, index: last.index, what: `${id}'s ${what}` }];
  });
}

/**
 * P2c of a proposal (n, v): there is a majority S of acceptors such that either nobody in S has accepted
 * anything below n, or v is the value of the highest proposal below n that S has accepted.
 */
function judgeP2c(proposal: Deed, now: Deed, past: Past, n: number): Breach<Deed> {
  const accepted = only(past, 'accepts');
  const below = accepted.filter((each) => isAbove(proposal, each));
  const voters = [...new Set(below.map(({ by }) => by))];
  const last = voters.flatMap((id) => highest(below.filter(({ by }) => by === id)) ?? []);
  const free = n - last.length;
  if (2 * free > n) return undefined;
  const safe = last.filter(
    (top) => 2 * (free + last.filter((each) => !isAbove(each, top)).length) > n,
  );
  // The paper lets an acceptor accept what it hasn't promised, and then promise something lower. That
  // promise reports a proposal from above, whose value is as safe as one from below.
  const above = only(past, 'proposes').filter((each) => isAbove(each, proposal));
  if ([...safe, ...above].some(({ value }) => same(value, proposal.value))) return undefined;
  const values = [...new Set(safe.map(({ value }) => show(value)))].join(' or ');
  const sentence =
    proposal === now
      ? `${proposal.by} proposed ${title(proposal)}${when(proposal)}, but only ${values} was safe. By then, ${inWords(last, 'had accepted')}.`
      : `${now.by} accepted ${title(now)}${when(now)}, although ${proposal.by} had already proposed ${title(proposal)}. Now only ${values} is safe: ${inWords(last)}.`;
  return [sentence, ...last, proposal];
}

function deedsIn(event: Happened): Past {
  const { kind } = event;
  if (kind !== 'send' && kind !== 'deliver' && kind !== 'step' && kind !== 'note') return [];
  const { process: by, label, from, message, at, index } = event;
  const deed = (does: Deed['does'], ballot: Ballot, value: unknown): Deed => {
    return { does, by, ballot, value: value as Value, at, index };
  };
  if (kind === 'step') return [deed('wants', lowest, label)];
  if (kind === 'note') return learnedIn(event).map((value) => deed('learns', lowest, value));
  const { type, ballot, value, accepted } = (message ?? {}) as Message & Proposal & Told;
  if (kind === 'deliver') return type === 'promise' ? [deed('hears', ballot, from)] : [];
  const does = kind === 'send' ? DEEDS[type] : undefined;
  if (does === undefined) return [];
  if (ballot === undefined) violated(`${by} sent ${show(message)} without a ballot.`);
  if (does !== 'promises') return [deed(does, ballot, value)];
  const reported = reportedIn({ accepted });
  const reporting = (does: Deed['does'], ballot: Ballot, value: Value): Deed => {
    return { does, by, ballot, value, at, index, reported, plain: deed(does, ballot, value) };
  };
  const promise = reporting(does, ballot, null);
  // A report from above its own ballot is no vote: no majority can make one, so no proposer can count it.
  if (reported === undefined || isAbove(reported, promise)) return [promise];
  // A crash may have kept it from saying earlier that it accepted this.
  return [promise, reporting('accepts', reported.ballot, reported.value)];
}

const DEEDS: Readonly<Record<string, Deed['does']>> = {
  promise: 'promises',
  accept: 'proposes',
  accepted: 'accepts',
};

interface Told {
  readonly accepted?: Proposal | null | undefined;
}

/** The proposal that a promise reports. Before there is one, it may name a ballot that is none. */
export function reportedIn({ accepted }: Told): Proposal | undefined {
  return accepted && compare(accepted.ballot, lowest) > 0 ? accepted : undefined;
}

/** Adds a deed. Only the highest promise of an acceptor matters, and what was learned doesn't. */
function remember(past: Past, told: Deed): Past {
  const deed = told.plain ?? told;
  if (deed.does === 'learns') return past;
  const old = past.find(
    ({ does, by }) => does === 'promises' && deed.does === does && by === deed.by,
  );
  if (old !== undefined && !isAbove(deed, old)) return past;
  const others = old === undefined ? past : past.toSpliced(past.indexOf(old), 1);
  // While every order is explored, deeds have no time, and their order must not tell it either.
  let place = others.length;
  if (deed.at === undefined)
    while (place > 0 && inOrder(others[place - 1] as Deed, deed) > 0) place--;
  return others.toSpliced(place, 0, deed);
}

function inOrder(a: Deed, b: Deed): number {
  if (a.does !== b.does) return a.does < b.does ? -1 : 1;
  if (a.by !== b.by) return a.by < b.by ? -1 : 1;
  return compare(a.ballot, b.ballot);
}

function isRepeat(deed: Deed, old: Deed): boolean {
  return (
    deed.does !== 'promises' && deed.does === old.does && deed.by === old.by && isSame(deed, old)
  );
}

/** The deeds of one kind. */
export function only(past: Past, does: Deed['does']): Past {
  return past.filter((each) => each.does === does);
}

/** The proposals that a majority has accepted. */
export function chosen(past: Past, n: number): Past {
  return only(past, 'proposes').filter((each) => 2 * votesFor(past, each).length > n);
}

/** The acceptors' votes for a proposal, in its own ballot. */
export function votesFor(past: Past, proposal: Proposal): Past {
  return only(past, 'accepts').filter((each) => isSame(each, proposal));
}

export function highest<P extends Proposal>(proposals: readonly P[]): P | undefined {
  return proposals.toSorted((a, b) => compare(b.ballot, a.ballot))[0];
}

export function isAbove(a: Pick<Proposal, 'ballot'>, b: Pick<Proposal, 'ballot'>): boolean {
  return compare(a.ballot, b.ballot) > 0;
}

function isSame(a: Proposal, b: Proposal): boolean {
  return same(a.ballot, b.ballot) && same(a.value, b.value);
}

export function isAcceptor(id: ProcessId): boolean {
  return id.startsWith('a');
}

/** The value that a note says is learned. A note may also say anything else. */
export function learnedIn({ text, about }: Pick<Happened, 'text' | 'about'>): readonly Value[] {
  const { learned } = (about ?? {}) as { readonly learned?: Value };
  return learned !== undefined && text === `learned ${show(learned)}` ? [learned] : [];
}

/** How a client's request stands in the trace. */
export function wish(value: Value): string {
  return `wants ${show(value)}`;
}

/** `1.p2`, or the number if ballots are numbers. */
export function name(ballot: Ballot): string {
  return typeof ballot === 'object' ? Object.values(ballot).join('.') : String(ballot);
}

export function title({ value, ballot }: Proposal): string {
  return `${show(value)} in ballot ${name(ballot)}`;
}

/** `a1 and a2 accepted 'x' in ballot 1.p1, and a3 accepted 'y' in ballot 1.p2`. */
function inWords(votes: Past, verb = 'accepted'): string {
  const proposals = votes.filter((each, i) => votes.findIndex((one) => isSame(one, each)) === i);
  const told = proposals.map((proposal) => {
    const voters = votesFor(votes, proposal).map(({ by }) => by);
    return `${list(voters.toSorted())} ${verb} ${title(proposal)}`;
  });
  return told.join(', and ');
}
