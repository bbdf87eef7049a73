// For model checking. A process may leave a flush or a message to a short timer, which would use up the budget of timeouts.
// So the first search does such work at once, and a second one lets the acceptors' work be interrupted.
import { GRACE_MS, type Process, type ProcessId, simulate, type TraceEvent } from '#harness';
import type { Message, Value } from '../single-value-paxos.ts';
import { cluster, request } from './cluster.ts';
import { learnedIn } from './state.ts';

/** Picks timers by their name, and by the time that they were set to. */
export type IsDeferred = (timer: string, ms: number) => boolean;

/** A ballot has five steps, and each may be left to a timer. */
const TRIAL_MS = 6 * GRACE_MS;

/**
 * Finds the timers to which the attempt leaves its work, or returns undefined if there are none. A retry may have a short
 * timer, too, so this goes by what the timers do in a trial run without rivals.
 */
export function findDeferredWork(): IsDeferred | undefined {
  const { label, act } = request('x');
  const { trace } = simulate({ ...cluster(3), latencyMs: 1 })
    .call('p1', label, act)
    .runFor(TRIAL_MS);
  const first = (type: Message['type']) =>
    trace.all('send').find(({ message }) => (message as Message)?.type === type);
  const learning = trace.all('note').find((note) => learnedIn(note) !== undefined);
  const timersBehind = (effect: TraceEvent | undefined): readonly string[] => {
    const trigger = trace.at(effect?.cause ?? 0);
    if (trigger.kind !== 'timeout') return [];
    const set = trace.at(trigger.cause ?? 0);
    const isShort = set.kind === 'timer-set' && set.ms <= GRACE_MS;
    return isShort ? [stemOf(trigger.timer), ...timersBehind(set)] : [];
  };
  const effects = [first('promise'), first('accept'), first('accepted'), learning];
  const stems = new Set(effects.flatMap(timersBehind));
  return stems.size === 0 ? undefined : (timer, ms) => ms <= GRACE_MS && stems.has(stemOf(timer));
}

/** A timer's name up to its first digit. The rest may name a request or a process. */
const stemOf = (timer: string) => timer.replace(/\d.*/, '');

/** What the subclass below calls. Only a proposer has `propose`. */
type Role = new () => Process<Message> & {
  propose(value: Value): void;
  receive(message: Message, from: ProcessId): void;
};

/** Returns a subclass whose deferred work happens at the end of each step, as it may in any run. */
export function withWorkAtOnce<Class extends new () => Process<Message>>(
  Base: Class,
  isDeferred: IsDeferred,
): Class {
  return class extends (Base as unknown as Role) {
    deferredTimers: readonly string[] = [];

    protected override setTimer(timer: string, ms: number): void {
      this.cancelTimer(timer);
      if (isDeferred(timer, ms)) this.deferredTimers = [...this.deferredTimers, timer];
      else super.setTimer(timer, ms);
    }

    protected override cancelTimer(timer: string): void {
      this.deferredTimers = this.deferredTimers.filter((each) => each !== timer);
      super.cancelTimer(timer);
    }

    override propose(value: Value): void {
      super.propose(value);
      this.runDeferredTimers();
    }

    override receive(message: Message, from: ProcessId): void {
      super.receive(message, from);
      this.runDeferredTimers();
    }

    override timeout(timer: string): void {
      super.timeout(timer);
      this.runDeferredTimers();
    }

    /** Each timer only runs once, because it may set itself again. */
    runDeferredTimers(done: readonly string[] = []): void {
      const timer = this.deferredTimers.find((each) => !done.includes(stemOf(each)));
      if (timer === undefined) return;
      this.cancelTimer(timer);
      super.timeout(timer);
      this.runDeferredTimers([...done, stemOf(timer)]);
    }
  } as unknown as Class;
}
