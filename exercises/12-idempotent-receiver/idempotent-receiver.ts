import { Process, todo } from '#harness';

/** A request, as it's in the log. */
export interface Request {
  readonly client: string;
  /** Each client numbers its own requests. When it asks again, it uses the same number. */
  readonly seq: number;
  /** The amount to add to the balance. It may be less than 0. */
  readonly command: number;
  /** When it got into the log, in ms. */
  readonly at: number;
}

/** Long enough to remember a request, in ms. Clients stop repeating one after half of that. */
export const sessionMs = 1_000;

/** An account. Every server has a copy of it. */
export abstract class Account extends Process {
  /**
   * The server saves this after every request, and restores it after a restart. All other fields
   * are reset. `state` has to be plain data: no Map and no Set.
   */
  state = {
    balance: 0,
  };

  /** TODO 1: every server calls this for each request or copy in the log. Returns the reply. */
  handle({ client, seq, command, at }: Request): number {
    return todo('1', 'count the request once, and give every copy the same reply');
  }

  /** TODO 2: runs about once a second, just before `handle`, with the `at` of that request. */
  expire(at: number): void {
    todo('2', 'keep the state from growing, but do not forget too soon');
  }

  // ── Nothing to write below this line ───────────────────────────────────────────────────────────

  /** Carries out a command, and returns the new balance. */
  add(amount: number): number {
    this.state.balance += amount;
    return this.state.balance;
  }
}
