// Chooses the events to mark in a diagram, so that it proves its sentence even in a small window. The report shows the
// code behind the last event of each list.
import type { Trace, TraceEvent } from '#harness';
import type { Broker, Fetch, Message } from '../in-sync-replicas.ts';
import { brokers, isProducer } from './cluster.ts';
import { findTrigger } from './handlers.ts';
import type { MissingRecord } from './invariants.ts';

const findSent = (trace: Trace, type: Message['type']) =>
  trace.all('send').filter(({ message }) => (message as Message).type === type);

export const findDecision = (trace: Trace) =>
  trace.all('note').findLast(({ process }) => process === 'controller');

/** How a committed record went missing. The list never ends with the controller's decision, which isn't people's code. */
export function findDecisive(trace: Trace, missing: MissingRecord | undefined) {
  const last = trace.events.at(-1)!;
  const cut = missing && findCut(trace, missing);
  const confirmation = findSent(trace, 'Confirmed').findLast(
    ({ message }) => !missing || Object(message).value === missing.value,
  );
  if (last.process === 'controller')
    return [confirmation, last, cut, findSent(trace, 'AlterIsr').at(-1)];
  const history = missing ? [...findRivalWrites(trace, missing), findClaim(trace, missing)] : [];
  const end = isProducer(last.process) ? findSent(trace, 'Confirmed').at(-1) : last;
  return [...history, cut, confirmation, findDecision(trace), end].filter(
    (event, i, all) => all.lastIndexOf(event) === i,
  );
}

function findCut(trace: Trace, { member, value }: MissingRecord) {
  return trace
    .all('note')
    .findLast(({ process, about }) => process === member && Object(about).cut?.includes(value));
}

/**
 * The last fetch with which the member seemed to have the record. If it has a rival, it's the first one that the leader
 * believed in that epoch, because the records that the member then got hide the difference from later fetches.
 */
function findClaim(trace: Trace, { member, offset, rival, passedBy }: MissingRecord) {
  const claims = trace.all('deliver').filter((event) => {
    const message = event.message as Message;
    if (passedBy && event.to !== passedBy) return false;
    return event.from === member && message.type === 'Fetch' && message.offset > offset;
  });
  const last = claims.at(-1);
  if (last === undefined || rival === undefined) return last;
  const { epoch } = last.message as Fetch;
  const believed = new Set(findSent(trace, 'Records').map((sent) => findTrigger(trace, sent)));
  const first = claims.find(
    ({ index, message }) => believed.has(index) && (message as Fetch).epoch === epoch,
  );
  return first ?? last;
}

/** The two writes that went to the same offset, if there are two. */
function findRivalWrites(trace: Trace, { value, rival }: MissingRecord) {
  if (rival === undefined) return [];
  return trace.all('deliver').filter((event) => {
    const message = event.message as Message;
    return message.type === 'Produce' && [value, rival].includes(message.value);
  });
}

/**
 * Advice for a record that a broker only had in memory, or ''. No diagram can show a write that never happened.
 */
export function explainUnsaved(
  trace: Trace,
  instances: ReadonlySet<Broker>,
  { member, offset, value }: MissingRecord,
): string {
  const hasIt = (log: Broker['log']) => log[offset]?.value === value;
  const wasInMemory = [...instances].some(({ id, log }) => id === member && hasIt(log));
  const wasSaved = trace
    .all('write')
    .some(
      (write) =>
        write.process === member && write.key === 'log' && hasIt(write.value as Broker['log']),
    );
  if (!wasInMemory || wasSaved) return '';
  return ` ${member} lost it in a restart, because it never reached the disk. Pass the new log to save, instead of changing this.log yourself.`;
}

/** The event that broke a leader's rule. A proposal comes with the one before it. */
export function findBreach(trace: Trace) {
  const last = trace.events.at(-1)!;
  const proposals = findSent(trace, 'AlterIsr').slice(-2);
  return proposals.at(-1)?.cause === last.cause && proposals.length > 1 ? proposals : [last];
}

/** The last proposal for the controller's version, if none has arrived. A leader that is stuck may be waiting for it. */
export function findLostProposal(trace: Trace, version: number) {
  const isProposal = (event: { message: unknown }) => {
    const message = event.message as Message;
    return message.type === 'AlterIsr' && message.version === version;
  };
  return trace.all('deliver').some(isProposal) ? undefined : trace.all('send').findLast(isProposal);
}

/** The step after which a stuck run should have gone on. Waiting may have been right until the leader heard of a new ISR. */
export function findWhenDue(trace: Trace) {
  const chance = findLastChance(trace);
  const news = trace.all('deliver').flatMap((event) => {
    const message = event.message as Message;
    const isForLeader = message.type === 'Metadata' && message.partition.leader === event.to;
    return isForLeader ? { event, version: message.partition.version } : [];
  });
  const latest = news.find(({ version }) => version === news.at(-1)?.version)?.event;
  return latest && latest.process === chance?.process && latest.index > chance.index
    ? latest
    : chance;
}

/** The step that should have done more: a follower's last answer if that was `Diverged`, or else the last request or check. */
export function findLastChance(trace: Trace) {
  const typeOf = (event?: TraceEvent) =>
    event?.kind === 'deliver' ? (event.message as Message).type : '';
  const answers = trace.events.filter((event) => ['Records', 'Diverged'].includes(typeOf(event)));
  const lastAnswers = brokers.map((id) => answers.findLast(({ process }) => process === id));
  return (
    lastAnswers.find((answer) => typeOf(answer) === 'Diverged') ??
    trace.events.findLast((event) =>
      event.kind === 'timeout'
        ? ['fetch', 'lag'].includes(event.timer)
        : ['Fetch', 'Produce'].includes(typeOf(event)),
    )
  );
}
