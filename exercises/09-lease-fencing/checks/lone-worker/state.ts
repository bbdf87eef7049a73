// What a trace shows about anna, in a run where she is the only real worker: her task, her lease and her last request.
// obligations.ts judges that state.
import type { TraceEvent } from '#harness';
import { type Answer, answerMs, type Get, type Put } from '../../lease-fencing.ts';
import type { Change } from '../store.ts';

export interface State {
  readonly task: Working | Done | { readonly is: 'none' };
  readonly lease: Lease;
  /** Her last request to the store. */
  readonly request: Request | undefined;
  /** The PUT whose ETag she knows to be current. A timeout or another write leaves her in doubt. */
  readonly knownPut: TraceEvent | undefined;
  readonly rivalHasLock: boolean;
}

export interface Working {
  readonly is: 'working';
  readonly beganMs: number;
  /** A rival has had the lock at some time since then. */
  readonly isContended: boolean;
}

export interface Done {
  readonly is: 'done';
  readonly note: TraceEvent;
  /** The request that had no answer at that time. */
  readonly underWay: TraceEvent | undefined;
}

interface Lease {
  /** Her note that she holds it, for as long as she thinks so. */
  readonly held: TraceEvent | undefined;
  readonly lastToken: number;
  /** The last token of her earlier tasks. */
  readonly spentToken: number;
}

interface Request {
  readonly sent: Extract<TraceEvent, { kind: 'send' }>;
  /** Any answer has come since, even one to an older request. */
  readonly isAnswered?: boolean;
  /** It's a PUT that got its 200 in time. */
  readonly isConfirmed?: boolean | undefined;
  /** A 409 that has come since. */
  readonly conflict?: TraceEvent | undefined;
}

export const initial: State = {
  task: { is: 'none' },
  lease: { held: undefined, lastToken: 0, spentToken: 0 },
  request: undefined,
  knownPut: undefined,
  rivalHasLock: false,
};

export function next(state: State, event: TraceEvent): State {
  if (event.kind === 'note' && event.process === 'store')
    return afterWrite(state, event.about as Change);
  if (event.process !== 'anna') return state;
  switch (event.kind) {
    // A call from the test, which gives her a task.
    case 'step':
      return {
        ...state,
        task: { is: 'working', beganMs: event.at, isContended: state.rivalHasLock },
      };
    case 'note':
      return afterNote(state, event);
    case 'crash':
      return afterTask(state, { is: 'none' });
    case 'send':
      return event.to === 'store' ? { ...state, request: { sent: event } } : state;
    case 'deliver':
      return event.from === 'store' ? afterAnswer(state, event) : state;
    case 'timeout':
      if (event.timer !== 'answer' || state.task.is !== 'working') return state;
      return { ...state, knownPut: undefined };
    default:
      return state;
  }
}

/** The token in a worker's note: it `leads` with it, has `lost` it, or has finished and `responded`. */
export function notedIn(event: TraceEvent): { leads?: number; lost?: number; responded?: number } {
  return event.kind === 'note' ? (event.about ?? {}) : {};
}

function afterWrite(state: State, { lock }: Change): State {
  const holder = lock?.holder ?? '';
  const rivalHasLock = holder !== '' && holder !== 'anna';
  const task =
    state.task.is === 'working' && rivalHasLock ? { ...state.task, isContended: true } : state.task;
  return { ...state, task, rivalHasLock, knownPut: undefined };
}

function afterNote(state: State, note: TraceEvent): State {
  const { lease, request } = state;
  const { leads, lost, responded } = notedIn(note);
  if (leads !== undefined) return { ...state, lease: { ...lease, held: note, lastToken: leads } };
  if (lost !== undefined) return { ...state, lease: { ...lease, held: undefined } };
  if (responded === undefined) return state;
  const underWay = request?.isAnswered ? undefined : request?.sent;
  return afterTask(state, { is: 'done', note, underWay });
}

function afterTask(state: State, task: State['task']): State {
  const { lastToken } = state.lease;
  return { ...state, task, lease: { held: undefined, lastToken, spentToken: lastToken } };
}

function afterAnswer(state: State, event: Extract<TraceEvent, { kind: 'deliver' }>): State {
  if (!state.request) return state;
  const { sent } = state.request;
  let { conflict, isConfirmed } = state.request;
  const asked = sent.message as Get | Put;
  const answer = event.message as Answer;
  if (answer.type === '409') conflict = event;
  if (answer.type === '200' && asked.type === 'PUT' && asked.request === answer.request)
    isConfirmed = event.at - sent.at < answerMs;
  const request = { sent, isAnswered: true, isConfirmed, conflict };
  return { ...state, request, knownPut: isConfirmed ? sent : state.knownPut };
}
