// What the test file's invariants of clients get to see, and how they join the monitor in exercises/shared/quorum/.
import { type ClientOperation, Scope, type Trace } from '#harness';
import {
  type QuorumAction,
  quorumInvariants,
  type QuorumPast,
  readEndedBy,
} from '../../shared/quorum-invariants.ts';
import { isSame, NEVER, type Version, type Versioned } from '../../shared/versions.ts';
import { operationTimeoutMs } from '../quorum-reads.ts';
import { quorumOf } from './cluster.ts';

/** A moment at which a client sends a value or ends an operation. */
export interface Moment {
  /** The `store` message that it sends, if any. */
  readonly store?: Store | undefined;
  /** The read that returns, if any. */
  readonly read?: Read | undefined;
  /** How the operation ends, if it does. With `giveUp`, that's whatever word the client has passed. */
  readonly ending?: string | undefined;
  /** All its writes so far. */
  readonly writes: readonly { readonly hasFailed: boolean; readonly isSent: boolean }[];
}

interface Store extends Versioned {
  /** The initial null of its key, and the values that any client has sent for that key before. */
  readonly earlier: readonly Versioned[];
  /** The write whose request number it has. A repair has none. */
  readonly write: { readonly hasVersion: boolean; readonly newestDoneBefore: Version } | undefined;
}

interface Read {
  /** The versions under which its value was written. */
  readonly versions: readonly Version[];
  /** The newest version whose write was done before the read began. */
  readonly newestDoneBefore: Version;
}

export type ClientMonitor = ReturnType<typeof quorumInvariants>;

/** An invariant in the monitor's form. It returns a sentence and the actions that the diagram marks, or undefined. */
export type ClientRule = ClientMonitor['specification']['invariants']['fresh'];

/** Returns true if a moment is fine, and otherwise a sentence, or the function from wording.ts that makes one. */
export type ClientInvariant = (moment: Moment) => boolean | string | ClientRule;

/** Invariants by their names in the test file. */
export type ClientInvariants = Readonly<Record<string, ClientInvariant>>;

/** The ids that `--json` reports. The monitor has a default for each, which the test file's invariant replaces. */
const IDS: Readonly<Record<string, string>> = {
  oneVersionEach: 'versions',
  failsOnlyIfUnsent: 'pending',
  readsAreFresh: 'fresh',
};
const idOf = (name: string) => (IDS[name] ?? name) as Parameters<ClientMonitor['holding']>[0];

/** The monitor of clients with these invariants. It also has its own, about the replies that an operation needs. */
export function monitorWith(invariants: ClientInvariants): ClientMonitor {
  const rules = Object.entries(invariants).map(([name, each]) => [idOf(name), ruleOf(each)]);
  return quorumInvariants(quorumOf, Object.fromEntries(rules));
}

/** A monitor that reports the invariant 'versions' under the four names that the walks have for its parts. */
export function withVersionRulesApart({ specification }: ClientMonitor): ClientMonitor {
  const { invariants } = specification;
  const apart = ['versions', 'asks first', 'one version', 'passes on'].map((name) => {
    const rule: ClientRule = (action, past, ...rest) =>
      versionRuleFor(action, past) === name
        ? invariants.versions(action, past, ...rest)
        : undefined;
    return [name, rule];
  });
  return quorumInvariants(quorumOf, { ...invariants, ...Object.fromEntries(apart) });
}

function versionRuleFor(action: QuorumAction, { operations, sent }: QuorumPast): string {
  if (action.does !== 'sends') return 'versions';
  const last = operations.findLast(({ by }) => by === action.by);
  if (last?.op !== 'write' || !isPartOf(action, last)) return 'passes on';
  const isKnown = sent.some(
    (each) => each.key === action.key && isSame(each.version, action.version),
  );
  const isTimeUp = (action.at ?? 0) - (last.at ?? 0) >= operationTimeoutMs;
  if (isKnown || isTimeUp) return 'versions';
  return sent.some((each) => isPartOf(each, last)) ? 'one version' : 'asks first';
}

/**
 * For a `property`: judges each moment of a run by these invariants, and checks that no operation ends twice. If the run
 * breaks one of the `others`, the guarantee that states that one turns red instead.
 */
export function always(invariants: ClientInvariants, others: ClientInvariants = {}) {
  const judged = [...Object.keys(invariants).map(idOf), 'once' as const];
  const monitor = monitorWith({ ...invariants, ...others });
  const checkAll = monitor.holding(...judged, ...Object.keys(others).map(idOf));
  return (run: { readonly trace: Trace }): void => {
    const scope = new Scope(judged);
    scope.within(() => checkAll(run));
    if (scope.hasLeftTheScript) scope.within(() => monitor.check(run.trace, ...judged));
  };
}

export function ruleOf(invariant: ClientInvariant): ClientRule {
  return (action, past, now, trace) => {
    if (action.does !== 'sends' && action.does !== 'ends') return undefined;
    const result = invariant(new ObservedMoment(action, past, now));
    if (result === true) return undefined;
    if (typeof result === 'string') return [result];
    // Somebody may have changed the invariant, so that none of our sentences fits. It has failed all the same.
    const did = action.does === 'sends' ? 'sent a value' : 'ended an operation';
    const plain = `${invariant.name} failed when ${action.by} ${did}.`;
    return (result && result(action, past, now, trace)) || [plain];
  };
}

/** Works out only what an invariant asks for, because the model checker judges a moment for each of its states. */
class ObservedMoment implements Moment {
  readonly #action: QuorumAction;
  readonly #past: QuorumPast;
  /** The past that includes the action. */
  readonly #now: QuorumPast;

  constructor(action: QuorumAction, past: QuorumPast, now: QuorumPast) {
    this.#action = action;
    this.#past = past;
    this.#now = now;
  }

  get store(): Store | undefined {
    const [store, past] = [this.#action, this.#past];
    if (store.does !== 'sends') return undefined;
    const write = past.operations.find((each) => each.op === 'write' && isPartOf(store, each));
    return {
      version: store.version,
      value: store.value,
      earlier: [...past.sent.filter(({ key }) => key === store.key), INITIAL],
      write: write && { hasVersion: isSent(write, past), newestDoneBefore: write.after },
    };
  }

  get read(): Read | undefined {
    return readEndedBy(this.#action, this.#past);
  }

  get ending(): string | undefined {
    return this.#action.does === 'ends' ? this.#action.how : undefined;
  }

  get writes(): Moment['writes'] {
    return this.#now.operations
      .filter(({ by, op }) => by === this.#action.by && op === 'write')
      .map((each) => ({ hasFailed: each.end?.how === 'failed', isSent: isSent(each, this.#now) }));
  }
}

const INITIAL: Versioned = { version: NEVER, value: null };

type Request = Pick<ClientOperation, 'by' | 'key' | 'request'>;

function isPartOf(message: Request, { by, key, request }: Request): boolean {
  return message.by === by && message.key === key && message.request === request;
}

function isSent(write: ClientOperation, { sent }: QuorumPast): boolean {
  return sent.some((each) => isPartOf(each, write));
}
