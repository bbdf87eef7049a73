// Who runs: a travel agency as the coordinator, and the participants that each book one part of a trip.
import type { Call, Process, ProcessId } from '#harness';
import { Coordinator, type Message, Participant, type Tx } from '../two-phase-commit.ts';

/** The coordinator's name. The attempt has it too, but may have changed it. */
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

/** The coordinator is outside the cluster, so its `everyone` is the participants. */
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

/** The call with which a participant fills up, or gets room again. A full one has to vote no. */
export function room(hasRoom: boolean): Call<Server> {
  return {
    label: hasRoom ? 'has room' : 'is full',
    act: (server) => server instanceof Participant && (server.hasRoom = hasRoom),
  };
}
