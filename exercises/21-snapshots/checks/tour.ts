// The run of `npm run trace 21 -- --good`: while s3 is down, the leader deletes entries that s3 still needs.
import type { Tour } from '#harness';
import { heartbeat, MAX_KEPT, type Noted, servers, serverWith, write } from './cluster.ts';
import { formatter, HEARTBEAT_TIMER } from './formatter.ts';
import { takeOver } from './take-over.ts';
import { showValues } from './wording.ts';
import type { Message, RaftServer, Snapshot } from '../snapshots.ts';

const HEARTBEAT = { timer: HEARTBEAT_TIMER, ms: 50 };

/** The server with all four steps, which sends heartbeats by itself when it leads. */
class Server extends serverWith(4) {
  override becomeLeader(): void {
    super.becomeLeader();
    this.setTimer(HEARTBEAT.timer, HEARTBEAT.ms);
  }

  /** A game's replay quotes this note, to show what the missing rule would have changed. */
  override onSnapshot(snapshot: Snapshot, leader: string): void {
    super.onSnapshot(snapshot, leader);
    this.note(`has ${showValues(this.values)}`);
  }

  override timeout(timer: string): void {
    if (timer !== HEARTBEAT.timer) return super.timeout(timer);
    heartbeat(this, this.peers);
    this.setTimer(timer, HEARTBEAT.ms);
  }
}

export const tour: Tour<RaftServer, Message> = {
  world: { processes: { s1: Server, s2: Server, s3: Server } },
  formatter,
  takeOver,

  script({ world, waitFor, check, seen, scene, crash }) {
    const aliceWrites = (count: number) =>
      world.call('s1', `gets ${count === 1 ? 'a write' : `${count} writes`} from Alice`, (server) =>
        write(server, count),
      );
    const reaches = (id: string, index: number) =>
      waitFor(
        `${id} to have the state after entry ${index}`,
        'note',
        ({ process, about }) => process === id && about?.['applied'] === index,
      ).about as unknown as Noted;
    const restores = (id: string, { applied, values }: Noted) =>
      check(
        `${id} to have ${showValues(values)}`,
        showValues(reaches(id, applied).values) === showValues(values),
      );
    const compact = (id: string, index: number) => {
      world.call(id, 'compacts', (server) => server.compact());
      const state = waitFor(
        `${id} to cut its log, and keep at most three applied entries`,
        'note',
        ({ process, about }) => {
          const { applied, log } = Object(about) as Partial<Noted>;
          return process === id && applied === index && (log?.offset ?? 0) >= index - MAX_KEPT;
        },
      ).about as unknown as Noted;
      check(
        `${id} to save a snapshot`,
        seen('write', ({ process, key }) => process === id && key === 'snapshot').length > 0,
      );
      return state;
    };

    aliceWrites(3);
    for (const id of servers) reaches(id, 4);
    world.runFor(10);
    scene(
      'calm',
      'Alice sets a, b and c, and all servers apply that. Each write makes their logs longer, and no disk holds a log for ever.',
    );

    compact('s1', 4);
    compact('s2', 4);
    const older = compact('s3', 4);
    scene(
      'calm',
      "So each server saves its state after entry 4 as a snapshot, and deletes the entries up to there. That's log compaction.",
    );

    crash('s3');
    aliceWrites(4);
    for (const id of ['s1', 's2']) reaches(id, 8);
    world.runFor(10);
    scene(
      'fault',
      's3 crashes. The other two are still a majority, so they commit entries 5 to 8 without it.',
    );

    const newer = compact('s1', 8);
    scene(
      'fault',
      `s1 can't wait for a server that may never return. It cuts its log up to entry ${newer.log.offset}, although s3 still needs entry 5.`,
    );

    world.restart('s3');
    restores('s3', older);
    scene(
      'recovery',
      's3 restarts. The crash has wiped its state, so it loads its own snapshot. But that only takes it to entry 4.',
    );

    waitFor(
      's1 to send s3 its snapshot',
      'send',
      ({ to, message }) =>
        to === 's3' && message.type === 'InstallSnapshot' && message.snapshot?.index === 8,
    );
    scene(
      'recovery',
      's1 no longer has entry 5 to send. So it sends its snapshot instead, which has the result of all entries up to 8.',
    );

    restores('s3', newer);
    waitFor(
      's3 to confirm entry 8',
      'send',
      ({ from, message }) => from === 's3' && message.type === 'Confirm' && message.upTo === 8,
    );
    scene(
      'recovery',
      "s3 installs the snapshot, and confirms it. It has never seen entries 5 to 8, but its values are the same as the leader's.",
    );

    aliceWrites(1);
    restores('s3', reaches('s1', 9));
    world.runFor(10);
    scene(
      'recovery',
      "The log of s3 goes on where the snapshot ends. So Alice's next write reaches it as an ordinary entry: s3 has caught up.",
    );
  },
};
