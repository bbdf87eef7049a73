// Safety. Each function gets what a process does now, all that happened before, and the state that follows.
// `countsOnce` is in the test file. They decide by the state alone, and only their wording reads the history.
// A `key` names a counter. Its `outcomes` are the ways that its requests may have gone so far, each with the counter's
// `value` and the `replies` to the requests that counted. A function that objects returns a sentence.
import type { Rule } from '#harness';
import { type Message, shardOf } from '../moving-a-shard.ts';
import { countersOnDisk, mayServe, nameOf, type State } from './state.ts';
import { erased, servedByOther } from './wording.ts';

export type Invariant = Rule<Message, State>;

export const invariants = {
  /** Any server may repeat a reply. But only the owner carries out a request. */
  oneOwner(reply, history) {
    if (reply.type !== 'reply') return;
    const { state } = history;
    const name = nameOf(reply);
    const request = state.requests[name];
    if (!request) return [`${reply.by} replied to ${name}, which was never sent.`];
    if (mayServe(state, reply.by, request.key)) return;
    if (state.outcomes[request.key]!.some(({ replies }) => name in replies)) return;
    return servedByOther(reply, shardOf(request.key), history);
  },

  /** A shard's owner never removes one of its counters from the disk, unless that counter may be 0. */
  ownerKeepsData(change, history, next) {
    const { state } = history;
    if (next.disks === state.disks) return;
    const left = countersOnDisk(next, change.by);
    const lost = countersOnDisk(state, change.by).find((key) => {
      const { owner, phase } = state.shards[shardOf(key)];
      if (left.includes(key) || owner !== change.by || phase === 'installing') return false;
      return state.outcomes[key]!.every(({ value }) => value !== 0);
    });
    if (lost) return erased(change, lost, history);
  },
} satisfies Record<string, Invariant>;
