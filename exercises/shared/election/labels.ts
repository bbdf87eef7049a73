// How diagrams word the messages of a Raft election. The labels are short, because four servers share 80 columns.

type InTerm = { readonly term: number };
type LogEnd = { readonly lastLogIndex: number; readonly lastLogTerm: number };
type Vote = InTerm & { readonly voteGranted: boolean };

/** A candidate's question, and the end of its log unless that's empty. */
export function withLogEnd(question: string, { lastLogIndex, lastLogTerm }: LogEnd): string {
  return lastLogIndex === 0
    ? question
    : `${question} Last entry ${lastLogIndex}, term ${lastLogTerm}`;
}

export const ELECTION_LABELS = {
  RequestVote: (request: InTerm & LogEnd) => withLogEnd(`vote in term ${request.term}?`, request),
  RequestVoteReply: ({ term, voteGranted }: Vote) => `${voteGranted ? 'yes' : 'no'}, term ${term}`,
  AppendEntries: ({ term }: InTerm) => `heartbeat, term ${term}`,
  AppendEntriesReply: ({ term }: InTerm) => `ok, term ${term}`,
};

export function formerLogEnd({ lastLogIndex, lastLogTerm }: LogEnd): string {
  return `log ${lastLogIndex === 0 ? 'empty' : `${lastLogIndex}/${lastLogTerm}`}`;
}

/** For a formatter's `formerlySaid`. No screen shows these. */
export const FORMER_ELECTION_LABELS: typeof ELECTION_LABELS = {
  RequestVote: (request) => `vote in ${request.term}? ${formerLogEnd(request)}`,
  RequestVoteReply: ({ term, voteGranted }) => `${voteGranted ? 'yes' : 'no'}, in ${term}`,
  AppendEntries: ({ term }) => `I lead ${term}`,
  AppendEntriesReply: ({ term }) => `fine, in ${term}`,
};
