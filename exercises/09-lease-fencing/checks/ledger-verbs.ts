// What the rows about the ledger alone mean. The workers are stubs, which show it whatever token a row says.
import {
  ANY,
  type Crash,
  crashes,
  fails,
  GRACE_MS,
  impossible,
  type PlayedRow,
  type ProcessId,
  restarts,
  type Run,
  says,
  type Trace,
  verbsFor,
  waitUntil,
} from '#harness';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import type { Message } from '../lease-fencing.ts';
import { ROUND_TRIP_MS } from './cluster.ts';
import type { Past } from './state.ts';

interface LedgerContext {
  /** Added to each token in a row. */
  tokenOffset: number;
  /** The highest token that the ledger should have saved. */
  highestToken: number;
  /** If the ledger will crash while it saves the next new token: what that does to its disk. */
  plannedLoss: Crash['loss'] | undefined;
}

export type LedgerRun = Run<Message, Past, LedgerContext>;
export const newLedgerContext = (): LedgerContext => ({
  tokenOffset: 0,
  highestToken: 0,
  plannedLoss: undefined,
});

const ANSWER = { in: { ledger: ['agrees', 'refuses', 'crashes'] } };

/** `ledgerOf` returns the run that has the ledger. In the game, that's a spare one beside the workers' run. */
export function ledgerVerbs<R>(ledgerOf: (run: R) => LedgerRun) {
  const verb = verbsFor<R>();
  return [
    verb('{who} {reads with|shows token} {token:number}', ANSWER, (run, row) =>
      showToken(ledgerOf(run), 'read', row),
    ),
    verb('{who} writes with {token:number}', ANSWER, (run, row) =>
      showToken(ledgerOf(run), 'write', row),
    ),
    verb('ledger restarts', (run) => restarts(ledgerOf(run), 'ledger')),

    // Right after the first write for the next new token. A crash keeps that write, and a power cut tears it.
    verb('ledger will {fault:crash|lose power}', (run, { fault }) => {
      const { context } = ledgerOf(run);
      if (context.plannedLoss)
        impossible('the ledger is already waiting for a new token to crash on');
      context.plannedLoss = fault === 'crash' ? 'nothing' : 'torn-tail';
    }),

    verb('all tokens are {offset:number} higher', (run, { offset }) => {
      ledgerOf(run).context.tokenOffset = offset;
    }),
  ];
}

/** Sends the ledger a request with the row's token, and compares what the ledger does with its cell. */
function showToken(
  run: LedgerRun,
  type: 'read' | 'write',
  row: PlayedRow & { readonly token: number },
): void {
  const { context, trace } = run;
  const token = row.token + context.tokenOffset;
  const loss = token > context.highestToken ? context.plannedLoss : undefined;
  if (loss) {
    crashes(run, 'ledger', { does: 'crashes', after: 1, loss });
    context.plannedLoss = undefined;
  }
  // A torn write doesn't save the token.
  if (loss !== 'torn-tail') context.highestToken = Math.max(context.highestToken, token);
  const since = trace.length;
  says(run, row.who, 'ledger', { type, token, ...(type === 'write' && { balance: token }) });
  run.runFor(ROUND_TRIP_MS);
  // Requests that overlap are left to busy-ledger.ts, which lets the answers leave in any order.
  const isOver = () =>
    !findDeferredWork(run, 'ledger') || ledgerSaid(trace, row.who, since) !== 'nothing';
  waitUntil(run, isOver, GRACE_MS);
  run.settle();
  const drawn = row.answers.get('ledger') ?? ANY;
  if (drawn === ANY) return;
  const said = loss ? 'crashes' : ledgerSaid(trace, row.who, since);
  if (said !== drawn)
    fails(
      run,
      'ledger',
      `${row.who} showed token ${token}, and the ledger ${PAST_TENSE[said]}.`,
      'ledger',
    );
}

/** The ledger's first answer to a worker from the trace's entry `since` on, in the words of a cell. */
export function ledgerSaid(trace: Trace, to: ProcessId, since: number): keyof typeof PAST_TENSE {
  const reply = trace
    .all('send')
    .find((each) => each.index >= since && each.process === 'ledger' && each.to === to);
  if (reply === undefined) return 'nothing';
  return (reply.message as Message).type === 'refused' ? 'refuses' : 'agrees';
}

export const PAST_TENSE = {
  agrees: 'agreed',
  refuses: 'refused',
  crashes: 'crashed',
  nothing: "didn't answer",
};
