// Plays the row `1100 more trips`: many transactions, to catch a server that forgets old ones to make room. For speed,
// the server's handlers are called directly, without the network.
import { type Disk, effortFromNow } from '#harness';
import type { Message, Tx } from '../two-phase-commit.ts';
import { agency, begins, participants, type Server } from './cluster.ts';
import type { CommitRun } from './state.ts';

/** These transactions are numbered from T100 on. Those that a table names have lower numbers. */
const FIRST_TRIP = 100;
/** The work for one step, in turns of loops and calls. A step with much more would be taken for an infinite loop. */
const MAX_EFFORT = 500_000;
/** Code that gets slower with each trip sees only as many as fit into these steps. */
const MAX_STEPS = 8;
/** The time for code that flushes in batches. */
const BATCH_MS = 50;

/** Whether a transaction is part of such traffic. The trace lacks the other side's messages, so no invariant can judge it. */
export function isTraffic(tx: Tx): boolean {
  return numberOf(tx) >= FIRST_TRIP;
}

function numberOf(tx: Tx): number {
  return Number(String(tx).slice(1));
}

/** Lets the one server under test, the coordinator or the hotel, commit so many transactions. */
export function commitMoreTrips(run: CommitRun, count: number): void {
  // Only a test of the coordinator has all three participants.
  const id = participants.every((each) => run.ids.includes(each)) ? agency : 'hotel';
  const book = id === agency ? coordinate : participate;
  const named = run.trace.all('send').map(({ message }) => numberOf((message as Message).tx) || 0);
  let next = named.reduce((free, number) => Math.max(free, number + 1), FIRST_TRIP);
  const end = next + count;
  for (let step = 0; step < MAX_STEPS && next < end; step++) {
    run
      .call(id, step === 0 ? `${count} more trips commit` : 'they go on', (server: Server) => {
        // `effort()` is the work since this line. A step's last trip uses the real disk.
        const effort = effortFromNow();
        withFewerWrites(server, () => {
          while (next < end - 1 && effort() < MAX_EFFORT) book(server, `T${next++}`);
        });
        book(server, `T${next++}`);
      })
      .runFor(0);
  }
  run.runFor(BATCH_MS);
}

/** Takes the coordinator through a transaction on which all vote yes. */
function coordinate(server: Server, tx: Tx): void {
  begins(tx).act(server);
  for (const id of participants) server.receive({ type: 'vote', tx, vote: 'yes' }, id);
}

/** Takes a participant through a transaction that commits. */
function participate(server: Server, tx: Tx): void {
  server.receive({ type: 'prepare', tx }, agency);
  server.receive({ type: 'decision', tx, outcome: 'commit' }, agency);
}

/**
 * Most code writes its whole table for each trip, and a thousand copies of it take a second. No crash comes in
 * between, so only the first and the last object under each key go to the disk.
 */
function withFewerWrites(server: Server, work: () => void): void {
  const disk = server['disk'];
  const written = new Set<string>();
  const latest = new Map<string, unknown>();
  const buffered: Disk = {
    read: <T>(key: string) => (latest.has(key) ? (latest.get(key) as T) : disk.read<T>(key)),
    write(key, value) {
      latest.delete(key);
      if (written.has(key) && typeof value === 'object') latest.set(key, value);
      else disk.write(key, value);
      written.add(key);
    },
    append: (key, text) => disk.append(key, text),
    flush: () => disk.flush(),
  };
  Object.defineProperty(server, 'disk', { value: buffered, configurable: true });
  work();
  Reflect.deleteProperty(server, 'disk');
  for (const [key, value] of latest) disk.write(key, value);
}
