import { flow, isHeld, LARGE, type ProcessId, PUNCTUATION, violated } from '#harness';
import { lastOf } from '../../shared/client-operations.ts';
import { checkCauses } from './causes.ts';
import { Kiosk, SILENCE_MS } from './client.ts';
import { clients } from './figures.ts';
import { checkReads } from './laws.ts';
import { type AnyMessage, isAboutReads, messages } from './messages.ts';
import { ANSWER_MS, type Cast, COLLECT_MS, Network, TICK_MS } from './network.ts';
import { Asks, SaysNo, Server } from './server.ts';

// Runs that are too long to draw. They go past the limits that people give their batches, caches, queues and timers.

const THREE = ['s1', 's2', 's3'];
const FOUR = [...THREE, 's4'];
const FIVE = [...FOUR, 's5'];
/** Past 10, so that round 11 of term 1 meets round 1 of term 11. */
const TERMS = 12;

// ── The empty entry ──────────────────────────────────────────────────────────────────────────────

/** No client writes, so the log ends in more and more empty entries. Every third leader reaches no follower. */
export function withManyTerms(): void {
  const network = new Network(THREE, clients);
  // Applying would call step 5, and this guarantee only needs step 1.
  network.lagging.add('s1');
  network.elect('s1', ['s2', 's3']);
  write(network, 's1', 'x', ['s2', 's3']);
  for (let n = 1; n <= TERMS; n++) {
    network.world.crash('s1').restart('s1');
    network.elect('s1', ['s2']);
    if (n % 3 !== 0) network.mustCommit('s1', ['s2', 's3']);
  }
}

// ── Getting a value ──────────────────────────────────────────────────────────────────────────────

/** Many clients read at the same moment, all with the same number. One entry makes all of them ready. */
export function withACrowd(): void {
  const network = withOneWrite(THREE, [...clients, ...CROWD]);
  network.lagging.add('s1');
  write(network, 's1', 'y', ['s2']);
  network.readAtOnce(CROWD, 's1');
  network.ask('s1', ['s2']);
  network.hear('s1', ['s2']);
  network.apply('s1');
  for (const id of CROWD) network.serve(id, 's1', ['s2']);
  judgeValues(network);
}

/** Past 256. All of them get answers, and each answer may make an attempt look at all reads. */
const CROWD = Array.from({ length: 260 }, (_, i) => `kiosk${i + 1}`);

/** Read 11 of c1 isn't read 1 of c11, whichever comes first in a key. And no value is special. */
export function withOddNames(): void {
  const names = ['c1', 'c11', 'c', '1c'];
  const values = ['', '0', 'null', ' X ', PUNCTUATION, 'x', 'y'.repeat(LARGE.characters)];
  const network = withOneWrite(THREE, [...clients, ...names]);
  for (let n = 0; n < 12; n++) {
    network.readAtOnce(names, 's1');
    for (const id of names) network.serve(id, 's1', ['s2', 's3']);
    write(network, 's1', values[n] ?? `v${n}`, ['s2', 's3']);
  }
  judgeValues(network);
}

/** Clients have several reads open, in any order. Names and numbers run together, and messages overtake each other. */
export function withOpenReads(): void {
  const network = withKiosks('kiosk1', 'kiosk11', '1kiosk1');
  const of = (kiosk: ProcessId, ...ids: number[]) => ids.map((id) => [kiosk, id] as const);
  const waves = [
    of('kiosk1', 8, 9, 7),
    // Lower than those that have their values.
    of('kiosk1', 2, 0),
    [...of('kiosk1', 11), ...of('kiosk11', 1), ...of('1kiosk1', 1)],
    of('kiosk11', LARGE.clockMs, 2 ** 32 + 2, 2),
    of('1kiosk1', ...Array.from({ length: LARGE.setbacks }, (_, i) => 100 - i)),
    of('kiosk11', 3, LARGE.many, LARGE.clockMs + 1),
  ];
  for (const [n, reads] of waves.entries()) {
    if (n > 0) network.lagging.add('s1');
    network.open(reads.slice(0, -1), 's1');
    write(network, 's1', `v${n}`, ['s2']);
    network.open(reads.slice(-1), 's1');
    if (n % 2 === 1) network.overtake('s1', 's2');
    else network.ask('s1', ['s2']);
    network.overtake('s2', 's1');
    network.apply('s1');
    for (const [kiosk, id] of reads) network.serve(kiosk, 's1', ['s2'], { id });
  }
  judgeValues(network);
}

