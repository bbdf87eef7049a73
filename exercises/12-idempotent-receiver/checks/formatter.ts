// How diagrams show this exercise: the words on each arrow, and the entries that each server has got.
import type { Formatter } from '#harness';
import type { Message } from './server.ts';

export const sameLog: Formatter<Message> = {
  says: {
    request: ({ seq, command }) => `request ${seq}: add ${command}`,
    append: ({ client, seq }) => `log ${client} ${seq}`,
    read: ({ after }) => `what's after ${after}?`,
    // A request's time in the log decides when it's forgotten.
    entry: ({ request: { client, seq, at } }) => `${client} ${seq}, at ${at}`,
    reply: ({ seq, reply }) => `reply to request ${seq}: ${reply}`,
  },
  // A server's state is read from its messages, because attendees choose their own fields.
  stands({ got, sent, before }) {
    if (sent?.type === 'reply') return { ...before, is: `last reply: ${sent.reply}` };
    if (got?.type !== 'entry') return undefined;
    const { has = [] } = before;
    // `has` is drawn as a row of tokens, one for each entry: the client's name, with the request's number in small print.
    const [value, small] = [got.request.client, got.request.seq];
    return {
      ...before,
      has: [...has, { place: Number(has.at(-1)?.place ?? 0) + 1, value, small }],
    };
  },
  legend: 'the entries that it has got: client and request',
};
