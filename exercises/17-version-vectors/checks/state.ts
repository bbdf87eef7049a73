// What the checks know about a run: each add, remove and merge that a replica has noted.
import type { Fact, Rule, Run } from '#harness';
import type { Message, Noted } from './cluster.ts';

/** An add, a remove or a merge, with the cart that came of it. */
export type CartEvent = Pick<Fact<Message>, 'by' | 'at' | 'index'> & Noted;
/** Oldest first. */
export type Past = readonly CartEvent[];

export type CartRun = Run<Message, Past>;
/** A sentence and the earlier events that show it, or undefined if all is well. */
export type Objection = ReturnType<Rule<Message>>;

export const state = {
  initial: (): Past => [],
  next(past: Past, fact: Fact<Message>): Past {
    if (fact.type !== 'note' || fact.about === undefined) return past;
    const { by, at, index, about } = fact;
    return [...past, { by, at, index, ...(about as Noted) }];
  },
};

/** Makes an invariant of a function that judges each new event. `past` is without that event, and `soFar` with it. */
export function onEachEvent(
  judge: (event: CartEvent, past: Past, soFar: Past) => Objection,
): Rule<Message, Past> {
  return (_fact, { state: past }, soFar) =>
    soFar === past ? undefined : judge(soFar.at(-1)!, past, soFar);
}

/** Whether a change had reached the replica at this event: it happened before the event, or it is the event. */
export function knew({ reached }: CartEvent, change: CartEvent): boolean {
  return (reached[change.by] ?? 0) >= (change.reached[change.by] ?? 0);
}
