// The client of the runs with real timers, and of `npm run live`. Its notes tell the checks when a write begins and
// ends.
import type { ProcessId } from '#harness';
import { RaftClient } from '../../shared/raft-log/client.ts';
import type { Message, WriteReply } from '../replicated-log.ts';

/**
 * Writes one command after the other. It asks any server, and goes on to the leader if that one isn't. If it doesn't
 * know whether a write was done, it says so: trying again might write it twice. It inherits `number`, the id of its last
 * request, and `target`, the server that it asks. `turnsTo` changes the target to the given server, or else to the next.
 */
export class Client extends RaftClient<Message> {
  /** The command that it waits for. */
  command: string | undefined = undefined;

  /** Begins a write, by default at the last known leader. Does nothing while another write is open. */
  writes(command: string, target = this.target): void {
    if (this.command !== undefined) return;
    this.target = target;
    this.begin(command, `writes ${command}`, { op: 'write', value: command });
  }

  protected begin(command: string, text: string, operation: object): void {
    if (this.command !== undefined) return;
    this.countsRequest();
    this.command = command;
    this.note(text, { invoked: { ...operation, request: this.number } });
    this.setTimer('operation', OPERATION_MS);
    this.sendWrite();
  }

  receive(message: Message, from: ProcessId): void {
    if (message.type !== 'WriteReply' || message.id !== this.number) return;
    if (this.command !== undefined) this.handleReply(message, from);
  }

  protected succeed(_: WriteReply): void {
    this.finish('done', { responded: true });
  }

  private handleReply(reply: WriteReply, from: ProcessId): void {
    const { outcome, leaderId } = reply;
    if (outcome === 'done') return this.succeed(reply);
    if (outcome === 'unknown') return this.giveUp();
    if (from !== this.target) return;
    this.turnsTo(leaderId);
    this.setTimer('retry', leaderId === null ? RETRY_MS : 0);
  }

  override timeout(timer: string): void {
    if (this.command === undefined) return;
    if (timer === 'retry') this.sendWrite();
    else this.giveUp();
  }

  private sendWrite(): void {
    this.send(this.target, { type: 'Write', id: this.number, command: this.command ?? '' });
  }

  private giveUp(): void {
    this.turnsTo();
    this.finish("gives up: nobody knows whether it's done", { gaveUp: true, outcome: 'pending' });
  }

  protected finish(text: string, about: object): void {
    this.command = undefined;
    this.cancelTimer('operation');
    this.cancelTimer('retry');
    this.note(text, about);
  }
}

/** The client gives up on a write after this time. A server gives up after a second, but says nothing if it's down. */
const OPERATION_MS = 1_500;
/** The wait before asking the next server, if the last one knew no leader. */
const RETRY_MS = 50;
