import { Process, type ProcessId, show } from '#harness';
import type { AnyMessage, Of } from './messages.ts';

/** Reads and writes, one at a time. It asks again until it has an answer, and tries all servers in turn. */
export class Client extends Process<AnyMessage> {
  number = this.disk.read<number>('number') ?? 0;
  request: Of<'Read' | 'Write'> | undefined = undefined;
  target = this.everyone[0] as ProcessId;

  reads(target = this.target): void {
    this.begins(target, { type: 'Read', id: this.number + 1 });
  }

  writes(value: string, target = this.target): void {
    this.begins(target, { type: 'Write', id: this.number + 1, value });
  }

  receive(message: AnyMessage, from: ProcessId): void {
    if (!('id' in message) || message.id !== this.request?.id) return;
    if (message.type === 'Done') this.ends('done', { responded: true });
    if (message.type === 'Value') {
      this.ends(`gets ${show(message.value)}`, { responded: true, value: message.value });
    }
    if (message.type !== 'Refused' || from !== this.target) return;
    this.target = message.leaderId ?? this.after(from);
    this.setTimer('refused', REFUSED_MS);
  }

  override timeout(timer: string): void {
    if (this.request === undefined) return;
    if (timer === 'silence') this.target = this.after(this.target);
    this.send(this.target, this.request);
    this.setTimer('silence', SILENCE_MS);
  }

  private begins(target: ProcessId, request: Of<'Read' | 'Write'>): void {
    if (this.request !== undefined) this.ends('gives up', { gaveUp: true });
    this.number = request.id;
    this.disk.write('number', this.number);
    this.disk.flush();
    this.request = request;
    this.target = target;
    const invoked = 'value' in request ? { op: 'write', value: request.value } : { op: 'read' };
    this.note('value' in request ? `writes ${show(request.value)}` : 'reads', { invoked });
    this.timeout('first');
  }

  private ends(text: string, about: object): void {
    this.request = undefined;
    this.cancelTimer('refused');
    this.cancelTimer('silence');
    this.note(text, about);
  }

  private after(id: ProcessId): ProcessId {
    return this.everyone[(this.everyone.indexOf(id) + 1) % this.everyone.length] as ProcessId;
  }
}

/** For scripts: it asks again only if it's refused. Otherwise a second try would hide a read that was forgotten. */
export class Patient extends Client {
  protected override setTimer(timer: string, ms: number): void {
    if (timer !== 'silence') super.setTimer(timer, ms);
  }
}

/** For scripts: it has many reads open, and the script chooses their numbers. It asks again only if it's refused. */
export class Kiosk extends Client {
  asks(id: number, target: ProcessId): void {
    this.target = target;
    this.send(target, { type: 'Read', id });
  }

  override receive(message: AnyMessage): void {
    if (message.type === 'Refused') this.setTimer(String(message.id), REFUSED_MS);
  }

  override timeout(id: string): void {
    this.asks(Number(id), this.target);
  }
}

/** It also asks again if it hears nothing. */
export class Insistent extends Kiosk {
  override asks(id: number, target: ProcessId): void {
    super.asks(id, target);
    this.setTimer(String(id), SILENCE_MS);
  }

  givesUp(id: number): void {
    this.cancelTimer(String(id));
  }

  override receive(message: AnyMessage): void {
    if (message.type === 'Value') this.givesUp(message.id);
    super.receive(message);
  }
}

/** It never asks again, so its reads stay where a script has left them. */
export class Silent extends Kiosk {
  override receive(): void {}
}

const REFUSED_MS = 20;
/** A client that hears nothing asks again after this time. */
export const SILENCE_MS = 200;
