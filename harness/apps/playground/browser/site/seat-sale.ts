// The system behind the home page's game. Two customers want the last seat, and four servers vote on who gets it.
import { Process, type ProcessId } from '../../../../engine/simulator/process.ts';
import { Simulation } from '../../../../engine/simulator/simulation.ts';

export const SERVERS = ['r1', 'r2', 'r3', 'r4'] as const;
export const CUSTOMERS = ['Anna', 'Ben'] as const;

type Message = 'ask' | 'yes' | 'no';

class Server extends Process<Message> {
  votedFor: ProcessId | undefined;

  receive(_: Message, from: ProcessId): void {
    this.votedFor ??= from;
    if (this.votedFor === from) this.note(`votes for ${from}`);
    this.send(from, this.votedFor === from ? 'yes' : 'no');
  }
}

class Customer extends Process<Message> {
  votes = 0;

  override start(): void {
    for (const server of SERVERS) this.send(server, 'ask');
  }

  receive(message: Message): void {
    if (message === 'yes') this.votes++;
    // This is the game's bug: half of the servers aren't a majority.
    if (this.votes >= SERVERS.length / 2) this.note('has the seat');
  }
}

/** A run in which Anna's requests have reached r1 and r2, and the player orders the rest. */
export class SeatSale {
  readonly #world = new Simulation<Server | Customer>({
    processes: { r1: Server, r2: Server, r3: Server, r4: Server, Anna: Customer, Ben: Customer },
  }).hold();

  constructor() {
    this.deliverFirst('Anna', 'r1');
    this.deliverFirst('Anna', 'r2');
  }

  /** Lets a customer's request reach a server ahead of the rival's, and delivers both answers. */
  deliverFirst(first: ProcessId, server: ProcessId): void {
    for (const customer of new Set([first, ...CUSTOMERS]))
      this.#world.deliver(customer, server).deliver(server, customer);
  }

  voteOf(server: ProcessId): ProcessId | undefined {
    return CUSTOMERS.find((customer) => this.#hasNoted(server, `votes for ${customer}`));
  }

  hasSeat(customer: ProcessId): boolean {
    return this.#hasNoted(customer, 'has the seat');
  }

  #hasNoted(id: ProcessId, words: string): boolean {
    return this.#world.trace
      .all('note')
      .some(({ process, text }) => process === id && text === words);
  }
}
