// How diagrams show this exercise: the words on each arrow, the log's entries, and each server's balance.
import { type Formatter, show } from '#harness';
import type { Message } from './server.ts';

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
  // A process's state is read from its messages and notes, because attendees choose their own fields.
  stands({ sent, got, noted, before: { has = [] } }) {
    if ('balance' in noted)
      return {
        is: `balance ${show(noted['balance'])}`,
        also: 'n' in noted ? `after entry ${noted['n']}` : '',
      };
    if (sent?.type === 'request') return { is: `waits for reply ${sent.seq}` };
    if (got?.type === 'reply') return { is: `was told: balance ${got.reply}` };
    if (got?.type !== 'append') return undefined;
    const place = Number(has.at(-1)?.place ?? 0) + 1;
    return { is: '', has: [...has, { place, value: `${got.client} #${got.seq}` }] };
  },
  legend: "the log's entries. alice #1: her request 1",
};
