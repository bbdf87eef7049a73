// How diagrams show this exercise: the words on each arrow, and the entries in the store's log.
import type { Formatter } from '#harness';
import type { Message } from '../write-ahead-log.ts';
import { named } from './visible.ts';

/** The log's file, which has a card of its own in the tour. */
export interface FileView {
  readonly text: string;
  readonly state: string;
}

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
  // What a client knows, or the store's state: whether it `is` damaged, and the entries that it `has`.
  stands({ fields, sent, got }) {
    if (sent && ['set', 'draw', 'get', 'rewind'].includes(sent.type))
      return { is: 'waits for an answer' };
    if (got?.type === 'saved')
      return { is: `knows that ${named(`${got.key}=${got.value}`)} is saved` };
    if (got?.type === 'value') return { is: `got ${writeAheadLog.says.value!(got)}` };
    if (got?.type === 'rewound') return { is: `went back to ${entries(got.to)}` };
    const file = fields['fileView'] as FileView | undefined;
    if (file !== undefined) {
      const lines = file.text.split('\n').filter(Boolean);
      return { is: file.state, has: lines.map((value, i) => ({ place: i + 1, value })) };
    }
    const { 'log.entries': log, isDamaged } = fields as Partial<{
      'log.entries': string[];
      isDamaged: boolean;
    }>;
    const has = log?.map((entry, i) => ({ place: i + 1, value: named(entry) }));
    return has && { is: isDamaged ? 'damaged' : '', has };
  },
  legend: 'A store shows its valid entries, and a file the entry in each line.',
};

function entries(count: number): string {
  return count === 1 ? '1 entry' : `${count} entries`;
}