/** A read has its majority, and waits for the state. Then its client sends the next one. */
export function withAConfirmedReadOpen(): void {
  const network = withKiosks('kiosk1');
  network.lagging.add('s1');
  write(network, 's1', 'y', ['s2']);
  for (const id of [1, 2]) {
    network.open([['kiosk1', id]], 's1');
    network.ask('s1', ['s2']);
    network.hear('s1', ['s2']);
    write(network, 's1', `v${id}`, ['s2']);
  }
  network.apply('s1');
  for (const id of [1, 2]) network.serve('kiosk1', 's1', ['s2'], { id });
  judgeValues(network);
}

function withKiosks(...kiosks: readonly ProcessId[]): Network {
  const cast = Object.fromEntries(kiosks.map((id) => [id, Kiosk]));
  return withOneWrite(THREE, [...clients, ...kiosks], cast);
}

/** Reads come in pairs for a long time, so a wait that grows with each batch gets too long. */
export function withManyPairs(): void {
  const network = withOneWrite(THREE);
  for (let n = 0; n < 60; n++) {
    network.readAtOnce(['bob', 'carol'], 's1');
    for (const client of ['bob', 'carol']) network.serve(client, 's1', ['s2', 's3']);
  }
  judgeValues(network);
}

/** Two of five fall silent before round 10. As text, their rounds stay the highest. */
export function withTwoLeftBehind(): void {
  judgeValues(afterTwelveReads(['s4', 's5']));
}

function afterTwelveReads(lastThree: readonly ProcessId[]): Network {
  const network = withOneWrite(FIVE);
  for (let n = 1; n <= 12; n++) serve(network, 'bob', n <= 9 ? FIVE.slice(1) : lastThree);
  return network;
}

/** A follower that has answered many reads goes down, and then the leader restarts. Each next read gets its value without a second try. */
export function withAFollowerLost(): void {
  for (const [lost, left] of [
    ['s2', 's3'],
    ['s3', 's2'],
  ] as const) {
    const network = withOneWrite(THREE);
    for (let n = 0; n < 40; n++) serve(network, 'bob', [lost, left]);
    network.world.crash(lost);
    serve(network, 'bob', [left]);
    network.world.crash('s1').restart('s1');
    network.elect('s1', [left]);
    serve(network, 'bob', [left]);
    judgeValues(network);
  }
}

/** A partner leads, and its rounds are any numbers: they go down and repeat. Once it has been replaced, it may also get no answer. */
export function withAPartnerThatAsks(): void {
  // An attempt that reads through the log needs no step 3.
  if (!keepsToTheTable('ConfirmReply')) return;
  const network = withOneWrite(THREE, clients, { s1: Asks });
  const { trace } = network.world;
  for (const round of [7, 3, 7, 0, -1, 0.5, LARGE.clockMs]) {
    const { question, replies } = askS2(network, round);
    if (replies.some(({ reply }) => reply.yes && reply.round === round)) continue;
    const [first] = replies;
    const said = first && `said ${first.reply.yes ? 'yes' : 'no'} to round ${first.reply.round}`;
    const sentence = `s1 leads and asked about round ${round}, but s2 ${said ?? 'ignored the question'}.`;
    const why = 'A partner may choose any rounds, and needs a yes with the round of each question.';
    violated(`${sentence} ${why}`, trace, question, first?.event);
  }
  network.elect('s3', ['s2']);
  const { question, replies } = askS2(network, 8);
  const wrong = replies.find(({ reply }) => reply.term !== 2);
  if (wrong === undefined) return;
  const sentence = `s2 is in term 2, but answered s1 with term ${wrong.reply.term}.`;
  const why =
    'An answer has the term of its sender, so a partner learns that it has been replaced.';
  violated(`${sentence} ${why}`, trace, question, wrong.event);
}

