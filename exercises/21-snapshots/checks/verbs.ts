// What the rows of a schedule mean, whether they're drawn or generated.
import { hangs, impossible, LEAP_MS, list, stuck } from '#harness';
import type { Fact, Line, ProcessId, Run, Verbs } from '#harness';
import { type Message, type RaftServer, termIn } from '../snapshots.ts';
import { heartbeat, KEYS, remove, servers, write } from './cluster.ts';
import { endOf, type State, termOf } from './state.ts';

export type Raft = Run<Message, State>;

/** A cell: the message stays on its way. */
export const DELAYED = 'delayed';
/** A cell: the message arrives, but its answer stays on its way. */
export const UNHEARD = 'unheard';

const HEARTBEAT_MS = 50;
/** A leader may wait for a second before it sends a snapshot again. */
const MAX_SILENT_BEATS = 25;
/** Enough for three such pauses, because a crash that was planned earlier may still take a snapshot. */
const MAX_ROUNDS = 75;

export const verbs: Verbs<Message, State> = {
  // `s1 writes 4`: so many entries. Then it sends to each server that has a cell.
  writes: (run, row) =>
    leads(run, row, `writes ${row.what}`, (server) => write(server, parseInt(row.what))),
  // `s1 deletes a`, or `all`
  deletes: (run, row) =>
    leads(run, row, `deletes ${row.what}`, (server) =>
      remove(server, row.what === 'all' ? KEYS : [row.what]),
    ),
  // `s1 repeats` Alice's first request.
  repeats: (run, row) =>
    leads(run, row, 'repeats a=2', (server) =>
      server.append([{ client: 'alice', seq: 2, key: 'a', value: 2 }]),
    ),
  sends: (run, row) => leads(run, row, 'heartbeat'),
  compacts: (run, { who }) => call(run, who, 'compacts', (server) => server.compact()),

  // `s1 tries for 12 seconds`, with a heartbeat a second to each follower with a cell. It needn't send anything.
  tries(run, row) {
    for (let left = Number(/\d+/.exec(row.what)); left > 0; left--) {
      beat(run, row);
      run.leap(LEAP_MS.seconds);
    }
  },

  // `s1 reaches s3`, which needs a snapshot. Each follower with a cell gets heartbeats, until s3 has been sent one.
  reaches(run, row) {
    const { who, what: peer } = row;
    const news = run.history.since({ index: run.trace.length - 1 });
    for (let beats = 0; beats < MAX_ROUNDS; beats++) {
      beat(run, row);
      // A leader may find out in another way that the follower has the entries that are cut.
      const confirmed = news.last('got Confirm', { peer })?.upTo ?? -1;
      if (confirmed >= run.history.state.written[who]!.log.offset) return;
      const sent = () => news.last('InstallSnapshot', { peer });
      if (run.until(sent, HEARTBEAT_MS, who)) return;
    }
    neverSent(run, who, peer, news.last('InstallSnapshot'));
  },

  campaigns(run, { who, answers }) {
    if (who === leaderOf(run)) impossible(`${who} leads already`);
    campaign(run, who, [...answers.keys()]);
  },

  // `elect a leader`
  elect(run) {
    if (leaderOf(run)) impossible('there is a leader');
    campaign(run, bestCandidate(run), servers);
  },

  // `s3 gets the snapshot` that was sent to it last, `the first snapshot`, or `the entries`. Late, or once more.
  gets(run, { who: peer, what, answers }) {
    const all = run.history.all(what.endsWith('entries') ? 'Append' : 'InstallSnapshot', { peer });
    const sent = all.at(what.includes('first') ? 0 : -1) ?? impossible('none was sent');
    deliver(run, sent, answers.get(peer));
  },

  // `all catch up`: the faults end. Each server has to apply all entries, and then one more.
  all(run) {
    for (const isLast of [false, true]) {
      for (let round = 0; round === 0 || behind(run).length > 0; round++) {
        if (round === MAX_ROUNDS) neverCaughtUp(run);
        const who = leaderOf(run);
        const answers = new Map(servers.map((id) => [id, '']));
        if (who === undefined) campaign(run, bestCandidate(run), servers);
        else verbs[isLast && round === 0 ? 'writes' : 'sends']!(run, { who, what: '1', answers });
        if (round > 3) run.settle().until(() => false, HEARTBEAT_MS, ...servers);
      }
    }
  },
};

function call(run: Raft, id: ProcessId, label: string, act: (server: RaftServer) => void): void {
  run.call(id, label, (process) => act(process as RaftServer)).runFor(0);
}

