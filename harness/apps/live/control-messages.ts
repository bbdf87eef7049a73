import type { CompiledTests } from '../../attempt/load.ts';
import type { ProcessId } from '../../engine/simulator/process.ts';
import type { Erased } from '../../workspace/exercises/load-attempt.ts';
import type { NodeEvent } from './node-event.ts';

// The IPC messages between the command and its participants.

/** A participant's configuration. */
export interface ParticipantConfig {
  readonly id: ProcessId;
  /** How often it was started before. */
  readonly life: number;
  readonly live: CompiledTests;
  readonly attempt: string;
  readonly erased: Erased | undefined;
  /** Where the disks are. */
  readonly folder: string;
  /** The port that the others know, if it has been up before. */
  readonly port: number;
  /** The gateway's port, likewise. */
  readonly gateway: number;
  /** It only serves external clients, maybe for a day. So no message is lost on purpose, and its log is compacted. */
  readonly isAlone: boolean;
  /** Its events aren't recorded any more. */
  readonly isQuiet: boolean;
}

/** What the command tells a participant. */
export interface ControlMessage {
  /** The ports of all participants. None starts without them. */
  readonly ports?: Readonly<Record<ProcessId, number>>;
  readonly gateways?: Readonly<Record<ProcessId, number>>;
  /** Drops messages from these. */
  readonly deafTo?: readonly ProcessId[];
  /** Asks for nothing new until then, on the machine's clock. */
  readonly restsUntilMs?: number;
  readonly isQuiet?: boolean;
  /** Does nothing at all while this file is there. */
  readonly pausedWhile?: string;
}

/** What a participant tells the command. */
export type FromParticipant =
  | { readonly kind: 'listens'; readonly port: number; readonly gateway: number | undefined }
  | { readonly kind: 'happened'; readonly events: readonly NodeEvent[] }
  /** It can't go on, because of the code under test. */
  | { readonly kind: 'stopped'; readonly sentence: string };

/** `then` is called once it can't get lost any more. */
export function tell(said: FromParticipant, then = (): void => {}): void {
  // The command may be gone.
  if (process.connected) process.send?.(said, undefined, undefined, then);
}
