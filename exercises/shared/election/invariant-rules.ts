// Turns the invariants of a test file about Raft's election into the rules of a `Protocol`.
import type { Fact, ProcessId, Rule } from '#harness';
import type { Elections } from '../election-invariants.ts';
import type { StampedAction } from './facts.ts';
import type { ElectionMessage } from './protocol.ts';
import type { ElectionWhy } from './why.ts';

type State = Elections<StampedAction>;

/** What an exercise shows its invariants. */
interface Observations<Message extends ElectionMessage, Action, Past> {
  /** The ids that `--json` reports, by the name of the invariant's function. Any other invariant is reported by that name. */
  readonly ids: Readonly<Record<string, string>>;
  /** The actions in a fact, each with its place in the trace. */
  actionsIn(fact: Fact<Message>): Iterable<readonly [Action, StampedAction]>;
  pastOf(state: State, servers: readonly ProcessId[]): Past;
}

/**
 * Returns `ruleOf` for one invariant, and `rulesOf` for a protocol's `invariants`. With `only`, their rules judge just that
 * server, because the others are stub peers.
 */
export function rulesFromInvariants<
  Message extends ElectionMessage,
  Action extends { readonly server: ProcessId; readonly does: string; readonly term: number },
  Past,
>({ ids, actionsIn, pastOf }: Observations<Message, Action, Past>) {
  type Invariant = (action: Action, past: Past) => boolean | string | ElectionWhy;

  function ruleOf(invariant: Invariant, only?: ProcessId): Rule<Message, State> {
    return (fact, { state, members }, _next, trace) => {
      if (only !== undefined && fact.by !== only) return undefined;
      for (const [action, stamped] of actionsIn(fact)) {
        const result = invariant(action, pastOf(state, members));
        if (result === true) continue;
        if (typeof result === 'string') return [result];
        // Somebody may have changed the invariant, so that none of our sentences fits. It has failed all the same.
        const plain = `${invariant.name} failed when ${action.server} ${action.does} in term ${action.term}.`;
        return (result && result(stamped, { state, members, trace })) || [plain];
      }
      return undefined;
    };
  }

  const rulesOf = (invariants: readonly Invariant[], only?: ProcessId) =>
    Object.fromEntries(invariants.map((each) => [ids[each.name] ?? each.name, ruleOf(each, only)]));

  return { ruleOf, rulesOf };
}
