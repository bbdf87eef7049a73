import {
  type Breach,
  type Deed as AnyDeed,
  type Happened,
  Laws,
  list,
  type ProcessId,
  show,
  type Trace,
  when,
} from '#harness';
import type { Message } from '../generation-clock.ts';

/** An action of a replica or a coordinator, and its generation. */
export interface Deed extends AnyDeed {
  /** The type of a message that it sent, or something else. */
  readonly does: Message['type'] | 'runs' | 'leads' | 'hears' | 'restarts';
  readonly generation: number;
  /** Whom a replica answers, or which replica told a coordinator of a generation. */
  readonly to?: ProcessId | undefined;
  /** What a reject says that the replica has promised. */
  readonly promised?: number | undefined;
  /** A coordinator did it before a restart. */
  readonly isOver?: true;
}

/** The deeds that may matter later, for each process. Their order across processes makes no difference. */
export type Past = readonly Deed[];

export type Name = 'replicas' | 'leaders' | 'values' | 'numbers';

const newLaws = () =>
  new Laws<Deed, Past, Name>({
    nothing: [],
    deedsIn,
    // Every replica gets a request of its own, and may get it again.
    isRepeat: ({ by, does, generation }, past) => {
      const last = past.findLast((each) => each.by === by && [does, 'runs'].includes(each.does));
      return (does === 'prepare' || does === 'leads') && isNow(last, does, generation);
    },
    remember,
    showDisk: show,
    laws: { replicas, leaders: 'in the test file', values, numbers },
  });

/** A majority depends on the number of replicas, so each size of a cluster has its own laws. */
const bySize = [1, 2, 3, 4, 5].map(newLaws);

export const lawsFor = (n: number) => bySize[n - 1]!;

/** Like `Laws.invariant`, for clusters of every size. */
export function aboutLeaders(law: typeof wrongLeader) {
  for (const [i, laws] of bySize.entries())
    laws.invariant('leaders', (deed, past, _, trace) => law(deed, past, i + 1, trace));
  return ({ trace }: { readonly trace: Trace }) => void judge(trace, 'leaders')();
}

/** Judges what happens in a run by some of the laws, or by all of them, and returns what matters of it. */
export function judge(trace: Trace, ...names: readonly Name[]): () => Past {
  return lawsFor(trace.processes.filter(isReplica).length).following(trace, ...names);
}

/** A replica never goes back, and promises each generation to only one coordinator. */
function replicas(deed: Deed, past: Past): Breach<Deed> {
  const { by, does, generation, to, promised = generation } = deed;
  if (!isReplica(by) || does === 'restarts') return undefined;
  const given = past.filter((each) => each.by === by);
  const higher = given.find((each) => each.generation > promised);
  if (higher !== undefined) {
    const did =
      does === 'reject'
        ? `${by} told ${to} that it had promised generation ${promised}`
        : `${by} ${inWords(deed)}`;
    return [`${did}, although it had ${inWords(higher)}.`, higher];
  }
  if (promised < generation) {
    return [
      `${by} rejected generation ${generation} from ${to}${when(deed)}, although it had only promised ${promised}.`,
    ];
  }
  const same = given.filter((each) => each.generation === generation);
  const other = same.find((each) => each.to !== to);
  // A coordinator that asks again may get its promise again.
  const isOwn = same.some((each) => each.does === does && each.to === to);
  if (does !== 'promise' || other === undefined || isOwn) return undefined;
  const sentence =
    other.does === 'promise'
      ? `${by} promised generation ${generation} twice: to ${other.to}${when(other)} and to ${to}${when(deed)}. Now both could lead it.`
      : `${by} ${inWords(deed)}, although it had ${inWords(other)}. So ${other.to} already leads it.`;
  return [sentence, other];
}

/** Says why a coordinator mustn't lead the generation that it leads. */
export function wrongLeader(deed: Deed, past: Past, n: number, trace?: Trace): Breach<AnyDeed> {
  const { does, by, generation, at } = deed;
  const same = past.filter((each) => each.generation === generation);
  const promises = same.filter((each) => each.does === 'promise' && each.to === by);
  const leads = `${by} became leader of generation ${generation}${when({ at })}`;
  const asked = same.filter((each) => each.by === by && each.does === 'prepare');
  if (asked.length === 0) return [`${leads}, but it never asked for it.`];
  if (asked.every((each) => each.isOver)) {
    return [`${leads} with old promises. It has to run again first.`, ...asked];
  }
  const other = same.find((each) => each.does === does);
  if (other?.by === by) {
    return [
      `${by} became leader of generation ${generation} for the second time${when({ at })}. Nobody can tell its new values from its old ones.`,
      other,
    ];
  }
  if (2 * promises.length <= n) {
    const voters = promises.map((each) => each.by);
    const who = voters.length === 0 ? 'no replica' : `only ${list(voters)}`;
    const others = trace ? uncounted(trace, deed) : [];
    const also =
      others.length === 0 ? '' : ` It can't count ${list(others.map(({ what }) => what))}.`;
    return [
      `${leads}, although ${who} had promised it. It needs ${Math.floor(n / 2) + 1} of ${n} replicas.${also}`,
      ...(others.length === 0 ? promises : others),
    ];
  }
  const theirs = same.filter((each) => each.does === 'promise' && each.to === other?.by);
  const both = theirs.map((each) => each.by).filter((id) => promises.some((own) => own.by === id));
  return [
    `${list(both)} promised generation ${generation} to ${other?.by} and to ${by}. So both lead it, and nobody can tell their values apart.`,
    other as Deed,
  ];
}

