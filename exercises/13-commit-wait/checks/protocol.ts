// Puts the stores, the invariants and the verbs together. Each guarantee chooses the invariants that judge its runs.
import { isWritten, Protocol, type ProtocolDefinition } from '#harness';
import type { Message } from '../commit-wait.ts';
import { messages, stores, USUAL_UNCERTAINTY_MS } from './cluster.ts';
import { type GameContext, gameVerbs } from './game-verbs.ts';
import { replies } from './invariants.ts';
import { GAME_START_MS, GAME_UNCERTAINTY_MS, ReferenceModel } from './reference-model.ts';
import { type Context, initial, next, type State, type StoreRule } from './state.ts';
import { asDrawn, withExtraReads } from './variants.ts';
import { verbs } from './verbs.ts';

type NamedInvariants = Readonly<Record<string, StoreRule>>;

const definition = {
  cluster: (_size, _rows, columns) =>
    stores(Object.fromEntries(columns.map((id) => [id, USUAL_UNCERTAINTY_MS]))),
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
