// What must have happened when a run ends, and sentences that say where a transaction got stuck.
import {
  diskAt,
  type ProcessId,
  show,
  type Trace,
  type TraceEvent,
  type Violation,
} from '#harness';
import { when } from '../../shared/wording.ts';
import type { Message, Tx } from '../two-phase-commit.ts';
import { agency } from './cluster.ts';
import type { Action } from './state.ts';
import { CALM_MS } from './time.ts';

/**
 * A participant hasn't given up if its last inquiry is this close to the end of the run, and after the faults (`CALM_MS`).
 */
const STILL_ASKING_MS = 3_000;

/** A timer that's left over may cause a needless inquiry or two, which do no harm. */
const MAX_NEEDLESS_INQUIRIES = 2;

export interface FinishedRun {
  readonly trace: Trace;
  /** The participants. */
  readonly ids: readonly ProcessId[];
  /** All votes, decisions and calls of `finish`, in their order. */
  readonly actions: readonly Action[];
}

/** A participant's first yes, if no `finish` follows it. */
export function inDoubt(actions: readonly Action[]): Action | undefined {
  return actions.find((yes) => {
    if (yes.what !== 'yes') return false;
    const own = actions.filter(({ by, tx }) => by === yes.by && tx === yes.tx);
    const isFirst = own.find(({ what }) => what === 'yes') === yes;
    return isFirst && !own.slice(own.indexOf(yes)).some(({ does }) => does === 'finishes');
  });
}

/** Eventually: each participant that voted yes has finished. */
export function allFinish({ trace, actions }: FinishedRun): Exclude<Violation, string> {
  const yes = inDoubt(actions);
  return yes && neverFinished(trace, actions, yes);
}

/** Eventually: a participant that has got the decision stops asking. A restart or a prepare may put it in doubt again. */
export function inquiriesStop({ trace, ids }: FinishedRun): Exclude<Violation, string> {
  for (const id of ids) {
    const decided = new Map<Tx, { decision: TraceEvent; inquiries: TraceEvent[] }>();
    for (const event of trace.events.filter(({ process }) => process === id)) {
      if (event.kind === 'restart') decided.clear();
      if (event.kind !== 'send' && event.kind !== 'deliver') continue;
      const { type, tx } = event.message as Message;
      if (type === 'prepare') decided.delete(tx);
      if (type === 'decision' && event.from === agency && !decided.has(tx))
        decided.set(tx, { decision: event, inquiries: [] });
      if (type === 'inquiry' && event.to === agency) decided.get(tx)?.inquiries.push(event);
    }
    for (const [tx, { decision, inquiries }] of decided) {
      if (inquiries.length <= MAX_NEEDLESS_INQUIRIES) continue;
      const sentence = `${id} got the decision on ${tx}${when(decision)}, but keeps asking for it.`;
      return [sentence, decision, ...inquiries.slice(0, MAX_NEEDLESS_INQUIRIES + 1)];
    }
  }
  return undefined;
}

/** Says where the decision got stuck on its way to a participant that voted yes. */
export function neverFinished(
  trace: Trace,
  actions: readonly Action[],
  yes: Action,
): readonly [string, ...TraceEvent[]] {
  const { by: id, tx, index } = yes;
  const since = trace.events.slice(index);
  // The last such event since the yes. A message has to be about this transaction.
  const last = (kind: string, process: ProcessId, type?: Message['type'], from?: ProcessId) =>
    since.findLast((event) => {
      if (event.kind !== kind || event.process !== process) return false;
      if (!('message' in event)) return true;
      const message = event.message as Message;
      return message.type === type && message.tx === tx && event.from === (from ?? event.from);
    });
  const told = last('deliver', id, 'decision');
  const asked = last('send', id, 'inquiry');
  const heard = last('deliver', agency, 'inquiry', id);
  const restart = last('restart', id);
  const because = (why: string, event?: TraceEvent): readonly [string, ...TraceEvent[]] => [
    `${id} voted yes on ${tx}${when(yes)}, and never finished it: ${why}.`,
    trace.at(index),
    ...(event ? [event] : []),
  ];
  const isAfter = (a?: TraceEvent, b?: TraceEvent) => (a?.index ?? -1) > (b?.index ?? -1);
  if (restart && isAfter(restart, asked) && isAfter(restart, told)) {
    const disk = diskAt(trace, restart);
    const found = Object.keys(disk).length === 0 ? 'nothing' : show(disk);
    const what = told ? 'crashed between the decision and finish' : 'crashed';
    return because(`it ${what}, found ${found} on its disk, and didn't ask afterwards`, restart);
  }
  if (told) return because(`it got the decision${when(told)}, but didn't call finish`, told);
  const early = actions.find((action) => action.by === id && action.tx === tx);
  if (!asked && early?.does === 'finishes')
    return because(
      'the abort had overtaken the prepare, and it never asked',
      trace.at(early.index),
    );
  if (!asked) return because('no decision arrived, and it never asked for one');
  const isAsking =
    asked.at > (trace.events.at(-1)?.at ?? 0) - STILL_ASKING_MS && asked.at > CALM_MS;
  // An answer may be left to a timer, so the one for the last inquiry needn't have gone out yet.
  const isAnswered = since.some(
    (event) =>
      event.kind === 'send' &&
      event.from === agency &&
      event.to === id &&
      (event.message as Message).tx === tx &&
      event.at > asked.at - STILL_ASKING_MS,
  );
  if (heard && isAsking && !isAnswered) return because(`${agency} doesn't answer it`, heard);
  if (heard && isAsking) return because(`${agency}'s answers don't bring it the decision`, heard);
  return because(`no decision arrived, and it stopped asking${when(asked)}`, asked);
}

/** Eventually: each participant has committed each transaction. */
export function allCommit(run: FinishedRun): Exclude<Violation, string> {
  const { trace, ids, actions } = run;
  const refusal = actions.find(({ what }) => what === 'abort' || what === 'no');
  if (refusal) {
    const { by, does, tx, index } = refusal;
    const what = does === 'votes' ? 'voted no on' : 'aborted';
    const sentence = `${by} ${what} ${tx}${when(refusal)}, although all had room and nothing failed.`;
    return [sentence, trace.at(index)];
  }
  for (const step of trace.all('step')) {
    const tx = step.label.replace('begins ', '');
    const silent = ids.find(
      (id) => !actions.some((action) => action.by === id && action.tx === tx),
    );
    if (silent) return [`${silent} never voted on ${tx}, although nothing failed.`, step];
  }
  return allFinish(run);
}
