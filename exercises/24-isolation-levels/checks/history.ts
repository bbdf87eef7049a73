// Turns the messages of a run into the history of transactions that the isolation checker judges. It only uses what the
// database has told its clients, and never looks at its fields.
import type { ProcessId, Trace, Transaction } from '#harness';
import type { Level, Message } from '../isolation-levels.ts';

type SentMessage = Message & { readonly sentBy: ProcessId; readonly sentTo: ProcessId };

/** Its times are the places of the database's first and last reply among all messages. */
export interface ClientTransaction extends Transaction {
  readonly client: ProcessId;
  readonly level: Level;
  readonly steps: Transaction['steps'][number][];
  outcome: Transaction['outcome'];
  readonly beganAt: number;
  endedAt?: number;
}

/**
 * A client's first transaction has the client's name, and its later ones are `alice#2`, `alice#3` and so on.
 *
 * @param onReply is called with the place of each reply, its transaction, and the history up to there
 */
export function transactionsIn(
  messages: readonly SentMessage[],
  onReply?: (
    at: number,
    transaction: ClientTransaction,
    history: readonly ClientTransaction[],
  ) => void,
): readonly ClientTransaction[] {
  const all: ClientTransaction[] = [];
  const levels = new Map<ProcessId, Level>();
  for (const [at, message] of messages.entries()) {
    if ('level' in message) {
      levels.set(message.sentBy, message.level);
      continue;
    }
    const client = message.sentTo;
    const earlier = all.filter((each) => each.client === client);
    let transaction = earlier.find(({ outcome }) => outcome === 'unknown');
    if (transaction === undefined) {
      const name = earlier.length === 0 ? client : `${client}#${earlier.length + 1}`;
      transaction = {
        name,
        client,
        level: levels.get(client)!,
        steps: [],
        outcome: 'unknown',
        beganAt: at,
      };
      all.push(transaction);
    }
    const { type } = message;
    if (type === 'list')
      transaction.steps.push({ type: 'read', key: message.key, items: message.items });
    else if (type === 'appended')
      transaction.steps.push({ type: 'append', key: message.key, item: message.item });
    else Object.assign(transaction, { outcome: type, endedAt: at });
    onReply?.(at, transaction, all);
  }
  return all;
}

/** What `messagesIn` gives an invariant, for a run that has a trace. */
export function messagesOf(trace: Trace): readonly SentMessage[] {
  return trace
    .all('send')
    .map(({ from, to, message }) => ({ sentBy: from, sentTo: to, ...(message as Message) }));
}

/** The items that a transaction has appended to a key. */
export function itemsOf({ steps }: ClientTransaction, key: string) {
  return steps
    .filter((step) => step.type === 'append')
    .filter((step) => step.key === key)
    .map(({ item }) => item);
}

/** Whether two transactions use a key in ways that this level may keep apart. */
export function conflicts(a: ClientTransaction, b: ClientTransaction, level: Level): boolean {
  const appendsNeeded = { 'read committed': Infinity, 'snapshot isolation': 2, serializable: 1 }[
    level
  ];
  return a.steps.some((mine) =>
    b.steps.some(
      (theirs) =>
        mine.key === theirs.key &&
        [mine, theirs].filter(({ type }) => type === 'append').length >= appendsNeeded,
    ),
  );
}
