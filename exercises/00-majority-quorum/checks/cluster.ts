// The processes of the tests: the coordinators anna and ben, who run the attempt, and the replicas that they ask.
import { type FaultPlan, list, Process, type ProcessId, StubPeer, simulate } from '#harness';
import { Coordinator, type Message } from '../majority-quorum.ts';

/** r11 and r21 begin or end like r1, which catches code that compares only a part of a name. */
export const replicas = ['r1', 'r2', 'r3', 'r4', 'r5', 'r11', 'r21'] as const;

/** Says yes to the first coordinator that asks, for good, and no to every other. */
export class Replica extends Process<Message> {
  receive(message: Message, from: ProcessId): void {
    if (message.type !== 'ask') return;
    // On disk, because a restart must not make it say yes twice.
    const first = this.disk.read<ProcessId>('first') ?? from;
    this.disk.write('first', first);
    this.disk.flush();
    this.send(from, { type: 'answer', answer: first === from ? 'yes' : 'no' });
  }
}

type Anyone = Coordinator | Replica | StubPeer<Message>;

/** Two coordinators and seven replicas, which are real ones or say what the script tells them. */
export function cluster(kind: typeof Replica | typeof StubPeer<Message>, faults: FaultPlan = []) {
  return simulate<Anyone>({
    processes: Object.fromEntries(replicas.map((id) => [id, kind])),
    clients: { anna: Coordinator, ben: Coordinator },
    faults,
  });
}

/** The cluster of a table. Its members are the replicas that have a column, but the other replicas can answer, too. */
export function tableCluster(columns: readonly string[]) {
  const members = replicas.filter((id) => columns.includes(id));
  // Every plain object seems to have the key `constructor`.
  const others = [...replicas.filter((id) => !members.includes(id)), 'constructor'];
  return {
    processes: stubPeers(members),
    clients: { anna: Coordinator, ben: Coordinator, ...stubPeers(others) },
  };
}

export const stubPeers = (ids: readonly ProcessId[]) =>
  Object.fromEntries(ids.map((id) => [id, StubPeer<Message>]));

/** The label and the action of a call in which a coordinator asks these replicas. It gets the array `lent`, or else a copy. */
export function askingCall(asked: readonly ProcessId[], lent?: ProcessId[]) {
  const act = (process: Anyone): void => {
    if (process instanceof Coordinator) process.ask(lent ?? [...asked]);
  };
  return [`asks ${list(asked)}`, act] as const;
}
