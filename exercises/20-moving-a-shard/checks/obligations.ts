// Progress: what a server owes.
// Each function gets an event at the server `by`, and returns a sentence if it objects. `got request` is the arrival of a
// `request` from `peer`. A step is one of the controller's three messages that move a shard: freeze, install and drop.
import {
  declareRules,
  isJudged,
  type ProcessId,
  type Rule,
  simulate,
  type StubPeer,
} from '#harness';
import { controller, type Message, shardOf } from '../moving-a-shard.ts';
import { cluster, CONFIRMATION, type Controller, type StepName } from './cluster.ts';
import { mayServe, nameOf, type ShardHistory, type State } from './state.ts';
import { refused } from './wording.ts';

declareRules({ optional: ['servesOtherShards'] });

/** An owner refuses no request while it serves. A refusal loses no data, so this is a rule of the lesson, and no invariant. */
export const ownerServes: Rule<Message, State> = (refusal, history) => {
  if (refusal.type !== 'wrong-server') return;
  const request = history.state.requests[nameOf(refusal)];
  if (!request) return;
  const { owner, phase } = history.state.shards[shardOf(request.key)];
  if (owner !== refusal.by || phase !== 'serving' || isPauseExcused(history, owner)) return;
  return refused(refusal, request.key, history);
};

/**
 * Whether this guarantee overlooks an owner's refusal. A server that stops all its shards while one of them moves would
 * fail nearly every guarantee, although it's safe. So it only fails the one that judges `servesOtherShards`.
 */
export function isPauseExcused(history: ShardHistory, by: ProcessId): boolean {
  const hasFrozen = history.last('got freeze', { by }) !== undefined;
  return hasFrozen && !isJudged('servesOtherShards') && refusesBWhileAMoves();
}

/** Whether red serves shard B at first, but no longer once it has frozen shard A. */
function refusesBWhileAMoves(): boolean {
  const world = simulate(cluster(2)).hold('red', controller);
  const answerTo = (seq: number) => {
    const request = { type: 'request', seq, key: 'plums', amount: 1 };
    world.call('alice', 'asks red', (it) => (it as StubPeer).say('red', request)).runFor(100);
    const answer = world.trace.all('send').findLast(({ to }) => to === 'alice');
    return (answer?.message as Message | undefined)?.type;
  };
  if (answerTo(1) !== 'reply') return false;
  world.call(controller, 'moves A', (it) => (it as Controller).begin(1, 'A', 'blue')).runFor(100);
  return answerTo(2) === 'wrong-server';
}

/** Each request gets a reply or a refusal. */
export const answersRequests: Rule<Message, State> = (request, history) => {
  if (request.type !== 'got request') return;
  const { by, peer, seq, key } = request;
  const news = history.since(request);
  if (news.last('reply', { by, peer, seq }) ?? news.last('wrong-server', { by, peer, seq })) return;
  const [is, answer] = mayServe(history.state, by, key)
    ? ['serves', "'reply', seq, value"]
    : ["doesn't serve", "'wrong-server', seq"];
  return [
    `${by} didn't answer ${nameOf(request)}. It ${is} shard ${shardOf(key)}, so it should have sent ${peer} { type: ${answer} }.`,
  ];
};

/** A step needs an answer for as long as the controller waits for one, even if there's nothing left to do. */
export const confirmsSteps: Rule<Message, State> = (step, history) => {
  if (step.type !== 'got freeze' && step.type !== 'got install' && step.type !== 'got drop') return;
  const { type, by, shard, move } = step;
  const name = type.slice('got '.length) as StepName;
  const answer = CONFIRMATION[name];
  if (history.last(`got ${answer}`, { by: controller, shard, move })) return;
  if (history.since(step).last(answer, { by, peer: controller, shard, move })) return;
  const again = history.all(type, { by, move }).length > 1 ? ' when it came again' : '';
  return [
    `${by} didn't confirm the ${name} of move ${move}${again}, so the move never ends. The controller repeats it until it gets { type: '${answer}', shard: '${shard}', move: ${move} }.`,
  ];
};
