// Who runs: a travel agency as the coordinator, and the participants that each book one part of a trip.
// The attempt is the attendee's file. A `Call` is a step that a test makes a server take: `act` runs on that server, and
// `label` names the step in diagrams.
import type { Call, Process, ProcessId } from '#harness';
import { Coordinator, type Message, Participant, type Tx } from '../two-phase-commit.ts';

/** The coordinator's name. It isn't imported from the attempt, where an attendee may have changed it. */
export const agency = 'agency';
export const participants = ['flight', 'hotel', 'car'];

/** One message of each type. A message without one of these fields is refused. */
export const messages: readonly Message[] = [
  { type: 'prepare', tx: 'T1' },
  { type: 'vote', tx: 'T1', vote: 'yes' },
  { type: 'decision', tx: 'T1', outcome: 'commit' },
  { type: 'inquiry', tx: 'T1' },
];

export type Server = Process<Message>;

/**
 * These participants, and the coordinator. It's listed as a client, so that its `everyone` and `broadcast` only cover the
 * participants.
 */
export function cluster(ids: readonly ProcessId[]) {
  const processes: Record<ProcessId, new () => Server> = {};
  for (const id of ids) processes[id] = Participant;
  return { processes, clients: { [agency]: Coordinator as new () => Server } };
}

/** The call with which the coordinator begins a transaction. */
export function begins(tx: Tx): Call<Server> {
  return {
    label: `begins ${tx}`,
    act: (server) => server instanceof Coordinator && server.begin(tx),
  };
}

/** The call that sets whether a participant can take another booking. A full one has to vote no. */
export function setsRoom(hasRoom: boolean): Call<Server> {
  return {
    label: hasRoom ? 'has room' : 'is full',
    act: (server) => server instanceof Participant && (server.hasRoom = hasRoom),
  };
}
