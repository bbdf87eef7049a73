// What clients may be told, what the store has to recover, and when it may stop.
// `past.log` has the entries that the log should have, such as `a=blue`. An entry's `told` is the action by which a
// client first heard of it, or its recovery. From then on, the entry counts.
import { when } from '../../shared/wording.ts';
import { Log } from '../write-ahead-log.ts';
import { type Action, actionIn } from './actions.ts';
import { indexOf, isSame, keyOf, type LogRule, type Past, pastBehind } from './state.ts';
import { named } from './visible.ts';
import {
  cutTooEarly,
  howItWasTold,
  lostEntries,
  stoppedForNothing,
  toldTooEarly,
  whyUnexpected,
  wrongEntry,
} from './wording.ts';

/** Invariant: no client hears of a cut before it's flushed. */
export const cutFlushedFirst: LogRule = (fact, { state: past }) => {
  const action = actionIn(fact);
  const removes = action?.does === 'says rewound' && (action.to ?? 0) < (past.rewind?.end ?? 0);
  return removes && past.cut !== 'done' ? cutTooEarly(action, past) : undefined;
};

/** Invariant: no client hears of a cut or an entry before it's flushed. The first `past.safe` entries are. */
export const flushedFirst: LogRule = (fact, history, next, trace) => {
  const action = actionIn(fact);
  if (action === undefined) return undefined;
  const past = history.state;
  if (indexOf(past, action) >= past.safe) return toldTooEarly(action, past, trace);
  return cutFlushedFirst(fact, history, next, trace);
};

/** Invariant: db recovers a prefix of its log with every entry that a client has heard of, or has a reason to stop. */
export const durable: LogRule = (fact, { state }, _next, trace) => {
  const action = actionIn(fact);
  if (action === undefined) return undefined;
  if (action.does === 'stops' && !mayStop(state)) return stoppedForNothing(action, state, trace);
  if (action.entries === undefined) return undefined;
  const past = pastBehind(state, action.entries);
  const wrong = action.entries.findIndex((entry, i) => !isSame(past.log[i], entry));
  if (wrong >= 0) return wrongEntry(action, wrong, past);
  const lost = past.log.slice(action.entries.length, past.rewind?.to).filter((entry) => entry.told);
  return lost.length === 0 ? undefined : lostEntries(action, lost, past, trace);
};

/** The store only confirms an entry to the client that wrote it, and a read shows the newest value that counts. */
export const shown: LogRule = (fact, { state: past }) => {
  if (fact.type !== 'saved' && fact.type !== 'value') return undefined;
  const action = actionIn(fact)!;
  const { by, does, client, entry = '' } = action;
  // Where the reply's entry is in the log, or -1.
  const position = indexOf(past, action);
  if (does === 'says saved') {
    if (position >= 0) return undefined;
    const unconfirmed = past.log.find((each) => each.client === client && each.told?.does !== does);
    const wrote = unconfirmed === undefined ? 'nothing new' : named(unconfirmed.text);
    return [
      `${by} told ${client}${when(action)} that ${named(entry)} was saved, but ${client} had written ${wrote}. \`entries\` needs each entry once, in order.`,
    ];
  }
  // The reply answers a read. If the store found nothing, `entry` is only the key.
  const hasValue = entry.includes('=');
  if (position < 0 && hasValue) {
    const [why, ...others] = whyUnexpected(entry, past);
    return [`${by} showed ${client} ${named(entry)}${when(action)}, ${why}.`, ...others];
  }
  const newest = past.log.findLastIndex(({ text, told }) => told && keyOf(text) === keyOf(entry));
  const last = past.log[newest];
  if (last === undefined || newest <= position) return undefined;
  const what = hasValue ? named(entry) : `nothing for ${entry}`;
  return [
    `${by} showed ${client} ${what}${when(action)}, although ${howItWasTold(last)}.`,
    last.told as Action,
  ];
};

/**
 * Whether the store may refuse to start. A hole, which is noise before a whole record, looks like damage unless the log
 * marks its flushes. An attempt declares that it does with `Log.marksFlushes`: see question 6 in the lesson.
 */
export function mayStop({ isDamaged, hasHole }: Past): boolean {
  return isDamaged || (hasHole && Reflect.get(Log, 'marksFlushes') !== true);
}
