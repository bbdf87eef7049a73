// Puts the stores, the invariants and the verbs together. Each guarantee chooses the invariants that judge its runs.
import { isWritten, Protocol, type ProtocolDefinition, type Trace } from '#harness';
import type { Message } from '../commit-wait.ts';
import { messages, stores } from './cluster.ts';
import { type GameContext, gameVerbs } from './game-verbs.ts';
import { playLongRun } from './long-run.ts';
import { type Invariants, replies, rulesOf } from './observations.ts';
import { GAME_START_MS, GAME_UNCERTAINTY_MS, ReferenceModel } from './reference-model.ts';
import { type Context, initial, next, type State, type StoreRule } from './state.ts';
import { asDrawn, withExtraReads } from './variants.ts';
import { uncertaintyIn, verbs } from './verbs.ts';

type NamedInvariants = Readonly<Record<string, StoreRule>>;

const definition = {
  cluster: (_size, rows, columns) =>
    stores(Object.fromEntries(columns.map((id) => [id, uncertaintyIn(rows)]))),
  sizes: [],
  messages,
  // Every message arrives at once, and every timer runs.
  setUp: (run) => void run.release(),
  scriptedTimers: [],
  observes: ['send', 'note'],
  state: { initial, next },
  rules: [replies],
  // A reply may take longer than an obligation could wait, so deadlines.ts judges progress.
  obligations: [],
  verbs,
  context: (): Context => ({ aheadMs: new Map() }),
} satisfies Partial<ProtocolDefinition<Message, string, State, Context>>;

/** Returns the checks that judge by the test file's invariants. An example is only judged by those that it's about. */
export function checksWith(invariants: Invariants) {
  const rules = rulesOf(invariants);
  const { waits, hides, order, history } = rules;
  const game = gameWith(rules);
  const ofGeneratedRuns = protocolWith({ order, waits, hides, history });
  const ofLongRun = protocolWith({ history });
  return {
    checkWait: scheduleWith({ waits }),
    checkOrder: scheduleWith({ order }),
    checkReads: scheduleWith({ history, hides }),
    playLongLife: () => playLongRun(ofLongRun),
    /** For a `property`: judges a finished run by all invariants. */
    allInvariants: ({ trace }: { readonly trace: Trace }) =>
      void ofGeneratedRuns.check(trace, ['paris', 'tokyo']),
    /** Plays a run that somebody has drawn in `npm run catch 13`. */
    drawing: (text: string) => game.drawing(text),
  };
}

/** For runs that are written in code, or generated. */
export function protocolWith(invariants: NamedInvariants) {
  return new Protocol<Message, string, State, Context>({ ...definition, invariants });
}

/** Returns the function that makes an example's check of a table. An attempt that can't read yet gets no extra reads. */
export function scheduleWith(invariants: NamedInvariants) {
  const reading = new Protocol({ ...definition, invariants, variants: withExtraReads });
  const plain = new Protocol({ ...definition, invariants, variants: asDrawn });
  return (text: string) => () => {
    // `isWritten` plays the table, and returns false if it reaches a step that the attendee hasn't written yet.
    if (isWritten(reading.schedule(text))) return;
    // No slip: the solution and its mistakes can all read.
    plain.schedule(text)();
  };
}

/** For the runs that players draw. */
export function gameWith(invariants: NamedInvariants) {
  return new Protocol<Message, string, State, GameContext>({
    ...definition,
    cluster: () => stores(GAME_UNCERTAINTY_MS),
    setUp: (run) => void run.release().runFor(GAME_START_MS),
    invariants,
    verbs: gameVerbs,
    context() {
      const { aheadMs } = definition.context();
      return { aheadMs, model: new ReferenceModel(aheadMs) };
    },
  });
}
