// The sentences for a request that didn't count exactly once. The hints search the run for the likely cause. An `Action`
// says that the server `by` handled the log's `n`th entry: a request to add the amount `command`.
import { diskAt, show, type Trace } from '#harness';
import { when } from '../../shared/wording.ts';
import { sessionMs } from '../idempotent-receiver.ts';
import { BURST, isLate, isSame, isNewSecond, type Saved } from './server.ts';
import { type AccountRule, balanceBefore, type Action, type Past } from './state.ts';

/** Says how a server's reply or balance breaks the invariant. */
export function notOnce(action: Action, past: Past, trace?: Trace): ReturnType<AccountRule> {
  const { by, n, request, reply, balance } = action;
  const { client, seq, command } = request;
  const requestName = `${client}'s request ${seq}`;
  const before = balanceBefore(past, n);
  const earlier = past.filter((each) => each.n < n);
  const own = earlier.filter((each) => each.by === by);
  const isCopy = (each: Action) => isSame(each.request, request);
  // `first` is the original, if this request is a copy. `other` is an earlier handling of this very entry.
  const first = own.find(isCopy) ?? earlier.find(isCopy);
  const other = past.find((each) => each.n === n);
  const mayCount = first === undefined || isLate(request, first.request);
  // Servers disagree about a late copy.
  if (first !== undefined && other !== undefined && mayCount) {
    const [knew, forgot] = (command === 0 ? reply !== balance : balance === before)
      ? [by, other.by]
      : [other.by, by];
    const again = `When ${requestName} came again after ${request.at - first.request.at} ms`;
    const differ = `${again}, ${knew} still knew it, and ${forgot} had forgotten it.`;
    return [`${differ}${clockSkewHint(action, past, trace)}`, first, other];
  }
  // A copy was added again.
  if (!mayCount && balance === before + command && command !== 0) {
    const twice = `${by} added ${command} twice for ${requestName}:${when(first)} and${when(action)}`;
    return [`${twice}${whyTwice(action, first, past, trace)}`, first];
  }
  // A copy was recognised, but got the wrong reply.
  if (first !== undefined && balance === before) {
    const replied = reply === undefined ? `didn't reply` : `replied ${show(reply)}`;
    const isOld = reply === first.balance - command;
    const old = isOld ? `, and ${reply} was the balance before that` : '';
    const now = !isOld && reply === balance ? `, and ${reply} is the balance now` : '';
    return [
      `${by} ${replied} when ${requestName} came again${when(action)}. The first time, the reply was ${first.reply}${old}${now}.`,
      first,
    ];
  }
  // A new request was not added.
  if (balance === before && command !== 0) {
    const never = `${by} didn't add the ${command} of ${requestName}${when(action)}`;
    if (other !== undefined && other.by !== by) {
      const isOld = clockJumpsOf('log', trace).some(({ index }) => index > (other.index ?? 0));
      const why = isOld ? ' Days had passed since then.' : restartHint(action, trace);
      return [`${never}, although ${other.by} had added it${when(other)}.${why}`, other];
    }
    const later = own.find((each) => each.request.client === client && each.request.seq > seq);
    if (later !== undefined) {
      return [`${never}, because request ${later.request.seq} had come first.`, later];
    }
    const mistakenFor = own.findLast((each) => each.reply === reply);
    if (mistakenFor === undefined)
      return [`${never}. The request was new.${restartHint(action, trace)}`];
    return [
      `${never}. It took it for ${mistakenFor.request.client}'s request ${mistakenFor.request.seq}.`,
      mistakenFor,
    ];
  }
  const right = other?.balance ?? (mayCount ? before + command : before);
  if (balance === right) {
    return [
      `${by} replied ${show(reply)} to ${requestName}${when(action)}, but the balance was ${balance}.`,
    ];
  }
  return [
    `${by} had a balance of ${balance} after ${requestName}${when(action)}. It should have been ${right}.`,
  ];
}

/** What a server found on its disk before an action, if it had restarted. */
function restartHint({ by, index = 0 }: Action, trace?: Trace): string {
  const restart = trace
    ?.all('restart')
    .findLast((each) => each.process === by && each.index < index);
  if (restart === undefined) return '';
  return ` But ${by} had restarted, and found ${showDisk(diskAt(trace, restart))} on its disk.`;
}

/** The state that a server saved, and whatever else the attempt wrote to the disk. */
export function showDisk({ saved, ...others }: Readonly<Record<string, unknown>>): string {
  return show({ ...(saved as Saved | undefined)?.state, ...others });
}

/** The jumps of a process's clock. The log's clock only jumps in a row such as `40 days later`, when all clocks do. */
function clockJumpsOf(id: string, trace?: Trace) {
  return trace?.all('clock-step').filter(({ process }) => process === id) ?? [];
}

