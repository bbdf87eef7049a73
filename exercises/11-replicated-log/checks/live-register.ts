// One register on top of the log, so that `npm run live` can check linearizability. A log has no message for reads, so
// they're entries like any other: the command `a1` writes 'a1', and `a2?` reads.
import { type ProcessId, show } from '#harness';
import type { Entry, Message, WriteReply } from '../replicated-log.ts';
import { Client } from './client.ts';
import { LiveServer } from './live-server.ts';

/** `value` is what the register had when the server answered. */
type Reply = WriteReply & { readonly value?: string | null };

/** Adds the register's value to its answers. It only knows what the attendee's code says that it applies. */
export class RegisterServer extends LiveServer {
  #value: string | null = null;

  protected override note(text: string, about?: unknown): void {
    const { command = '' } = (about as { readonly entry?: Entry } | undefined)?.entry ?? {};
    if (command.length <= MAX_WRITE_CHARACTERS && WRITE.test(command)) this.#value = command;
    super.note(text, about);
  }

  protected override send(to: ProcessId, message: Message): void {
    if (message.type !== 'WriteReply' || message.outcome !== 'done') return super.send(to, message);
    const reply: Reply = { ...message, value: this.#value };
    super.send(to, reply);
  }
}

export class RegisterClient extends Client {
  /** `name` makes its entry unlike any other, so that the invariants can find it in a log. */
  reads(name: string): void {
    this.begin(`${name}?`, 'reads', { op: 'read' });
  }

  protected override succeed(reply: Reply): void {
    if (!this.command?.endsWith('?')) return super.succeed(reply);
    this.finish(`gets ${show(reply.value)}`, { responded: true, value: reply.value });
  }
}

/** A write to the register. The entries of outside clients look different, and are much longer. */
const WRITE = /^[a-z]\d+$/;
const MAX_WRITE_CHARACTERS = 20;
