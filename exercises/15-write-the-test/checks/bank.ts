// In this exercise, attendees write a test. This is the right bank, which their test has to pass. It repeats each transfer
// until a receipt arrives, and recognizes copies by their ids.
import { Process } from '#harness';

export interface Payment {
  readonly to: string;
  readonly amount: number;
}
export type Transfer = Payment & { readonly type: 'transfer'; readonly id: string };
export type Message = Transfer | { readonly type: 'receipt'; readonly id: string };

export class Bank extends Process<Message> {
  state = this.disk.read<State>('state') ?? { balance: 100, sent: 0, outbox: [], seen: [] };

  /** A customer asks. Returns whether the bank accepts. */
  pay({ to, amount }: Payment): boolean {
    if (!this.isValid({ to, amount })) return false;
    if (!this.canAfford(amount)) return false;
    const id = `${this.id} ${++this.state.sent}`;
    this.state.balance -= amount;
    this.state.outbox.push({ type: 'transfer', id, to, amount });
    this.save();
    this.sendOutbox();
    return true;
  }

  receive(message: Message, from: string): void {
    if (message.type === 'receipt') {
      this.state.outbox = this.state.outbox.filter(({ id }) => id !== message.id);
      return;
    }
    if (!this.state.seen.includes(message.id)) {
      this.state.seen.push(message.id);
      this.state.balance += message.amount;
      this.save();
    }
    this.send(from, { type: 'receipt', id: message.id });
  }

  override start(): void {
    this.sendOutbox();
  }

  override timeout(): void {
    this.sendOutbox();
  }

  isValid({ to, amount }: Payment): boolean {
    return this.everyone.includes(to) && Number.isInteger(amount) && amount > 0;
  }

  canAfford(amount: number): boolean {
    return amount <= this.state.balance;
  }

  sendOutbox(): void {
    for (const transfer of this.state.outbox) this.send(transfer.to, transfer);
    if (this.state.outbox.length > 0) this.setTimer('retry', 100);
  }

  save(): void {
    this.disk.write('state', this.state);
    this.disk.flush();
  }
}

interface State {
  balance: number;
  /** The number of transfers so far, from which their ids are made. */
  sent: number;
  /** The transfers that have no receipt yet. */
  outbox: Transfer[];
  /** The ids of the transfers that have arrived. */
  seen: string[];
}
