// The invariants of quorum writes. Each gets an action and the past, and returns a sentence if it objects.
import type { Ending } from '../../../harness/engine/scripted/client-notes.ts';
import { list, when } from '../../../harness/engine/scripted/wording.ts';
import { show } from '../../../harness/engine/simulator/show.ts';
import { named } from '../client-operations.ts';
import { isAbove, nameOf, NEVER, withVersion } from '../versions.ts';
import {
  type ClientInvariant,
  firstStoreOf,
  isPartOf,
  isResponse,
  isSameWrite,
  lastOperation,
  openOperation,
  replicasIn,
  type SentVersion,
} from './past.ts';
import type { QuorumOf } from './quorum.ts';
import { oldReplyHint, tooFew } from './wording.ts';

/** A write is done when W replicas have its value, in a version that's new enough. */
export const reaches =
  (quorumOf: QuorumOf): ClientInvariant =>
  (action, past, _, trace) => {
    const write = openOperation(past, action.by, 'write');
    if (write === undefined || !isResponse(action)) return undefined;
    const { replicas, W } = quorumOf(write);
    const sent = firstStoreOf(write, past);
    const names = replicas.filter((id) => sent?.reached.includes(id));
    // A write may also pass on what it found, if that's its own value.
    const isFound = past.sent.some(
      ({ key, value, version, reached }) =>
        key === write.key &&
        value === write.value &&
        !isAbove(write.after, version) &&
        replicas.filter((id) => reached.includes(id)).length >= W,
    );
    if (names.length >= W || isFound) return undefined;
    if (sent === undefined) {
      return [
        `${write.by} said that the write of ${show(write.value)} was done, but hadn't sent out a new version for it.${oldReplyHint(write, action, trace)}`,
        write,
      ];
    }
    return [
      `${write.by} said that the write of ${show(write.value)} was done, ${tooFew(names, 'got it', W)}${oldReplyHint(write, action, trace)}`,
      write,
    ];
  };

/** Each write has a version of its own, above those of the writes that were done before. */
export const versions =
  (quorumOf: QuorumOf): ClientInvariant =>
  (action, past) => {
    if (action.does !== 'sends') return undefined;
    const { by, value, version } = action;
    const other = past.sent.find((each) => isSameWrite(each, action));
    if (other !== undefined) {
      if (other.value === value) return undefined;
      if (lastOperation(past, by)?.op === 'read') {
        return [
          `${by} sent out ${withVersion(action)} after a read, but that version has the value ${show(other.value)}.`,
          other,
        ];
      }
      const used = `used version ${nameOf(version)}`;
      const who = other.by === by ? `${by} ${used} twice` : `${other.by} and ${by} both ${used}`;
      return [
        `${who}: for ${show(other.value)}${when(other)} and for ${show(value)}${when(action)}. Every write needs its own version.`,
        other,
      ];
    }
    if (value === null && nameOf(version) === nameOf(NEVER)) return undefined;
    const write = past.operations.find((each) => each.op === 'write' && isPartOf(action, each));
    if (write === undefined) {
      const elsewhere = past.sent.find(
        (each) => each.value === value && nameOf(each.version) === nameOf(version),
      );
      const why = elsewhere
        ? `but that was written to ${elsewhere.key}`
        : 'but no write made that version. A read only passes on versions that it found';
      const where = action.key === undefined ? '' : ` for ${action.key}`;
      return [`${by} sent out ${withVersion(action)}${where}, ${why}.`];
    }
    const first = firstStoreOf(write, past);
    if (first !== undefined) {
      return [
        value === write.value
          ? `${by} sent out one write under two versions: ${withVersion(first)}${when(first)} and ${withVersion(action)}${when(action)}. A write has only one version.`
          : `${named(write)} also sent out ${withVersion(action)}${when(action)}. A write sends only its own value, even when its time is up.`,
        first,
      ];
    }
    if (isAbove(version, write.after)) return undefined;
    const names = replicasIn(write.heard);
    const { R } = quorumOf(write);
    // The model checker doesn't observe replies, so there may be none.
    if (names.length > 0 && names.length < R) {
      const chose = `${named(write)} chose version ${nameOf(version)}`;
      return [`${chose}, ${tooFew(names, 'replied to it', R)}`, write];
    }
    const before = past.sent.find((each) => isSameWrite(each, { ...action, version: write.after }));
    const why =
      before === undefined
        ? `replicas start with ${nameOf(NEVER)}`
        : `${before.by} had already written ${withVersion(before)}`;
    return [
      `${by} wrote ${show(value)} as version ${nameOf(version)}, but ${why}. A new write needs a higher version.`,
      before ?? write,
    ];
  };

/** A write has failed only if no replica will ever have it. */
export const pending: ClientInvariant = (action, _, now) => {
  if (action.does === 'ends' && !ENDINGS.has(action.how)) {
    return [`${action.by} gave up with ${show(action.how)}. Say 'pending' or 'failed'.`];
  }
  if (action.does !== 'ends' && action.does !== 'sends') return undefined;
  const own = now.operations.filter(({ by, op }) => by === action.by && op === 'write');
  const write = own.find((each) => each.end?.how === 'failed' && firstStoreOf(each, now));
  if (write === undefined) return undefined;
  const { end = action } = write;
  const sent = firstStoreOf(write, now) as SentVersion;
  const who =
    sent.reached.length === 0 ? 'somebody may still get it' : `${list(sent.reached)} got it`;
  return [
    `${write.by} said that the write of ${show(write.value)} had failed, but ${who}. So it's pending.`,
    write,
    sent,
    end,
  ];
};

const ENDINGS: ReadonlySet<string> = new Set<Ending['how']>([
  'responded',
  'pending',
  'failed',
  'crashed',
]);
