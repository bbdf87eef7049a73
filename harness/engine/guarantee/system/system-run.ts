// Plays one run of a `System` in the simulator: makes its calls, records their history, checks its `invariant` after
// every event, and its liveness condition `eventually` at the end. random-runs.ts and storm-runs.ts share this loop.
// Each brings a `Pacer`, whose simulation has the faults.
import type { Operation } from '../../linearizability/history.ts';
import { thawed } from '../../simulator/plain-data.ts';
import type { Process, ProcessId } from '../../simulator/process.ts';
import { count, messageOf, show } from '../../simulator/show.ts';
import type { Simulation } from '../../simulator/simulation.ts';
import { isThenable } from '../../simulator/thenable.ts';
import { STEPS } from '../../simulator/trace.ts';
import { fieldsRead } from './fields-read.ts';
import { breakingMessage, observe } from './observations.ts';
import { allowsRejection } from './rejections.ts';
import {
  type AnySystem,
  assertPredicate,
  invoke,
  labelOf,
  type MethodCall,
  recordCoverage,
} from '../system.ts';
import { Broken } from '../verdict.ts';

export type TimedCall = MethodCall & { readonly atMs: number };

/** A run, as far as it has got. */
export interface RunSoFar {
  readonly world: Simulation;
  readonly history: readonly Operation[];
  /** Whether a timer is running, so that more could happen. */
  readonly isCutOff: () => boolean;
  /** Counts the calls that failed as `mayReject` allows, and those that still wait. A crash has ended any others without a result. */
  readonly countCalls: () => { readonly rejected: number; readonly open: number };
}

/** Advances a simulation, and decides when its run is over. */
export interface Pacer {
  readonly world: Simulation;
  readonly endMs: number;
  /** Handles the next event. Returns false if none is due by `endMs`. */
  step(hasOpenCall: boolean): boolean;
  /** Gives `eventually` more time, or returns false. */
  extend(): boolean;
  /** Gives the pacer a function with which it can add calls while the run goes on. */
  connect?(addCall: (call: TimedCall) => void): void;
}

/**
 * Yields after each event, before the invariant is checked, so that the caller can let code behind an `await` go on.
 *
 * @param unseenSituations The names in the system's `sometimes` that no run has made true yet.
 */
export function* play(
  system: AnySystem,
  calls: readonly TimedCall[],
  pacer: Pacer,
  unseenSituations?: Set<string>,
): Iterable<RunSoFar> {
  const { world } = pacer;
  const { trace } = world;
  const { history, nextCall, hasOpenCall, schedule, countCalls } = makeCalls(world, calls, system);
  observe(history, trace);
  // A replay schedules all calls at the start, so each comes first in its ms. Rank -1 does that for a call added later.
  pacer.connect?.((call) => schedule(call, -1));
  const isCutOff = () => world.ids.some((id) => world.machine(id).timers.running().length > 0);
  const run = { world, history, isCutOff, countCalls };
  const processes = cachedProcesses(world);
  let checkedEntries = 0;
  const invariantFails = () => {
    try {
      assertPredicate(system, 'invariant', [processes(), history]);
      return false;
    } catch {
      return true;
    }
  };
  const evidence = () => ({
    trace,
    at: [
      breakingMessage(history, checkedEntries, invariantFails) ??
        trace.events.slice(checkedEntries).findLast(({ kind }) => EVIDENCE_KINDS.has(kind)),
    ],
  });
  const judge = (name: 'invariant' | 'eventually') => {
    const down = name === 'eventually' ? world.ids.filter((id) => !world.machine(id).up) : [];
    if (system[name] === undefined) return;
    try {
      assertPredicate(system, name, [processes(), history, down], evidence);
    } catch (error) {
      // For the report, run the failed check again, and record which fields it reads.
      if (trace.changes)
        trace.fieldsRead = fieldsRead(processes(), (watched) =>
          assertPredicate(system, name, [watched, history, down]),
        );
      throw error;
    }
  };

  world.boot();
  for (;;) {
    do {
      if (trace.length === checkedEntries) continue;
      yield run;
      judge('invariant');
      if (unseenSituations?.size) recordCoverage(system, unseenSituations, [processes(), history]);
      checkedEntries = trace.length;
    } while (nextCall() || pacer.step(hasOpenCall()));
    try {
      return judge('eventually');
    } catch (error) {
      if (!(error instanceof Broken) || world.isQuiet) throw error;
      // A protocol with slow retries isn't stuck.
      if (pacer.extend()) continue;
      if (isCutOff())
        error.message += ` (After ${count(Math.round(pacer.endMs))} ms, with a timer still running.)`;
      throw error;
    }
  }
}

