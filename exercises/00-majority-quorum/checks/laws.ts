import { list, type ProcessId, same, type Trace, type TraceEvent, violated, when } from '#harness';
import { type Answer, majority, type Outcome, QuorumCollector } from '../majority-quorum.ts';

/** A coordinator notes the right outcome as soon as it's true, and nothing before that. */
export function check(trace: Trace, id: ProcessId): void {
  const outcomes = outcomesOf(trace, id);
  for (const event of trace.events.filter(({ process }) => process === id)) {
    if (!['step', 'deliver', 'timeout'].includes(event.kind)) continue;
    const votes = votesAt(trace, event);
    const noted = outcomes.find(({ cause }) => cause === event.index);
    if (noted?.text !== votes.outcome) {
      violated(`${id} ${mistakeIn(noted?.text, votes, when(event))}`, trace, noted ?? event);
    }
    if (votes.outcome !== undefined) return;
  }
}

/** anna's collector leaves the list alone that it was lent. */
export function checkLent(lent: readonly ProcessId[], asked: readonly ProcessId[]): void {
  if (same(lent.toSorted(), asked.toSorted())) return;
  violated(
    `anna's collector changed the list of replicas that it was given, and left ${lent.length === 0 ? 'it empty' : list(lent)}. That list belongs to the caller. Change a copy: [...replicas].`,
  );
}

/** What a coordinator did wrong when it noted this, or nothing. */
function mistakeIn(noted: string | undefined, votes: Votes, at: string): string {
  const { n, yes, no, outcome, uncounted } = votes;
  // The last one is nearest to the wrong outcome. At a timeout, no answer tipped it.
  const extra = outcome === 'timed out' ? undefined : uncounted.at(-1);
  if (noted !== undefined && !OUTCOMES.has(noted)) {
    return `noted “${noted}”${at}, which isn't an outcome. Return 'reached', 'failed', 'timed out' or undefined.`;
  }
  const soFar = `${yes} of ${n} replicas had said yes${no > 0 ? `, and ${no} had said no` : ''}`;
  if (noted === undefined) {
    if (outcome === 'timed out') return `didn't note an outcome when the time was up${at}.`;
    const end =
      outcome === 'reached' ? 'already had a majority' : "couldn't get a majority anymore";
    return `kept waiting${at}, but ${end}: ${soFar}.${whatNamesChange(votes)}`;
  }
  if (extra !== undefined) {
    const why = extra.isRepeated
      ? `counted a second answer from ${extra.from}`
      : `counted the vote of ${extra.from}, but hadn't asked it`;
    return `${why}. So “${noted}”${at} was wrong: ${soFar}.`;
  }
  if (noted === 'reached')
    return `counted ${yes} of ${n} votes as a majority${at}.${whatMajoritySays(n)}`;
  if (noted === 'failed') {
    return `noted “failed”${at}, but a majority was still possible: ${soFar}.`;
  }
  return `noted “${noted}”${at}, but the time wasn't up yet.`;
}

/** One more sentence, if the collector gets these answers right when the list is sorted, or has plain names. */
function whatNamesChange({ asked, answers, outcome, uncounted }: Votes): string {
  if (uncounted.length > 0) return '';
  const isRightWith = (replicas: readonly ProcessId[], nameOf = (id: ProcessId) => id): boolean => {
    try {
      const collector = new QuorumCollector(replicas.map(nameOf));
      return (
        [...answers].map(([id, answer]) => collector.onReply(nameOf(id), answer)).at(-1) === outcome
      );
    } catch {
      return false; // The run's own failure is the one to tell.
    }
  };
  if (isRightWith(asked)) return '';
  const same = ` The same answers give “${outcome}” if`;
  if (isRightWith(asked.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })))) {
    return `${same} the list of replicas is sorted, but it was ${asked.join(', ')}. It can be in any order.`;
  }
  const plain = (id: ProcessId) => `r${asked.indexOf(id) + 1}`;
  if (!isRightWith(asked, plain)) return '';
  const unused = ['r1', 'r2', 'r3', 'r4', 'r5'].filter((id) => !asked.includes(id));
  const suspects = asked.filter((suspect) =>
    unused.some((name) => isRightWith(asked, (id) => (id === suspect ? name : id))),
  );
  return suspects.length === 2
    ? `${same} ${suspects.join(' or ')} gets a different name. So the collector seems to mix up these two.`
    : `${same} the replicas are called ${list(asked.map(plain))}. So the collector mixes up or skips some of these names: ${asked.join(', ')}.`;
}

/** One more sentence for a coordinator that won with too few votes, although `majority` is right. */
export function whatMajoritySays(n: number): string {
  try {
    const size = majority(n);
    return 2 * size > n
      ? ` majority(${n}) is ${size}, so check what onReply compares the votes with.`
      : '';
  } catch {
    return ''; // Step 1 isn't written yet.
  }
}

const OUTCOMES: ReadonlySet<string> = new Set<Outcome>(['reached', 'failed', 'timed out']);

type Votes = ReturnType<typeof votesAt>;

/** The votes that a coordinator had by an event, and the outcome that follows from them. */
export function votesAt(trace: Trace, { process: id, index }: TraceEvent) {
  const past = trace.events.slice(0, index + 1).filter(({ process }) => process === id);
  const asked = past.flatMap((event) => (event.kind === 'send' ? [event.to] : []));
  const answers = new Map<ProcessId, Answer>();
  const uncounted: { readonly from: ProcessId; readonly isRepeated: boolean }[] = [];
  for (const event of past) {
    if (event.kind !== 'deliver') continue;
    const { from, message } = event;
    const isRepeated = answers.has(from);
    if (isRepeated || !asked.includes(from)) uncounted.push({ from, isRepeated });
    if (!isRepeated) answers.set(from, (message as { readonly answer: Answer }).answer);
  }
  const count = (answer: Answer) => asked.filter((each) => answers.get(each) === answer).length;
  const [n, yes, no] = [asked.length, count('yes'), count('no')];
  let outcome: Outcome | undefined;
  if (past.at(-1)?.kind === 'timeout') outcome = 'timed out';
  if (n > 0 && 2 * no >= n) outcome = 'failed';
  if (2 * yes > n) outcome = 'reached';
  return { asked, answers, n, yes, no, outcome, uncounted };
}

export function outcomesOf(trace: Trace, id: ProcessId) {
  return trace.all('note').filter((note) => note.process === id && outcomeIn(note) !== undefined);
}

/** The outcome in a note, even if there's no such outcome. Attendees may note other things, too. */
export function outcomeIn({ text, about }: { readonly text: string; readonly about: unknown }) {
  const { outcome } = (about ?? {}) as { readonly outcome?: unknown };
  return String(outcome) === text ? text : undefined;
}
