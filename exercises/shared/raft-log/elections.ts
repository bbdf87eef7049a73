import type { ProcessId, Trace } from '#harness';

// Who can win an election, and who has won one, among servers with a Raft log.

type Log = readonly { readonly term: number }[];

/** The servers whose logs let them vote for a candidate, itself included (Ongaro and Ousterhout 2014, §5.4.1). */
export function willingVoters(
  candidate: ProcessId,
  logs: Readonly<Record<ProcessId, Log>>,
  servers: readonly ProcessId[],
): readonly ProcessId[] {
  return servers.filter((voter) => isUpToDate(logs[candidate] ?? [], logs[voter] ?? []));
}

function isUpToDate(log: Log, other: Log): boolean {
  const [term, otherTerm] = [log.at(-1)?.term ?? 0, other.at(-1)?.term ?? 0];
  return term === otherTerm ? log.length >= other.length : term > otherTerm;
}

/** An election that was won, and its place in the trace. */
export interface Win {
  readonly leader: ProcessId;
  readonly term: number;
  readonly index: number;
}

/** The elections of a run, from a place in its trace on. A winner notes `{ leads: term }`. */
export function winsIn({ events }: Trace, since = 0): readonly Win[] {
  const wins: Win[] = [];
  for (let index = since; index < events.length; index++) {
    const event = events[index];
    if (event?.kind !== 'note') continue;
    const term = (event.about as { readonly leads?: number } | null | undefined)?.leads;
    if (term !== undefined) wins.push({ leader: event.process, term, index });
  }
  return wins;
}

/** The last winner. It may have crashed since. */
export function lastLeaderIn(trace: Trace): ProcessId | undefined {
  return winsIn(trace).at(-1)?.leader;
}
