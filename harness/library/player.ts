import type { FaultPlan } from '../engine/faults/plan.ts';
import type { RandomRuns } from '../engine/guarantee/random-runs.ts';
import type { Values } from '../engine/guarantee/random-search.ts';
import type { AnySystem } from '../engine/guarantee/system.ts';
import type { Run } from '../engine/guarantee/system-run.ts';
import { type RunFailure, failureFrom } from '../engine/guarantee/failure.ts';
import { settings, withAllSettings } from '../engine/simulator/run-settings.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import { Awaits } from './awaits.ts';
import { Connections } from './http/connections.ts';
import './http/fetch.ts';
import { guardRealNetwork } from './http/real-network.ts';
import type { Fidelity } from './kept-run.ts';
import { Sessions } from './postgres/sessions.ts';
import { turnEventLoop } from './stand-in-process.ts';
import type { Tally } from './tally.ts';

/** Plays the runs of a system, and lets the code behind each `await` run between their events. */
export class Player {
  /** The names in `sometimes` that no run has made true. */
  readonly unseen: Set<string>;
  /** That of the latest run, if it got as far as having one. */
  world: Simulation | undefined;
  readonly #awaits = new Awaits();
  /** HTTP requests since Node's event loop last turned. */
  #requests = 0;
  readonly #fidelity: Required<Fidelity>;

  constructor({ sometimes = {} }: AnySystem, fidelity: Required<Fidelity>) {
    this.#fidelity = fidelity;
    this.unseen = new Set(Object.keys(sometimes));
  }

  /** What a replay of the latest run has to know. */
  get usedFidelity(): Fidelity {
    const { splitsResponses } = this.#fidelity;
    return { splitsResponses, ...(Sessions.current?.usesPreciseSql && { preciseSql: true }) };
  }

  /** Returns the function that stops watching promises and sockets. */
  watch(): () => void {
    const stops = [this.#awaits.watch(), guardRealNetwork()];
    return () => {
      Connections.current = undefined;
      Sessions.current = undefined;
      for (const stop of stops) stop();
    };
  }

  /** From the entry `remembersFrom` on, the run's trace says how each step changed its process. */
  async play(
    runs: Pick<RandomRuns, 'events'>,
    values: Values,
    seed: number,
    tally: Tally,
    remembersFrom?: number,
  ): Promise<RunFailure | undefined> {
    const remembersOnly = { from: remembersFrom ?? 0, to: Infinity };
    const ours = {
      ...settings,
      seed,
      awaits: true,
      traces: undefined,
      remembers: remembersFrom !== undefined,
      remembersOnly,
    };
    const awaits = this.#awaits;
    const connections = new Connections(this.#fidelity.splitsResponses);
    Connections.current = connections;
    const sessions = new Sessions(this.#fidelity.preciseSql);
    Sessions.current = sessions;
    let events: Iterator<Run> | undefined;
    let run: Run | undefined;
    let from = 0;
    /** Returns false at the run's end. */
    const untilAwait = () => {
      events ??= runs.events(values, this.unseen)[Symbol.iterator]();
      if (run !== undefined) {
        awaits.endSteps(run.world);
        connections.observe(run.world);
        sessions.observe(run.world);
      }
      do {
        from = run?.world.trace.length ?? 0;
        const { done, value } = events.next();
        if (done) return false;
        run = value;
        connections.observe(value.world);
        sessions.observe(value.world);
      } while (!awaits.isPending);
      return true;
    };
    try {
      while (withAllSettings(ours, untilAwait)) await awaits.drain(run?.world, from);
      tally.add(run as Run, values[1] as FaultPlan);
      return undefined;
    } catch (error) {
      return failureFrom(error);
    } finally {
      this.world = run?.world;
      await awaits.abandon();
      await this.#release(connections);
    }
  }

  /** Node frees a `Request` and its signal with finalizers, which only run when its event loop turns. */
  async #release({ size }: Connections): Promise<void> {
    this.#requests += size;
    if (this.#requests < REQUESTS_PER_TURN) return;
    this.#requests = 0;
    await turnEventLoop();
  }
}

const REQUESTS_PER_TURN = 200;