/** What else a coordinator has heard since its restart, and may have taken for a promise. The last from each replica. */
function uncounted(trace: Trace, { by, generation, index = 0 }: Deed) {
  const voters = new Set<ProcessId>();
  const others = new Map<ProcessId, AnyDeed & { readonly what: string }>();
  const own = trace.events.slice(0, index).filter(({ process }) => process === by);
  for (const event of own.slice(own.findLastIndex(({ kind }) => kind === 'restart') + 1)) {
    if (event.kind !== 'deliver') continue;
    const { from, index } = event;
    const answer = event.message as Message;
    const isVote = answer.type === 'promise' && answer.generation === generation;
    const what = isVote ? 'promise twice' : `${answer.type} of generation ${answer.generation}`;
    if (isVote && !voters.has(from)) others.delete(from);
    else if (isVote || !voters.has(from))
      others.set(from, { by, index, what: `${from}'s ${what}` });
    if (isVote) voters.add(from);
  }
  return trace.processes.flatMap((id) => others.get(id) ?? []);
}

/** A coordinator hands out values in the generation that it leads, until it hears of a higher one. */
function values({ does, by, generation }: Deed, past: Past): Breach<Deed> {
  if (does !== 'accept') return undefined;
  const own = past.filter((each) => each.by === by && !each.isOver);
  const sent = `${by} handed out a value in generation ${generation}`;
  const higher = own.find((each) => each.does === 'hears' && each.generation > generation);
  if (higher !== undefined) return [`${sent}, although ${inWords(higher)}.`, higher];
  const last = own.findLast((each) => each.does !== 'hears');
  return isNow(last, 'leads', generation) ? undefined : [`${sent}, but it doesn't lead that one.`];
}

/** Every run takes a number above all that the coordinator used or heard of. */
function numbers({ does, by, generation }: Deed, past: Past): Breach<Deed> {
  if (does !== 'prepare') return undefined;
  const own = past.filter((each) => each.by === by);
  const asked = `${by} asked for generation ${generation}`;
  if (generation <= 0 || !Number.isInteger(generation))
    return [`${asked}, but generations are whole numbers from 1 up.`];
  const higher = own.find((each) => each.generation >= generation);
  if (higher?.does === 'prepare' && higher.generation === generation) {
    return [`${asked} for the second time. Every run needs a new one.`, higher];
  }
  if (higher !== undefined) return [`${asked}, although ${inWords(higher)}.`, higher];
  const last = own.findLast((each) => each.does === 'runs' || each.does === 'prepare');
  return last?.does === 'runs' ? undefined : [`${asked}, although nobody had called run() again.`];
}

function deedsIn(event: Happened): Past {
  const { kind, process: by, at, index } = event;
  if (kind === 'deliver' && isReplica(by)) return [];
  const place = at === undefined ? {} : { at, index };
  if (kind === 'restart') return [{ by, does: 'restarts', generation: 0, ...place }];
  if (event.label === 'runs') return [{ by, does: 'runs', generation: 0, ...place }];
  if (kind === 'note') {
    const { leads } = (event.about ?? {}) as { readonly leads?: unknown };
    return typeof leads === 'number' ? [{ by, does: 'leads', generation: leads, ...place }] : [];
  }
  const isTold = kind === 'deliver';
  if (kind !== 'send' && !isTold) return [];
  const { type, generation, promised = 0 } = event.message as Message & { promised?: number };
  if (isTold) {
    return type === 'reject'
      ? [{ by, does: 'hears', generation: promised, to: event.from, ...place }]
      : [];
  }
  const answer = isReplica(by) ? { to: event.to, ...(type === 'reject' && { promised }) } : {};
  return [{ by, does: type, generation, ...answer, ...place }];
}

function remember(past: Past, deed: Deed): Past {
  const { by, does, generation, to } = deed;
  // A replica's promises outlive a restart. A coordinator forgets what it heard, but its numbers stay used.
  if (does === 'restarts') {
    return past
      .filter((each) => each.by !== by || each.does !== 'hears')
      .map((each) => (each.by !== by || isReplica(by) ? each : { ...each, isOver: true }));
  }
  const isKnown = past.some(
    (each) =>
      each.by === by &&
      each.does === does &&
      each.to === to &&
      each.generation >= generation &&
      !each.isOver,
  );
  if (does === 'accept' || does === 'reject' || (does !== 'runs' && isKnown)) return past;
  if (deed.at !== undefined) return [...past, deed];
  // While every order is explored, the past must not tell which process came first.
  return [...past, deed].toSorted((a, b) => Number(a.by > b.by) - Number(a.by < b.by));
}

function isNow(last: Deed | undefined, does: Deed['does'], generation: number): boolean {
  return last?.does === does && last.generation === generation && !last.isOver;
}

/** `promised generation 3 to west at 30 ms`. */
function inWords({ does, generation, to, at }: Deed): string {
  const time = when({ at });
  if (does === 'promise') return `promised generation ${generation} to ${to}${time}`;
  if (does === 'accepted') return `accepted a value from ${to} in generation ${generation}${time}`;
  if (does === 'hears') return `${to} had already told it about generation ${generation}`;
  return `it had already used generation ${generation}`;
}

export function isReplica(id: ProcessId): boolean {
  return id.startsWith('r');
}
