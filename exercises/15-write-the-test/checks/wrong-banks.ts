// The mutants: banks with one bug each, and a run that shows it. Reading this file spoils the exercise.
// Each run has the banks bern, oslo and rome, which all begin with a balance of 100.
import type { Fault, TraceEvent } from '#harness';
import { Bank, type Message, type Payment } from './bank.ts';

export interface WrongBank {
  readonly Bank: typeof Bank;
  /** What its customers see in the run. */
  readonly harm: string;
  /** What bern is asked to pay, and when. */
  readonly payments: readonly (Payment & { readonly atMs: number })[];
  readonly faults?: readonly Fault[];
  /** What the diagram marks: a process, and the kinds of its last events. */
  readonly shownBy: readonly [where: string, ...kinds: TraceEvent['kind'][]];
}

export const panics: WrongBank = {
  Bank: class extends Bank {
    override canAfford(amount: number): boolean {
      if (super.canAfford(amount)) return true;
      // A failed assertion fails a test. Any other error would be the kata's own.
      throw Object.assign(new Error('assertion failed: not enough money'), {
        name: 'AssertionError',
      });
    }
  },
  harm: 'It throws an error at a customer whom it should just refuse.',
  payments: [{ atMs: 0, to: 'oslo', amount: 500 }],
  shownBy: ['bern', 'throw'],
};

export const overdraws: WrongBank = {
  Bank: class extends Bank {
    override canAfford(amount: number): boolean {
      return amount <= 100;
    }
  },
  harm: 'It pays out money that it has already spent: bern ends up with -30.',
  payments: [
    { atMs: 0, to: 'oslo', amount: 60 },
    { atMs: 30, to: 'oslo', amount: 70 },
  ],
  shownBy: ['bern', 'write'],
};

export const debitsLate: WrongBank = {
  Bank: class extends Bank {
    override pay(payment: Payment): boolean {
      const { to, amount } = payment;
      const promised = this.state.outbox.reduce((sum, transfer) => sum + transfer.amount, 0);
      if (!this.isValid(payment) || !this.canAfford(promised + amount)) return false;
      this.state.outbox.push({
        type: 'transfer',
        id: `${this.id} ${++this.state.sent}`,
        to,
        amount,
      });
      this.save();
      this.sendOutbox();
      return true;
    }

    override receive(message: Message, from: string): void {
      const paid = this.state.outbox.find(({ id }) => id === message.id);
      super.receive(message, from);
      if (message.type !== 'receipt' || paid === undefined) return;
      this.state.balance -= paid.amount;
      this.save();
    }
  },
  harm: 'It takes the money off only when the receipt comes. For a moment, bern and oslo both have the same 30.',
  payments: [{ atMs: 0, to: 'oslo', amount: 30 }],
  shownBy: ['oslo', 'write'],
};

export const swallows: WrongBank = {
  Bank: class extends Bank {
    override receive(message: Message, from: string): void {
      if (message.type === 'receipt') return super.receive(message, from);
      const lookalike = `${from} paid ${message.amount}`;
      if (this.state.seen.includes(lookalike)) this.state.seen.push(message.id);
      else this.state.seen.push(lookalike);
      super.receive(message, from);
    }
  },
  harm: 'It takes a new payment for a copy of an earlier one. Bern pays the rent twice, and oslo gets it once.',
  payments: [
    { atMs: 0, to: 'oslo', amount: 30 },
    { atMs: 30, to: 'oslo', amount: 30 },
  ],
  shownBy: ['oslo', 'deliver'],
};

export const misdirects: WrongBank = {
  Bank: class extends Bank {
    recipient: string | undefined;

    override pay(payment: Payment): boolean {
      if (!this.isValid(payment)) return false;
      return super.pay({ ...payment, to: (this.recipient ??= payment.to) });
    }
  },
  harm: 'It keeps paying its first recipient. No money is lost, but oslo gets the 20 that were meant for rome.',
  payments: [
    { atMs: 0, to: 'oslo', amount: 30 },
    { atMs: 30, to: 'rome', amount: 20 },
  ],
  shownBy: ['oslo', 'write'],
};

export const refuses: WrongBank = {
  Bank: class extends Bank {
    override canAfford(amount: number): boolean {
      return this.state.outbox.length === 0 && super.canAfford(amount);
    }
  },
  harm: 'It turns customers away while it waits for a receipt. Bern has 70, and refuses to pay 20.',
  payments: [
    { atMs: 0, to: 'oslo', amount: 30 },
    { atMs: 5, to: 'rome', amount: 20 },
  ],
  shownBy: ['bern', 'step', 'note'],
};

export const sendsOnce: WrongBank = {
  Bank: class extends Bank {
    override pay(payment: Payment): boolean {
      const isAccepted = super.pay(payment);
      this.state.outbox = [];
      this.cancelTimer('retry');
      return isAccepted;
    }
  },
  harm: 'It sends each transfer only once. Bern has paid 30, and oslo waits for them forever.',
  payments: [{ atMs: 0, to: 'oslo', amount: 30 }],
  faults: [{ kind: 'lose', from: 'bern', to: 'oslo', nth: 1 }],
  shownBy: ['network', 'lose'],
};

export const forgets: WrongBank = {
  Bank: class extends Bank {
    override start(): void {
      this.state.seen = [];
      super.start();
    }
  },
  harm: 'It forgets which transfers it has had. Bern pays 30, and oslo gets 60.',
  payments: [{ atMs: 0, to: 'oslo', amount: 30 }],
  // oslo crashes after its write and its flush, before it sends the receipt. So bern sends the transfer again.
  faults: [{ kind: 'crash-mid-step', process: 'oslo', afterEffect: 2, downMs: 20 }],
  shownBy: ['oslo', 'write'],
};
