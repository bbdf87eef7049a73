import { flow, LARGE, violated } from '#harness';
import { clients } from './figures.ts';
import { checkReads } from './laws.ts';
import { type AnyMessage, isAboutReads, messages } from './messages.ts';
import { ANSWER_MS, COLLECT_MS, type Network, TICK_MS } from './network.ts';
import { CROWD, serve, THREE, withOneWrite, write } from './scripts.ts';
import { Asks, SaysNo } from './server.ts';

// Runs in which one server isn't the attempt's. It keeps to the messages of the file, and to nothing else.

/** A partner leads, and its rounds are any numbers: they go down and repeat. Once it has been replaced, it may also get no answer. */
export function withAPartnerThatAsks(): void {
  // An attempt that reads through the log needs no step 3.
  if (!keepsToTheTable('ConfirmReply')) return;
  const network = withOneWrite(THREE, clients, { s1: Asks });
  const { trace } = network.world;
  for (const round of [7, 3, 7, 7, 0, 0, -1, 0.5, LARGE.clockMs]) {
    const { question, replies } = askS2(network, round);
    if (replies.some(({ reply }) => reply.yes && reply.round === round)) continue;
    const [first] = replies;
    const said = first && `said ${first.reply.yes ? 'yes' : 'no'} to round ${first.reply.round}`;
    const sentence = `s1 leads and asked about round ${round}, but s2 ${said ?? 'ignored the question'}.`;
    const why =
      'A partner may choose any rounds and repeat them, and needs a yes with the round of each question.';
    violated(`${sentence} ${why}`, trace, question, first?.event);
  }
  network.elect('s3', ['s2']);
  checkNo(network, 2, 's1 has been replaced');
  // Now the question's sender leads the follower's term, but the question is from an earlier one.
  network.replicate('s3', ['s1', 's2']);
  network.elect('s1', ['s2']);
  network.replicate('s1', ['s2']);
  checkNo(network, 3, 'this question is from an earlier term of s1');
}

/** A question of term 1 may get no answer, or a no with the follower's own term. */
function checkNo(network: Network, term: number, because: string): void {
  const { trace } = network.world;
  const { question, replies } = askS2(network, 8);
  for (const { reply, event } of replies) {
    if (reply.term !== term) {
      const why =
        'An answer has the term of its sender, so a partner learns that it has been replaced.';
      violated(
        `s2 is in term ${term}, but answered s1 with term ${reply.term}. ${why}`,
        trace,
        question,
        event,
      );
    }
    if (!reply.yes) continue;
    const why = 'A partner may use the same round in its next term, and count this yes there.';
    violated(
      `s2 is in term ${term}, and said yes, although ${because}. ${why}`,
      trace,
      question,
      event,
    );
  }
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
