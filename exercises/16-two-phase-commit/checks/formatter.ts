// How diagrams show the messages, and where each server stands in each transaction.
import type { Formatter } from '#harness';
import type { Message } from '../two-phase-commit.ts';

export const twoPhaseCommit: Formatter<Message> = {
  says: {
    prepare: ({ tx }) => `prepare ${tx}`,
    vote: ({ tx, vote }) => `${vote} on ${tx}`,
    decision: ({ tx, outcome }) => `${outcome} ${tx}`,
    inquiry: ({ tx }) => `what about ${tx}?`,
  },
  // A server's state comes from its messages and notes, because people choose their own fields. It `has` a token for each
  // transaction, which `isSure` once the outcome is known.
  stands({ sent, noted, before }) {
    const tx = sent?.tx ?? (noted['finished'] as string | undefined);
    if (tx === undefined || sent?.type === 'inquiry') return undefined;
    const others = (before.has ?? []).filter(({ place }) => place !== tx);
    const isOver = before.has?.some(({ place, isSure }) => place === tx && isSure);
    const outcome = sent?.type === 'decision' ? sent.outcome : noted['outcome'];
    if (isOver && outcome === undefined) return undefined;
    const value = String(outcome ?? (sent?.type === 'vote' ? sent.vote : 'asks'));
    const token = { value, small: tx, place: tx, isSure: outcome !== undefined };
    const has = [...others, token];
    const having = (word: string) => has.flatMap((each) => (each.value === word ? each.place : []));
    const doubts = having('yes').join(', ');
    const open = having('asks').join(', ');
    if (doubts !== '') return { is: `in doubt about ${doubts}`, has };
    return { is: open === '' ? 'waits for nothing' : `waits for votes on ${open}`, has };
  },
  legend: 'what it has said about each transaction. ✓ final',
};
