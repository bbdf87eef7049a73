// What the checks remember of a run: each request with its reply, and what TrueTime said in each store.
import { type Fact, type ProcessId, type Rule, type Run, same } from '#harness';
import type { Message } from '../commit-wait.ts';

/** What TrueTime says in a store. */
export interface Interval {
  readonly earliest: number;
  readonly latest: number;
  /** How far the store's clock can really be off. */
  readonly uncertaintyMs: number;
}

/** A request, and its reply if there is one. The `at` of these two facts is the true time. */
export interface Request {
  readonly store: ProcessId;
  readonly client: ProcessId;
  readonly asked: Fact<Message>;
  readonly replied: Fact<Message> | undefined;
}

export interface Write extends Request {
  readonly value: unknown;
  /** NaN until the write is committed, so that it's neither before nor after anything. */
  readonly timestamp: number;
  readonly trueTimeAtArrival: Interval | undefined;
  readonly trueTimeAtCommit: Interval | undefined;
}

export interface Read extends Request {
  /** The time that the client asks about. */
  readonly at: number;
  readonly value: unknown;
}

export interface State {
  readonly writes: readonly Write[];
  readonly reads: readonly Read[];
  /** What TrueTime said last in each store. */
  readonly trueTimes: Readonly<Record<ProcessId, Interval>>;
}

/** What a run keeps that no fact shows. */
export interface Context {
  /** How far each store's clock is ahead of the true time, apart from drift. */
  readonly aheadMs: Map<ProcessId, number>;
}

export type StoreRule = Rule<Message, State>;
export type StoreRun<C extends Context = Context> = Run<Message, State, C>;

export const initial = (): State => ({ writes: [], reads: [], trueTimes: {} });

export function next(state: State, fact: Fact<Message>): State {
  const { writes, reads, trueTimes } = state;
  const { by, peer } = fact;
  const awaitsThis = (each: Request) => !each.replied && each.store === by && each.client === peer;
  switch (fact.type) {
    case 'note':
      return withTrueTime(state, fact);
    case 'commit': {
      const write = {
        store: peer,
        client: by,
        asked: fact,
        value: fact.value,
        timestamp: NaN,
        trueTimeAtArrival: trueTimes[peer],
        replied: undefined,
        trueTimeAtCommit: undefined,
      };
      return { ...state, writes: [...writes, write] };
    }
    case 'read': {
      const read = {
        store: peer,
        client: by,
        asked: fact,
        // The message's own field `at`. `fact.at` is when it was sent.
        at: fact.ownAt as number,
        replied: undefined,
        value: undefined,
      };
      return { ...state, reads: [...reads, read] };
    }
    case 'committed': {
      const i = writes.findIndex((each) => awaitsThis(each) && same(each.value, fact.value));
      const reply = { timestamp: fact.timestamp, replied: fact, trueTimeAtCommit: trueTimes[by] };
      return writes[i] ? { ...state, writes: writes.with(i, { ...writes[i], ...reply }) } : state;
    }
    case 'answer': {
      const i = reads.findIndex((each) => awaitsThis(each) && each.at === fact.ownAt);
      const reply = { value: fact.value, replied: fact };
      return reads[i] ? { ...state, reads: reads.with(i, { ...reads[i], ...reply }) } : state;
    }
    default:
      return state;
  }
}

/** The stores under test note what TrueTime says whenever they get a request, or reply to one. */
function withTrueTime(state: State, { by, at, about }: Fact<Message, 'note'>): State {
  const interval = about as Interval | undefined;
  if (typeof interval?.earliest !== 'number') return state;
  // Messages take no time, so only the last write can just have arrived.
  const last = state.writes.at(-1);
  const isNew = last?.store === by && last.asked.at === at;
  const writes = isNew
    ? state.writes.with(-1, { ...last, trueTimeAtArrival: interval })
    : state.writes;
  return { ...state, writes, trueTimes: { ...state.trueTimes, [by]: interval } };
}

/** The write that a store commits in this fact. The state has to include the fact. */
export function writeCommittedIn(fact: Fact<Message>, { writes }: State): Write | undefined {
  return fact.type === 'committed' ? writes.findLast(({ replied }) => replied === fact) : undefined;
}

/** The committed write with the highest timestamp up to a time. */
export function lastUpTo(at: number, writes: readonly Write[]): Write | undefined {
  let last: Write | undefined;
  for (const write of writes) {
    if (write.timestamp <= at && write.timestamp > (last?.timestamp ?? -Infinity)) last = write;
  }
  return last;
}

export function unanswered({ writes, reads }: State): readonly (Write | Read)[] {
  return [...writes, ...reads].filter(({ replied }) => replied === undefined);
}

/** Whether one fact has happened, and came before another. */
export function isBefore(one: Fact<Message> | undefined, other: Fact<Message>): boolean {
  return one !== undefined && one.index < other.index;
}