function askS2({ world }: Network, round: number) {
  const { length } = world.trace;
  world.call('s1', 'asks s2', (it) => it instanceof Asks && it.raftAsk('s2', round));
  const question = world.trace.all('send').at(-1);
  flow(world, ['s1'], ['s2'], isAboutReads);
  const replies = () =>
    world.trace.all('send').flatMap((event) => {
      const reply = event.message as AnyMessage;
      return event.index > length && reply.type === 'ConfirmReply' ? [{ event, reply }] : [];
    });
  for (let ms = 0; ms < ANSWER_MS && replies().length === 0; ms += TICK_MS) world.runFor(TICK_MS);
  return { question, replies: replies() };
}

/** Each millisecond brings a read and a write. So it's never quiet, and there's always a newer round and entry. */
export function withSteadyLoad(behind = 0): Network {
  const network = withOneWrite(THREE);
  const { world } = network;
  const followers = ['s2', 's3'];
  if (behind > 0) network.lagging.add('s1');
  for (let n = 0; n < behind; n++) write(network, 's1', `w${n}`, followers);
  const untilMs = world.nowMs + ANSWER_MS;
  world.call('bob', 'turns to s1', (it) => 'reads' in it && it.reads('s1'));
  while (lastOf(world.trace, 'bob')?.end === undefined) {
    if (world.nowMs > untilMs) {
      network.neverAnswered('bob', 's1', followers, 'Other reads and writes kept arriving.');
    }
    world.call('alice', 'goes on', (it) => 'writes' in it && it.writes(`v${world.nowMs}`, 's1'));
    network.readAtOnce(['carol'], 's1');
    flow(world, followers, ['s1']);
    world.call('s1', 'gets round to applying', (it) => {
      if (it instanceof Server) it.raftApply(Math.max(it.lastApplied, it.commitIndex - behind));
    });
    flow(world, ['s1'], followers);
  }
  judgeValues(network);
  return network;
}

/** The leader always has a few entries left to apply. The first read comes when that's so already. */
export function withSteadyLag(): void {
  withSteadyLoad(3);
}

/** A server leads again without a restart, and its log is shorter than at its last election. */
export function withAShorterLog(): void {
  const network = withOneWrite(THREE);
  for (let n = 0; n < 12; n++) network.write('alice', `lost${n}`, 's1');
  network.elect('s2', ['s1', 's3']);
  network.elect('s1', ['s3']);
  network.read('bob', 's1');
  network.elect('s2', ['s3']);
  network.replicate('s2', ['s1', 's3']);
  network.elect('s1', ['s2', 's3']);
  serve(network, 'carol', ['s2', 's3']);
  judgeValues(network);
}

/** The leader loses its term, or restarts, at each stage of a read. Once it leads again, reads work as before. */
export function withInterruptedReads(): Network {
  const network = withOneWrite(THREE);
  for (const restarts of [false, true]) {
    for (let stage = 0; stage < 4; stage++) {
      serve(network, 'carol', ['s2', 's3']);
      if (stage === 3) network.lagging.add('s1');
      write(network, 's1', `v${network.world.nowMs}`, ['s2', 's3']);
      network.read('bob', 's1');
      if (stage >= 2) network.ask('s1', ['s2', 's3']);
      if (stage === 3) network.hear('s1', ['s2', 's3']);
      if (restarts) network.world.crash('s1').restart('s1');
      else network.elect('s2', ['s1', 's3'], 0);
      // In stage 0, its timers are still running when it's elected.
      network.elect('s1', ['s2', 's3'], stage === 0 ? 0 : undefined);
      network.replicate('s1', ['s2', 's3']);
      network.apply('s1');
      serve(network, 'bob', ['s3']);
    }
  }
  judgeValues(network);
  return network;
}

/** The questions for a read get lost, or its value does. The client asks again, with the same number. */
export function withASecondTry(withinMs: number): void {
  for (const lost of LOSSES) judgeValues(afterLosses(lost, 0, withinMs).network);
}

const LOSSES = [['s2', 's3'], ['bob']];

