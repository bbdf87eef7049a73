import type { Call } from '../model-checker/exploration.ts';
import type { Maker } from '../simulator/host.ts';
import type { ExampleMessage } from '../simulator/message-fields.ts';
import type { Process, ProcessId } from '../simulator/process.ts';
import type { Trace } from '../simulator/trace.ts';

/** An exercise as real processes: one for each name. An exercise exports it as `live` from `live.ts`. */
export interface Live<P extends Process<never> = Process<never>> {
  readonly processes: Readonly<Record<ProcessId, Maker<P>>>;
  /** Processes outside the cluster, as in a simulation. */
  readonly clients?: Readonly<Record<ProcessId, Maker<P>>>;
  /** One message of each type. A message without one of these fields is refused. */
  readonly messages?: readonly ExampleMessage[];
  /**
   * What a process is asked for next. `nth` counts from 1. It's asked again when that has ended, or after a second.
   * Clients are asked, or all processes if there are none.
   */
  readonly request?: (id: ProcessId, nth: number) => Pick<Call<P>, 'label' | 'act'>;
  /** Whether processes note `{ leads: number }`, and another takes over from one that's cut off. `--cuts` needs it. */
  readonly hasLeader?: boolean;
  /** Whether a client can be asked only once, and restarts before the next time. */
  readonly once?: boolean;
  /** A process that passes its messages on to an object store, over HTTP. */
  readonly objectStore?: ObjectBridge<P>;
  /** Lets people read and write at each of `processes`, with curl or with any client of etcd. */
  readonly door?: GatewayProtocol | DirectProtocol;
  /** Judges what was recorded. @throws Broken */
  readonly judge: (trace: Trace) => void;
}

/** Translates between the gateway's log entries and the exercise's messages. */
export interface GatewayProtocol {
  /** Asks for an entry in the log. */
  readonly message: (id: number, command: string) => unknown;
  /** Undefined if a message answers nothing. */
  readonly answer: (message: unknown) => DoorAnswer | undefined;
  /** The entry that a process applies, if that's what its note says. */
  readonly applied: (about: unknown) => Applied | undefined;
  /** What's on a server's disk when it begins an empty log in this term. */
  readonly emptyDisk: (term: number) => Readonly<Record<string, unknown>>;
  /** The timer that makes a server campaign. */
  readonly electionTimer: string;
}

/** A gateway response: what became of a proposed entry. */
export interface DoorAnswer {
  /** The request's id. */
  readonly id: number;
  /** `nothing` is for a `DirectProtocol`'s read of a key that nobody has written. */
  readonly outcome: 'done' | 'nothing' | 'unknown' | 'not leader';
  /** The leader, if it's known. */
  readonly leaderId?: ProcessId | null;
  /** What a `DirectProtocol`'s read found. */
  readonly value?: string;
}

/** A `door` as release 35043ce has it: each request of curl becomes a message, and the server's reply is the response. */
export interface DirectProtocol {
  readonly message: (request: DoorRequest) => unknown;
  /** Undefined if a message answers nothing. */
  readonly answer: (message: unknown) => DoorAnswer | undefined;
  /** This tells it from the other shape. */
  readonly applied?: undefined;
}

/** A request of curl. */
export interface DoorRequest {
  readonly id: number;
  readonly key: string;
  /** The value to write. Undefined for a read. */
  readonly value: string | undefined;
}

/** An entry of the log. All servers apply the same ones, in the same order. */
export interface Applied {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

/** A process that stands for an object store. */
export interface ObjectBridge<P extends Process<never>> {
  readonly id: ProcessId;
  /** The request behind a message. */
  readonly request: (message: unknown) => ObjectRequest;
  /** Passes on the answer. It's never called if there was none, so nobody knows what became of the request. */
  readonly answer: (
    bridge: P,
    answer: ObjectAnswer,
    asked: { readonly message: unknown; readonly from: ProcessId },
  ) => void;
}

/** An HTTP request about one object. */
export interface ObjectRequest {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  /** In lower case, such as `if-match`. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export interface ObjectAnswer {
  readonly status: number;
  readonly etag: string;
  readonly body: string;
}
