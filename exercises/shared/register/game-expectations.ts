// Compares a prediction in the game of a replicated register, the part of a row after →, with what the client did.
import { type ClientOperation, fails, hangs, list, type ProcessId, show } from '#harness';
import { came, lastOf, named } from '../client-operations.ts';
import { isStore, TRY_ALL_HINT } from './exercise.ts';
import { sentSince } from './game-delivery.ts';
import {
  answerersOf,
  type DrawnOperation,
  GAME_VALUES,
  type GameRun,
  hasQuorum,
  isOver,
  operationOf,
} from './game-state.ts';

/**
 * A client's last operation `waits`, is `done`, `gave up`, or has returned a value. Returns false if the prediction
 * doesn't apply, because the program has taken another way that's allowed.
 */
export function expectOutcome(run: GameRun, client: ProcessId, outcome?: string): boolean {
  const { exercise, hasDeviated } = run.context;
  const drawn = operationOf(run, client);
  const observed = lastOf(run.trace, client)!;
  if (outcome === undefined || fitsOutcome(observed, drawn, outcome)) return true;
  const { op, end, at = 0 } = observed;
  const isValue = outcome in GAME_VALUES;
  // A slow right program uses up time that isn't drawn.
  const isSlow = drawn.leftMs > 0 && run.nowMs - at >= exercise.patienceMs;
  if (end?.how === 'responded' ? hasDeviated && isValue : isSlow) return false;
  if (end === undefined) failStillWaiting(run, observed, drawn);
  const instead =
    isValue && op === 'read' ? ` It should have returned ${show(GAME_VALUES[outcome])}.` : '';
  fails(run, client, `${named(observed)} ${came(observed)}.${instead}`);
}

/** If a client responds with fewer answers than a quorum, that's left to the invariants. */
function fitsOutcome(
  { op, end }: ClientOperation,
  drawn: DrawnOperation,
  outcome: string,
): boolean {
  const hasResponded = end?.how === 'responded';
  if (outcome === 'waits') return end === undefined || (hasResponded && !isOver(drawn));
  if (outcome === 'gave up') return end !== undefined && (!hasResponded || !hasQuorum(drawn));
  if (outcome === 'done') return hasResponded && op === 'write';
  return hasResponded && op === 'read' && end.value === GAME_VALUES[outcome];
}

function failStillWaiting(run: GameRun, observed: ClientOperation, drawn: DrawnOperation): never {
  const { by } = observed;
  if (!hasQuorum(drawn)) hangs(run, by, `${named(observed)} is still waiting.`);
  const answerers = answerersOf(drawn);
  const skipped = answerers.filter((to) => !sentSince(run, drawn.since, by, to).some(isStore));
  const why =
    drawn.hasStorePhase && skipped.length > 0
      ? `because it didn't send the value to ${list(skipped)} in time. ${TRY_ALL_HINT}`
      : `although ${list(answerers)} replied. That's enough.`;
  hangs(run, by, `${named(observed)} is still waiting, ${why}`);
}
