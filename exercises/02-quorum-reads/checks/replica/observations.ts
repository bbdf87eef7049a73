// What the test file's invariant of a replica gets to see, and how it becomes the rule of a `Protocol`.
// In a fact, `by` is the process that acts. 'fetched' is a message that it sent, and 'got store' one that it received.
import { type Fact, type History, type Rule, show } from '#harness';
import { isSame, type Versioned, withVersion } from '../../../shared/versions.ts';
import type { Message } from '../../quorum-reads.ts';

/** The values of one key that a replica has dealt with, oldest first. No crash wipes this. */
export interface ReplicaPast {
  /** Those that clients have sent to it. */
  readonly received: readonly Versioned[];
  /** Those that it has acknowledged, or replied with. */
  readonly confirmed: readonly Versioned[];
}

export type Reply = Fact<Message, 'fetched'>;

/** Words what's wrong with a reply, or returns undefined if its sentence doesn't fit. */
export type WhyNotReply = (reply: Reply, history: History<Message>) => ReturnType<Rule<Message>>;

/** Returns true if a `fetched` is fine, and otherwise a sentence, or the function from ../wording.ts that makes one. */
export type ReplicaInvariant = (
  reply: Versioned,
  past: ReplicaPast,
) => boolean | string | WhyNotReply;

/** The kinds of trace entries that the rule reads. 'forgot' says what a crash has `left` on a disk. */
export const OBSERVED = ['send', 'deliver', 'append', 'forgot', 'crash'] as const;

/**
 * The rules that judge each `fetched` by this invariant. A reply that `isAboutCrash` is judged under another name,
 * because a different guarantee is about the disk.
 */
export function replicaRulesOf(
  invariant: ReplicaInvariant,
  isAboutCrash: ReplyFilter = isAfterCrash,
) {
  return {
    keeps: ruleOf(invariant, (reply, history) => !isAboutCrash(reply, history)),
    survives: ruleOf(invariant, isAboutCrash),
  };
}

type ReplyFilter = (reply: Reply, history: History<Message>) => boolean;

const isAfterCrash: ReplyFilter = ({ by }, history) => history.last('crash', { by }) !== undefined;

/** Whether a reply has what its replica found after a crash, and not what a late `store` has brought since. */
export const isRecovered: ReplyFilter = ({ by, key, version }, history) => {
  const crash = history.last('crash', { by });
  if (crash === undefined) return false;
  const stores = history.since(crash).all('got store', { by, key });
  return !stores.some((store) => isSame(store.version, version));
};

function ruleOf(invariant: ReplicaInvariant, isJudged: ReplyFilter): Rule<Message> {
  return (reply, history) => {
    if (reply.type !== 'fetched' || !isJudged(reply, history)) return undefined;
    const { by, key } = reply;
    const received = history.all('got store', { key, by });
    const result = invariant(reply, { received, confirmed: confirmedBefore(reply, history) });
    if (result === true) return undefined;
    if (typeof result === 'string') return [result];
    const plain = `${invariant.name} failed when ${by} replied ${withVersion(reply)} for ${key}.`;
    return (result && result(reply, history)) || [plain];
  };
}

/** The values of a reply's key that its replica has acknowledged or replied before, oldest first. */
export function confirmedBefore({ by, key }: Reply, history: History<Message>) {
  const replied = history.all('fetched', { by, key }).map((each) => ({ ...each, how: 'replied' }));
  const acknowledged = history
    .all('stored', { by, key })
    .flatMap(({ peer, request, at, index }) =>
      history
        .all('got store', { request, by, key, peer })
        .map((store) => ({ ...store, at, index, how: 'acknowledged' })),
    );
  return [...replied, ...acknowledged].toSorted((a, b) => a.index - b.index);
}

/** The disk that a replica found at a restart, for the end of a sentence. One that's longer than a line is left out. */
export function showDisk(disk: object): string | undefined {
  const text = show(disk);
  return text.length <= MAX_DISK_CHARACTERS ? text : undefined;
}

const MAX_DISK_CHARACTERS = 80;
