// Random walks of Raft servers with real timers. The moves are the partitions and restarts that students of MIT 6.5840
// know from their third lab. Writes have to succeed in between, and in the end all servers have to agree.
import { type Draw, hangs, type ProcessId, says, simulate, StubPeer, waitUntil } from '#harness';
import { walksOfMoves } from '../../shared/walk-moves.ts';
import { lastLeaderIn } from '../../shared/raft-log/elections.ts';
import { linksBetween } from '../../shared/raft-log/links.ts';
import type { Message, RaftServer, WriteReply } from '../replicated-log.ts';
import { messages, requireAllSteps, servers, serversWith } from './cluster.ts';
import type { FinishedRun } from './timed-runs.ts';

const MIX = [
  'writes are done',
  'a follower is cut off',
  'the leader is cut off, and gets writes',
  'the leader is cut off right after a write',
  'a server is back',
  'all servers restart',
] as const;
const LAST_MOVE = 'all are back, and agree';

type Judge = (world: FinishedRun) => void;

/** Each walk ends with the write z on a calm network, and is then judged. */
export function famousWalks(judge: Judge): void {
  requireAllSteps();
  walksOfMoves<MoveName>({
    count: 6,
    length: 12,
    mix: MIX,
    last: LAST_MOVE,
    begin: (draw) => startWalk(judge, draw),
  });
}

type MoveName = (typeof MIX)[number] | typeof LAST_MOVE;

/** Starts a cluster of three or five, and returns the moves that act on it. */
function startWalk(judge: Judge, first: Draw): Record<MoveName, (draw: Draw) => void> {
  const ids = servers.slice(0, first.pick([3, 5]));
  const world = simulate<RaftServer | StubPeer<Message>>({
    // Each log begins with one entry: the command a, from term 1.
    processes: serversWith(ids.map(() => '1a')),
    clients: { alice: StubPeer, bob: StubPeer },
    messages,
    seed: first.integer(1, 1_000),
    latencyMs: [1, first.pick([15, 40])],
    maxEvents: 100_000,
  });
  /** The servers that are cut off, the earliest first. */
  const isolated: ProcessId[] = [];
  const links = (id: ProcessId) => [linksBetween(id, ids), `${id} is cut off`] as const;
  const reconnectOne = () =>
    isolated.length > 0 && world.heal(...links(isolated.shift() as ProcessId));
  /** Cuts a server off. If that would leave no majority, another one is reconnected first. */
  const isolate = (id: ProcessId) => {
    if (2 * (isolated.length + 1) > ids.length) reconnectOne();
    isolated.push(id);
    world.cut(...links(id));
  };
  /** Waits until a server leads that isn't cut off. */
  const awaitLeader = () => {
    const last = () => lastLeaderIn(world.trace) ?? '';
    if (waitUntil(world, () => last() !== '' && !isolated.includes(last()), ELECTED_MS))
      return last();
    return hangs(world, 's1', `No server leads after ${ELECTED_MS} ms.`);
  };
  let lastWriteId = 0;
  const sendWrite = (id: ProcessId, command = `w${lastWriteId + 1}`) =>
    says(world, 'bob', id, { type: 'Write', id: ++lastWriteId, command });
  const writeUntilDone = (command = `w${lastWriteId + 1}`) => {
    // Only replies to the writes from here on count, because the 'done' for an earlier one may still come.
    const [before, { length }] = [lastWriteId, world.trace];
    const isDone = () =>
      world.trace.events.slice(length).some((event) => {
        const reply = event.kind === 'send' ? (event.message as WriteReply) : undefined;
        return reply?.outcome === 'done' && reply.id > before;
      });
    for (let tries = 0; tries < TRIES; tries++) {
      sendWrite(awaitLeader(), command);
      if (waitUntil(world, isDone, TRY_MS)) return;
    }
    hangs(
      world,
      awaitLeader(),
      `${awaitLeader()} leads, but ${command} isn't done after ${TRIES * TRY_MS} ms.`,
    );
  };
  return {
    'writes are done': (draw) => {
      for (let n = draw.pick([1, 3]); n > 0; n--) writeUntilDone();
    },
    'a follower is cut off': (draw) => {
      const id = awaitLeader();
      isolate(draw.pick(ids.filter((each) => each !== id && !isolated.includes(each))));
    },
    'the leader is cut off, and gets writes': (draw) => {
      const id = awaitLeader();
      isolate(id);
      for (let n = draw.pick([3, 12]); n > 0; n--) sendWrite(id);
      writeUntilDone();
    },
    // As in the Raft paper's Figure 8, the entry may have reached only some followers.
    'the leader is cut off right after a write': (draw) => {
      const id = awaitLeader();
      sendWrite(id);
      world.runFor(draw.pick([20, 60]));
      isolate(id);
    },
    'a server is back': reconnectOne,
    'all servers restart': () => {
      // Some code survives its first restart, but not its second.
      for (const id of [...ids, ...ids]) world.crash(id).restart(id);
    },
    [LAST_MOVE]: () => {
      while (reconnectOne());
      // A server that's back may depose the leader, and the next one can't commit z without a write of its own.
      world.runFor(REJOINED_MS);
      writeUntilDone('z');
      judge(world.runFor(SETTLED_MS));
    },
  };
}

/** How long an election may take: enough for many split votes. */
const ELECTED_MS = 5_000;
/** The wait after all servers are reconnected, for the elections that this may cause. */
const REJOINED_MS = 1_500;
/** A write is sent so many times, every `TRY_MS`, because its leader may be replaced. */
const TRIES = 12;
const TRY_MS = 500;
/** How long followers get to catch up in the end: enough for a leader that goes back by one entry in each heartbeat. */
const SETTLED_MS = 3_000;
