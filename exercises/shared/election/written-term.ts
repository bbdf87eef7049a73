/** The term in a Raft server's write to its disk, or undefined if the write has none. */
export function writtenTerm({
  key,
  value,
}: {
  readonly key: string;
  readonly value: unknown;
}): number | undefined {
  if (key === 'termAndVote') return (value as { currentTerm?: number } | undefined)?.currentTerm;
  // An attempt may also keep the term under a key of its own.
  return key === 'currentTerm' ? Number(value) : undefined;
}
