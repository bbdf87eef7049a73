// The objects that the linearizability checker (linearizability.ts) can compare a history with.
import type { Operation } from './history.ts';
import { same } from '../simulator/same.ts';

/**
 * A sequential specification: the effect and the answer of each operation when nothing else happens. States are plain
 * data, and `apply` must not change the one it gets.
 */
export interface Model<State = unknown> {
  readonly initial: State;
  /** @throws Error if it doesn't know the operation. */
  apply(state: State, op: string, argument: unknown): readonly [state: State, result: unknown];
  /** Whether an operation with this result never changes the state, whatever that is. */
  readOnly(op: string, result: unknown): boolean;
  /** Set if others can see an operation only by reading its argument, as in a register. */
  readonly overwrites?: boolean;
}

/** A register with the operations `read` and `write v`. It holds null until the first write. */
export const register: Model = {
  initial: null,
  readOnly: (op) => op === 'read',
  overwrites: true,
  apply(state, op, argument) {
    if (op === 'read') return [state, state];
    if (op === 'write') return [argument, undefined];
    throw new Error(`a register has no operation '${op}'`);
  },
};

/** A register with `cas [expected, v]` (compare-and-set), which answers whether it wrote. */
export const casRegister: Model = {
  initial: null,
  readOnly: (op, result) => op === 'read' || (op === 'cas' && result === false),
  apply(state, op, argument) {
    if (op !== 'cas') return register.apply(state, op, argument);
    const [expected, value] = argument as readonly [unknown, unknown];
    return same(expected, state) ? [value, true] : [state, false];
  },
};

/** Whether an operation can't have changed anything. */
export function isReadOnly({ op, result, respondedAt }: Operation, model: Model): boolean {
  return model.readOnly(op, respondedAt === undefined ? undefined : result);
}
