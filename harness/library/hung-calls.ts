// Warns of calls that never return. An invariant holds while a call waits for ever, so a missing timeout would
// otherwise pass without a word.
import { describeFault, type FaultPlan } from '../engine/faults/plan.ts';
import { OPENING_TACTICS, type Tactic } from '../engine/fuzzing/tactics.ts';
import type { Trial } from '../engine/fuzzing/trial.ts';
import { isWaiting, type RunSoFar } from '../engine/system/system-run.ts';
import type { Operation } from '../engine/linearizability/history.ts';
import { countOf } from '../engine/simulator/show.ts';
import type { Player } from './player.ts';
import { PromiseOrigins } from './promise-origins.ts';
import { warnings } from './warnings.ts';

type PlayedRun = Pick<Trial, 'values' | 'runSeed' | 'events'> & { readonly tactic: Tactic };

/** A method's hung calls: their number, and the one in the run with the fewest faults. */
interface HungMethod {
  readonly count: number;
  readonly call: Operation;
  readonly run: PlayedRun;
}

export class HungCalls {
  /** The number of calls that never returned, over all runs. */
  count = 0;
  readonly #player: Player;
  /** By names such as `shop.pay`. */
  readonly #methods = new Map<string, HungMethod>();

  constructor(player: Player) {
    this.#player = player;
  }

  /** Looks for hung calls in a run that has passed. */
  add(run: PlayedRun, { world, history }: RunSoFar): void {
    // A steered run ends in the middle of its faults, and a random one may end while a client still retries.
    const hasWaited = PATIENT_TACTICS.has(run.tactic) || world.isQuiet;
    if (run.tactic === 'steered run' || !hasWaited) return;
    for (const call of history.filter(isWaiting)) {
      const name = `${call.client}.${call.op}`;
      const known = this.#methods.get(name);
      const simplest = known && faultsOf(known.run).length <= faultsOf(run).length ? known : {};
      this.#methods.set(name, { call, run, ...simplest, count: (known?.count ?? 0) + 1 });
      this.count++;
    }
  }

  /**
   * Adds a warning for each line at which calls hung. To find that line, it plays a run again. The methods in
   * `alreadyNamed` have a warning of their own.
   */
  async warn(alreadyNamed: readonly string[] = []): Promise<void> {
    const lines = new Set<string>();
    for (const [name, { count, call, run }] of this.#methods) {
      if (alreadyNamed.includes(name)) continue;
      const origins = new PromiseOrigins(({ chain }) => chain === call.invokedAt);
      await this.#player.play(run, run.values, run.runSeed, { origins });
      const line = origins.findWaitingLine(call.invokedAt);
      // Several processes of one class hang at the same line.
      if (lines.has(line ?? name)) continue;
      lines.add(line ?? name);
      warnings.add(
        `Warning: ${countOf(count, 'call')} of ${name} never returned. ${describeCause(faultsOf(run))} it keeps waiting${line ? ` at ${line}` : ''}. ${ADVICE}`,
      );
    }
  }
}

/** Sentences about the first calls that still wait at the end of a run, whose promises `origins` has. */
export function describeWaitingCalls(
  history: readonly Operation[],
  origins: PromiseOrigins,
): readonly string[] {
  const sentences = history
    .filter(isWaiting)
    .slice(0, MAX_DESCRIBED_CALLS)
    .map(({ client, op, invokedAt }) => {
      const line = origins.findWaitingLine(invokedAt);
      return `In the end, ${client}.${op} still waits${line ? ` at ${line}` : ''}.`;
    });
  return [...new Set(sentences)];
}

function faultsOf({ values }: PlayedRun): FaultPlan {
  return (values[1] ?? []) as FaultPlan;
}

function describeCause(faults: FaultPlan): string {
  const [first] = faults;
  if (first === undefined) return 'Even without a fault,';
  const more = faults.length > 1 ? ` and ${countOf(faults.length - 1, 'other fault')}` : '';
  return `After "${describeFault(first)}"${more},`;
}

/** The tactics whose runs wait long for an open call. */
const PATIENT_TACTICS = new Set<Tactic>([...OPENING_TACTICS, 'single fault']);
const ADVICE =
  'Give that wait a timeout. To make this a failure, see "Calls that never return" in docs/library/reference.md.';
/** A counterexample has to fit on one screen. */
const MAX_DESCRIBED_CALLS = 2;