/** Nothing from s1 reaches the `lost`, while bob reads and asks again so many times. Then he has to get his value. */
function afterLosses(lost: readonly ProcessId[], repeats: number, withinMs: number) {
  const network = withOneWrite(THREE);
  const { world } = network;
  const since = world.trace.length;
  const links = lost.map((id) => ['s1', id] as const);
  world.cut(links, "s1's messages get lost");
  network.read('bob', 's1');
  for (let n = 0; n < 2 + repeats; n++) {
    network.ask('s1', ['s2', 's3']);
    network.hear('s1', ['s2', 's3']);
    if (n < repeats) world.call('bob', 'asks again', (it) => it.timeout('refused')).runFor(TICK_MS);
  }
  world.heal(links, "s1's messages get lost");
  network.serve('bob', 's1', ['s2', 's3'], { withinMs, asksAgain: true });
  return { network, since };
}

/** Replies are slow, and the client asks again meanwhile. That mustn't put its read back to the start each time. */
export function withSlowReplies(): void {
  const network = withOneWrite(THREE);
  const { world } = network;
  const since = new Map<unknown, number>();
  network.read('bob', 's1');
  for (let ms = 0; lastOf(world.trace, 'bob')?.end === undefined; ms += TICK_MS) {
    if (ms > ANSWER_MS)
      network.neverAnswered(
        'bob',
        's1',
        ['s2'],
        `Replies took ${SLOW_MS} ms, and bob asked again.`,
      );
    if (ms > 0 && ms % SILENCE_MS === 0)
      world.call('bob', 'asks again', (it) => it.timeout('refused')).runFor(1);
    flow(world, ['s1'], ['s2']);
    for (const reply of world.held('s2', 's1')) if (!since.has(reply)) since.set(reply, ms);
    flow(world, ['s2'], ['s1'], (reply) => ms - (since.get(reply) ?? ms) >= SLOW_MS);
    world.runFor(TICK_MS);
  }
  judgeValues(network);
}

const SLOW_MS = 150;

// ── Late answers ─────────────────────────────────────────────────────────────────────────────────

/** No round may look like an earlier one, as 10 does like 1, or 1,024 like 0. Nor like one of the last term. */
export function withManyRounds(): void {
  const { network } = afterManyReads(LARGE.many);
  network.read('carol', 's1');
  network.world.runFor(COLLECT_MS);
  network.replay(['s2'], ['s1']);
  judge(network);
  network.world.crash('s1').restart('s1');
  network.elect('s1', ['s2', 's3']);
  network.replicate('s1', ['s2', 's3']);
  serve(network, 'bob', ['s2']);
  replaceAndReplay(network);
}

/** One of five falls silent before round 10. Later, only one other server answers. */
export function withOneLeftBehind(): void {
  const network = afterTwelveReads(['s3', 's4', 's5']);
  network.read('carol', 's1');
  network.ask('s1', ['s3']);
  network.hear('s1', ['s3']);
  judge(network);
}

/** A partner says no to a question from before a restart, so the no has the leader's term and a round that's in use. */
export function withALateNo(): void {
  if (!keepsToTheTable()) return;
  // With the crowd, the old rounds reach those that somebody has set aside for the next term.
  for (const readers of [['bob'], CROWD]) {
    const network = withOneWrite(THREE, [...new Set([...clients, ...readers])], { s2: SaysNo });
    network.readAtOnce(readers, 's1');
    network.world.runFor(COLLECT_MS).crash('s1').restart('s1');
    network.elect('s1', ['s2']);
    network.replicate('s1', ['s2', 's3']);
    network.ask('s1', ['s2']);
    network.elect('s3', ['s2']);
    write(network, 's3', 'y', ['s2']);
    network.read('carol', 's1');
    network.world.runFor(COLLECT_MS);
    network.hear('s1', ['s2']);
    checkReads(network.world.trace);
  }
}

/** An attempt with messages or fields of its own can only talk to copies of itself. */
function keepsToTheTable(uses: AnyMessage['type'] = 'Read'): boolean {
  const network = withOneWrite(THREE);
  serve(network, 'bob', ['s2']);
  const known = new Set(messages.map(shapeOf));
  const sent = network.world.trace.all('send').map(({ message }) => message as AnyMessage);
  return sent.some(({ type }) => type === uses) && sent.every((it) => known.has(shapeOf(it)));
}

function shapeOf(message: AnyMessage): string {
  return `${message.type} ${Object.keys(message).toSorted().join()}`;
}