/** One more sentence, if this server's clock had jumped, and another server handled the same entry correctly. */
function clockSkewHint({ by, n }: Action, past: Past, trace?: Trace): string {
  const isRight = past.some((each) => each.n === n && each.by !== by);
  const isWrong = clockJumpsOf(by, trace).length > clockJumpsOf('log', trace).length;
  return isRight && isWrong ? " Its clock was wrong, and the others' weren't." : '';
}

/** The end of a sentence: the reason why a server may have forgotten a request, if there's one. */
function whyTwice(action: Action, first: Action, past: Past, trace?: Trace): string {
  const { by, n, request, index = 0 } = action;
  const timer = trace
    ?.all('timeout')
    .find((each) => each.process === by && each.index > (first.index ?? 0) && each.index < index);
  if (timer !== undefined) return `. Its timer '${timer.timer}' ran out in between.`;
  if (
    clockJumpsOf('log', trace).some((each) => each.index > (first.index ?? 0) && each.index < index)
  )
    return `. Days had passed on all clocks, but in the log, the copy came after ${request.at - first.request.at} ms.`;
  const clock = clockSkewHint(action, past, trace);
  const saved = savedTimeHint(first, past, clock !== '', trace);
  if (clock !== '' || saved !== '') return `.${saved}${clock}`;
  const between = [...past.filter((each) => each.n > first.n && each.n < n), { n, request }];
  const tick = between.find((each) => isNewSecond(first.request.at, each.request.at));
  if (tick !== undefined) {
    const { at } = tick.request;
    return `, after expire(${at}), when it was only ${at - first.request.at} ms old.${expiredRequestsHint(at, action, past)}`;
  }
  const bursts = trace
    ?.all('step')
    .filter((each) => each.label === BURST.label && each.index > (first.index ?? 0));
  const others =
    new Set(between.slice(0, -1).map((each) => each.n)).size +
    BURST.batchSize * (bursts?.length ?? 0);
  if (others < MANY_REQUESTS) return '.';
  const last = between.at(-2)?.request;
  const isOvertaken = last?.client === request.client && last.seq < first.request.seq;
  const late = isOvertaken
    ? ` The last of them was ${last.client}'s request ${last.seq}, which came late.`
    : '';
  return `, after ${others} other requests.${late}`;
}

/** Says which requests had really expired, because a server may have removed a young request together with those. */
function expiredRequestsHint(nowMs: number, { by, request }: Action, past: Past): string {
  const old = past.filter((each) => each.by === by && nowMs - each.request.at > sessionMs);
  const [only] = old;
  if (only === undefined)
    return ` No request had expired yet, since none was older than ${sessionMs} ms.`;
  if (old.length === 1)
    return ` Only ${only.request.client}'s request ${only.request.seq} was older than ${sessionMs} ms.`;
  const { client, seq } = request;
  const higher = old.findLast((each) => each.request.client === client && each.request.seq > seq);
  if (higher === undefined) return '';
  return ` ${client}'s request ${higher.request.seq} was older than ${sessionMs} ms, and has a higher number.`;
}

/** Says that a server saved another time than the request's. Its state can have any shape, so this is empty if in doubt. */
function savedTimeHint(first: Action, past: Past, hasWrongClock: boolean, trace?: Trace): string {
  const { by, n, request, reply, balance } = first;
  const saves = trace?.all('write').filter(({ process, key }) => process === by && key === 'saved');
  const [before = [], after = []] = [n - 1, n].map((nth) => {
    const saved = saves?.map(({ value }) => value as Saved).findLast((each) => each.n === nth);
    return numbersIn(saved?.state);
  });
  const old = new Set(before.map(String));
  const added = new Set(after.filter((each) => !old.has(String(each))).map(([, value]) => value));
  if (added.has(request.at) || added.has(request.at + sessionMs)) return '';
  for (const each of [reply, balance, request.seq, request.command]) added.delete(Number(each));
  const [time] = added;
  const isOwn = hasWrongClock || time === first.at;
  const isTime = isOwn || past.some((each) => each.request.at === time);
  if (added.size !== 1 || !isTime) return '';
  return ` The request had the time ${request.at}, but ${by} saved ${time} with it${time === first.at ? ', the time on its own clock' : ''}.`;
}

/** All numbers in nested data, each with its path. */
function numbersIn(value: unknown, path = ''): readonly (readonly [path: string, value: number])[] {
  if (typeof value === 'number') return [[path, value]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => numbersIn(each, `${path}.${key}`));
}

/** So many other requests that a server may have dropped an old reply to make room. */
const MANY_REQUESTS = 10;
