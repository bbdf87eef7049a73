import {
  type Draw,
  flow,
  LARGE,
  type ProcessId,
  shuffled,
  type TraceEvent,
  violated,
  walksOfMoves,
} from '#harness';
import { clients } from './figures.ts';
import { checkReads, notes } from './laws.ts';
import { type AnyMessage, isAboutReads } from './messages.ts';
import { ANSWER_MS, COLLECT_MS, Network, SILENCES_MS, TICK_MS } from './network.ts';
import { CROWD, keepsToTheTable, THREE, withOneWrite, write } from './scripts.ts';
import { Asks, SaysNo } from './server.ts';

// Runs in which one server isn't the attempt's. It keeps to the messages of the file, and to nothing else.

const ROUNDS = [7, 3, 7, 7, 0, 0, -1, 0.5, LARGE.clockMs];
const BURST = Array.from({ length: 12 }, (_, n) => 21 + n);
const FIRST: Term = { leader: 's1', term: 1 };
const MIX = [
  'the leader asks',
  'the leader asks',
  'an old question arrives',
  'a partner is elected',
  'a partner is elected while s2 is asked',
  'the follower restarts',
  'time passes',
] as const;

/** Two partners lead, and their rounds are any numbers: they go down and repeat. S2 only follows. */
export function withPartnersThatAsk(): void {
  // An attempt that reads through the log needs no step 3.
  if (!keepsToTheTable('ConfirmReply')) return;
  const network = amongPartners();
  for (const round of ROUNDS) checkYes(network, round);
  checkYes(network, ...BURST);
  network.elect('s3', ['s2']);
  checkNo(network, FIRST, 8);
  // Now s1 leads again, and s2 has confirmed it. But the question is from its first term.
  network.replicate('s3', ['s1', 's2']);
  network.elect('s1', ['s2', 's3']);
  network.replicate('s1', ['s2', 's3']);
  checkYes(network, 1);
  checkNo(network, FIRST, 8);
  walksOfMoves({ count: 12, length: 16, mix: MIX, begin: movesIn });
}

/** Messages take no time, so an election fits into the shortest timer. */
function amongPartners(): Network {
  const network = new Network(THREE, clients, 0, { s1: Asks, s3: Asks });
  network.elect('s1', ['s2', 's3']);
  network.replicate('s1', ['s2', 's3']);
  return network;
}

function movesIn(): Record<(typeof MIX)[number], (draw: Draw) => void> {
  const network = amongPartners();
  const { world } = network;
  const elect = (draw: Draw) => {
    const id = draw.pick(['s1', 's3']);
    const others = THREE.filter((it) => it !== id);
    for (let n = draw.pick([0, 0, 0, 9]); n > 0; n--) network.campaign(id);
    network.elect(id, others, 0);
    network.replicate(id, others);
  };
  return {
    'the leader asks': (draw) =>
      checkYes(network, ...shuffled(ROUNDS, draw).slice(-draw.pick([1, 1, 4]))),
    'an old question arrives': (draw) => {
      const past = terms(network).slice(0, -1);
      if (past.length > 0) checkNo(network, draw.pick(past), draw.pick(ROUNDS));
    },
    'a partner is elected': elect,
    'a partner is elected while s2 is asked': (draw) => {
      const old = terms(network).at(-1) as Term;
      const { replies } = askS2(network, old, [draw.pick(ROUNDS)], () => elect(draw));
      for (const { reply, event } of replies) {
        if (reply.yes && reply.term !== old.term) saidYes(network, old, reply.term, event);
      }
    },
    'the follower restarts': () => world.crash('s2').restart('s2'),
    'time passes': (draw) => network.rest(draw.pick(SILENCES_MS)),
  };
}

interface Term {
  readonly leader: ProcessId;
  readonly term: number;
}

function terms({ world }: Network): readonly Term[] {
  return notes(world.trace, 'leads').map((it) => ({ leader: it.process, term: Number(it.value) }));
}

/** The questions arrive at the same moment. */
function checkYes(network: Network, ...rounds: readonly number[]): void {
  const now = terms(network).at(-1) as Term;
  const { questions, replies } = askS2(network, now, rounds);
  for (const [nth, round] of rounds.entries()) {
    if (replies.some(({ reply }) => reply.yes && reply.round === round)) continue;
    const own = replies.find(({ reply }) => rounds.length === 1 || reply.round === round);
    const said = own && `said ${own.reply.yes ? 'yes' : 'no'} to round ${own.reply.round}`;
    const sentence = `${now.leader} leads and asked about round ${round}, but s2 ${said ?? 'ignored the question'}.`;
    const why =
      'A partner may choose any rounds and repeat them, and needs a yes with the round of each question.';
    violated(`${sentence} ${why}`, network.world.trace, questions[nth], own?.event);
  }
}

/** A question of an old term may get no answer, or a no with the follower's own term. */
function checkNo(network: Network, old: Term, round: number): void {
  const { trace } = network.world;
  const { term } = terms(network).at(-1) as Term;
  const { questions, replies } = askS2(network, old, [round]);
  for (const { reply, event } of replies) {
    if (reply.term !== term) {
      const why =
        'An answer has the term of its sender, so a partner learns that it has been replaced.';
      const sentence = `s2 is in term ${term}, but answered ${old.leader} with term ${reply.term}.`;
      violated(`${sentence} ${why}`, trace, questions[0], event);
    }
    if (reply.yes) saidYes(network, old, term, event);
  }
}

function saidYes({ world }: Network, old: Term, term: number, reply: TraceEvent): never {
  const question = world.trace.all('send').findLast(({ process, message }) => {
    return process === old.leader && (message as AnyMessage).type === 'Confirm';
  });
  const why = 'A partner may use the same round in its next term, and count this yes there.';
  const sentence = `s2 is in term ${term}, but said yes to ${old.leader}'s question of term ${old.term}.`;
  violated(`${sentence} ${why}`, world.trace, question, reply);
}

/** The answers get lost, because the partners would hand them to the attempt's step 4. */
function askS2(
  network: Network,
  { leader, term }: Term,
  rounds: readonly number[],
  meanwhile = () => {},
) {
  const { world } = network;
  const { length } = world.trace;
  for (const round of rounds)
    world.call(leader, 'asks s2', (it) => it instanceof Asks && it.raftAsk('s2', term, round));
  const questions = world.trace.all('send').slice(-rounds.length);
  flow(world, [leader], ['s2'], isAboutReads);
  meanwhile();
  const replies = () =>
    world.trace.all('send').flatMap((event) => {
      const reply = event.message as AnyMessage;
      return event.index > length && reply.type === 'ConfirmReply' ? [{ event, reply }] : [];
    });
  for (let ms = 0; ms < ANSWER_MS && replies().length < rounds.length; ms += TICK_MS)
    world.runFor(TICK_MS);
  network.lose('s2', leader);
  return { questions, replies: replies() };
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
