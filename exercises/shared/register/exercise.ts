// What the tables of a replicated register, as in exercises 02 and 03, need to know about their exercise.
import type { ClientOperation, Process, ProcessId, Simulation, Trace } from '#harness';
import type { Copy, Quorum } from '../quorum-invariants.ts';

/** A read or a write that a client is asked to begin. */
export type RegisterRequest = Pick<ClientOperation, 'op' | 'key' | 'value'>;

export interface RegisterExercise {
  /** The longest time that an operation may take. */
  readonly patienceMs: number;
  /** How much longer an example waits for its end, if another guarantee judges that limit. Default: 0. */
  readonly overtimeMs?: number;
  /** Whether a read has a second phase, in which it writes back what it found. */
  readonly writesBack: boolean;
  /** The quorum of an operation, given all replicas of the cluster and those that its row reaches. */
  readonly quorumOf: (replicas: readonly ProcessId[], reached: readonly ProcessId[]) => Quorum;
  readonly begin: (client: Process<never>, request: RegisterRequest, quorum: Quorum) => void;
  /** Returns a function that judges the clients by the new events of a trace. */
  readonly monitor: (trace: Trace, quorum: Quorum) => () => void;
}

/** What both an example and a run of the game keep from row to row. */
export interface RegisterContext {
  readonly exercise: RegisterExercise;
  readonly replicas: readonly ProcessId[];
  readonly judgeClients: () => void;
  quorum: Quorum;
  /** The key of the next operations. A single register has none. */
  key: string | undefined;
}

/** The part of a protocol's `Run` that the verbs use. It's the same for the messages of any exercise. */
export type RegisterRun<Context = RegisterContext> = Simulation & {
  readonly context: Context;
  settle(): unknown;
};

/** `fetch`, `fetched`, `store`, `stored`, or a type that the attempt has added. */
export type RegisterMessage = Copy & { readonly type: string };

export const isStore = ({ type }: RegisterMessage): boolean => type === 'store';

/** Whether a message is one of the lesson's two requests. */
export const isRequest = ({ type }: RegisterMessage): boolean =>
  type === 'fetch' || type === 'store';

/** Adds the current key to a request or a message, if the exercise has keys. */
export function withKey<T extends object>({ context: { key } }: RegisterRun, fields: T): T {
  return key === undefined ? fields : { ...fields, key };
}

export function beginOperation(run: RegisterRun, id: ProcessId, request: RegisterRequest): void {
  const { exercise, quorum } = run.context;
  run.call(id, request.op, (client) => exercise.begin(client, withKey(run, request), quorum));
}

export const TRY_ALL_HINT = 'Any replica can be down, so a client has to try all of them.';
/** The longest time that a client may wait for some replicas before it asks the others. */
export const SILENCE_MS = 100;
/** Long enough for every message to arrive. */
export const SOON_MS = 1_000;
