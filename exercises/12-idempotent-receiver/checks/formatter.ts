// How diagrams show this exercise: the words on each arrow, the log's entries, and each server's balance.
import { type Formatter, show } from '#harness';
import type { ProcessView, Seen } from '../../shared/process-views.ts';
import type { Message, Saved } from './server.ts';

export const sameLog: Formatter<Message> = {
  says: {
    request: ({ seq, command }) => `request ${seq}: add ${command}`,
    append: ({ client, seq }) => `log ${client} #${seq}`,
    read: ({ after }) => `what's after entry ${after}?`,
    // A request's time in the log decides when it's forgotten.
    entry: ({ request: { client, seq, command, at } }) =>
      `${client} #${seq}: add ${command}, at ${at}`,
    reply: ({ seq, reply }) => `reply to request ${seq}: ${reply}`,
  },
  formerlySaid: {
    append: ({ client, seq }) => `log ${client} ${seq}`,
    read: ({ after }) => `what's after ${after}?`,
    entry: ({ request: { client, seq, at } }) => `${client} ${seq}, at ${at}`,
  },
  stands(seen) {
    const { sent, got, noted, disk } = seen;
    const { has = [] } = seen.before;
    if ('balance' in noted || disk?.has('saved')) return serverOf(seen);
    if (sent?.type === 'request') return { is: `waits for reply ${sent.seq}` };
    if (got?.type === 'reply') return { is: `was told: balance ${got.reply}` };
    if (got?.type !== 'append') return undefined;
    const place = Number(has.at(-1)?.place ?? 0) + 1;
    return { is: '', has: [...has, { place, value: `${got.client} #${got.seq}` }] };
  },
  legend: "alice #1 is Alice's first request, and “at” its time in the log.",
};

/** A server's balance, which the given code notes and saves after each entry, and how many requests it remembers. */
function serverOf({ fields, noted, disk, isDown }: Seen<Message>): ProcessView {
  const saved = disk?.get('saved') as Saved | undefined;
  const { balance, n } =
    'balance' in noted ? noted : { balance: saved?.state.balance, n: saved?.n };
  const count = isDown
    ? countReplies(saved?.state)
    : (countReplies(fields['state']) ?? countReplies(fields));
  return {
    is: `balance ${show(balance)}`,
    also: n ? `after entry ${n}` : '',
    has: count ? [{ value: `${count} known ${count === 1 ? 'request' : 'requests'}` }] : [],
  };
}

/** Undefined unless the replies are in a record `done`, as in the solution. Attendees choose their own fields. */
function countReplies(owner: unknown): number | undefined {
  const { done } = Object(owner);
  if (!done || 'size' in Object(done)) return undefined;
  const records = Object.values(done);
  return records.every((each) => 'reply' in Object(each)) ? records.length : undefined;
}
