// What the verbs of an election's tables are made of. The network holds each message until a verb delivers it, and a
// monitor for each server judges the run whenever it settles.
import {
  breaksRule,
  type ProcessId,
  restarts,
  same,
  show,
  type Simulation,
  verbsFor,
} from '#harness';
import { isRunning } from '../timers.ts';
import type { Election } from './cluster.ts';
import { type ElectionMonitor, type MonitorSetting, whyNotWaiting } from './monitor.ts';
import { type ElectionMessage, type ElectionPost, isElectionTimer } from './protocol.ts';
import { LOG_CELL } from './variants.ts';

/** A `Run` whose context has a monitor for each server. */
interface MonitoredRun<Monitor = ElectionMonitor> extends Simulation {
  readonly context: { readonly monitors: ReadonlyMap<ProcessId, Monitor> };
  readonly latencyMs: unknown;
  settle(): this;
}

/** For a protocol's `context`: a monitor for each server. */
export function monitorsFor<Monitor extends ElectionMonitor>(
  election: Election<Monitor>,
  setting: Omit<MonitorSetting, 'id'>,
): ReadonlyMap<ProcessId, Monitor> {
  const ids = Object.keys(setting.logs);
  return new Map(ids.map((id) => [id, election.refereeOf({ ...setting, id })]));
}

/** Lets time pass until the servers have done what they've left to short timers. */
export function awaitDeferredWork(run: MonitoredRun): void {
  for (const monitor of run.context.monitors.values()) monitor.awaitDeferredWork(run);
}

/** The part of a protocol's definition that all elections share. */
export const ELECTION_DEFINITION = {
  sizes: [5],
  observes: ['send', 'deliver', 'note', 'write', 'crash'],
  // Heartbeats run by themselves, and the servers of a table postpone their timer 'election'.
  scriptedTimers: [],
  // The monitors have the obligations.
  obligations: [],
  onSettle(run: MonitoredRun): void {
    awaitDeferredWork(run);
    for (const monitor of run.context.monitors.values()) monitor.catchUp(run.nowMs);
  },
  setUp({ trace }: MonitoredRun): void {
    // A row fires this timer long before it's due, which would look like a bug in the attempt.
    trace.timeouts = (timer) =>
      timer === 'election' ? 'timer election, fired early by the test' : undefined;
  },
  // No log changes in an election.
  showDisk: ({ log: _, ...kept }: Readonly<Record<string, unknown>>) => show(kept),
} as const;

const verb = verbsFor<MonitoredRun>({ log: LOG_CELL });

/** The verbs that all elections share. */
export const ELECTION_VERBS = [
  // `drawnCluster` has read these two rows before the run begins.
  verb('logs', { cells: ['{log}'] }, () => {}),
  verb('all begin in {term:number}', () => {}),

  verb('{who} restarts', (run, { who }) => {
    restarts(run, who);
    run.settle();
  }),
  verb('{ms:number} ms later', (run, { ms }) => void run.runFor(ms).settle()),
];

/** What a server's monitor knows about it. */
export function monitorOf<Monitor>(run: MonitoredRun<Monitor>, id: ProcessId): Monitor {
  return run.context.monitors.get(id) as Monitor;
}

export function otherServers(run: MonitoredRun, id: ProcessId): readonly ProcessId[] {
  return [...run.context.monitors.keys()].filter((each) => each !== id);
}

/** @throws Broken unless the server's timer 'election' is running */
export function expectElectionTimer({ trace }: Simulation, id: ProcessId): void {
  if (isRunning(trace, id, 'election')) return;
  const last = trace.events.findLast(({ process }) => process === id);
  breaksRule('waiting', `${id} ${whyNotWaiting(last)}`, trace, last);
}

/** Lets a server's timer 'election' run out, and waits for the messages that the server sends to itself. */
export function fireElectionTimer(run: MonitoredRun, id: ProcessId): void {
  expectElectionTimer(run, id);
  run.fire(id, 'election').runFor(Number(run.latencyMs)).settle();
}

/** Delivers a copy of the last such message on a link, if there is one. Returns the reply. */
export function deliverLatest(
  run: MonitoredRun,
  from: ProcessId,
  to: ProcessId,
  pattern: ElectionMessage,
): ElectionMessage | undefined {
  const since = run.trace.length;
  const fields = Object.entries(pattern);
  const last = run
    .held(from, to)
    .findLast((held) => fields.every(([name, value]) => same(Object(held)[name], value)));
  if (last === undefined) return undefined;
  run.deliverCopy(from, to, (held) => held === last);
  run.settle();
  return sentByServer(run, to, `${pattern.type}Reply`, since).findLast((each) => each.to === from)
    ?.message;
}

/** Delivers a copy of each reply of a type that a server was ever sent. With `twice`, the reply itself follows, and is gone. */
export function deliverReplies(
  run: MonitoredRun,
  id: ProcessId,
  type: string,
  how?: 'twice',
): void {
  for (const from of otherServers(run, id)) {
    for (const message of run.held(from, id)) {
      if ((message as ElectionMessage).type !== type) continue;
      run.deliverCopy(from, id, (each) => each === message);
      if (how === 'twice') run.deliver(from, id, (each) => each === message);
      run.settle();
    }
  }
}

/** The messages of a type that a server has sent, from the trace's entry `since` on. */
export function sentByServer(
  { trace }: Simulation,
  id: ProcessId,
  type: string,
  since = 0,
): readonly ElectionPost[] {
  return (trace.all('send') as readonly ElectionPost[]).filter(
    ({ process, message, index }) => process === id && message.type === type && index >= since,
  );
}

/** Whether a server has set or cancelled its timer 'election', from the trace's entry `since` on. */
export function hasTouchedElectionTimer(
  { trace }: Simulation,
  id: ProcessId,
  since: number,
): boolean {
  return trace.events.slice(since).some((event) => event.process === id && isElectionTimer(event));
}