/** The processes by name. They only change in a crash or a restart, and one that's down takes long to build. */
function cachedProcesses(world: Simulation): () => object {
  const machines = world.ids.map((id) => world.machine(id));
  let last = { changes: -1, all: {} };
  return () => {
    const changes = machines.reduce((sum, { crashes, up }) => sum + 2 * crashes + Number(up), 0);
    if (changes !== last.changes)
      last = {
        changes,
        all: Object.fromEntries(machines.map((each) => [each.id, each.toLookAt()])),
      };
    return last.all;
  };
}

/** Schedules calls, and records their history. `nextCall` lets an idle client make its next one, if it's due. */
function makeCalls(world: Simulation, calls: readonly TimedCall[], system: AnySystem) {
  const history: Operation[] = [];
  let rejected = 0;
  /** The calls that haven't returned, each with its process's crash count at its start. A later crash aborts the call. */
  const pendingCalls: { readonly id: ProcessId; readonly crashes: number }[] = [];
  const isOpen = ({ id, crashes }: (typeof pendingCalls)[number]) =>
    world.machine(id).crashes === crashes;
  const begin = (id: ProcessId) => {
    const entry = { id, crashes: world.machine(id).crashes };
    pendingCalls.push(entry);
    return () => void pendingCalls.splice(pendingCalls.indexOf(entry), 1);
  };
  const performCall = (call: TimedCall, process: Process, end: () => void) => {
    const { id: client, method: op, argument } = call;
    const machine = world.machine(client);
    const invocation = { client, op, argument, invokedAt: world.trace.length - 1 };
    const historyIndex = history.push(invocation) - 1;
    let returned: unknown;
    const respond = (result: unknown) => {
      if (machine.hasCrashed) return;
      const text = result === undefined ? `${op} returns` : `${op} returns ${show(result)}`;
      if (returned !== undefined) machine.remark(text, { kind: 'returned', op });
      history[historyIndex] = {
        ...invocation,
        result: thawed(result),
        respondedAt: world.trace.length - 1,
      };
      end();
    };
    // In the history it stays without a response, because it may still take effect.
    const reject = (error: unknown) => {
      if (!allowsRejection(system, error)) throw error;
      rejected++;
      machine.remark(`${op} fails: ${messageOf(error)}`, { kind: 'rejected', op });
      end();
    };
    try {
      returned = invoke(process, call);
    } catch (error) {
      return reject(error);
    }
    return isThenable(returned)
      ? Promise.resolve(returned).then(respond, reject)
      : respond(returned);
  };

  const queuedCalls: TimedCall[] = [];
  const schedule = (call: TimedCall, rank = 0) => {
    // A client makes one call at a time, so its call only joins a queue. `faultAt` runs any function at a given time.
    if (Object.hasOwn(system.clients ?? {}, call.id))
      world.faultAt(call.atMs, () => queuedCalls.push(call), rank);
    else
      world.callAt(
        call.atMs,
        call.id,
        labelOf(call),
        (process) => performCall(call, process, begin(call.id)),
        rank,
      );
  };
  for (const call of calls) schedule(call);
  const isIdle = ({ id }: TimedCall) =>
    world.machine(id).up && !pendingCalls.some((each) => each.id === id && isOpen(each));
  const nextCall = () => {
    const call = queuedCalls.find(isIdle);
    if (call === undefined) return false;
    queuedCalls.splice(queuedCalls.indexOf(call), 1);
    const end = begin(call.id);
    world.call(call.id, labelOf(call), (process) => performCall(call, process, end));
    return true;
  };
  const countCalls = () => ({ rejected, open: pendingCalls.filter(isOpen).length });
  return { history, nextCall, schedule, countCalls, hasOpenCall: () => pendingCalls.some(isOpen) };
}

/** The entries that can show when an invariant broke. */
const EVIDENCE_KINDS = new Set([...STEPS, 'crash', 'note']);
