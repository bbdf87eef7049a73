// The steps that verbs are made of. In a schedule, the network holds every message until one of these delivers it.
// In a row, `who` acts, and `answers` has the cells by server. `news` is a view of the history from some moment on, which
// grows as the run goes on.
import {
  declareRules,
  type Fact,
  hangs,
  impossible,
  isJudged,
  LEAP_MS,
  list,
  type PlayedRow,
  type ProcessId,
} from '#harness';
import { waitForWork } from '../../shared/deferred-work.ts';
import { type Message, type RaftServer, termIn } from '../snapshots.ts';
import { heartbeat, servers } from './cluster.ts';
import { endOf, type SnapshotRun, termLedBy, termOf } from './state.ts';

declareRules({ optional: ['resendsSoon'] });

/** A cell: the message stays on its way. */
export const DELAYED = 'delayed';
/** A cell: the message arrives, but its answer stays on its way. */
export const UNHEARD = 'unheard';

export const HEARTBEAT_MS = 50;
/** Heartbeats in which a leader may send nothing. It may wait for a second before it sends a snapshot again. */
const MAX_SILENT_BEATS = 25;

export function callServer(
  run: SnapshotRun,
  id: ProcessId,
  label: string,
  act: (server: RaftServer) => void,
): void {
  run.call(id, label, (process) => act(process as RaftServer)).runFor(0);
}

/** A leader does something, and sends a heartbeat to each follower with a cell. Their answers come back. */
export function actAndReplicate(
  run: SnapshotRun,
  row: PlayedRow,
  label: string,
  act?: (server: RaftServer) => void,
): void {
  const { who, answers } = row;
  // A confirmation may have just arrived, and the rules judge what the leader sends by what it has heard.
  waitForWork(run, who);
  if (termLedBy(run.history, who) === undefined) impossible(`${who} doesn't lead`);
  const followers = [...answers.keys()].filter((id) => id !== who);
  const news = run.history.since({ index: run.trace.length - 1 });
  const waiting = () => followers.filter((id) => sentTo(id, news).length === 0);
  callServer(run, who, label, (server) => {
    act?.(server);
    heartbeat(server, followers);
  });
  const isDone = () => termLedBy(run.history, who) === undefined || waiting().length === 0;
  for (let beats = 1; !isDone(); beats++) {
    // Where a longer pause is allowed, the leader gets as many heartbeats again, a minute apart.
    const isLate = beats >= MAX_SILENT_BEATS;
    if (isLate && (isJudged('resendsSoon') || beats === 2 * MAX_SILENT_BEATS)) {
      const sentence = `${who} sent ${list(waiting())} nothing in ${beats} heartbeats.`;
      hangs(run, who, `${sentence} Its last message may have been lost, so it has to send again.`);
    }
    if (isLate) run.leap(LEAP_MS.minutes);
    if (run.until(isDone, HEARTBEAT_MS, who)) break;
    const silent = waiting();
    callServer(run, who, 'heartbeat', (server) => heartbeat(server, silent));
  }
  for (const id of followers)
    for (const sent of sentTo(id, news)) deliver(run, sent, answers.get(id));
}

/** One heartbeat to each follower with a cell, in the order of the columns. */
export function sendHeartbeat(run: SnapshotRun, { who, answers }: PlayedRow): void {
  const news = run.history.since({ index: run.trace.length - 1 });
  callServer(run, who, 'heartbeat', (server) => heartbeat(server, [...answers.keys()]));
  waitForWork(run, who);
  run.settle();
  for (const [id, cell] of answers) for (const sent of sentTo(id, news)) deliver(run, sent, cell);
}

const sentTo = (peer: ProcessId, news: SnapshotRun['history']) =>
  (['InstallSnapshot', 'Append'] as const).flatMap((type) => news.all(type, { peer }));

/** Delivers a message and then its answer, as far as the cell allows. */
export function deliver(run: SnapshotRun, sent: Fact<Message>, cell?: string): void {
  if (cell === DELAYED) return;
  const news = run.arrive(sent);
  run.settle();
  const answers = () => news.all(sent.type === 'Campaign' ? 'Vote' : 'Confirm', { by: sent.peer });
  waitForWork(run, sent.peer, () => answers().length > 0);
  if (cell === UNHEARD) return;
  for (const answer of answers()) run.arrive(answer);
  waitForWork(run, sent.by);
}

export function campaign(run: SnapshotRun, who: ProcessId, voters: readonly ProcessId[]): void {
  const news = run.history.since({ index: run.trace.length - 1 });
  callServer(run, who, 'times out', (server) => server.campaign());
  waitForWork(run, who, () => news.last('Campaign'));
  run.settle();
  for (const sent of news.all('Campaign')) if (voters.includes(sent.peer)) deliver(run, sent);
}

/** The leader of the highest term, if it has one. */
export function leaderOf(run: SnapshotRun): ProcessId | undefined {
  const top = Math.max(...servers.map((id) => termOf(run.history, id)));
  return servers.find((id) => termLedBy(run.history, id) === top);
}

/** A server that all others would vote for. */
export function bestCandidate({ history }: SnapshotRun): ProcessId {
  const logOf = (id: ProcessId) => history.state.flushed[id]!.log;
  const lastTerm = (id: ProcessId) => termIn(logOf(id), endOf(logOf(id)));
  return servers.toSorted(
    (a, b) => lastTerm(b) - lastTerm(a) || endOf(logOf(b)) - endOf(logOf(a)),
  )[0]!;
}
