// Progress of one replica, r1: it has to reply to each fetch and each store.
import { GRACE_MS, neverReplied, show, stuck, type Trace, unexpected } from '#harness';
import { isAbove, nameOf } from '../../../shared/versions.ts';
import type { Message, Store } from '../../quorum-reads.ts';
import type { ReplicaRun } from './one-replica.ts';

/** A request or a reply. An answer may add other messages, which needn't name a key. */
type AboutKey = Extract<Message, { type: 'fetch' | 'fetched' | 'store' | 'stored' }>;

/** Each request gets a reply with its number and its key, unless the replica crashes first. */
export function repliesToAll(run: ReplicaRun): void {
  const { trace } = run;
  const sent = trace.all('send').filter(({ process }) => process === 'r1');
  const allCrashes = trace.all('crash');
  for (const asked of trace.all('deliver')) {
    const { type, request, key } = asked.message as AboutKey;
    if (asked.process !== 'r1' || (type !== 'fetch' && type !== 'store')) continue;
    // A replica may also refuse to store something old, with a message of its own.
    const isReply = ({ to, message, index }: (typeof sent)[number]) =>
      index > asked.index &&
      to === asked.from &&
      ((message as AboutKey).type === 'fetched') === (type === 'fetch');
    const namesRequest = (reply: Partial<AboutKey>) =>
      (reply.request ?? request) === request && (reply.key ?? key) === key;
    if (sent.some((each) => isReply(each) && namesRequest(each.message as AboutKey))) continue;
    if (allCrashes.some(({ index, at }) => index > asked.index && at <= asked.at + GRACE_MS))
      continue;
    // The request has no reply, so the check fails. The rest only chooses the sentence.
    const wrong = sent.find((each) => isReply(each) && each.cause === asked.index);
    if (wrong !== undefined) {
      const reply = wrong.message as AboutKey;
      unexpected(
        `r1 got request ${request} for ${show(key)}, but its reply says request ${reply.request} for ${show(reply.key)}.`,
        trace,
        asked,
        wrong,
      );
    }
    const store = asked.message as Store;
    const newerOrSame = storesTo(trace, asked.index).find(
      (each) => type === 'store' && each.key === key && !isAbove(store.version, each.version),
    );
    if (newerOrSame === undefined) neverReplied(run, asked);
    stuck(
      `r1 never replied to the 'store' of version ${nameOf(store.version)} from ${asked.from}. It had got version ${nameOf(newerOrSame.version)} before, but the client waits for a reply in any case.`,
      trace,
      asked,
    );
  }
}

/** The `store` messages that have arrived, in the whole trace or `before` one of its entries. */
export function storesTo(trace: Trace, before = Infinity): readonly Store[] {
  const all = trace.all('deliver').filter(({ index }) => index < before);
  return all
    .map(({ message }) => message as AboutKey)
    .filter((message) => message.type === 'store');
}
