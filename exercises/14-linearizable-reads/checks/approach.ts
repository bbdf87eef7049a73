// Finds out how an attempt serves reads, from the messages that it sends for one. The lesson allows several approaches,
// and some runs only suit some of them.
import { row } from '#harness';
import { clusterOf, THREE } from './cluster.ts';
import { COLLECT_MS, TICK_MS } from './conditions.ts';
import { type AnyMessage, messages } from './messages.ts';
import type { ReadProtocol } from './state.ts';

/**
 * Whether the attempt can work with servers that somebody else has written: it uses the lesson's Confirm and
 * ConfirmReply, and adds no message types or fields.
 */
export function canHavePartners(protocol: ReadProtocol): boolean {
  const shapeOf = (it: AnyMessage) => `${it.type} ${Object.keys(it).toSorted().join()}`;
  const known = new Set(messages.map(shapeOf));
  const sent = messagesForOneRead(protocol);
  return (
    sent.some((it) => it.type === 'ConfirmReply') && sent.every((it) => known.has(shapeOf(it)))
  );
}

/** Whether the attempt appends an entry for each read. */
export const readsThroughTheLog = (protocol: ReadProtocol) =>
  messagesForOneRead(protocol).some((it) => it.type === 'AppendEntries' && it.entries.length > 0);

/** Whether the attempt collects its very first read for no longer than the lesson allows. */
export const asksSoonAtFirst = (protocol: ReadProtocol) =>
  messagesForOneRead(protocol, row(`wait ${COLLECT_MS + TICK_MS} ms`)).some(
    (it) => it.type !== 'Read',
  );

/**
 * All that's sent from a read on, until the end of the row `next`. Code that never answers would keep every rule, so it
 * fails here, whichever rules judge its guarantee.
 */
function messagesForOneRead(
  ofGuarantee: ReadProtocol,
  next = row('bob gets a value', ['s2', 's3']),
): readonly AnyMessage[] {
  const protocol = ofGuarantee.judgedBy('servesReads');
  const run = protocol.start(clusterOf(THREE, ['bob'], 1), []);
  for (const text of ['s1 leads', 's1 replicates']) protocol.playRow(run, row(text, ['s2', 's3']));
  const { length } = run.trace.all('send');
  protocol.playRow(run, row('bob reads at s1'));
  protocol.playRow(run, next);
  const sent = run.trace.all('send').slice(length);
  return sent.map(({ message }) => message as AnyMessage);
}
