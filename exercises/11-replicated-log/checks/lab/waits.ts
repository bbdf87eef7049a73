// How long a write waited in a run, and for what.
import type { Growth, Run, Write } from './run.ts';

export const endOf = ({ confirmed }: Write, { untilMs }: Run) => confirmed?.atMs ?? untilMs;

export const waitOf = (write: Write, run: Run) => endOf(write, run) - write.sentMs;

export const majorityOf = ({ distances }: Run) => Math.floor(distances.size / 2) + 1;

/** What the cluster lacked while a write waited, if that was more than a reply. */
export function findObstacle(write: Write, run: Run): 'no majority' | 'no leader' | undefined {
  const isWaitingAt = (ms: number) => write.sentMs <= ms && ms < endOf(write, run);
  const countUp = (ms: number) =>
    run.distances.size - run.crashes.filter(({ from, to }) => from <= ms && ms < to).length;
  const moments = [write.sentMs, ...run.crashes.map(({ from }) => from)].filter(isWaitingAt);
  if (moments.some((ms) => countUp(ms) < majorityOf(run))) return 'no majority';
  return run.newLeaders.some(({ atMs }) => isWaitingAt(atMs)) ? 'no leader' : undefined;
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
