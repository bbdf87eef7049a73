// How long a write waited in a run, and for what.
import type { Growth, Run, Write } from './run.ts';
import { FIRST_LEADER } from './settings.ts';

export const endOf = ({ confirmed }: Write, { untilMs }: Run) => confirmed?.atMs ?? untilMs;

export const waitOf = (write: Write, run: Run) => endOf(write, run) - write.sentMs;

export const majorityOf = ({ distances }: Run) => Math.floor(distances.size / 2) + 1;

/** A part of a write's wait, and what the cluster lacked during it, if that was more than a reply. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly obstacle: 'no majority' | 'no leader' | undefined;
}

/** Divides a write's wait wherever its reason changes. */
export function divideWait(write: Write, run: Run): readonly Stretch[] {
  const endMs = endOf(write, run);
  const changes = [
    ...run.crashes.flatMap(({ from, to }) => [from, to]),
    ...run.newLeaders.map(({ atMs }) => atMs),
  ].filter((ms) => write.sentMs < ms && ms < endMs);
  const starts = [write.sentMs, ...changes.toSorted((a, b) => a - b)]
    .map((from) => ({ from, obstacle: findObstacle(from, run) }))
    .filter(({ obstacle }, nth, all) => nth === 0 || obstacle !== all[nth - 1]!.obstacle);
  return starts.map((start, nth) => ({ ...start, to: starts[nth + 1]?.from ?? endMs }));
}

function findObstacle(ms: number, run: Run): Stretch['obstacle'] {
  const { distances, crashes, newLeaders } = run;
  const down = crashes.filter(({ from, to }) => from <= ms && ms < to);
  if (distances.size - down.length < majorityOf(run)) return 'no majority';
  // A leader that has crashed comes back as a follower.
  const leader = newLeaders.findLast(({ atMs }) => atMs <= ms) ?? { id: FIRST_LEADER, atMs: 0 };
  const hasCrashed = crashes.some(
    ({ id, from }) => id === leader.id && leader.atMs <= from && from <= ms,
  );
  return hasCrashed ? 'no leader' : undefined;
}

/** Whether a write was still waiting for a follower's new entries when the follower's reply arrived. */
export function isAwaitedBy(write: Write, { added, reply }: Growth, run: Run): boolean {
  if (reply === undefined) return false;
  return added.includes(write.command) && reply.arrivedMs <= endOf(write, run);
}

/** Whether a follower gets an entry that was written before it came back from a crash. */
export function isCatchingUp({ id, atMs, added, request }: Growth, run: Run): boolean {
  const crash = run.crashes.find((each) => each.id === id);
  const write = run.writes.find(({ command }) => command === added[0])!;
  if (request === undefined || crash === undefined) return false;
  return write.sentMs < crash.to && crash.to <= atMs;
}
