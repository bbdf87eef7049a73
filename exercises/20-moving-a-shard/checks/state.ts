// The specification's variables, as messages and disks show them.
import { type Fact, type History, type ProcessId, same } from '#harness';
import { type Message, type Request, type ShardId, shardOf } from '../moving-a-shard.ts';
import { FIRST_OWNERS, KEYS } from './cluster.ts';

export type ShardHistory = History<Message, State>;

/** An owner may serve from when it gets the install until it confirms the freeze. It has to while it's `serving`. */
export interface Ownership {
  readonly owner: ProcessId;
  readonly move: number;
  readonly phase: 'installing' | 'serving' | 'freezing' | 'frozen';
}

/** One way that a counter's requests may have gone: its value, and the reply to each request that counted. */
export interface Outcome {
  readonly value: number;
  readonly replies: Readonly<Record<string, number>>;
}

export interface State {
  readonly shards: Readonly<Record<ShardId, Ownership>>;
  /** By `nameOf`. */
  readonly requests: Readonly<Record<string, Request>>;
  /**
   * The unanswered requests that have reached a server which didn't own their shard, oldest first. It may have queued
   * them, and get the shard before it looks at them.
   */
  readonly early: readonly { readonly server: ProcessId; readonly name: string }[];
  /** By counter. A request without a reply may have counted or not, so there can be several. */
  readonly outcomes: Readonly<Record<string, readonly Outcome[]>>;
  /** For each server and each key of its disk: the counters that are named there. */
  readonly disks: Readonly<Record<ProcessId, Readonly<Record<string, readonly string[]>>>>;
}

export const initial = (): State => ({
  shards: Object.fromEntries(
    Object.entries(FIRST_OWNERS).map(([id, owner]) => [id, { owner, move: 0, phase: 'serving' }]),
  ) as State['shards'],
  requests: {},
  early: [],
  outcomes: Object.fromEntries(KEYS.map((key) => [key, [{ value: 0, replies: {} }]])),
  disks: {},
});

export function next(state: State, fact: Fact<Message>): State {
  switch (fact.type) {
    case 'got request':
      return afterRequest(state, fact);
    case 'reply':
      return afterReply(afterAnswer(state, fact), fact);
    case 'wrong-server':
      return afterAnswer(state, fact);
    case 'got freeze':
    case 'frozen':
    case 'got install':
    case 'installed':
      return afterStep(state, fact);
    case 'write':
      return withDisk(state, fact.by, { [fact.key]: namedIn(fact.key, fact.value) });
    case 'append': {
      const before = state.disks[fact.by]?.[fact.key];
      return withDisk(state, fact.by, { [fact.key]: namedIn(fact.key, [before, fact.text]) });
    }
    // A crash has lost unflushed writes under `keys`, and `left` has what remains under them.
    case 'forgot': {
      const left = new Map(fact.left);
      const named = fact.keys.map((key) => [key, namedIn(key, left.get(key))]);
      return withDisk(state, fact.by, Object.fromEntries(named));
    }
    default:
      return state;
  }
}

function afterRequest(state: State, fact: Fact<Message, 'got request'>): State {
  const { by, seq, key, amount } = fact;
  const name = nameOf(fact);
  const requests = state.requests[name]
    ? state.requests
    : { ...state.requests, [name]: { seq, key, amount } };
  if (mayServe(state, by, key)) return letCount({ ...state, requests }, name);
  return { ...state, requests, early: [...state.early, { server: by, name }] };
}

/** A request that its shard's owner has got may count from now on, so each outcome gets a twin in which it has. */
function letCount(state: State, name: string): State {
  const { key, amount } = state.requests[name]!;
  const before = state.outcomes[key]!;
  const counted = before
    .filter(({ replies }) => !(name in replies))
    .map(({ value, replies }) => ({
      value: value + amount,
      replies: { ...replies, [name]: value + amount },
    }))
    .filter((outcome) => !before.some((each) => name in each.replies && same(each, outcome)));
  return { ...state, outcomes: { ...state.outcomes, [key]: [...before, ...counted] } };
}

/** A request that has its answer is no longer in that server's queue. */
function afterAnswer(state: State, answer: Fact<Message, 'reply' | 'wrong-server'>): State {
  const at = state.early.findIndex(
    ({ server, name }) => server === answer.by && name === nameOf(answer),
  );
  return at < 0 ? state : { ...state, early: state.early.toSpliced(at, 1) };
}

/** Keeps the outcomes that fit a reply. */
function afterReply(state: State, reply: Fact<Message, 'reply'>): State {
  const name = nameOf(reply);
  const key = state.requests[name]?.key;
  if (key === undefined) return state;
  const left = state.outcomes[key]!.filter(({ replies }) => replies[name] === reply.value);
  return { ...state, outcomes: { ...state.outcomes, [key]: left } };
}

type StepFact = Fact<Message, 'got freeze' | 'frozen' | 'got install' | 'installed'>;

/** The phase of a shard before and after each message of a move. */
const PHASES = {
  'got freeze': ['serving', 'freezing'],
  frozen: ['freezing', 'frozen'],
  'got install': ['frozen', 'installing'],
  installed: ['installing', 'serving'],
} as const;

/** Late and repeated messages change nothing. */
function afterStep(state: State, { type, by, shard, move }: StepFact): State {
  const old = state.shards[shard] as Ownership | undefined;
  const [before, phase] = PHASES[type];
  if (old?.phase !== before) return state;
  const isDue = type === 'got freeze' ? move > old.move : move === old.move;
  if (!isDue) return state;
  const moved = { ...state, shards: { ...state.shards, [shard]: { owner: by, move, phase } } };
  if (type !== 'got install') return moved;
  return state.early
    .filter(({ server, name }) => server === by && shardOf(state.requests[name]!.key) === shard)
    .reduce((now, { name }) => letCount(now, name), moved);
}

function withDisk(state: State, id: ProcessId, changed: State['disks'][string]): State {
  const disk = { ...state.disks[id], ...changed };
  return same(disk, state.disks[id]) ? state : { ...state, disks: { ...state.disks, [id]: disk } };
}

/** The counters whose names occur in a key of a disk or in its value. That works for any format on the disk. */
function namedIn(diskKey: string, value: unknown): string[] {
  if (value === undefined || value === null) return [];
  const text = diskKey + JSON.stringify(value);
  return KEYS.filter((key) => text.includes(key));
}

/** `alice's request 1`, for a request that arrives or an answer that's sent. */
export const nameOf = ({ peer, seq }: { readonly peer: ProcessId; readonly seq: number }) =>
  `${peer}'s request ${seq}`;

export function mayServe({ shards }: State, id: ProcessId, key: string): boolean {
  const { owner, phase } = shards[shardOf(key)];
  return owner === id && phase !== 'frozen';
}

export const countersOnDisk = ({ disks }: State, id: ProcessId) =>
  Object.values(disks[id] ?? {}).flat();
