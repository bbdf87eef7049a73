// What the game of a replicated register keeps from row to row. The rows decide what can happen next, whatever the
// program has made of them. So the same run can be played on every mutant.
import { impossible, type ProcessId } from '#harness';
import type { Quorum } from '../quorum-invariants.ts';
import type { RegisterContext, RegisterMessage, RegisterRequest, RegisterRun } from './exercise.ts';

/** An operation, as far as the rows have taken it. */
export interface DrawnOperation extends RegisterRequest, Quorum {
  /** Where in the trace it begins. */
  readonly since: number;
  readonly hasStorePhase: boolean;
  /** The first R replies. */
  readonly replies: Map<ProcessId, RegisterMessage | undefined>;
  readonly acks: Set<ProcessId>;
  leftMs: number;
}

/** A replica's `reply` to a fetch, or its `ack` of a store. There's no message if the program skipped that store. */
interface Answer {
  readonly operation: DrawnOperation;
  readonly message: RegisterMessage | undefined;
}

export interface GameContext extends RegisterContext {
  readonly lastOperations: Map<ProcessId, DrawnOperation>;
  /** By replica, client and kind, such as `r1 alice ack`. */
  readonly lastAnswers: Map<string, Answer>;
  readonly arrived: Set<RegisterMessage>;
  hasFirstValues: boolean;
  /** The program has sent values to other replicas than drawn, as the invariants allow. So cells may not apply to it. */
  hasDeviated: boolean;
}

export type GameRun = RegisterRun<GameContext>;

/** The values behind the game's words. */
export const GAME_VALUES: Readonly<Record<string, unknown>> = { x: 'x', y: 'y', 0: 0, null: null };

export function gameContext(common: RegisterContext): GameContext {
  return {
    ...common,
    lastOperations: new Map(),
    lastAnswers: new Map(),
    arrived: new Set(),
    hasFirstValues: false,
    hasDeviated: false,
  };
}

/** A client's last operation. Without one, the row is impossible. */
export function operationOf({ context }: GameRun, client: ProcessId): DrawnOperation {
  return context.lastOperations.get(client) ?? impossible(`${client} has to read or write first`);
}

/** The replicas that have answered the last phase of an operation. */
export function answerersOf({
  hasStorePhase,
  acks,
  replies,
}: DrawnOperation): readonly ProcessId[] {
  return [...(hasStorePhase ? acks : replies.keys())];
}

export function hasQuorum({ hasStorePhase, acks, replies, R, W }: DrawnOperation): boolean {
  return hasStorePhase ? acks.size >= W : replies.size >= R;
}

export function isOver(operation: DrawnOperation): boolean {
  return operation.leftMs <= 0 || hasQuorum(operation);
}
