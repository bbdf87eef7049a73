// Who takes part in a run: three of the attendee's Raft servers, which note their state for the invariants after each
// step. Clients aren't processes here: `write` and `remove` append their commands at the leader.
import type { ProcessId } from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import { RaftServer, termIn } from '../snapshots.ts';
import type { Command, Log, Message, Snapshot, Store } from '../snapshots.ts';

export const servers = ['s1', 's2', 's3'];

export const EMPTY_LOG: Log = { offset: 0, offsetTerm: 0, entries: [] };
export const NO_SNAPSHOT: Snapshot = { index: 0, term: 0, values: {}, replies: {} };

/** One message of each type, with the fields that it must have. */
export const messages: readonly Message[] = [
  { type: 'Campaign', term: 1, last: { index: 1, term: 1 } },
  { type: 'Vote', term: 1 },
  { type: 'Append', term: 1, part: EMPTY_LOG, committed: 0 },
  { type: 'InstallSnapshot', term: 1, snapshot: NO_SNAPSHOT },
  { type: 'Confirm', term: 1, upTo: 1 },
];

/** What a server notes: the fields that the stub gives, and what has just happened. */
export interface Noted extends Store {
  readonly does: 'leads' | 'commits' | 'applies' | 'compacts' | 'recovers' | 'installs';
  readonly term: number;
  readonly applied: number;
  readonly log: Log;
}

function noted(server: RaftServer, does: Noted['does']): Noted {
  const { currentTerm: term, lastApplied: applied, log, values, replies } = server;
  return { does, term, applied, log, values, replies };
}

/** The applied entries that a log may keep for a slow follower, as the lesson says. */
export const MAX_KEPT = 3;

/** What the checks have last seen of each server. It only matters within a step, so it's no part of a server's state. */
const lastSeen = new WeakMap<RaftServer, Noted>();

/** The step of the exercise in which the attendee writes each of these methods. */
const STEP = { recover: 2, catchUp: 3, onSnapshot: 4 };

/**
 * The attendee's server, with stand-ins for all but its first `steps` steps, so that those can be tested before the
 * rest is written. At first, s1 leads term 1.
 */
export function serverWith(steps: number) {
  return class Server extends RaftServer {
    /** The running timers to which it has left some work, such as saving a snapshot. */
    deferredTimers: readonly string[] = [];

    override start(): void {
      const isNew = this.currentTerm === 0;
      if (steps >= STEP.recover) super.start();
      if (!isNew) return this.noteForChecks('recovers', `is back at entry ${this.lastApplied}`);
      this.enterTerm(1);
      if (this.id === 's1') this.becomeLeader();
    }

    override compact(): void {
      super.compact();
      this.noteForChecks('compacts', `log.offset = ${this.log.offset}`);
    }

    override catchUp(follower: ProcessId, next: number): void {
      this.cutLongLog();
      if (steps >= STEP.catchUp) this.notingChanges(() => super.catchUp(follower, next));
      else this.sendEntries(follower, Math.max(next, this.log.offset + 1));
    }

    override sendEntries(to: ProcessId, next: number): void {
      if (next > this.log.offset) super.sendEntries(to, next);
      else this.note(`has no entry ${next} to send`, { isGone: next });
    }

    override onSnapshot(snapshot: Snapshot, leader: ProcessId): void {
      if (steps < STEP.onSnapshot) return this.confirm(leader, this.lastApplied);
      super.onSnapshot(snapshot, leader);
      this.noteForChecks('installs', `lastApplied = ${this.lastApplied}`);
    }

    override becomeLeader(): void {
      this.note(`leads term ${this.currentTerm}`, noted(this, 'leads'));
      super.becomeLeader();
    }

    override applyUpTo(index: number): void {
      if (index <= this.lastApplied) return;
      super.applyUpTo(index);
      const does = this.state === 'leader' ? 'commits' : 'applies';
      this.noteForChecks(does, `${does} up to ${this.lastApplied}`);
    }

    override timeout(timer: string): void {
      this.deferredTimers = this.deferredTimers.filter((each) => each !== timer);
      this.notingChanges(() => super.timeout(timer));
    }

    protected override setTimer(timer: string, ms: number): void {
      const others = this.deferredTimers.filter((each) => each !== timer);
      this.deferredTimers = deferredWork.isDeferred(timer, ms)
        ? [...others, timer].toSorted()
        : others;
      super.setTimer(timer, ms);
    }

    protected override cancelTimer(timer: string): void {
      this.deferredTimers = this.deferredTimers.filter((each) => each !== timer);
      super.cancelTimer(timer);
    }

    /**
     * A leader that keeps more entries than the lesson allows would hardly ever send a snapshot, so steps 3 and 4 would go
     * untested. Unless it's still at work, its log is therefore cut for it.
     */
    private cutLongLog(): void {
      if (this.deferredTimers.length > 0 || this.lastApplied - this.log.offset <= MAX_KEPT) return;
      const saved = this.disk.read<Snapshot>('snapshot')?.index ?? 0;
      const index = Math.min(saved, this.lastApplied) - MAX_KEPT;
      if (!(index > this.log.offset)) return;
      this.note(`the tests cut its log up to ${index}`);
      this.disk.flush();
      this.cutLog(index);
    }

    /**
     * Runs a step that may finish an install or a compaction in the background, and notes the state if it has. The step may
     * also handle a queued message, and what that changes has been noted already.
     */
    private notingChanges(step: () => void): void {
      lastSeen.set(this, noted(this, 'applies'));
      step();
      const { term, applied, values, replies, log } = lastSeen.get(this)!;
      const isSameStore = values === this.values && replies === this.replies;
      if (applied !== this.lastApplied || !isSameStore || term > this.currentTerm)
        this.noteForChecks('installs', `lastApplied = ${this.lastApplied}`);
      else if (log.offset !== this.log.offset || termIn(log, applied) !== this.termAt(applied))
        this.noteForChecks('compacts', `log.offset = ${this.log.offset}`);
    }

    private noteForChecks(does: Noted['does'], text: string): void {
      const now = noted(this, does);
      lastSeen.set(this, now);
      this.note(text, now);
    }
  };
}

export type Server = InstanceType<ReturnType<typeof serverWith>>;

export const KEYS = ['a', 'b', 'c'];

/** Alice sets the keys in turn, each to the index of its entry. */
export function write(server: RaftServer, count: number): void {
  const commands = Array.from({ length: count }, (_, nth): Command => {
    const seq = server.lastIndex + 1 + nth;
    return { client: 'alice', seq, key: KEYS[(seq + 1) % KEYS.length]!, value: seq };
  });
  if (server.state === 'leader' && count > 0) server.append(commands);
}

/** Bob deletes these keys. */
export function remove(server: RaftServer, keys: readonly string[]): void {
  const first = server.lastIndex + 1;
  server.append(keys.map((key, nth) => ({ client: 'bob', seq: first + nth, key, value: null })));
}

export function heartbeat(server: RaftServer, followers: readonly ProcessId[]): void {
  if (server.state === 'leader') for (const id of followers) server.heartbeat(id);
}
