// The requests in people's copies of the labs 02 and 08 of 0.14.0, and the history that they leave.
import type { Operation } from '../../../engine/linearizability/history.ts';
import type { Process, ProcessId } from '../../../engine/simulator/process.ts';
import type { Simulation } from '../../../engine/simulator/simulation.ts';
import { RUN_MS } from '../../../../exercises/shared/register-lab/network.ts';

/** The time between two turns of the same client. */
const ROUND_MS = 250;
/** Turns are uneven, because otherwise no read would follow a write closely, and any design would look consistent. */
const JITTER_MS = 45;
/** The run goes on for longer than any timeout, so that the last requests can end. */
const SETTLE_MS = 1_000;

/** What the given code of both exercises notes when an operation ends. */
interface EndNote {
  readonly responded?: unknown;
  readonly gaveUp?: unknown;
  readonly value?: unknown;
}

interface Turns<Client> {
  readonly clients: readonly ProcessId[];
  /** Every nth turn is a write. If n has no factor in common with the number of clients, each of them writes. */
  readonly writeEvery: number;
  readonly seed: number;
  read(client: Client): void;
  write(client: Client, value: number): void;
}

/** Lets clients take turns at reading, and at writing 1, 2, 3 and so on. */
export class RegisterWorkload {
  readonly #history: Operation[] = [];
  /** For each client that's waiting, the index of its operation in the history. */
  readonly #open = new Map<ProcessId, number>();

  /** Takes each note of a client. Searching the trace for the notes would take longer than the run. */
  observe(client: ProcessId, atMs: number, about: unknown): void {
    const { responded, gaveUp, value: result } = (about ?? {}) as EndNote;
    const index = this.#open.get(client);
    if (index === undefined || !(responded || gaveUp)) return;
    this.#open.delete(client);
    if (responded) this.#history[index] = { ...this.#history[index]!, respondedAt: atMs, result };
  }

  /** Plays the whole run. A client that's still waiting skips a read, and puts off a write until its next turn. */
  play<Client extends Process<never>>(
    world: Simulation<Client>,
    { clients, writeEvery, seed, read, write }: Turns<Client>,
  ): readonly Operation[] {
    const dueToWrite = new Set<ProcessId>();
    let written = 0;
    for (const [turn, invokedAt] of listTurnTimes(clients.length, seed).entries()) {
      const client = clients[turn % clients.length]!;
      world.callAt(invokedAt, client, 'is asked', (process) => {
        if (turn % writeEvery === 0) dueToWrite.add(client);
        if (this.#open.has(client)) return;
        this.#open.set(client, this.#history.length);
        if (dueToWrite.delete(client)) {
          this.#history.push({ client, op: 'write', argument: ++written, invokedAt });
          write(process, written);
        } else {
          this.#history.push({ client, op: 'read', invokedAt });
          read(process);
        }
      });
    }
    world.runFor(RUN_MS + SETTLE_MS);
    return this.#history;
  }
}

/** The last round is left out, so that the answers fit into the picture. */
function listTurnTimes(clients: number, seed: number): readonly number[] {
  const turnMs = ROUND_MS / clients;
  let dice = seed;
  return Array.from({ length: (RUN_MS - ROUND_MS) / turnMs }, (_, turn) => {
    dice = (dice * 48_271) % (2 ** 31 - 1); // the MINSTD generator
    return (turn + 1) * turnMs + (dice % JITTER_MS);
  });
}
