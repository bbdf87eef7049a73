import { list } from '../scripted/wording.ts';
import { typeOf } from '../simulator/message-pattern.ts';
import type { Trace, TraceEvent } from '../simulator/trace.ts';
import type { Posted, Stage } from './stage.ts';
import { CLIENTS, type Service, type Turn } from './turn.ts';

type Events = readonly TraceEvent[];

/** One line for each turn that was played: its event, who heard of it, and what came of it. */
export function toldTurns(stage: Stage): NonNullable<Trace['turns']> {
  return stage.starts.map((from, nth) => {
    const turn = stage.turns[nth] as Turn;
    const events = stage.world.trace.events.slice(from, stage.starts[nth + 1]);
    const news = outcomeOf(turn, events, stage).join(', ');
    const deed = `${turn.who} ${deedOf(turn, events, stage)}${talkOf(turn, stage.cutAfter[nth], stage)}`;
    return { from, text: news === '' ? deed : `${deed} → ${news}` };
  });
}

function deedOf(
  { act, from, type, atOnce }: Turn,
  events: Events,
  { service, starts, world }: Stage,
): string {
  if (act === 'wake') return 'times out';
  if (act === 'restart') return 'restarts';
  if (act === 'late') {
    const sentIn = starts.findLastIndex((start) => start <= (events[0]?.cause ?? 0)) + 1;
    const then = sentIn === 0 ? 'the start' : `turn ${sentIn}`;
    if (type === undefined) {
      const resumed = events.find((event) => event.kind === 'deliver');
      const what = `'${typeOf(resumed?.message)}' of ${then}`;
      return from === undefined ? `gets the ${what}` : `goes on with its ${what}`;
    }
    const first = world.trace.all('deliver').find(({ cause }) => cause === events[0]?.cause);
    const again = first?.index === events[0]?.index ? '' : ' again';
    return `gets ${from}'s '${type}' of ${then}${again}`;
  }
  const requests = events.flatMap((event, i) =>
    event.kind === 'send' && events[i - 1]?.kind === 'step'
      ? `"${service.says(event.message as never)}"`
      : [],
  );
  if (requests.length > 2)
    return `is asked ${requests.length} ${act === 'write' ? service.writes : 'reads'}${atOnce ? ' at once' : ''}`;
  return `is asked ${requests.join(' and ') || 'nothing'}${act === 'retry' ? ' again' : ''}`;
}

function talkOf(turn: Turn, last: Posted | undefined, { servers }: Stage): string {
  const { act, next, skips } = turn;
  const others = turn.others.toSorted();
  if (turn.isFree) return `, runs freely${others.length > 0 ? ` with ${list(others)}` : ''}`;
  if (others.length === 0)
    return act === 'restart' || act === 'late' || servers.length === 1 ? '' : ', alone';
  const until = last ? ` until ${last.to} gets '${last.type}'` : '';
  const then = next?.length ? `, then to ${list(next.toSorted())}` : '';
  const lost = skips ? ` (${skips.length === 1 ? 'a message is' : 'some messages are'} lost)` : '';
  return `, talks to ${list(others)}${until}${then}${turn.stutters ? ' (all arrives twice)' : ''}${lost}`;
}

/** The news of a turn. Of many, only the first and the last ones. */
function outcomeOf({ act, losesAnswers }: Turn, events: Events, { service }: Stage): string[] {
  const answers = events.filter((event) => event.kind === 'send' && event.to === CLIENTS);
  const says = (message: never) => `${service.says(message)}${losesAnswers ? ' (lost)' : ''}`;
  const news = newsIn(events, { answers, says, tellsCrashes: act !== 'restart' });
  return news.length > MAX_NEWS ? news.toSpliced(1, news.length - MAX_NEWS + 1, '…') : news;
}

interface NewsOptions extends Pick<Service, 'says'> {
  readonly answers: Events;
  readonly marked?: Events;
  readonly tellsCrashes?: boolean;
}

/** The servers' own notes, lost writes, and the marked answers or else the last ones. */
export function newsIn(events: Events, { answers, marked = [], says, tellsCrashes }: NewsOptions) {
  const isLastOnly = marked.length === 0 && answers.length > 2;
  const told = marked.length > 0 ? marked : answers.slice(isLastOnly ? -1 : 0);
  const news = events.flatMap((event, i) => {
    const { kind, process } = event;
    if (kind === 'note') return event.about === undefined ? `${process} ${event.text}` : [];
    if (kind === 'forgot') return `${process} loses unflushed writes`;
    if (kind === 'crash' && tellsCrashes) {
      const last = events.slice(0, i).findLast((each) => each.kind !== 'log');
      const effect = last?.kind === 'flush' ? 'a flush' : 'a write';
      return `${process} crashes right after ${last?.kind === 'send' ? `sending '${typeOf(last.message)}'` : effect}`;
    }
    if (!('message' in event) || !told.includes(event)) return [];
    return `${isLastOnly ? 'last answer' : 'answer'} ${says(event.message as never)}`;
  });
  return [...new Set(news)];
}

/** So many fit into two lines. */
export const MAX_NEWS = 4;
