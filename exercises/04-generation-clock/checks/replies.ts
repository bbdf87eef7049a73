import {
  fails,
  neverReplied,
  type Process,
  type ProcessId,
  same,
  show,
  type Simulation,
  type Trace,
  type TraceEvent,
  violated,
} from '#harness';
import type { Message } from '../generation-clock.ts';
import type { Past } from './laws.ts';

/** One of each type, with the fields that the brief declares. */
export const messages: readonly Message[] = [
  { type: 'prepare', generation: 1 },
  { type: 'promise', generation: 1 },
  { type: 'accept', generation: 1, value: 'x' },
  { type: 'accepted', generation: 1, value: 'x' },
  { type: 'reject', generation: 1, promised: 2 },
];

/** Something that may have kept a coordinator from leading, but shouldn't have. */
export function distraction(trace: Trace, id: ProcessId, past: Past): string {
  const { events } = trace;
  const ran = events.findLastIndex(
    (each) => each.process === id && each.kind === 'step' && each.label === 'runs',
  );
  const timer = trace
    .all('timeout')
    .findLast(({ process, index }) => process === id && index > ran);
  if (timer !== undefined) return ` Its timer '${timer.timer}' had run out before that.`;
  const own = past.filter((each) => each.by === id && !each.isOver);
  const heard = own.filter(({ does }) => does === 'hears').map(({ generation }) => generation);
  if (heard.length === 0) return '';
  return ` The rejects that it got reported at most ${Math.max(...heard)}, which isn't higher.`;
}

/** A replica must have answered a coordinator's request as a figure would say it: `promises`, `any answer`. */
export function checkReplies(
  world: Simulation<Process<Message>>,
  by: ProcessId,
  id: ProcessId,
  message: Message,
  replies: readonly Extract<TraceEvent, { kind: 'send' }>[],
  answer: string,
): void {
  const { trace } = world;
  const request = requestOf(id, message);
  const own = replies.filter(({ to }) => to === id);
  const [reply, second] = own.map((each) => each.message as Message);
  const [yes, did] =
    message.type === 'prepare' ? ['promise', 'promised'] : ['accepted', 'accepted'];
  const [mayAgree, mayReject] = [answer !== 'rejects', ['rejects', 'any answer'].includes(answer)];
  const should = `It should have ${mayAgree && mayReject ? `${did} or rejected` : mayAgree ? did : 'rejected'} it.`;
  if (reply === undefined) {
    const asked = trace.events[replies[0]?.cause ?? -1];
    if (asked?.kind === 'deliver') neverReplied(world, asked);
    fails(world, by, `${by} didn't answer ${request}. ${should}`);
  }
  if (second !== undefined && reply.type !== second.type) {
    const both = `with ${show(reply.type)} and with ${show(second.type)}`;
    violated(`${by} answered ${request} twice: ${both}.`, trace, own[0], own[1]);
  }
  if (reply.type === 'reject') {
    if (mayReject) return;
    const rejected = `${by} rejected ${request}, because it had promised ${reply.promised}.`;
    violated(`${rejected} ${should}`, trace, own[0]);
  }
  if (reply.type !== yes || !mayAgree)
    fails(world, by, `${by} answered ${request} with ${show(reply)}. ${should}`);
  if (reply.generation !== message.generation)
    violated(
      `${by} ${did} generation ${reply.generation} when ${id} asked for ${message.generation}.`,
      trace,
      own[0],
    );
  if (reply.type === 'accepted' && 'value' in message && !same(reply.value, message.value))
    violated(`${by} answered ${request} with ${show(reply.value)} instead.`, trace, own[0]);
}

/** `west's request for generation 1`. */
function requestOf(id: ProcessId, message: Message): string {
  return message.type === 'accept'
    ? `${id}'s value ${show(message.value)} in generation ${message.generation}`
    : `${id}'s request for generation ${message.generation}`;
}
