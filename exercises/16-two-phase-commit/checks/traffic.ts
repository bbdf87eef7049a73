// Plays the row `1100 more trips`: many transactions, to catch a server that forgets old ones to make room. For speed,
// the server's handlers are called directly, without the network.
import {
  type Disk,
  effortFromNow,
  GRACE_MS,
  type ProcessId,
  type Trace,
  waitUntil,
} from '#harness';
import { Coordinator, type Message, type Tx } from '../two-phase-commit.ts';
import { agency, begins, participants, type Server } from './cluster.ts';
import type { CommitRun } from './state.ts';

/** These transactions are numbered from T100 on. Those that a table names have lower numbers. */
const FIRST_TRIP = 100;
/** The work for one step, in turns of loops and calls. A step with much more would be taken for an infinite loop. */
const MAX_EFFORT = 500_000;
/** Code that gets slower with each trip sees only as many as fit into this much work. */
const MAX_TOTAL_EFFORT = 8 * MAX_EFFORT;

/** Whether a transaction is part of such traffic. The trace lacks the other side's messages, so no invariant can judge it. */
export function isTraffic(tx: Tx): boolean {
  return numberOf(tx) >= FIRST_TRIP;
}

function numberOf(tx: Tx): number {
  return Number(String(tx).slice(1));
}

/** Whether the server has reacted to the last messages that it was given. */
type Reaction = () => boolean;

/** Lets the one server under test, the coordinator or the hotel, commit so many transactions. */
export function commitMoreTrips(run: CommitRun, count: number): void {
  // Only a test of the coordinator has all three participants.
  const id = participants.every((each) => run.ids.includes(each)) ? agency : 'hotel';
  const trips = bookTrips(run.trace, run.machine(id).instance as Server, count);
  for (let label = `${count} more trips commit`; ; label = 'they go on') {
    let hasReacted = undefined as Reaction | void;
    // One step goes on until the server leaves its reaction to a timer, which can only run out between two steps.
    run.call(id, label, () => {
      const effort = effortFromNow();
      do hasReacted = trips.next().value;
      while (hasReacted?.() && effort() < MAX_EFFORT);
    });
    run.runFor(0);
    if (!hasReacted) break;
    waitUntil(run, hasReacted, GRACE_MS);
  }
  run.runFor(GRACE_MS);
}

/** Gives a server the messages of one trip after the other, and yields wherever the other side would wait for it. */
function* bookTrips(trace: Trace, server: Server, count: number): Generator<Reaction, void> {
  const book = server instanceof Coordinator ? coordinate : participate;
  const named = trace.all('send').map(({ message }) => numberOf((message as Message).tx) || 0);
  let next = named.reduce((free, number) => Math.max(free, number + 1), FIRST_TRIP);
  const last = next + count - 1;
  const effort = effortFromNow();
  const stopBuffering = bufferWrites(server);
  while (next < last && effort() < MAX_TOTAL_EFFORT) yield* book(trace, server, `T${next++}`);
  stopBuffering();
  // This trip uses the real disk, so the server flushes what was buffered.
  yield* book(trace, server, `T${next}`);
}

/** Takes the coordinator through a transaction on which all vote yes. */
function* coordinate(trace: Trace, server: Server, tx: Tx): Generator<Reaction, void> {
  const sent = watchSends(trace, tx);
  const hasAsked = () => participants.every((id) => sent('prepare', id));
  begins(tx).act(server);
  yield hasAsked;
  if (!hasAsked()) return;
  for (const id of participants) server.receive({ type: 'vote', tx, vote: 'yes' }, id);
  yield () => participants.some((id) => sent('decision', id));
}

/** Takes a participant through a transaction that commits. */
function* participate(trace: Trace, server: Server, tx: Tx): Generator<Reaction, void> {
  const sent = watchSends(trace, tx);
  server.receive({ type: 'prepare', tx }, agency);
  yield () => sent('vote', agency) !== undefined;
  const outcome = sent('vote', agency)?.vote === 'yes' ? 'commit' : 'abort';
  server.receive({ type: 'decision', tx, outcome }, agency);
}

/** Returns a function that finds a message about this transaction, among those that are sent from now on. */
function watchSends(trace: Trace, tx: Tx) {
  const from = trace.length;
  return <Type extends Message['type']>(type: Type, to: ProcessId) => {
    for (let index = from; index < trace.length; index++) {
      const event = trace.at(index);
      if (event.kind !== 'send' || event.to !== to) continue;
      const message = event.message as Extract<Message, { type: Type }>;
      if (message.type === type && message.tx === tx) return message;
    }
    return undefined;
  };
}

/**
 * Most code writes its whole table for each trip, and a thousand copies of it take a second. No crash comes in
 * between, so only the first and the last object under each key go to the disk. Returns the function that writes the last
 * ones, and gives the server its real disk back.
 */
function bufferWrites(server: Server): () => void {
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
  return () => {
    Reflect.deleteProperty(server, 'disk');
    for (const [key, value] of latest) disk.write(key, value);
  };
}
