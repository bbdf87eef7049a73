import type { Formatter } from '#harness';
import type { Message, Shard, Step } from '../moving-a-shard.ts';

const step = ({ type, shard, move }: Step & { type: string }) => `${type} ${shard}, move ${move}`;
const counters = (data: Shard['data'] | undefined) =>
  Object.entries(data?.counters ?? {}).map(([key, value]) => `${key} ${value}`);
const withData = (message: Extract<Message, { data: unknown }>) =>
  message.data?.counters
    ? `${step(message)}: ${counters(message.data).join(', ') || 'empty'}`
    : step(message);

/** How the diagrams show a message, and a server. */
export const formatter: Formatter<Message> = {
  says: {
    request: ({ seq, key, amount }) => `request ${seq}: add ${amount} to ${key}`,
    reply: ({ seq, value }) => `reply to ${seq}: ${value}`,
    'wrong-server': ({ seq }) => `wrong server for ${seq}`,
    freeze: step,
    frozen: withData,
    install: withData,
    installed: step,
    drop: step,
    dropped: step,
  },
  // A server's state, from the fields that the stub gives: `is` is its headline, and `has` shows each shard that it stores.
  stands({ fields }) {
    const { shards } = fields['state']! as { shards: Record<string, Shard> };
    const here = Object.entries(shards).filter(([, { status }]) => status !== 'absent');
    const served = here.filter(([, { status }]) => status === 'serving').map(([id]) => id);
    return {
      is: `serves ${served.join(' ') || 'nothing'}`,
      has: here.map(([id, { status, data }]) => ({
        place: id,
        value: Object.values(data.counters).join(' ') || '0',
        small: status === 'frozen' ? status : '',
      })),
    };
  },
  legend: 'its shards, with the values of their counters',
};
