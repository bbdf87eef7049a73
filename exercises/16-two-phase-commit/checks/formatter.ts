// How diagrams show the messages, and where each server stands in each transaction.
import type { Formatter } from '#harness';
import { isOnDisk, tally, type Seen, type Token } from '../../shared/process-views.ts';
import type { Message } from '../two-phase-commit.ts';

export const twoPhaseCommit: Formatter<Message> = {
  says: {
    prepare: ({ tx }) => `prepare ${tx}`,
    vote: ({ tx, vote }) => `${vote} on ${tx}`,
    decision: ({ tx, outcome }) => `${outcome} ${tx}`,
    inquiry: ({ tx }) => `what about ${tx}?`,
  },
  // A server `has` a token for each transaction, which `isSure` once the outcome is known.
  stands(seen) {
    const { hasRoom, yeses } = seen.fields;
    const has = transactionsOf(seen);
    if (has.length === 0 && seen.before.is === '') return undefined;
    const having = (word: string) => has.flatMap((each) => (each.value === word ? each.place : []));
    const doubts = having('yes').join(', ');
    const open = having('asks').join(', ');
    if (open !== '')
      return { is: `waits for votes on ${open}`, also: tally(yeses?.[open], 'yes', 'yeses'), has };
    const also = hasRoom === false && !seen.isDown ? 'is full' : '';
    return { is: doubts === '' ? 'waits for nothing' : `in doubt about ${doubts}`, also, has };
  },
  legend: 'T1 is the first transaction, and ✓ marks a final outcome.',
};

/** What a server has sent and noted, because people choose their own fields. A crash takes whatever its disk lacks. */
function transactionsOf(seen: Seen<Message>): readonly Token[] {
  const { sent, noted, isDown } = seen;
  const { has = [] } = seen.before;
  if (isDown) return has.filter(({ place }) => isOnDisk(seen, String(place)));
  const tx = sent?.tx ?? (noted['finished'] as string | undefined);
  if (tx === undefined || sent?.type === 'inquiry') return has;
  const isOver = has.some(({ place, isSure }) => place === tx && isSure);
  const outcome = sent?.type === 'decision' ? sent.outcome : noted['outcome'];
  if (isOver && outcome === undefined) return has;
  const value = String(outcome ?? (sent?.type === 'vote' ? sent.vote : 'asks'));
  const token = { value, small: tx, place: tx, isSure: outcome !== undefined };
  return [...has.filter(({ place }) => place !== tx), token];
}
