// What a protocol's invariants, rules and obligations get to see. `factIn` turns an entry of the trace into a fact: a
// flat object such as `{ type: 'vote', by: 's1', peer: 's2', term: 4 }`. A `History` keeps a run's facts for queries,
// together with the protocol's state. In the types, `M` is the union of the messages, and `S` that state.
import type { ProcessId } from '../../../engine/simulator/process.ts';
import type { Trace } from '../../../engine/simulator/trace.ts';
import { usage } from '../../../engine/faulty-checks/usage.ts';
import type { Happened } from '../invariants.ts';
import { same } from '../../../engine/simulator/same.ts';

export interface Typed {
  readonly type: string;
}

/** The fields that every fact has. They hide a message's fields of the same name, but its `at` is kept as `ownAt`. */
export interface Stamp {
  readonly by: ProcessId;
  /** The other end of a message. */
  readonly peer: ProcessId;
  /** The virtual time in ms. The model checker leaves out both this and `index`, the fact's place in the trace. */
  readonly at: number;
  readonly index: number;
  /** The `index` of the event that the process was handling. For a message that arrives, it's the index of the send. */
  readonly cause: number;
  readonly ownAt?: unknown;
}

type Got<M> = M extends Typed ? Omit<M, 'type'> & { readonly type: `got ${M['type']}` } : never;

type AnyFact<M> =
  | M
  | Got<M>
  | { readonly type: 'other'; readonly ownType: string }
  | { readonly type: 'got other'; readonly ownType: string }
  | { readonly type: 'call'; readonly label: string }
  | { readonly type: 'note'; readonly text: string; readonly about: unknown }
  | { readonly type: 'timer-set'; readonly timer: string; readonly ms: number }
  | { readonly type: 'timeout'; readonly timer: string }
  | { readonly type: 'write'; readonly key: string; readonly value: unknown }
  | { readonly type: 'append'; readonly key: string; readonly text: string }
  | { readonly type: 'flush' }
  | {
      readonly type: 'forgot';
      readonly keys: readonly string[];
      readonly left: NonNullable<Happened['left']>;
    }
  | { readonly type: 'crash' };

type TypeOf<M extends Typed> = AnyFact<M>['type'];

/**
 * What a process did: it sent a message (`vote`), received one (`got vote`), was called, wrote a note, used a timer or
 * its disk, or crashed. A type of message that the attempt has added is `other`.
 */
export type Fact<M extends Typed, T = string> = Extract<AnyFact<M>, { readonly type: T }> & Stamp;

/**
 * Judges one fact. If it objects, it returns a sentence, and the earlier facts that show it. The report blames the judged
 * fact. If that only reveals an earlier mistake, an invariant or a rule returns `{ ...earlier, isBlamed: true }` among
 * its facts, so that the picture and the code are those of the earlier moment.
 */
export type Rule<M extends Typed, S = unknown> = (
  fact: Fact<M>,
  history: History<M, S>,
  /** The state with this fact, like the primed variables of TLA+. */
  next: S,
  /**
   * Invariants and rules get the trace, only to word a sentence. The model checker has none until it replays a
   * counterexample.
   */
  trace?: Trace,
) =>
  | readonly [
      sentence: string,
      ...shownBy: (Pick<Stamp, 'by' | 'index'> & { readonly isBlamed?: boolean })[],
    ]
  | undefined;

/** Judges a fact by some invariants, and returns the state with that fact. @throws Broken */
export type FactJudge<M extends Typed, S> = (
  fact: Fact<M>,
  history: History<M, S>,
  trace?: Trace,
) => S;

/**
 * The data that a history shares with the views that `since` makes. `before` has the state before each fact, by index.
 */
interface Store<S> {
  readonly byType: Map<string, Stamp[]>;
  readonly before: S[];
  state: S;
}

/** The facts of a run, oldest first: `history.all('vote', { by: 's1', term: 4 })`. */
export class History<M extends Typed, S = unknown> {
  /** The cluster, without its clients. */
  readonly members: readonly ProcessId[];
  readonly #store: Store<S>;
  /** This history only shows the facts with a higher index. */
  readonly #after: number;

  constructor(members: readonly ProcessId[], state?: S, store?: Store<S>, after = -1) {
    this.members = members;
    this.#store = store ?? { byType: new Map(), before: [], state: state as S };
    this.#after = after;
  }

  /** The protocol's variables, after the last fact. */
  get state(): S {
    return this.#store.state;
  }

  stateBefore({ index }: Stamp): S {
    return this.#store.before[index] ?? this.state;
  }

  /** The fact that caused this one, such as the message that its process was handling, if it has the given type. */
  causeOf<T extends TypeOf<M>>({ cause }: Stamp, type: T): Fact<M, T> | undefined {
    const found = this.#of(type).findLast(({ index }) => index <= cause);
    return found?.index === cause ? found : undefined;
  }

