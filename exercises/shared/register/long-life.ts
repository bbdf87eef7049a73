// The long life of a register's replica, for `crashInLongLife` (../long-lives.ts): many writes, and then a fetch.
import {
  checkSmallest,
  GRACE_MS,
  type Process,
  type ProcessId,
  restarts,
  says,
  show,
  type Simulation,
  type Trace,
  type TraceEvent,
  violated,
} from '#harness';
import { isDone, operations } from '../client-operations.ts';
import { crashInLongLife } from '../long-lives.ts';
import { when } from '../wording.ts';

interface LongLife<P extends Process<never>> {
  /** Sets up a fresh run, in which the replica only hears from `carol`, a stub peer. */
  readonly begin: () => Simulation<P>;
  readonly replica: ProcessId;
  /** Has the replica write a value itself, if it serves clients. It does so after carol's writes. */
  readonly writesItself?: (world: Simulation<P>, value: number) => void;
}

/** Enough for a journal of 50 records to fill up twice. The values are 1, 2, 3 and so on. */
const WRITES = 105;

/** Whichever step of a long life a crash hits, the replica keeps the last value that it has confirmed. @throws Broken */
export function crashOldReplica<P extends Process<never>>({
  begin,
  replica,
  writesItself,
}: LongLife<P>): void {
  const length = writesItself ? 2 * WRITES : WRITES;
  type Run = { readonly world: Simulation<P> };
  const write =
    (value: number) =>
    ({ world }: Run) => {
      const version = { counter: value, writer: 'carol' };
      if (writesItself && value > WRITES) writesItself(world, value);
      else says(world, 'carol', replica, { type: 'store', request: value, version, value });
      world.runFor(STEP_MS);
    };
  const restart = ({ world }: Run) => (restarts(world, replica), world.runFor(STEP_MS));
  const fetch = ({ world }: Run) => {
    says(world, 'carol', replica, { type: 'fetch', request: 0 });
    checkFetched(world.runFor(STEP_MS).trace, replica);
  };
  const start = () => ({ world: begin().runFor(0) });
  const writes = Array.from({ length }, (_, nth) => write(nth + 1));

  checkSmallest(length, (lived) => {
    const run = start();
    for (const move of [...writes.slice(0, lived), restart, fetch]) move(run);
  });
  crashInLongLife(replica, { start, life: [...writes, restart], afterwards: () => [fetch] });
}

/** Enough for a round trip and a slow disk. */
const STEP_MS = GRACE_MS + 30;

/** The replica's answer to carol's fetch has the last value that it has confirmed, or a later one. */
function checkFetched(trace: Trace, replica: ProcessId): void {
  const replies = trace
    .all('send')
    .filter(({ from, to }) => from === replica && to === 'carol')
    .map((event) => ({ event, ...(event.message as Reply) }));
  const fetched = replies.findLast(({ type }) => type === 'fetched');
  const stored = replies.findLast(({ type }) => type === 'stored');
  const own = operations(trace).findLast(isDone);
  const [value, event]: [unknown, TraceEvent | undefined] = own
    ? [own.value, trace.at(own.end?.index ?? 0)]
    : [stored?.request, stored?.event];
  if (!fetched || !event || Number(fetched.value) >= Number(value)) return;
  const older =
    fetched.value === null ? 'that nothing was written' : `the older value ${show(fetched.value)}`;
  violated(
    `${replica} confirmed the write of ${show(value)}${when(event)}, but after a crash, it reported ${older}${when(fetched.event)}.`,
    trace,
    event,
    fetched.event,
  );
}

interface Reply {
  readonly type: string;
  readonly request: number;
  readonly value?: unknown;
}
