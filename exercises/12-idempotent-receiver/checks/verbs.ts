// What the rows of a table mean. Clients ask the first server that's up, which puts their requests into the log that
// all servers handle. A server's cell is its reply. game-verbs.ts has the rows that only the game uses.
import {
  ANY,
  hangs,
  impossible,
  LEAP_MS,
  type PlayedRow,
  type ProcessId,
  restarts,
  type Run,
  verbsFor,
} from '#harness';
import { askingCall, KIOSKS } from './cluster.ts';
import { checkForgotten, FORGOTTEN_MS } from './obligations.ts';
import { isSame, type Message } from './server.ts';
import type { Past } from './state.ts';

type AccountRun<Context = unknown> = Run<Message, Past, Context>;

/** The context of an example's run. `seqOffset` is added to each request number in a row. */
export const newContext = () => ({ seqOffset: 0 });
type ExampleRun = AccountRun<ReturnType<typeof newContext>>;

const serverVerb = verbsFor<AccountRun>({ who: /s\d/ });

/** The faults of servers, for the examples and the game. */
export const faultVerbs = [
  // The server stays down until a row restarts it.
  serverVerb('{who} crashes', (run, { who }) => void run.crash(who)),

  // A server that's up crashes first. Afterwards, it catches up with the log.
  serverVerb('{who} restarts[ {times:once|twice}]', (run, { who, times }) => {
    if (run.isUp(who)) restarts(run, who, { restartsTwice: times === 'twice' });
    else run.restart(who);
    deliverAll(run);
  }),

  // Only this server's clock jumps, or runs fast.
  serverVerb(
    '{who} jumps {count:number} {unit:ms|s} {way:ahead|back}',
    (run, { who, count, unit, way }) => {
      const ms = unit === 's' ? count * 1_000 : count;
      run.stepClock(who, way === 'back' ? -ms : ms);
    },
  ),
  serverVerb('{who} runs {times:number} times as fast', (run, { who, times }) => {
    run.driftClock(who, (times - 1) * 1_000_000);
  }),
];

// A client's name may begin with a digit.
const verb = verbsFor<ExampleRun>({ who: /\w+/ });
const REPLIES = { cells: ['{number}'] };

export const verbs = [
  ...faultVerbs,

  // `alice adds 10 as 3` is her request 3. With `as 3 to 34`, she sends many at once, and a cell is the last reply.
  verb('{who} adds {amount:number} as {first:number}[ to {last:number}]', REPLIES, (run, row) => {
    const { who, amount, first, last = first } = row;
    for (let seq = first; seq <= last; seq++) sendRequest(run, who, seq, amount);
    expectReplies(run, row);
  }),

  verb('kiosks add {amount:number} as {seq:number}', REPLIES, (run, row) => {
    for (const kiosk of KIOSKS) sendRequest(run, kiosk, row.seq, row.amount);
    expectReplies(run, row);
  }),

  verb('{ms:number} ms later', (run, { ms }) => void run.runFor(ms)),

  // A single leap of all clocks keeps the diagram short.
  verb('{days:number} days later', (run, { days }) => run.leap(days * LEAP_MS.days)),

  // All other clients have been silent for so long that the server's saved state must have nothing of them.
  verb('{who} remembers only {client:process}', (run, { who, client }) => {
    const past = run.history.state;
    const other = past.findLast(({ request }) => request.client !== client)?.request;
    if (other && run.nowMs - other.at <= FORGOTTEN_MS)
      impossible(`${who} may still remember ${other.client}`);
    checkForgotten(run.trace, past, { server: who });
  }),

  verb('all request numbers are {offset:number} higher', ({ context }, { offset }) => {
    context.seqOffset = offset;
  }),
];

/** Lets enough time pass for a request to get through the log to all servers, and judges what they did. */
function deliverAll(run: AccountRun): void {
  run.runFor(5 * Number(run.latencyMs)).settle();
}

function sendRequest(run: ExampleRun, client: ProcessId, drawnSeq: number, amount: number): void {
  const { members, state: past } = run.history;
  const seq = drawnSeq + run.context.seqOffset;
  const leader = members.find((id) => run.isUp(id)) ?? impossible('all servers are down');
  const [label, act] = askingCall(leader, seq, amount);
  const isAgain = past.some(({ request }) => isSame(request, { client, seq }));
  run.call(client, isAgain ? `${label} again` : label, act);
}

/** Compares each server's last reply with its cell. The invariant judges first, because it can say why a reply is wrong. */
function expectReplies(run: AccountRun, { answers }: PlayedRow): void {
  deliverAll(run);
  for (const [id, reply] of answers) {
    const last = run.history.state.findLast(({ by }) => by === id);
    if (reply !== ANY && String(last?.reply) !== reply)
      hangs(run, id, `${id} didn't reply ${reply}.`);
  }
}
