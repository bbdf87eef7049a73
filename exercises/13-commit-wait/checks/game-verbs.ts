// The verbs of `npm run catch 13`. Players predict the simplest right code, so each row is also played on a model of that.
// Other right code may choose other timestamps. So a prediction is only held against a reply that agrees with the model,
// and the invariants judge all replies.
// A row's `answers` are its cells, by store. In the model, `until` is a write's timestamp, or the time that a read asks
// about.
import { ANY, impossible, LEAP_MS, type ProcessId, same, show, verbsFor, violated } from '#harness';
import { expectReplies, idle, read, setClock, wait, write } from './moves.ts';
import {
  GAME_UNCERTAINTY_MS,
  type ModelRequest,
  type ReferenceModel,
  TOMORROW_MS,
} from './reference-model.ts';
import type { Context, StoreRun } from './state.ts';

export interface GameContext extends Context {
  readonly model: ReferenceModel;
}

type GameRun = StoreRun<GameContext>;

/** The menu calls all timestamps above this one `higher`. */
const MAX_MENU_TIMESTAMP = 121;
/** The value behind each of the menu's words. */
const VALUES: Readonly<Record<string, unknown>> = {
  x: 'x',
  y: 'y',
  z: 'z',
  0: 0,
  null: null,
  'a list': [1, 2],
  'object a': { a: 1 },
  'object b': { b: 2 },
};
/** A clock that's ahead or behind is as far off as TrueTime allows. */
const SIGNS: Readonly<Record<string, number>> = { ahead: 1, right: 0, behind: -1 };

const verb = verbsFor<GameRun>({ value: Object.keys(VALUES) });

export const gameVerbs = [
  verb('{who} writes', { cells: ['{value}'] }, (run, { who, answers }) => {
    const { model } = run.context;
    for (const [store, value] of answers) {
      const isWaiting = model
        .writesIn(store)
        .some((each) => !each.isAwaited && each.client === who && each.value === value);
      if (isWaiting)
        impossible(
          `${who} can only write ${value} in ${store} again after "${who} gets", or she couldn't tell the two replies apart`,
        );
      model.write(who, store, value);
      write(run, who, store, VALUES[value]);
    }
  }),

  verb('{who} reads', { cells: ['{number}', 'tomorrow'] }, (run, { who, answers }) => {
    for (const [store, time] of answers) {
      const at = time === 'tomorrow' ? TOMORROW_MS : Number(time);
      run.context.model.read(who, store, at);
      read(run, who, store, at);
    }
  }),

  // The client waits for its replies. A cell predicts the last one from that store: a read's value, or a write's timestamp.
  verb('{who} gets', { cells: ['{value}', '{number}', 'higher'] }, (run, { who, answers }) => {
    const { model } = run.context;
    for (const [store, predicted] of answers) {
      const last =
        lastOf(model.requests, { client: who, store }) ??
        impossible(`${who} hasn't asked ${store} anything`);
      if (model.isDueTomorrow(last)) impossible(`${who} has to wait until tomorrow for that`);
      model.awaitReplies(who);
      expectReplies(run, who);
      if (predicted === ANY) continue;
      if (last.value === undefined) expectValue(run, last, predicted);
      else expectTimestamp(run, last, predicted);
    }
  }),

  verb('clocks are set', { cells: Object.keys(SIGNS) }, (run, { answers }) => {
    for (const [store, side] of answers)
      setClock(run, store, (SIGNS[side] ?? 0) * (GAME_UNCERTAINTY_MS[store] ?? 0));
  }),

  verb('{ms:number} ms pass', (run, { ms }) => {
    run.context.model.wait(ms);
    wait(run, ms);
  }),
  verb('{days:number} days pass', (run, { days }) => {
    const { model } = run.context;
    const waiting = model.requests.find(({ isAwaited }) => !isAwaited);
    if (waiting) impossible(`days can only pass after "${waiting.client} gets"`);
    model.wait(days * LEAP_MS.days);
    idle(run, days * LEAP_MS.days);
  }),
];

/** Fails if a read got the model's answer, and the player predicted another. */
function expectValue(run: GameRun, request: ModelRequest, predicted: string): void {
  const { client, store, until: at } = request;
  const { value } = lastOf(run.history.state.reads, request) ?? {};
  const seen = run.context.model.writesIn(store).findLast(({ until }) => until <= at);
  if (!same(value, VALUES[seen?.value ?? 'null']) || same(value, VALUES[predicted])) return;
  const why = seen ? `That has the timestamp ${seen.until}` : 'Nothing was written by then';
  violated(`${store} told ${client} that ${show(value)} was the value at ${at}. ${why}.`);
}

/** Fails if a write got the model's timestamp, and the player predicted another. */
function expectTimestamp(run: GameRun, request: ModelRequest, predicted: string): void {
  const { store, until } = request;
  const { value, timestamp, trueTimeAtArrival } = lastOf(run.history.state.writes, request) ?? {};
  if (timestamp !== until || predicted === (until > MAX_MENU_TIMESTAMP ? 'higher' : String(until)))
    return;
  violated(
    `${store} gave ${show(value)} the timestamp ${timestamp}. When it arrived, TrueTime said ${trueTimeAtArrival?.earliest} to ${trueTimeAtArrival?.latest}.`,
  );
}

type Link = Readonly<Record<'client' | 'store', ProcessId>>;

/** The last request from a client to a store. */
function lastOf<R extends Link>(requests: readonly R[], { client, store }: Link): R | undefined {
  return requests.findLast((each) => each.client === client && each.store === store);
}
