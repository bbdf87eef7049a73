import {
  fails,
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
  if (heard.length > 0)
    return ` The rejects that it got reported at most ${Math.max(...heard)}, which isn't higher.`;
  const led = own.findLast(({ does, index = 0 }) => does === 'leads' && index < ran);
  return led === undefined ? '' : ` It still led generation ${led.generation} when it ran again.`;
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
  const { type, generation } = message;
  const yes = type === 'prepare' ? 'promise' : 'accepted';
  const own = replies.filter(({ to }) => to === id);
  const [reply, second] = own.map((each) => each.message as Message);
  if (reply !== undefined && second !== undefined && reply.type !== second.type) {
    const both = `with ${show(reply.type)} and with ${show(second.type)}`;
    violated(
      `${by} answered ${requestOf(id, message)} twice: ${both}.`,
      world.trace,
      own[0],
      own[1],
    );
  }
  const isRight =
    reply &&
    (answer === 'any answer'
      ? ['reject', yes].includes(reply.type)
      : reply.type === TYPES[answer]) &&
    (reply.type === 'reject' || reply.generation === generation);
  const isWhole =
    reply?.type !== 'accepted' || same(reply.value, 'value' in message && message.value);
  if (!isRight || !isWhole) {
    const [astray] = reply ? [] : replies;
    if (astray !== undefined) {
      const where = replies.some(({ to }) => to === by)
        ? `${by} itself. A broadcast doesn't reach ${id}, so use this.send(from, …)`
        : astray.to;
      const lost = `${by}'s answer to ${requestOf(id, message)} never reached ${id}.`;
      violated(`${lost} It went to ${where}.`, world.trace, astray);
    }
    const wrong = wrongReply(
      by,
      id,
      message,
      reply,
      SHOULD[answer] ?? (type === 'prepare' ? 'promised or rejected' : 'accepted or rejected'),
    );
    // Only `fails` points out a misspelled type.
    if (!messages.some((each) => each.type === reply?.type)) fails(world, by, wrong);
    violated(wrong, world.trace, own[0]);
  }
}

/** `r1 rejected west's request for generation 2, because it had promised 1. It should have promised it.` */
function wrongReply(
  by: ProcessId,
  to: ProcessId,
  message: Message,
  reply: Message | undefined,
  should: string,
): string {
  const { generation } = message;
  const request = requestOf(to, message);
  if (reply === undefined) return `${by} didn't answer ${request}. It should have ${should} it.`;
  if (reply.type === 'reject') {
    return `${by} rejected ${request}, because it had promised ${reply.promised}. It should have ${should} it.`;
  }
  if (reply.type === 'promise' && should === 'promised') {
    return `${by} promised generation ${reply.generation} when ${to} asked for ${generation}.`;
  }
  const isItsGeneration = reply.type === 'accepted' && reply.generation === generation;
  if (message.type === 'accept' && isItsGeneration && should !== 'rejected') {
    return `${by} answered ${request} with ${show(reply.value)} instead.`;
  }
  return `${by} answered ${request} with ${show(reply)}. It should have ${should} it.`;
}

/** `west's request for generation 1`. */
function requestOf(id: ProcessId, message: Message): string {
  return message.type === 'accept'
    ? `${id}'s value ${show(message.value)} in generation ${message.generation}`
    : `${id}'s request for generation ${message.generation}`;
}

const SHOULD: Readonly<Record<string, string>> = {
  promises: 'promised',
  accepts: 'accepted',
  rejects: 'rejected',
};

const TYPES: Readonly<Record<string, Message['type']>> = {
  promises: 'promise',
  accepts: 'accepted',
  rejects: 'reject',
};