/** Neither load nor a lost term lets a read do without its own answers. */
export function withNoShortcuts(): void {
  judge(withSteadyLoad());
  judge(withInterruptedReads());
}

/** Many reads wait, and all answers are late. */
export function withALongQueue(): void {
  const network = withOneWrite(THREE, [...clients, ...CROWD]);
  for (let n = 0; n < LARGE.many; n += CROWD.length) network.readAtOnce(CROWD, 's1');
  network.world.runFor(COLLECT_MS);
  network.ask('s1', ['s2']);
  network.read('bob', 's1');
  // Only the newest few, because each may make an attempt look at all reads.
  network.replay(['s2'], ['s1'], { newest: 3 });
  judge(network);
}

/** The same server leads many terms, with and without restarts. In each, all that was ever said arrives again. */
export function withManyLives(): void {
  for (const [ids, terms] of [
    [THREE, TERMS],
    [FOUR, 3],
    [FIVE, 3],
  ] as const) {
    const network = withOneWrite(ids);
    const followers = ids.slice(1);
    for (const id of ids) network.world.stepClock(id, LARGE.clockMs);
    for (let n = 0; n < terms + 2; n++) serve(network, 'bob', followers);
    for (let term = 2; term <= terms; term++) {
      if (term % 3 !== 1) network.world.crash('s1').restart('s1');
      if (term % 6 === 0) network.world.crash('s2').restart('s2');
      network.elect('s1', followers);
      network.replicate('s1', followers);
      if (term <= 3) network.replay(['s1'], followers);
      for (const client of ['bob', 'carol']) {
        network.read(client, 's1');
        network.replay(followers, ['s1']);
        network.serve(client, 's1', followers);
      }
    }
    replaceAndReplay(network);
  }
}

/** S1 is replaced while answers are on the way. Then it gets reads, hears the past again, and waits for long. */
function replaceAndReplay(network: Network): void {
  const { world, ids } = network;
  const followers = ids.slice(1);
  const loyal = followers.slice(0, ids.length === 5 ? 1 : 0);
  const [next = '', ...voters] = followers.slice(loyal.length);
  network.read('bob', 's1');
  network.ask('s1', followers);
  const before = world.trace.length;
  network.elect(next, voters);
  write(network, next, 'y', voters);
  world.stepClock('s1', -LARGE.quietMs);
  for (const client of ['carol', 'bob', 'alice']) {
    network.read(client, 's1');
    network.ask('s1', loyal);
    network.hear('s1', loyal, 2);
  }
  network.replay(followers, ['s1'], { before });
  if (loyal.length > 0) world.runFor(LARGE.quietMs);
  network.read('carol', 's1');
  network.ask('s1', loyal);
  network.hear('s1', loyal);
  judge(network);
}

// ── A state that's new enough ────────────────────────────────────────────────────────────────────

/** Reads are confirmed, but the leader takes very long to commit its first entry, or to apply a write. */
export function withALongWait(): void {
  for (const isNew of [false, true]) {
    const network = withOneWrite(THREE);
    const [leader, other] = isNew ? ['s2', 's1'] : ['s1', 's2'];
    network.lagging.add('s1');
    write(network, 's1', 'y', ['s2', 's3']);
    if (isNew) network.elect('s2', ['s3']);
    for (let n = 0; n < LARGE.setbacks; n++) {
      network.read(n === 0 ? 'bob' : 'carol', leader);
      network.ask(leader, [other, 's3']);
      network.hear(leader, [other, 's3']);
      if (n === 1) network.world.runFor(LARGE.quietMs);
    }
    judgeValues(network);
    network.replicate(leader, ['s3']);
    network.apply(leader);
    serve(network, 'carol', ['s3'], leader);
    judgeValues(network);
  }
}

/** Two servers take turns. Each time, s1 begins with a write that it doesn't know to be done. */
export function withTurnsToLead(): void {
  const network = withOneWrite(THREE);
  for (let term = 2; term <= 2 * TERMS; term += 2) {
    network.elect('s2', ['s1', 's3']);
    network.replicate('s2', ['s1', 's3']);
    write(network, 's2', `v${term}`, ['s1', 's3']);
    network.apply('s1');
    network.elect('s1', ['s3']);
    network.read('bob', 's1');
    network.ask('s1', ['s3']);
    network.hear('s1', ['s3']);
    network.replicate('s1', ['s2', 's3']);
    network.serve('bob', 's1', ['s2', 's3']);
  }
  judgeValues(network);
}

