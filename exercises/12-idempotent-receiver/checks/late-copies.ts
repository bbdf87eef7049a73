// The lesson's optional part: however late a copy comes, its request must not count twice.
import { example, Process, type ProcessId, show, simulate, unexpected, violated } from '#harness';
import { type Handled, NeedsExpire, PATIENCE_MS, type Saved } from './server.ts';

/** `firstTry` is what the client's clock said when it first sent this request. */
type Payment = { readonly type: 'pay'; readonly seq: number; readonly firstTry: number };

const AMOUNT = 10;

/** How far the payer's clock is ahead. Some errors are within any margin that a server may allow, and one is beyond all. */
const CLOCK_ERRORS_MS = [0, 2_000, 5_000, 900, 400, -900];

/** How long after the first try the copy comes: from 400 ms until even the fastest clock's request looks old. */
const DELAYS_MS = Array.from({ length: 35 }, (_, i) => 400 + i * 200);

/**
 * Adds the guarantee `never-twice`. It's in a function, because `npm test` would otherwise find it in this file, and run
 * it for everybody.
 */
export function testLateCopies(): void {
  example(
    'never-twice',
    'No request counts twice, however late its copy comes.',
    { points: 0 },
    () => {
      for (const aheadMs of CLOCK_ERRORS_MS)
        for (const isBusy of [false, true])
          for (const delayMs of DELAYS_MS) playLateCopy(aheadMs, delayMs, isBusy);
    },
  );
}

/** A single server, which logs each payment at the moment that it arrives. */
class Bank extends NeedsExpire {
  override receive(message: unknown, client: ProcessId): void {
    const { seq, firstTry } = message as Payment;
    const request = { client, seq, command: AMOUNT, at: this.now(), firstTry };
    this.takeEntry({ request, via: 'log' }, this.disk.read<Saved>('saved') as Saved);
  }
}

class Phone extends Process<Payment> {
  receive(): void {}

  pay(seq: number, firstTry: number): void {
    this.send('s1', { type: 'pay', seq, firstTry });
  }
}

/** A client pays, and a copy follows. At a busy bank, Carol pays every second in between, so `expire` is called more often. */
function playLateCopy(aheadMs: number, delayMs: number, isBusy: boolean): void {
  const payer = aheadMs === 0 ? 'alice' : 'bob';
  const world = simulate<Bank | Phone>({
    processes: { s1: Bank },
    clients: { [payer]: Phone, ...(isBusy && { carol: Phone }) },
    latencyMs: 0,
  });
  const { trace } = world;
  const clockHint = `${payer}'s clock is ${Math.abs(aheadMs)} ms ${aheadMs > 0 ? 'fast' : 'slow'}`;
  let nowMs = 0;

  /** Returns how the server has handled the payment, and the event for the diagram. */
  const payAt = (atMs: number, client: string, seq: number, firstTry: number, label: string) => {
    world.runFor(atMs - nowMs);
    nowMs = atMs;
    const handlings = () => trace.all('note').filter(({ about }) => 'request' in Object(about));
    const before = (handlings().at(-1)?.about as Handled | undefined)?.balance ?? 0;
    world.call(client, label, (phone) => (phone as Phone).pay(seq, firstTry)).runFor(0);
    const event = handlings().at(-1)!;
    const { reply, balance } = event.about as Handled;
    const name = `${client}'s request ${seq}`;
    const counts = balance !== before;
    if (counts && reply === 'too late')
      violated(`s1 replied 'too late' to ${name}, but added its ${AMOUNT}.`, trace, event);
    const isOnTime = client !== 'bob' && atMs - firstTry <= PATIENCE_MS;
    if (isOnTime && reply === 'too late') {
      const refused = `s1 refused ${name} at ${atMs} ms, although ${client}'s clock is right, and her first try was at ${firstTry} ms.`;
      unexpected(refused, trace, event);
    }
    return { reply, counts, event };
  };

  // The first try is late in its second, so that `expire` comes soon after it.
  const firstMs = 900;
  const firstTry = firstMs + aheadMs;
  const copyMs = firstMs + delayMs;
  const first = payAt(firstMs, payer, 1, firstTry, 'request 1');
  for (let second = 1; isBusy && second * 1_000 < copyMs; second++)
    payAt(second * 1_000, 'carol', second, second * 1_000, `request ${second}`);
  const copy = payAt(copyMs, payer, 1, firstTry, 'request 1 again');

  if (first.counts && copy.counts) {
    const twice = `s1 added ${AMOUNT} twice for ${payer}'s request 1: at ${firstMs} ms and at ${copyMs} ms.`;
    const why =
      aheadMs === 0
        ? `It had forgotten the request, so it took a copy that was ${delayMs} ms old for a new one.`
        : `${clockHint}, so both copies say that the first try was at ${firstTry} ms.`;
    violated(`${twice} ${why}`, trace, first.event, copy.event);
  }
  if (first.counts && copy.reply !== first.reply && copy.reply !== 'too late') {
    const replied = `s1 replied ${show(copy.reply)} when ${payer}'s request 1 came again. The first time, the reply was ${show(first.reply)}.`;
    unexpected(replied, trace, first.event, copy.event);
  }
}
