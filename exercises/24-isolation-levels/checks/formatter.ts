// How diagrams show this exercise: the words on each message (`says`), and the state of each process (`stands`).
import { type Formatter, show } from '#harness';
import type { Message, Version } from '../isolation-levels.ts';

/** An attempt may answer a read with anything. */
export function listText(items: readonly unknown[]): string {
  if (!Array.isArray(items)) return show(items);
  const shown = items
    .slice(-MAX_ITEMS)
    .map((item) => (typeof item === 'string' ? item : show(item)));
  return `[${items.length > MAX_ITEMS ? '…, ' : ''}${shown.join(', ')}]`;
}

const MAX_ITEMS = 4;

export const transactions: Formatter<Message> = {
  says: {
    read: ({ key }) => `read ${key}`,
    append: ({ key, item }) => `append ${item} to ${key}`,
    commit: () => 'commit',
    abort: () => 'abort',
    list: ({ key, items }) => `${key} is ${listText(items)}`,
    appended: () => 'ok',
    committed: () => 'committed',
    aborted: () => 'aborted',
  },
  stands: ({ process, fields, sent, got, before }) => {
    if (process === 'db') {
      const versions: Record<string, readonly Version[]> = fields['versions'] ?? {};
      const has = [...new Set(['x', 'y', ...Object.keys(versions)])].map((key) => ({
        place: key,
        value: versions[key]?.at(-1)?.items.slice(-MAX_ITEMS).join(' ') ?? '[]',
      }));
      return { is: `last commit: ${fields['commits'] ?? 0}`, has };
    }
    if (got?.type === 'list') return { ...before, is: `read ${got.key} as ${listText(got.items)}` };
    if (got?.type === 'appended') return { ...before, is: `appended ${got.item} to ${got.key}` };
    if (got) return { ...before, is: got.type };
    if (sent && 'level' in sent) return { is: 'waits for db', also: sent.level };
    return before.is === '' ? { is: 'idle' } : undefined;
  },
  legend: "The database shows each key's newest list.",
};
