// Names an anomaly, and explains it in sentences for somebody who has never heard of a dependency graph.
import { count, show } from '../simulator/show.ts';
import type { FoundDependency } from './dependencies.ts';
import type { KeyHistory, ListRead } from './lists.ts';
import type { Anomaly, Dependency, ListItem, Transaction } from './transaction.ts';

type Transactions = readonly Transaction[];
/** An anomaly's usual name, and its code in Adya's thesis or in Elle. */
type Names = readonly [name: string, code: string];

export function anomalyOf(
  [name, code]: Names,
  explanation: string,
  transactions: Transactions,
  cycle: readonly Dependency[] = [],
): Anomaly {
  const sentence = `${name[0]!.toUpperCase()}${name.slice(1)}: ${explanation}`;
  const names = [...new Set(transactions)].map((each) => each.name);
  return { verdict: 'no', name, code, sentence, transactions: names, cycle };
}

export function explainCycle(history: Transactions, found: readonly FoundDependency[]): Anomaly {
  const cycle = found.map((each) => describeDependency(history, each));
  const lines = cycle.map(
    ({ from, to, reason }) => `${from} must come before ${to}, because ${reason}.`,
  );
  const hidden = lines.length - MAX_LINES + 1;
  if (hidden > 1) lines.splice(MAX_LINES - 2, hidden, `… and so on, for ${count(hidden)} more.`);
  const names = classify(found);
  const { key } = cycle[0]!;
  const finding =
    names[0] === 'lost update'
      ? `${cycle[0]!.from} and ${cycle[0]!.to} both changed ${key} and committed, but no order of the two explains what they saw.`
      : 'no order of these transactions explains what they saw.';
  const transactions = found.map(({ from }) => history[from]!);
  return anomalyOf(names, [finding, ...lines].join('\n· '), transactions, cycle);
}

function classify(cycle: readonly FoundDependency[]): Names {
  const kinds = cycle.map(({ kind }) => kind);
  const rws = kinds.filter((kind) => kind === 'rw').length;
  const hasRwsInARow = kinds.some((kind, nth) => kind === 'rw' && kinds.at(nth - 1) === 'rw');
  const withoutRw = kinds.includes('wr') ? 'G1c' : 'G0';
  const code =
    rws === 0 ? withoutRw : rws === 1 ? 'G-single' : hasRwsInARow ? 'G2-item' : 'G-nonadjacent';
  if (kinds.includes('real time'))
    return [
      rws > 0 && cycle.length === 2 ? 'stale read' : 'real-time violation',
      `${code}-realtime`,
    ];
  if (rws === 0) return [code === 'G0' ? 'dirty write' : 'circular information flow', code];
  const hasOneKey = new Set(cycle.map(listOf)).size === 1;
  if (hasOneKey && !kinds.includes('wr') && cycle.length === 2)
    return ['lost update', 'lost-update'];
  if (rws === cycle.length) return ['write skew', code];
  // In a long fork, two readers see two writes in opposite orders.
  const isLongFork = !hasRwsInARow && !kinds.includes('ww');
  if (rws > 1) return [isLongFork ? 'long fork' : 'serialization anomaly', code];
  if (!hasOneKey) return ['read skew', code];
  return [kinds.includes('wr') ? 'non-repeatable read' : 'lost update', code];
}

function listOf(dependency: FoundDependency): KeyHistory | undefined {
  if (dependency.kind === 'real time') return undefined;
  return dependency.kind === 'ww' ? dependency.list : dependency.read.list;
}

function describeDependency(history: Transactions, found: FoundDependency): Dependency {
  const from = history[found.from]!.name;
  const to = history[found.to]!.name;
  const { kind } = found;
  if (kind === 'real time')
    return {
      kind,
      from,
      to,
      label: 'ends first',
      reason: `${from} had committed before ${to} began`,
    };
  const list = listOf(found)!;
  const { key } = list;
  const say = (label: string, reason: string) => ({ kind, from, to, key, label, reason });
  /** The appends of a transaction to this list. */
  const appendsOf = (by: number) =>
    history[by]!.steps.flatMap((step) =>
      step.type === 'append' && step.key === key ? list.appends.get(step.item)! : [],
    );
  if (kind === 'wr') {
    const { item } = list.order[found.read.length - 1]!;
    return say(`${item} is read in ${key}`, `${to} read ${from}'s ${item} in ${key}`);
  }
  if (kind === 'rw') {
    const { item } = appendsOf(found.to).find(({ place }) => place >= found.read.length)!;
    return say(
      `misses ${item} in ${key}`,
      `${describeRead(history, found.read)}, without ${to}'s ${item}`,
    );
  }
  const earlier = appendsOf(found.from)[0]!;
  const later = appendsOf(found.to).find(({ place }) => place >= earlier.place)!;
  const label = `${earlier.item} before ${later.item} in ${key}`;
  if (later.place < list.order.length)
    return say(label, `${from}'s ${earlier.item} is in ${key} before ${to}'s ${later.item}`);
  // No read shows the later item, so the reason is a read that lacks it.
  const lacking = `without ${to}'s ${later.item}`;
  if (earlier.place < list.order.length)
    return say(label, `${key} was read with ${from}'s ${earlier.item}, but ${lacking}`);
  return say(label, `${from} appended ${earlier.item} to ${key}, and read that list ${lacking}`);
}

export function describeRead(history: Transactions, { by, list, items }: ListRead): string {
  return `${history[by]!.name} read ${list.key} as ${listText(items)}`;
}

/** A list in brackets. Of a long one, only the end is shown, because that's where it changes. */
export function listText(items: readonly ListItem[]): string {
  const shown = items.slice(-MAX_ITEMS).map((item) => (isItem(item) ? item : show(item)));
  return `[${items.length > MAX_ITEMS ? '…, ' : ''}${shown.join(', ')}]`;
}

/** An item that no transaction appended. A driver may have turned a number into a string, so that's pointed out. */
export function itemText(item: ListItem, { appends }: KeyHistory): string {
  const isOfOtherType = [...appends.keys()].some((each) => `${each}` === `${item}`);
  if (isOfOtherType) return `the ${typeof item} ${show(item)}`;
  return isItem(item) ? `${item}` : show(item);
}

function isItem(item: unknown): item is ListItem {
  return typeof item === 'string' || typeof item === 'number';
}

const MAX_ITEMS = 8;
/** The most lines for the dependencies of a cycle. */
const MAX_LINES = 6;
