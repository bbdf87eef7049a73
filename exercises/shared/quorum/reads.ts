// The invariants of quorum reads. Each gets an action and the past, and returns a sentence if it objects.
import { type ClientOperation, show, type Trace } from '#harness';
import type { Ending } from '../../../harness/teaching/scripted/client-notes.ts';
import type { Action, ViolationBy } from '../../../harness/teaching/scripted/invariants.ts';
import { named, operations } from '../client-operations.ts';
import { isAbove, nameOf, NEVER, type Version, withVersion } from '../versions.ts';
import {
  type ClientInvariant,
  isResponse,
  isSameWrite,
  type KnownOperation,
  type MessageAction,
  newestOf,
  openOperation,
  type QuorumAction,
  type QuorumPast,
  replicasIn,
} from './past.ts';
import type { QuorumOf } from './quorum.ts';
import { oldReplyHint, tooFew } from './wording.ts';

/** A read waits for R replicas. */
export const waits =
  (quorumOf: QuorumOf): ClientInvariant =>
  (action, past, _, trace) => {
    const read = readEndedBy(action, past);
    if (read === undefined) return undefined;
    const { replicas, R } = quorumOf(read);
    const heard = read.heard.filter(({ peer }) => replicas.includes(peer));
    const names = replicasIn(heard);
    if (names.length >= R) return undefined;
    const why = oldReplyHint(read, read.returned, trace);
    return [`${readInWords(read)}, ${tooFew(names, 'replied to it', R)}${why}`, read];
  };

/** A read returns the newest value that R replicas had. */
export const newest =
  (quorumOf: QuorumOf): ClientInvariant =>
  (action, past) => {
    const read = readEndedBy(action, past);
    if (read === undefined) return undefined;
    const { replicas, R } = quorumOf(read);
    const heard = read.heard.filter(({ peer }) => replicas.includes(peer));
    const isNewest = heard.some(({ value, version }) => {
      const others = heard.filter((each) => !isAbove(each.version, version));
      return value === read.returned.value && replicasIn(others).length >= R;
    });
    if (isNewest || heard.length === 0) return undefined;
    const newest = newestOf(heard);
    return [
      `${readInWords(read)}, but ${newest.peer} had replied ${withVersion(newest)}.`,
      read,
      newest,
    ];
  };

/** A read with a write-back returns the newest value that R replicas had, or a newer one that it heard of elsewhere. */
export const compares =
  (quorumOf: QuorumOf): ClientInvariant =>
  (action, past) => {
    const read = readEndedBy(action, past);
    if (read === undefined) return undefined;
    const { versions, returned: end, choice } = read;
    const agrees = ({ version }: MessageAction) => versions.some((its) => !isAbove(version, its));
    const { R } = quorumOf(read);
    if (replicasIn(read.heard.filter(agrees)).length >= R || read.heard.length === 0) {
      return undefined;
    }
    if (choice !== undefined && choice.replied.length < R) {
      const chose = `${named(read)} chose a value and sent it out`;
      return [`${chose}, ${tooFew(choice.replied, 'replied by then', R)}`, choice];
    }
    const newest = newestOf(read.heard);
    const own = read.heard.find(({ value }) => value === end.value);
    const returned = `${named(read)} returned ${own ? withVersion(own) : show(end.value)}`;
    return [
      `${returned}, but the newest reply was ${withVersion(newest)}, from ${newest.peer}.`,
      read,
      newest,
    ];
  };

/** A read returns the last write that was done before it began, or a newer one. Exercise 02 replaces it with the one in its test file. */
export const fresh: ClientInvariant = (action, past, _, trace) => {
  const read = readEndedBy(action, past);
  if (read === undefined) return undefined;
  const isFresh = read.versions.some((version) => !isAbove(read.newestDoneBefore, version));
  return isFresh ? undefined : staleRead(read, past, trace);
};

/** A read at the moment when it returns. */
interface EndedRead extends KnownOperation {
  readonly returned: Ending;
  /** The versions under which its value was written. */
  readonly versions: readonly Version[];
  /** The newest version whose write was done before the read began. */
  readonly newestDoneBefore: Version;
}

/** The read that returns with this action, if any does. */
export function readEndedBy(action: QuorumAction, past: QuorumPast): EndedRead | undefined {
  if (!isResponse(action)) return undefined;
  const read = openOperation(past, action.by, 'read');
  if (read === undefined) return undefined;
  const versions = versionsOf(action.value, read, past);
  return { ...read, returned: action, versions, newestDoneBefore: read.after };
}

/** The sentence for a read that isn't fresh. */
export function staleRead(read: EndedRead, past: QuorumPast, trace?: Trace): ViolationBy<Action> {
  const { key, after, versions, returned } = read;
  if (versions.length === 0) {
    const other = past.sent.find((each) => each.value === returned.value);
    if (other === undefined) return [`${readInWords(read)}, which nobody wrote.`, read];
    const told = `${read.by} read ${key}, and got ${show(returned.value)}. That's the value of ${other.key}.`;
    return [told, other, read];
  }
  const newer = read.heard.find(({ version }) => !isAbove(after, version));
  const previous = trace && previousRead(read, trace)?.end;
  if (newer !== undefined && previous !== undefined && previous.value === returned.value) {
    return [
      `${readInWords(read)}, the same as its previous read, although ${newer.peer} had now replied ${withVersion(newer)}.`,
      previous,
      newer,
    ];
  }
  const missed = past.sent.find((each) => isSameWrite(each, { key, version: after }));
  const why =
    missed === undefined
      ? `but that was written as version ${nameOf(versions[0])}. Replicas start with ${nameOf(NEVER)}`
      : `although ${missed.by} had already written ${show(missed.value)}`;
  return [`${readInWords(read)}, ${why}.`, missed ?? read, read];
}

/** `bob's read returned 'old'`. */
function readInWords(read: EndedRead): string {
  return `${named(read)} returned ${show(read.returned.value)}`;
}

/** The last read of the same client and key that returned something before this one began. */
function previousRead({ by, key, index = 0 }: ClientOperation, trace: Trace) {
  return operations(trace)
    .filter((each) => each.by === by && each.key === key && (each.index ?? 0) < index)
    .findLast(({ op, end }) => op === 'read' && end?.how === 'responded');
}

/** The versions under which a value was sent. Before anybody writes, replicas have null. */
function versionsOf(
  value: unknown,
  { key }: ClientOperation,
  { sent }: QuorumPast,
): readonly Version[] {
  const own = sent.filter((each) => each.key === key && each.value === value);
  return [...own.map(({ version }) => version), ...(value === null ? [NEVER] : [])];
}
