// Checks a protocol's invariants (definition.ts) on behalf of `Protocol`. An invariant is a function that gets one
// fact, such as "s1 sent a vote", with the history before it, and returns a sentence if that fact is unsafe. The same
// invariants judge three kinds of runs. `judgeBy` makes the basic function that judges one fact, which schedules use
// directly (run.ts). `following` feeds it the events of any trace, and `stateMonitor` those of the model checker.
import { locateInvariants } from '../../../engine/checks/invariant-result.ts';
import { noteSlip } from '../../../engine/faulty-checks/slips.ts';
import { usage } from '../../../engine/faulty-checks/usage.ts';
import type { ProcessId } from '../../../engine/simulator/process.ts';
import { settings } from '../../../engine/simulator/run-settings.ts';
import { show } from '../../../engine/simulator/show.ts';
import type { Trace } from '../../../engine/simulator/trace.ts';
import { Scope } from '../scope.ts';
import { type Happened, failCheck } from '../invariants.ts';
import { declareRule } from './declared.ts';
import type { ProtocolDefinition } from './definition.ts';
import {
  type Fact,
  type FactJudge,
  factIn,
  History,
  type Rule,
  type Stamp,
  type Typed,
} from './history.ts';
import { violationOfRule } from './violation-of-rule.ts';

/**
 * Marks an invariant that has to query earlier facts, because the protocol's `state` isn't enough to decide it. The
 * model checker leaves such an invariant out: it keeps no history, which would make all its states different. Any other
 * invariant is model-checked, and may only read the history to word its sentence.
 */
export function needsHistory<R extends (...args: never[]) => unknown>(invariant: R): R {
  needingHistory.add(invariant);
  return invariant;
}

const needingHistory = new WeakSet<object>();

type SafetyDefinition<M extends Typed, Name extends string, S> = Pick<
  ProtocolDefinition<M, Name, S>,
  'invariants' | 'rules' | 'obligations' | 'messages' | 'observes' | 'state' | 'showDisk'
>;

/** `M` is the union of the protocol's messages, `Name` that of its invariants' names, and `S` the type of its state. */
export class Safety<M extends Typed, Name extends string, S> {
  readonly #definition: SafetyDefinition<M, Name, S>;
  readonly #names: readonly Name[];

  constructor(definition: SafetyDefinition<M, Name, S>) {
    this.#definition = definition;
    const { invariants, rules = [], obligations } = definition;
    this.#names = Object.keys(invariants) as Name[];
    locateInvariants([...Object.values(invariants), ...rules, ...obligations]);
  }

  /** The names of the invariants that the model checker can judge: all that aren't marked with `needsHistory`. */
  get modelChecked(): readonly Name[] {
    return this.#names.filter((name) => !needingHistory.has(this.#definition.invariants[name]));
  }

  /** The history at the start of a run: no facts, and the protocol's initial state for a cluster of these `members`. */
  emptyHistory(members: readonly ProcessId[]): History<M, S> {
    return new History(members, this.#definition.state?.initial(members));
  }

  /**
   * Returns a function that judges one fact by the invariants with these names, by default all. That function throws
   * `Broken` at the first violation. Otherwise it returns the protocol's state after the fact, which the caller adds to
   * the history together with the fact.
   *
   * @param scope hears of a violation that it doesn't judge, and then nothing is thrown
   * @param wrap replaces each invariant with a function that calls it, as `stateMonitor` does to watch what it reads
   */
  judgeBy(
    names = this.#names,
    scope = new Scope(),
    wrap?: (name: Name, invariant: Rule<M, S>) => Rule<M, S>,
  ): FactJudge<M, S> {
    const { state, invariants, rules, showDisk = show } = this.#definition;
    // `usage` is only set under `npm run verify`, which reports invariants that are never judged or never object.
    if (usage) for (const name of this.#names) usage.use(`has ${usage.guarantee} ${name}`);
    const chosen = names.map((name) => {
      if (!invariants[name]) noteSlip(`The protocol has no invariant '${name}'.`, `'${name}'`);
      const invariant = wrap?.(name, invariants[name]) ?? invariants[name];
      return { name, invariant: usage ? declareRule(usage, invariant, name) : invariant };
    });
    return (fact, history, trace) => {
      const next = state?.next(history.state, fact) as S;
      const { onlyInvariant } = settings;
      for (const { name, invariant } of chosen) {
        if (onlyInvariant !== undefined && onlyInvariant !== name) continue;
        const violation = violationOfRule(invariant, fact, history, next, trace, name);
        if (!violation) continue;
        if (!scope.judges(name)) {
          scope.leaveOut(name);
          continue;
        }
        // An invariant that's also listed among the `rules` is reported as a broken rule, and not as unsafe.
        const broken = rules?.includes(invariants[name]) ? { rule: name } : name;
        failCheck(broken, violation, fact, trace, showDisk);
      }
      return next;
    };
  }

  /**
   * Returns a function that judges a trace which may still grow, by all invariants or `only` some. Each call judges the
   * events that were added since the last call, and returns the history so far. It throws `Broken` at a violation.
   */
  following(trace: Trace, members: readonly ProcessId[], only?: readonly Name[], scope?: Scope) {
    const { messages, observes } = this.#definition;
    const history = this.emptyHistory(members);
    const judge = this.judgeBy(only, scope);
    let judged = 0;
    return (): History<M, S> => {
      for (const { events } = trace; judged < events.length;) {
        const fact = factIn(events[judged++]!, messages, observes);
        if (fact) history.add(fact, judge(fact, history, trace));
      }
      return history;
    };
  }

  /**
   * Returns the `next` function of a monitor for the model checker: given the protocol's state and one event, it
   * returns the next state, or throws `Broken`.
   *
   * The model checker jumps between runs, and keeps only the state of each. So the invariants get a history that has
   * this state, but no facts. One that looks for facts there and then passes may have passed wrongly, so that's
   * reported as a slip, a mistake in the checks.
   */
  stateMonitor(members: readonly ProcessId[], names = this.modelChecked) {
    const { messages, observes } = this.#definition;
    const store = { byType: new NoFacts(), before: [], state: undefined as S };
    const history = new History<M, S>(members, undefined, store);
    const judge = this.judgeBy(names, undefined, (name, invariant) => (fact, _, next, trace) => {
      store.byType.wasRead = false;
      const violation = violationOfRule(invariant, fact, history, next, trace, name);
      if (!violation && store.byType.wasRead)
        noteSlip(
          `The invariant ${name} reads the history, which is empty in model checking. Let it read the state, or wrap it in needsHistory().`,
          `const ${name}`,
        );
      return violation;
    });
    // The model checker shows the same event objects again and again, so each is only turned into a fact once.
    const facts = new WeakMap<Happened, Fact<M> | undefined>();
    return (state: S, event: Happened, trace?: Trace): S => {
      const fact = facts.getOrInsertComputed(event, () => factIn(event, messages, observes));
      store.state = state;
      return fact ? judge(fact, history, trace) : state;
    };
  }
}

/**
 * Stands in for a history's table of facts in model checking. It stays empty, and notices when an invariant reads it.
 */
class NoFacts extends Map<string, Stamp[]> {
  wasRead = false;

  override get(): undefined {
    this.wasRead = true;
  }
}
