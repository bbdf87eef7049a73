// How diagrams show this exercise: the words on each arrow, and the entries in the store's log.
import type { Formatter } from '#harness';
import type { Message } from '../write-ahead-log.ts';
import { named } from './visible.ts';

export const writeAheadLog: Formatter<Message> = {
  says: {
    set: ({ key, value }) => `set ${named(`${key}=${value}`)}`,
    draw: ({ key }) => `draw a number for ${key}`,
    saved: ({ key, value }) => `saved ${named(`${key}=${value}`)}`,
    get: ({ key }) => `get ${key}`,
    value: ({ key, value }) => (value === null ? `nothing for ${key}` : named(`${key}=${value}`)),
    rewind: ({ to }) => `go back to ${entries(to)}`,
    rewound: ({ to }) => `back to ${entries(to)}`,
  },
  // The store's state: whether it `is` damaged, and the entries that it `has`.
  stands({ fields }) {
    const { 'log.entries': log, isDamaged } = fields as Partial<{
      'log.entries': string[];
      isDamaged: boolean;
    }>;
    const has = log?.map((entry, i) => ({ place: i + 1, value: named(entry) }));
    return has && { is: isDamaged ? 'damaged' : '', has };
  },
  legend: 'the entries that count',
};

function entries(count: number): string {
  return count === 1 ? '1 entry' : `${count} entries`;
}
