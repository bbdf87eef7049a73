// One run of the lab: steady load on a server that pauses once.
import { type Process, simulate } from '#harness';
import { CALM, Load, type Second } from '../load.ts';
import {
  type Attempt,
  type ClientClass,
  clientsOf,
  cluster,
  requestAt,
  serversOf,
} from '../processes.ts';
import type { Failure } from '../../retry-storm.ts';

export interface Settings {
  readonly policy: 'never' | 'at once' | 'backoff' | 'budget';
  /** Multiplies each wait before a retry. */
  readonly stretch: number;
  readonly pauseMs: number;
  /** New requests in each second. */
  readonly rate: number;
  readonly sheds: boolean;
}

export const PAUSE_AT_MS = 2_000;
export const RUN_MS = 15_000;
export const STEP_MS = 500;
/** The share of all tries that the network loses. Without any loss, never retrying would look best. */
export const LOSS = 0.05;

export interface LabRun {
  /** The counters of each `STEP_MS`. */
  readonly steps: readonly Second[];
  /** For each retry that's due after the run's end, when the try before it failed. */
  readonly postponedAtMs: readonly number[];
}

/** Returns the function that plays a run. */
export function playerOf(attempt: Attempt) {
  const { YourServer, CarelessServer } = serversOf(attempt);
  const policies = policiesOf(attempt);
  return ({ policy, stretch, pauseMs, rate, sheds }: Settings, seed: number): LabRun => {
    const load = new Load();
    load.conditions = { ...CALM, rate, failing: LOSS };
    const postponedAtMs: number[] = [];
    const Client = stretched(policies[policy], stretch, postponedAtMs);
    const world = simulate<Process>({
      ...cluster(load, Client, sheds ? YourServer : CarelessServer),
      faults:
        pauseMs > 0
          ? [{ kind: 'pause', process: 'server', atMs: PAUSE_AT_MS, forMs: pauseMs }]
          : [],
      seed,
    });
    for (let nth = 0; nth < (rate * RUN_MS) / 1000; nth++)
      requestAt(world, 1 + Math.floor((nth * 1000) / rate));
    while (world.nowMs < RUN_MS) {
      world.runFor(STEP_MS);
      load.endSecond();
    }
    return { steps: load.seconds, postponedAtMs };
  };
}

/** The first two need none of the attendee's steps, and `backoff` only needs `delay`. */
function policiesOf(attempt: Attempt): Record<Settings['policy'], ClientClass> {
  const { YourClient, PersistentClient, CarelessClient } = clientsOf(attempt);
  return {
    never: class extends CarelessClient {
      override mayRetry(): boolean {
        return false;
      }
    },
    'at once': class extends CarelessClient {
      override delay(): number {
        return 0;
      }
    },
    backoff: class extends PersistentClient {
      override onSuccess(): void {}
    },
    budget: YourClient,
  };
}

/** Multiplies a client's waits, and adds those that outlast the run to `postponedAtMs`. */
function stretched(Client: ClientClass, stretch: number, postponedAtMs: number[]): ClientClass {
  return class extends Client {
    override delay(failure: Failure): number {
      const ownMs = super.delay(failure);
      // Whatever isn't a number has to reach the check of delays as it is.
      const waitMs = stretch === 1 ? ownMs : stretch * ownMs;
      if (this.now() + waitMs > RUN_MS) postponedAtMs.push(this.now());
      return waitMs;
    }
  };
}
