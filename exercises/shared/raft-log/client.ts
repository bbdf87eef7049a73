import { Process, type ProcessId } from '#harness';

/** A client of a Raft cluster. It numbers its requests, and looks for the leader. An exercise adds its messages. */
export abstract class RaftClient<Message> extends Process<Message> {
  /** The number of its last request. It's on disk, so that none comes back after a crash. */
  number = this.disk.read<number>('number') ?? 0;
  /** The server that it takes for the leader. */
  target = this.everyone[0] as ProcessId;

  protected countsRequest(): void {
    this.number++;
    this.disk.write('number', this.number);
    this.disk.flush();
  }

  /** Turns to the leader that a server has named, or else to the next server. */
  protected turnsTo(leaderId: ProcessId | null = null): void {
    const next = (this.everyone.indexOf(this.target) + 1) % this.everyone.length;
    this.target = leaderId ?? (this.everyone[next] as ProcessId);
  }
}