/** A leader does something, and sends a heartbeat to each follower with a cell. Their answers come back. */
function leads(run: Raft, row: Line, label: string, act?: (server: RaftServer) => void): void {
  const { who, answers } = row;
  if (termLedBy(run, who) === undefined) impossible(`${who} doesn't lead`);
  const followers = [...answers.keys()].filter((id) => id !== who);
  const news = run.history.since({ index: run.trace.length - 1 });
  const waiting = () => followers.filter((id) => sentTo(id, news).length === 0);
  call(run, who, label, (server) => {
    act?.(server);
    heartbeat(server, followers);
  });
  const isDone = () => termLedBy(run, who) === undefined || waiting().length === 0;
  for (let beats = 1; !isDone(); beats++) {
    if (beats === MAX_SILENT_BEATS) {
      const sentence = `${who} sent ${list(waiting())} nothing in ${beats} heartbeats.`;
      hangs(run, who, `${sentence} Its last message may have been lost, so it has to send again.`);
    }
    if (run.until(isDone, HEARTBEAT_MS, who)) break;
    const silent = waiting();
    call(run, who, 'heartbeat', (server) => heartbeat(server, silent));
  }
  for (const id of followers)
    for (const sent of sentTo(id, news)) deliver(run, sent, answers.get(id));
}

/** One heartbeat to each follower with a cell, in the order of the columns. */
function beat(run: Raft, { who, answers }: Line): void {
  const news = run.history.since({ index: run.trace.length - 1 });
  call(run, who, 'heartbeat', (server) => heartbeat(server, [...answers.keys()]));
  run.settle();
  for (const [id, cell] of answers) for (const sent of sentTo(id, news)) deliver(run, sent, cell);
}

const sentTo = (peer: ProcessId, news: Raft['history']) =>
  (['InstallSnapshot', 'Append'] as const).flatMap((type) => news.all(type, { peer }));

function deliver(run: Raft, sent: Fact<Message>, cell?: string): void {
  if (cell === DELAYED) return;
  const news = run.arrive(sent);
  run.settle();
  const answers = news.all(sent.type === 'Campaign' ? 'Vote' : 'Confirm', { by: sent.peer });
  if (cell !== UNHEARD) for (const answer of answers) run.arrive(answer);
}

function campaign(run: Raft, who: ProcessId, voters: readonly ProcessId[]): void {
  const news = run.history.since({ index: run.trace.length - 1 });
  call(run, who, 'times out', (server) => server.campaign());
  run.settle();
  for (const sent of news.all('Campaign')) if (voters.includes(sent.peer)) deliver(run, sent);
}

/** The term that a server takes itself to lead. */
function termLedBy(run: Raft, by: ProcessId): number | undefined {
  const term = termOf(run.history, by);
  return run.history.sinceCrashOf(by).last('note', { by, text: `leads term ${term}` }) && term;
}

/** The leader of the highest term, if it has one. */
export function leaderOf(run: Raft): ProcessId | undefined {
  const top = Math.max(...servers.map((id) => termOf(run.history, id)));
  return servers.find((id) => termLedBy(run, id) === top);
}

/** A server that all others would vote for. */
function bestCandidate({ history }: Raft): ProcessId {
  const logOf = (id: ProcessId) => history.state.flushed[id]!.log;
  const lastTerm = (id: ProcessId) => termIn(logOf(id), endOf(logOf(id)));
  return servers.toSorted(
    (a, b) => lastTerm(b) - lastTerm(a) || endOf(logOf(b)) - endOf(logOf(a)),
  )[0]!;
}

function behind(run: Raft): readonly ProcessId[] {
  const leader = leaderOf(run);
  const { applied, flushed } = run.history.state;
  return servers.filter((id) => !leader || applied[id]! < endOf(flushed[leader]!.log));
}

function neverCaughtUp(run: Raft): never {
  const id = behind(run).find((each) => each !== leaderOf(run))!;
  const { applied, committed } = run.history.state;
  const got = run.history.last('got Append', { by: id });
  const last = got ? ` The last entries from ${got.peer} begin at ${got.part.offset + 1}.` : '';
  const sentence = `${id} is still at entry ${applied[id]} of ${committed.length - 1}, after ${MAX_ROUNDS} heartbeats without a fault.`;
  hangs(run, id, sentence + last);
}

/** @param instead a snapshot that the leader sent to the other follower in that time */
function neverSent(run: Raft, by: ProcessId, peer: ProcessId, instead?: Fact<Message>): never {
  const earlier = run.history.all('InstallSnapshot', { by, peer });
  const why = instead
    ? `It only sent snapshots to ${instead.peer}, which doesn't answer.`
    : `It had sent ${earlier.length} before, and has to go on until one is confirmed, however long that takes.`;
  const sentence = `${peer} needs entries that ${by} has cut, but ${by} sent it no snapshot in the last ${MAX_ROUNDS} heartbeats. ${why}`;
  const marks = [instead ?? earlier.at(-1), run.history.last('call', { by })];
  stuck(sentence, run.trace, ...marks.map((fact) => fact && run.trace.at(fact.index)));
}
