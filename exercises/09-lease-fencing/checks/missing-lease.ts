// Ends a check in which a worker didn't get the lease in time, and works out from the trace which worker is to blame.
// `lock` is the last write to the lock. Its `worker` is the holder, which is empty if the lease is free.
import { hangs, type ProcessId, type TraceEvent } from '#harness';
import { isRunning } from '../../shared/timers.ts';
import { when } from '../../shared/wording.ts';
import { answerMs, leaseMs, type Message } from '../lease-fencing.ts';
import type { World } from './cluster.ts';
import type { Past } from './state.ts';

/**
 * Reports that a worker should have the lease by now, and what happened instead. `earlier` is a sentence to append, about
 * the earlier rounds of a long run.
 *
 * @throws Broken always
 */
export function failMissingLease(world: World, id: ProcessId, past: Past, earlier = ''): never {
  const [who, sentence] = blame(world, id, past);
  hangs(world, who, sentence + earlier);
}

/** The worker at fault and the sentence. That may be the last holder, if it never freed the lock. */
function blame(world: World, id: ProcessId, { lock }: Past): readonly [ProcessId, string] {
  const instead = describeInaction(world, id, lock);
  if (lock === undefined) return [id, `${instead}. Nobody has ever had the lease.`];
  const { worker, token } = lock;
  const last = world.trace.all('note').findLast(({ process }) => process === worker);
  if (worker !== id && last?.text === 'done') {
    const finished = `${worker} finished its work${when(last)}`;
    const refused = world.trace.events.find(
      (event) => event.index > last.index && event.process === worker && typeOf(event) === '412',
    );
    const wait = `${id} has to wait until the lease runs out`;
    return [
      worker,
      refused
        ? `${finished}, but gave up the lease with an old ETag. The store refused that, so ${wait}.`
        : `${finished}, but the lock still has its name in it. So ${wait}.`,
    ];
  }
  if (worker === id) {
    const gave = `The store gave ${id} the lease${when(lock)}, with token ${token}`;
    const hasRestarted = world.trace
      .all('restart')
      .some(({ process, index }) => process === id && index > (lock.index ?? 0));
    return [
      id,
      `${gave}, but ${id} ${hasRestarted ? 'has restarted, and ' : ''}doesn't know that. ${instead}.`,
    ];
  }
  // A 'step' is the test's call that gave the worker its task.
  const began = world.trace.all('step').findLast(({ process }) => process === id);
  if (worker === '' && began !== undefined && began.index > (lock.index ?? 0)) {
    const free = `The lease was free when ${id} began${when(began)}: its holder is ''`;
    const ms = Math.round(world.nowMs - began.at);
    return [id, `${instead}. ${free}. But ${ms} ms later, ${id} still doesn't have it.`];
  }
  const why =
    worker === ''
      ? `The lease has been free since ${Math.round(lock.at ?? 0)} ms: its holder is ''`
      : `${worker} last wrote the lock${when(lock)}, and a lease lasts ${leaseMs} ms`;
  return [id, `${instead}. ${why}.`];
}

/** What a worker did since the lock was last written, instead of taking it. */
function describeInaction(
  world: World,
  id: ProcessId,
  { index: since = 0 }: Partial<Past[string]> = {},
): string {
  const { trace } = world;
  const itsEvents = trace.events.filter(({ process }) => process === id);
  const asked = itsEvents.filter((event) => event.kind === 'send' && event.to === 'store');
  const recent = asked.filter(({ index }) => index > since).map(typeOf);
  const times = `${recent.length} times${asked.length > recent.length ? ' since the last write' : ''}`;
  if (recent.length > 1 && !recent.includes('PUT')) {
    return `${id} looked at the lock ${times}, but never tried to take it`;
  }
  const timer = itsEvents.findLast((event) => event.kind === 'timer-set' && event.timer === 'get');
  if (timer?.kind === 'timer-set' && isRunning(trace, id, 'get')) {
    const ms = timer.ms.toLocaleString('en', { useGrouping: 'min2' });
    return `${id} set a timer for ${ms} ms${when(timer)}`;
  }
  const last = asked.at(-1);
  if (last === undefined) return `${id} never asked the store for the lock`;
  const answers = itsEvents.filter((event) => event.kind === 'deliver' && event.from === 'store');
  const answer = answers.at(-1);
  const isSilent = answer === undefined || answer.index < last.index;
  if (isSilent && world.nowMs - last.at > answerMs) {
    return `${id} got no answer to its ${typeOf(last)}${when(last)}, and never tried again`;
  }
  if (isSilent) return `${id} has asked the store ${times}, and still has no lease`;
  const said = `The store said ${typeOf(answer)} to ${id}${when(answer)}`;
  const isTaken = typeOf(last) === 'PUT' && typeOf(answer) === '200';
  return `${said}, and ${id} never ${isTaken ? 'called hold()' : 'tried again'}`;
}

function typeOf(event: TraceEvent): string {
  return 'message' in event ? (event.message as Message).type : '';
}
