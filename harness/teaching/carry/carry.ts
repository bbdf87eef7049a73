// Carrying lets one Raft grow through the course: an attendee's election from exercise 06 goes into their log in 11, and
// that log goes under a store in project 22. This folder serves the terminal and the page alike. This file moves
// the text, and tested-carry.ts decides whether the result may be used.
import { outlineOf } from '../attempt/outline.ts';
import { isAfter } from '../attempt/move-code.ts';
import { withElection } from './election.ts';
import { inOneFile, obstacleToOneFile } from './one-file.ts';
import { Refusal } from './refusal.ts';
import { underStore } from './store.ts';
import { trialOf } from './trial.ts';

/** One stretch of the way. */
export interface Carry {
  /** The ids of the two exercises. */
  readonly from: string;
  readonly into: string;
  /** What is carried, as in "your election". */
  readonly cargo: string;
  /** How green code is offered this step, if the course goes on with it. */
  readonly offer?: string;
  /** What the new file has, for the sentence "It now …". */
  readonly result: string;
  /** What somebody can do who has nothing to carry. */
  readonly otherwise: string;
  /** Joins the finished attempt, as one file, and the code that receives it. @throws Refusal */
  readonly join: (attempt: string, receiver: string) => string;
  /** If the cargo has to work with given code: an attempt at the earlier exercise whose tests show whether it does. */
  readonly trialOf?: (attempt: string, stub: string) => string | undefined;
}

export const CARRIES: readonly Carry[] = [
  {
    from: '06-raft-leader-election',
    into: '11-replicated-log',
    cargo: 'election',
    result: 'has your election from 06, in place of what was in the class Election',
    otherwise: 'go on with the given election',
    join: withElection,
    trialOf,
  },
  {
    from: '11-replicated-log',
    into: '22-key-value-store',
    cargo: 'Raft',
    offer: 'Make it a store',
    result: 'begins anew with your Raft from 11, and ends with a class Server for you to finish',
    otherwise: 'begin 22 with its stub',
    join: underStore,
  },
];

export function carryInto({ id }: { readonly id: string }): Carry | undefined {
  return CARRIES.find(({ into }) => into === id);
}

export function carryFrom({ id }: { readonly id: string }): Carry | undefined {
  return CARRIES.find(({ from }) => from === id);
}

/**
 * The receiving exercise's new file, before any test has seen it.
 *
 * @throws Refusal if the attempt is unfinished, or can't be taken apart
 */
export function carried(carry: Carry, attempt: string, receiver: string): string {
  const [own, other] = [attempt, receiver].map((code) => code.replaceAll('\r\n', '\n')) as [
    string,
    string,
  ];
  const [from, into] = [carry.from.slice(0, 2), carry.into.slice(0, 2)];
  const { declarations, isBalanced } = outlineOf(own);
  const hasTodo = declarations.some(({ tokens }) =>
    tokens.some((_, at) => isAfter(['todo', '('], at, tokens)),
  );
  if (hasTodo || !isBalanced)
    throw new Refusal(`Your ${from} isn't finished. Finish it first, or ${carry.otherwise}.`, from);
  if (!outlineOf(other).isBalanced)
    throw new Refusal(`Your ${into} has a bracket too many or too few. Mend that first.`, into);
  const obstacle = obstacleToOneFile(own);
  if (obstacle !== undefined)
    throw new Refusal(
      `Carrying makes one file of the files of your ${from}, but ${obstacle}. Give each thing one name of its own, export and import it by that name, and carry it again. Or ${carry.otherwise}.`,
    );
  const code = carry.join(inOneFile(own), other);
  if (!outlineOf(code).isBalanced)
    throw new Refusal(
      `Your code has several declarations on one line, so it can't be taken apart. Give each its own lines, in ${from} and in ${into}.`,
      from,
    );
  return code;
}
