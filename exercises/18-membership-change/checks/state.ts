// What the checks know about a run: the elections and commits that the servers have noted.
import type { Fact, ProcessId, Protocol, Rule, Run } from '#harness';
import type { Message } from '../membership-change.ts';
import { type Ids, membersIn, type Noted, type serverOf } from './cluster.ts';

/** A server became leader, committed an entry, or began to change the members. */
export type Action = Pick<Fact<Message>, 'by' | 'index'> & Noted;

/** In the order of their terms: each leader's election, and its last commit. */
export interface State {
  readonly elections: readonly Action[];
  readonly commits: readonly Action[];
}

export type ChangeRule = Rule<Message, State>;
export type ChangeRun = Run<Message, State>;
export type ChangeProtocol = Protocol<Message, string, State>;

export const initial = (): State => ({ elections: [], commits: [] });

export function next(state: State, fact: Fact<Message>): State {
  const election = actionIn(fact, 'leads');
  if (election) return { ...state, elections: withLatest(state.elections, election) };
  const commit = actionIn(fact, 'commits');
  return commit ? { ...state, commits: withLatest(state.commits, commit) } : state;
}

/** The action in a fact, if the fact is a server's note that it does this. */
export function actionIn(fact: Fact<Message>, does: Noted['does']): Action | undefined {
  const noted = fact.type === 'note' ? (fact.about as Noted | undefined) : undefined;
  return noted?.does === does ? { by: fact.by, index: fact.index, ...noted } : undefined;
}

/** Adds an action, in place of an earlier one of the same term. */
function withLatest(actions: readonly Action[], action: Action): readonly Action[] {
  const others = actions.filter(({ term }) => term !== action.term);
  return [...others, action].toSorted((a, b) => a.term - b.term);
}

type Server = InstanceType<ReturnType<typeof serverOf>>;

/** The given fields of a server. The checks never read a field that an attendee has added. */
export function serverIn(
  run: ChangeRun,
  id: ProcessId,
): Pick<Server, 'state' | 'currentTerm' | 'log' | 'commitIndex' | 'matchIndex' | 'mustStepDown'> {
  return run.machine(id).instance as Server;
}

export function membersOf(run: ChangeRun, id: ProcessId): Ids {
  return membersIn(serverIn(run, id).log);
}
