import { drawnAs, type Exploration, exhaustive, Process, violated } from '#harness';
import { Etcd, type Message } from './etcd.ts';

type Seen = Record<'saved' | 'store' | 'stored', number> & { files: Etcd['files'] };

class Backup extends Process<Message> {
  receive({ entry }: Message): void {
    this.send('etcd', { type: 'stored', entry });
  }
}

drawnAs<Message>({
  says: {
    write: ({ entry }) => `write entry ${entry}`,
    saved: ({ entry }) => `saved entry ${entry}`,
    store: ({ entry }) => `store all up to ${entry}`,
    stored: ({ entry }) => `stored all up to ${entry}`,
  },
  stands({ fields }) {
    const { files, sentToBackup } = fields as Partial<Etcd>;
    const names = files?.map(({ first, last }) => `a file with entries ${first}-${last}`);
    const also = sentToBackup ? `has sent the backup all up to ${sentToBackup}` : '';
    return names && { is: `has ${names.join(' and ') || 'no file'}`, also };
  },
  explains(run) {
    const cleanUp = run.delivered('stored').last;
    const { entry } = cleanUp.message;
    const write = run.delivered('write').where(({ message }) => message.entry > entry).first;
    return {
      setup: [
        write,
        `etcd adds entry ${entry + 1} to the file that holds entry ${entry}, after starting a backup that ends at entry ${entry}.`,
      ],
      cause: [
        cleanUp,
        `The backup is confirmed. etcd only checks that it covers the file's first entry, and deletes the whole file.`,
      ],
      harm: [cleanUp, `That file had the only copy of entry ${entry + 1}.`],
    };
  },
});

/** etcd has `old` entries from the start, and anna writes until there are `all`. */
function system(old: number, all: number, backups: number) {
  class Filled extends Etcd {
    override start(): void {
      for (let entry = 1; entry <= old; entry++) this.append(entry);
    }
  }
  class User extends Process<Message> {
    override start(): void {
      this.send('etcd', { type: 'write', entry: old + 1 });
    }
    receive({ entry }: Message): void {
      if (entry < all) this.send('etcd', { type: 'write', entry: entry + 1 });
    }
  }
  const backUp = { label: 'starts a backup', act: (etcd: Etcd) => etcd.backUp() };
  return {
    processes: { etcd: Filled, backup: Backup },
    clients: { anna: User },
    calls: { etcd: Array.from({ length: backups }, () => backUp) },
    watch: {
      kinds: ['send', 'write'],
      /** The highest entry in a message of each type, and the disk. */
      start: { saved: old, store: -1, stored: 0, files: [{ first: 1, last: old }] },
      next: (was, event) => {
        const now = { ...was };
        if (event.kind === 'write') now.files = event.value as Etcd['files'];
        else {
          const { type, entry } = event.message as Message;
          if (type === 'store' && entry !== was.saved) violated('The backup gets wrong entries.');
          if (type !== 'write') now[type] = Math.max(was[type], entry);
        }
        for (let entry = now.stored + 1; entry <= now.saved; entry++) {
          if (now.files.some(({ first, last }) => first <= entry && entry <= last)) continue;
          violated(`etcd can't restart any more: anna's entry ${entry} is gone.`);
        }
        return now;
      },
      end: ({ saved, store, stored, files }) => {
        if (saved < all) violated('anna waits for ever.');
        if (store < 0) violated('There is never a backup.');
        if (files.length > 2) violated(`etcd keeps ${files.length} files for ever.`);
        if (files.some(({ last }) => last < stored)) violated('etcd keeps an old file for ever.');
      },
    },
  } satisfies Exploration<Etcd, Seen, 'send' | 'write'>;
}

exhaustive(
  'can-restart',
  'Every saved entry is in a file or in the backup, and files never pile up.',
  { points: 100 },
  () => [system(0, 4, 1), system(10, 11, 2)],
);
