// What the checks know about a run: the events of all cities so far, each with its timestamp.
import { type Fact, type Rule, same } from '#harness';
import type { Letter, Stamped } from './cluster.ts';

/** A city worked, wrote a letter, or read one. */
export type Event = Pick<Fact<Letter>, 'by' | 'index'> & Stamped;
/** The events so far, oldest first. */
export type Past = readonly Event[];
export type ClockRule = Rule<Letter, Past>;

export const initial = (): Past => [];

export function next(past: Past, fact: Fact<Letter>): Past {
  const event = eventIn(fact);
  return event ? [...past, event] : past;
}

/** The event in a fact, if the fact is a city's note. */
export function eventIn(fact: Fact<Letter>): Event | undefined {
  if (fact.type !== 'note') return undefined;
  return { by: fact.by, index: fact.index, ...(fact.about as Stamped) };
}

/** An event's direct causes: the previous event of its city, and the writing of the letter that it reads. */
export function causesOf({ by, letter }: Event, past: Past): Past {
  const before = past.findLast((each) => each.by === by);
  const writing =
    letter && past.find(({ does, stamp }) => does === 'writes' && same(stamp, letter));
  return [before, writing].filter((each) => each !== undefined);
}
