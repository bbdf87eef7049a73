import { locateInvariants } from '../../guarantee/invariant-result.ts';
import { noteSlip } from '../../slips/slips.ts';
import { usage } from '../../slips/usage.ts';
import type { ProcessId } from '../../simulator/process.ts';
import { settings } from '../../simulator/run-settings.ts';
import { show } from '../../simulator/show.ts';
import type { Trace } from '../../simulator/trace.ts';
import { type Happened, tell } from '../invariants.ts';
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
 * Marks an invariant that the state alone can't decide. The model checker leaves it out, because a history would make
 * all its states different. Any other invariant is model-checked, and may only read the history to word its sentence.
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

/** Applies a protocol's invariants: to single facts, to a growing trace, and to the model checker's events. */
export class Safety<M extends Typed, Name extends string, S> {
  readonly #definition: SafetyDefinition<M, Name, S>;
  readonly #names: readonly Name[];

  constructor(definition: SafetyDefinition<M, Name, S>) {
    this.#definition = definition;
    const { invariants, rules = [], obligations } = definition;
    this.#names = Object.keys(invariants) as Name[];
    locateInvariants([...Object.values(invariants), ...rules, ...obligations]);
  }

  get modelChecked(): readonly Name[] {
    return this.#names.filter((name) => !needingHistory.has(this.#definition.invariants[name]));
  }

  emptyHistory(members: readonly ProcessId[]): History<M, S> {
    return new History(members, this.#definition.state?.initial(members));
  }

  judgeBy(
    names = this.#names,
    wrap?: (name: Name, invariant: Rule<M, S>) => Rule<M, S>,
  ): FactJudge<M, S> {
    const { state, invariants, rules, showDisk = show } = this.#definition;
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
        const broken = rules?.includes(invariants[name]) ? { rule: name } : name;
        tell(broken, violation, fact, trace, showDisk);
      }
      return next;
    };
  }

  following(trace: Trace, members: readonly ProcessId[], only?: readonly Name[]) {
    const { messages, observes } = this.#definition;
    const history = this.emptyHistory(members);
    const judge = this.judgeBy(only);
    let judged = 0;
    return (): History<M, S> => {
      for (const { events } = trace; judged < events.length;) {
        const fact = factIn(events[judged++]!, messages, observes);
        if (fact) history.add(fact, judge(fact, history, trace));
      }
      return history;
    };
  }

  stateMonitor(members: readonly ProcessId[], names = this.modelChecked) {
    const { messages, observes } = this.#definition;
    const store = { byType: new NoFacts(), before: [], state: undefined as S };
    const history = new History<M, S>(members, undefined, store);
    const judge = this.judgeBy(names, (name, invariant) => (fact, _, next, trace) => {
      store.byType.wasRead = false;
      const violation = violationOfRule(invariant, fact, history, next, trace, name);
      if (!violation && store.byType.wasRead)
        noteSlip(
          `The invariant ${name} reads the history, which is empty in model checking. Let it read the state, or wrap it in needsHistory().`,
          `const ${name}`,
        );
      return violation;
    });
    const facts = new WeakMap<Happened, Fact<M> | undefined>();
    return (state: S, event: Happened, trace?: Trace): S => {
      if (!facts.has(event)) facts.set(event, factIn(event, messages, observes));
      const fact = facts.get(event);
      store.state = state;
      return fact ? judge(fact, history, trace) : state;
    };
  }
}

/** The facts of a history that stays empty. It notices when an invariant looks for some. */
class NoFacts extends Map<string, Stamp[]> {
  wasRead = false;

  override get(): undefined {
    this.wasRead = true;
  }
}
