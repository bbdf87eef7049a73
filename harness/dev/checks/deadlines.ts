// The lessons whose subject sets a deadline, so that one of the habits of rewrites.ts may cost points there.
import type { Rewrite } from './rewrites.ts';

/** A rule of a lesson that leaves a process less time than docs/process.md does. */
export interface Deadline {
  /** The exercise's number. */
  readonly exercise: string;
  /** The words in which its lesson states the rule. */
  readonly lesson: string;
  readonly rewrites: readonly Rewrite['name'][];
  /** The guarantees that these rewrites may fail. */
  readonly guarantees: readonly string[];
}

export const DEADLINES: readonly Deadline[] = [
  // A write takes four messages in a row, so four long waits don't fit into an operation's timeout.
  {
    exercise: '02',
    lesson: 'all those waits have to fit into the 200 ms',
    rewrites: ['slow inbox'],
    guarantees: ['ends-in-time'],
  },
  {
    exercise: '03',
    lesson: 'all those waits have to fit into the 200 ms',
    rewrites: ['slow inbox'],
    guarantees: ['ends-in-time'],
  },
  {
    exercise: '08',
    lesson: 'all those waits have to fit into the 200 ms',
    rewrites: ['slow inbox'],
    guarantees: ['answers-again'],
  },
];