/** A new leader knows of no commit, and applies one entry at a time. Earlier leaders have left empty entries among them. */
export function withOneEntryAtATime(): void {
  const network = withOneWrite(THREE);
  network.elect('s3', ['s1', 's2']);
  write(network, 's3', 'y', ['s1', 's2']);
  network.world.crash('s2').restart('s2');
  network.lagging.add('s2');
  network.elect('s2', ['s1']);
  network.read('bob', 's2');
  network.ask('s2', ['s1']);
  network.hear('s2', ['s1']);
  network.replicate('s2', ['s1']);
  while (network.applySome('s2', () => 1));
  network.apply('s2');
  network.serve('bob', 's2', ['s1']);
  judgeValues(network);
}

/** The leader has very many entries to apply, and does that in steps. It has committed them itself, or has restarted. */
export function withABacklog(): void {
  const network = withOneWrite(THREE);
  const { world } = network;
  network.lagging.add('s1');
  world.call('s1', `takes ${LARGE.many} writes`, (it) => {
    if (!(it instanceof Server)) return;
    const entry = (_: unknown, n: number) => ({ term: it.currentTerm, value: `v${n}` });
    it.raftSave(it.log.length, Array.from({ length: LARGE.many }, entry));
  });
  network.write('alice', 'y', 's1');
  const isDone = () => lastOf(world.trace, 'alice')?.end !== undefined;
  for (let n = 0; n < LARGE.many && !isDone(); n++) network.replicate('s1', ['s2']);
  for (const restarts of [false, true]) {
    if (restarts) {
      world.crash('s1').restart('s1');
      network.elect('s1', ['s2']);
      network.lagging.add('s1');
      network.replicate('s1', ['s2']);
    }
    network.read('bob', 's1');
    do {
      network.read('carol', 's1');
      network.ask('s1', ['s2']);
      network.hear('s1', ['s2']);
    } while (network.applySome('s1'));
    judgeValues(network);
    network.apply('s1');
    for (const client of ['bob', 'carol']) network.serve(client, 's1', ['s2']);
  }
  judgeValues(network);
}

// ── The disk ─────────────────────────────────────────────────────────────────────────────────────

/** Not every hundredth read may write, either, nor one that's asked again. */
export function withManyReads(): void {
  const many = afterManyReads(LARGE.many);
  many.network.mustNotHaveWritten(many.since);
  for (const lost of LOSSES) {
    const { network, since } = afterLosses(lost, LARGE.setbacks, 2 * ANSWER_MS);
    network.mustNotHaveWritten(since);
    judgeValues(network);
  }
}

function afterManyReads(count: number) {
  const network = withOneWrite(THREE);
  const since = network.world.trace.length;
  for (let n = 0; n < count; n++) {
    serve(network, 'bob', ['s2']);
    // What's held makes each later step slower.
    while (isHeld(network.world, 's1', 's3', isAboutReads))
      network.world.lose('s1', 's3', isAboutReads);
  }
  return { network, since };
}

function withOneWrite(
  ids: readonly ProcessId[],
  names: readonly ProcessId[] = clients,
  cast?: Cast,
): Network {
  const network = new Network(ids, names, 1, cast);
  network.elect('s1', ids.slice(1));
  write(network, 's1', 'x', ids.slice(1));
  return network;
}

function write(network: Network, at: ProcessId, value: string, to: readonly ProcessId[]): void {
  network.write('alice', value, at);
  network.replicate(at, to);
}

function serve(network: Network, client: ProcessId, followers: readonly ProcessId[], at = 's1') {
  network.read(client, at);
  network.serve(client, at, followers);
}

function judge({ world, ids }: Network): void {
  checkCauses(world.trace, ids);
}

/** Whom a leader has asked is for `late-answers` to say. */
function judgeValues({ world, ids }: Network): void {
  checkCauses(world.trace, ids, { onlyValues: true });
}
