// A black-box checker for isolation levels, after Adya (1999, "Weak Consistency") and Elle (Kingsbury and Alvaro 2020).
//
// Each key holds a list, and each append adds an item of its own, so a read spells out who wrote before whom. The checker
// therefore needn't search for an order of the transactions, as the one for linearizability does. It works in steps:
//
// 1. lists.ts groups the steps by their keys, and wrong-reads.ts finds reads that are wrong by themselves.
// 2. dependencies.ts collects the reasons why one transaction has to come before another, as a graph.
// 3. shortest-cycle.ts looks for a cycle in that graph, and wording.ts names and explains it.
import { show } from '../simulator/show.ts';
import { BadHistory } from '../linearizability/history.ts';
import { findDependencyCycle, findLostUpdate, findStaleRead } from './dependencies.ts';
import { checkShape } from './history-shape.ts';
import { collectLists } from './lists.ts';
import {
  type IsolationResult,
  ISOLATION_LEVELS,
  type IsolationLevel,
  type Transaction,
} from './transaction.ts';
import { explainCycle } from './wording.ts';
import { findWrongRead } from './wrong-reads.ts';
import { checkOptionNames } from '../simulator/known-names.ts';

export interface IsolationOptions {
  /**
   * Also demands that a transaction sees, and comes after, each one that had committed before it began. That's what
   * `strict serializable` adds to `serializable`, and this option adds it to a weaker level.
   */
  readonly realTime?: boolean;
}

/**
 * Judges whether a history of transactions has only those anomalies that an isolation level allows. It takes time in
 * proportion to the size of the history.
 *
 * ```ts
 * const updater = (name: string, item: string): Transaction => ({
 *   name,
 *   steps: [{ type: 'read', key: 'x', items: [] }, { type: 'append', key: 'x', item }],
 *   outcome: 'committed',
 * });
 * isolated([updater('T1', 'A'), updater('T2', 'B')], 'snapshot isolation').verdict; // → 'no'
 * ```
 *
 * @throws BadHistory if the history can't be judged, for example because it appends the same item twice
 */
export function isolated(
  history: readonly Transaction[],
  level: IsolationLevel,
  options: IsolationOptions = {},
): IsolationResult {
  checkOptionNames(options, ['realTime']);
  if (!ISOLATION_LEVELS.includes(level))
    throw new BadHistory(
      `There's no isolation level ${show(level)}, only ${ISOLATION_LEVELS.map((it) => `'${it}'`).join(', ')}.`,
    );
  const hasRealTime = options.realTime || level === 'strict serializable';
  checkShape(history, hasRealTime);
  const lists = collectLists(history);
  if (lists.reads.length === 0) return { verdict: 'empty' };
  const wrongRead = findWrongRead(history, lists);
  if (wrongRead) return wrongRead;
  const lostUpdate = level === 'read committed' ? undefined : findLostUpdate(lists);
  if (lostUpdate) return explainCycle(history, lostUpdate);
  const cycle = findDependencyCycle(history, lists, level, hasRealTime);
  if (cycle === undefined) return { verdict: 'yes' };
  // A stale read is a cycle of only two transactions, and the easiest to understand.
  return explainCycle(history, (hasRealTime && findStaleRead(history, lists)) || cycle);
}
