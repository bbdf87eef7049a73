// The sentences of violations. Each names the event that probably caused it.
import { type Fact, GRACE_MS, type ProcessId, type Rule } from '#harness';
import { when } from '../../shared/wording.ts';
import { type Message, type ShardId, shardOf } from '../moving-a-shard.ts';
import { countersOnDisk, nameOf, type ShardHistory } from './state.ts';

type Violation = ReturnType<Rule<Message>>;
type Event = Fact<Message>;

const STEPS = ['got freeze', 'got install', 'got drop'] as const;
const newest = (facts: readonly (Event | undefined)[]) =>
  facts.filter((each) => each !== undefined).toSorted((a, b) => b.index - a.index)[0];

/** Whether a short timer has run out. Its work is only the reaction to an earlier event, so that one is the cause. */
function isDeferredWork(fact: Event | undefined, history: ShardHistory): boolean {
  if (fact?.type !== 'timeout') return false;
  const sets = history.all('timer-set', { by: fact.by, timer: fact.timer });
  return (sets.findLast(({ index }) => index < fact.index)?.ms ?? Infinity) <= GRACE_MS;
}

/** Words for an event that may have confused a server: `the drop of move 1 arrived late`. Undefined for a step that's due. */
function describeSurprise(fact: Event | undefined, shard: ShardId, history: ShardHistory) {
  if (fact?.type === 'crash') return 'a restart';
  if (isDeferredWork(fact, history)) return undefined;
  if (fact?.type === 'timeout') return `its timer '${fact.timer}' ran out`;
  if (!fact || !('move' in fact)) return undefined;
  const { type, by, move } = fact as Fact<Message, (typeof STEPS)[number]>;
  const step = `the ${type.slice('got '.length)} of move ${move}`;
  if (fact.shard !== shard) return `${step} arrived for shard ${fact.shard}`;
  if (move < history.stateBefore(fact).shards[shard].move) return `${step} arrived late`;
  return history.all(type, { by, move })[0] === fact ? undefined : `${step} arrived again`;
}

/** The last confusing event before a wrong answer, and after the fact `lastGood`: its words, and the facts to mark. */
function causeOf(
  answer: Event,
  shard: ShardId,
  lastGood: Event | undefined,
  history: ShardHistory,
) {
  const types = [...STEPS, 'crash', 'timeout'] as const;
  const news = types.flatMap((type): Event[] =>
    history.since(lastGood).all(type, { by: answer.by }),
  );
  const cause = newest(news.filter((each) => describeSurprise(each, shard, history)));
  const after = cause ? ` after ${describeSurprise(cause, shard, history)}` : '';
  // With the answer first, the harness doesn't quote the whole disk, which would fill the screen.
  return { after, marks: [answer, lastGood, cause].filter((each) => each !== undefined) };
}

const lastReply = (key: string, history: ShardHistory) =>
  history.all('reply').findLast((each) => history.state.requests[nameOf(each)]?.key === key);

/** Words for why a server is still responsible for a shard. They follow an `although`. */
function whyOwner(by: ProcessId, shard: ShardId, history: ShardHistory): string {
  const { move, phase } = history.state.shards[shard];
  if (phase !== 'serving') return `no server had installed move ${move} yet`;
  if (move === 0) return `shard ${shard} had never moved`;
  const where = history.last('frozen', { by, shard }) ? 'back' : `to ${by}`;
  return `move ${move} had brought shard ${shard} ${where}`;
}

/** A server carried out a request for a shard that it doesn't own. */
export function servedByOther(
  reply: Fact<Message, 'reply'>,
  shard: ShardId,
  history: ShardHistory,
): Violation {
  const { by } = reply;
  const did = `${by} carried out ${nameOf(reply)} for shard ${shard}`;
  const [frozen] = history.all('frozen', { by, shard }).toSorted((a, b) => b.move - a.move);
  if (!frozen) return [`${did}, but that shard is ${history.state.shards[shard].owner}'s.`];
  const { after, marks } = causeOf(reply, shard, frozen, history);
  const sentence = `${did}${after}, although it had handed over that shard in move ${frozen.move}.`;
  return [`${sentence} The new owner won't know of this write.`, ...marks];
}

/** An owner refused a request. */
export function refused(
  refusal: Fact<Message, 'wrong-server'>,
  key: string,
  history: ShardHistory,
): Violation {
  const shard = shardOf(key);
  const { by } = refusal;
  const [installed] = history.all('installed', { by, move: history.state.shards[shard].move });
  const { after, marks } = causeOf(
    refusal,
    shard,
    newest([installed, lastReply(key, history)]),
    history,
  );
  const sentence = `${by} refused ${nameOf(refusal)} for ${key}${after}, although ${whyOwner(by, shard, history)}.`;
  return [`${sentence} No other server can serve it.`, ...marks];
}

/** An owner's disk lost a counter. */
export function erased(change: Event, key: string, history: ShardHistory): Violation {
  const shard = shardOf(key);
  const { by } = change;
  if (change.type === 'forgot')
    return [`${by} lost ${key} in a crash, because it had confirmed what it hadn't flushed.`];
  const handled = newest(
    [...STEPS, 'timeout' as const].map((type) => history.causeOf(change, type)),
  );
  const isLater = isDeferredWork(handled, history);
  // Several steps may have waited for that timer, and one for this shard is the likeliest cause.
  const steps = STEPS.map((type) => history.last(type, { by, shard }));
  const cause = isLater ? newest(steps) : handled;
  const words = describeSurprise(cause, shard, history);
  const copies = history.members.filter((id) => countersOnDisk(history.state, id).includes(key));
  const did = `${by} deleted ${key} from its disk${words ? ` ${isLater ? 'after' : 'when'} ${words}` : ''}`;
  const sentence = `${did}, although ${whyOwner(by, shard, history)}.`;
  const only = copies.length > 1 ? 'the only copy that counts' : 'the only copy';
  return [`${sentence} That was ${only}.`, ...(cause ? [cause] : [])];
}

/** A reply has a value that no order of the requests explains. */
export function wrongReply(reply: Fact<Message, 'reply'>, history: ShardHistory): Violation {
  const { by, peer, seq, value } = reply;
  const name = nameOf(reply);
  const { key, amount } = history.state.requests[name]!;
  const shard = shardOf(key);
  const counted = history.state.outcomes[key]!.filter(({ replies }) => name in replies);
  const [first] = history.all('reply', { peer, seq });
  const earlier = first ?? lastReply(key, history);
  const { after, marks } = causeOf(reply, shard, earlier, history);
  const moved = history.since(earlier).last('installed', { by, shard });
  const since = after || (moved ? ` after move ${moved.move}` : '');
  const known = earlier
    ? ` ${earlier.by} had replied ${earlier.value} to ${first ? 'it' : nameOf(earlier)}${when(earlier)}.`
    : '';
  const isRetry = history.all('got request', { peer, seq }).length > 1;
  if (isRetry && amount !== 0 && counted.some((each) => each.value + amount === value))
    return [
      `${by} counted ${name} a second time${since}, so ${key} is ${value}.${known}`,
      ...marks,
    ];
  const due = [...new Set(counted.map(({ replies }) => replies[name]))].join(' or ');
  const sentence = `${by} replied ${value} instead of ${due} to ${name}${since}.`;
  return [`${sentence} That request adds ${amount} to ${key}.${known}`, ...marks];
}
