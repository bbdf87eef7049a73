// The requests in the labs of exercises 02 and 08, and the history that they leave.
import type { Operation, Process, ProcessId, Simulation } from '#harness';

/** Longer than any timeout, so a request that hasn't ended after this time never will. */
const MAX_WAIT_MS = 1_000;

/** What the given code of both exercises notes when an operation ends. */
interface EndNote {
  readonly responded?: unknown;
  readonly gaveUp?: unknown;
  readonly value?: unknown;
}

/** A request of a script. It begins at `atMs`, but no sooner than `afterMs` after the request before it has ended. */
export interface ScriptedRequest {
  readonly client: ProcessId;
  readonly op: 'read' | 'write';
  readonly atMs?: number;
  readonly afterMs?: number;
  /** Set if it doesn't wait for the request before it. */
  readonly overlaps?: true;
}

/** An operation of a history, with the time at which its client got an answer or stopped waiting. */
export interface EndedOperation extends Operation {
  readonly endMs: number;
}

/** Plays a few requests in order, so that a picture can show each of them. The writes are 1, 2, 3 and so on. */
export class RegisterScript {
  readonly #history: Operation[] = [];
  /** For each client that's waiting, the index of its operation in the history. */
  readonly #open = new Map<ProcessId, number>();
  readonly #endTimes: number[] = [];

  /** Takes each note of a client. Searching the trace for the notes would take longer than the run. */
  observe(client: ProcessId, atMs: number, about: unknown): void {
    const { responded, gaveUp, value: result } = (about ?? {}) as EndNote;
    const index = this.#open.get(client);
    if (index === undefined || !(responded || gaveUp)) return;
    this.#open.delete(client);
    this.#endTimes[index] = atMs;
    if (responded) this.#history[index] = { ...this.#history[index]!, respondedAt: atMs, result };
  }

  play<Client extends Process<never>>(
    world: Simulation<Client>,
    requests: readonly ScriptedRequest[],
    ask: { read(client: Client): void; write(client: Client, value: number): void },
  ): readonly EndedOperation[] {
    let written = 0;
    for (const [index, { client, op, atMs = 0, afterMs = 1, overlaps }] of requests.entries()) {
      const freeMs = index === 0 || overlaps ? world.nowMs : this.#runUntilEnd(world, index - 1);
      const invokedAt = Math.max(atMs, freeMs + afterMs);
      const argument = op === 'write' ? ++written : undefined;
      world.callAt(invokedAt, client, 'is asked', (process) => {
        this.#open.set(client, index);
        this.#history[index] = { client, op, invokedAt, ...(argument && { argument }) };
        if (argument) ask.write(process, argument);
        else ask.read(process);
      });
      world.runFor(invokedAt - world.nowMs);
    }
    world.runFor(MAX_WAIT_MS);
    return this.#history.map((operation, index) => ({
      ...operation,
      endMs: this.#endTimes[index] ?? operation.invokedAt + MAX_WAIT_MS,
    }));
  }

  /** Runs until the request with this index has ended, and returns the time. */
  #runUntilEnd(world: Pick<Simulation, 'nowMs' | 'runFor'>, index: number): number {
    const limitMs = world.nowMs + MAX_WAIT_MS;
    while (this.#endTimes[index] === undefined && world.nowMs < limitMs) world.runFor(1);
    return world.nowMs;
  }
}