  add(fact: Fact<M>, next: S = this.state): void {
    if (next !== undefined) this.#store.before[fact.index] = this.state;
    this.#store.state = next;
    this.#store.byType.getOrInsert(fact.type, []).push(fact);
  }

  /** The facts of a type whose fields equal those in `where`, oldest first. */
  all<T extends TypeOf<M>>(type: T, where: Partial<Fact<M, T>> = {}): Fact<M, T>[] {
    const facts = this.#of(type);
    const found: Fact<M, T>[] = [];
    for (let i = facts.length - 1; i >= 0 && !this.#isOld(facts[i]!); i--)
      if (fits(facts[i]!, where)) found.push(facts[i]!);
    return found.toReversed();
  }

  last<T extends TypeOf<M>>(type: T, where: Partial<Fact<M, T>> = {}): Fact<M, T> | undefined {
    const facts = this.#of(type);
    for (let i = facts.length - 1; i >= 0 && !this.#isOld(facts[i]!); i--)
      if (fits(facts[i]!, where)) return facts[i];
    return undefined;
  }

  /** A view of the facts that came after this one. It's live, so it also shows those that are added later. */
  since(fact: Pick<Stamp, 'index'> | undefined): History<M, S> {
    return new History(
      this.members,
      this.state,
      this.#store,
      Math.max(this.#after, fact?.index ?? -1),
    );
  }

  sinceCrashOf(id: ProcessId): History<M, S> {
    return this.since(this.#store.byType.get('crash')?.findLast(({ by }) => by === id));
  }

  #of<T extends string>(type: T) {
    return (this.#store.byType.get(type) ?? []) as Fact<M, T>[];
  }

  #isOld({ index }: Stamp): boolean {
    return index <= this.#after;
  }
}

function fits(fact: Stamp, where: object): boolean {
  for (const key in where) if (!same(fact[key as never], where[key as never])) return false;
  return true;
}

/** The kinds of trace entries that become facts of the same name. */
const PLAIN = new Set([
  'note',
  'timer-set',
  'timeout',
  'write',
  'append',
  'flush',
  'forgot',
  'crash',
]);

/** Turns an entry of a trace into a fact. Undefined if there's no such kind of fact, or `observes` leaves it out. */
export function factIn<M extends Typed>(
  event: Happened,
  messages: readonly M[],
  observes?: readonly string[],
) {
  const { kind } = event;
  if (usage?.isSolution) countType(event, messages, observes);
  if (observes?.includes(kind) === false) return undefined;
  if (kind === 'step') return stamped<M>('call', event, event);
  if (kind !== 'send' && kind !== 'deliver')
    return PLAIN.has(kind) ? stamped<M>(kind, event, event) : undefined;
  const message = event.message as Typed | undefined;
  const type = messages.find((each) => each.type === message?.type)?.type ?? 'other';
  const fields = type === 'other' ? { ...message, ownType: message?.type } : message;
  if (kind === 'send') return stamped<M>(type, event, fields, event.to);
  return stamped<M>((GOT[type] ??= `got ${type}`), event, fields, event.from);
}

/** Tells `verify` which types of facts the rules see, and which ones `messages` or `observes` hides from them. */
function countType(
  { kind, message }: Happened,
  messages: readonly Typed[],
  observes?: readonly string[],
): void {
  const own =
    kind === 'send' || kind === 'deliver' ? (message as Typed | undefined)?.type : undefined;
  const type = kind === 'step' ? 'call' : kind === 'deliver' ? `got ${own}` : (own ?? kind);
  const isListed = own === undefined || messages.some((each) => each.type === own);
  usage?.use(
    `${isListed && observes?.includes(kind) !== false ? 'seen' : 'hidden'} ${usage.guarantee} ${type}`,
  );
}

/** Caches the type names such as `got vote`, because a newly built string is slow to compare. */
const GOT: Record<string, string> = Object.create(null);

function stamped<M extends Typed>(
  type: string,
  event: Happened,
  fields?: object,
  peer?: ProcessId,
) {
  const { process: by, at, index, cause } = event;
  const fact: Record<string, unknown> = { type, by, peer, at, index, cause };
  for (const key in fields) if (!(key in fact)) fact[key] = fields[key as never];
  if (peer !== undefined && fields && 'at' in fields) fact['ownAt'] = fields.at;
  return fact as unknown as Fact<M>;
}

/** Each function gets a message that a stub peer is about to send, with its sender (`by`) and its receiver (`peer`). */
export type MessageCauses<M extends Typed, S> = {
  readonly [Type in M['type']]?: (
    message: Extract<M, { type: Type }> & { readonly by: ProcessId; readonly peer: ProcessId },
    history: History<M, S>,
  ) => unknown;
};
