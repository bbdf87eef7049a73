// The solutions of 05 and 22 in three files each, for the tests of answers that import their own files.
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';

/** A solution's files by their names, with the exercise's own first. The others import that one back. */
export function splitSolution(number: '05' | '22'): ReadonlyMap<string, string> {
  const exercise = findExercise(number);
  const code = solutionOf(exercise);
  return new Map(number === '05' ? splitPaxos(code) : splitStore(code));
}

function splitPaxos(code: string): readonly (readonly [string, string])[] {
  const [types, acceptor, proposer, ballots] = cutAt(code, [
    '/** Votes in the ballots',
    '/** Runs one ballot',
    '// ── Nothing to write',
  ]);
  const mainHead = `import { type Ballot, compare, lowest, majority, nextBallot, retryMs } from './ballots.ts';
export { Acceptor } from './acceptor.ts';
export * from './ballots.ts';`;
  const acceptorHead = `import { Process, type ProcessId } from '#harness';
import { type Ballot, compare, lowest } from './ballots.ts';
import type { Message, Proposal, Value } from './single-value-paxos.ts';`;
  return [
    ['single-value-paxos.ts', `${mainHead}\n${types}${proposer}`],
    ['acceptor.ts', `${acceptorHead}\n\n${acceptor}`],
    ['ballots.ts', `import type { ProcessId } from '#harness';\n\n${ballots}`],
  ];
}

function splitStore(code: string): readonly (readonly [string, string])[] {
  const [types, server, store] = cutAt(code, ['const HEARTBEAT_MS', 'function applied(']);
  const serverHead = `import { Process, type ProcessId } from '#harness';
import { MAX_BYTES } from './key-value-store.ts';
import type { Entries, Entry, Internal, Message, Of, Request, Saved, Snapshot, Store } from './key-value-store.ts';
import { applied } from './store.ts';`;
  return [
    [
      'key-value-store.ts',
      `export { Server } from './server.ts';\n${types!.replaceAll(/^type /gm, 'export type ')}`,
    ],
    ['server.ts', `${serverHead}\n\n${server}`],
    ['store.ts', `import type { Request, Store } from './key-value-store.ts';\n\nexport ${store}`],
  ];
}

/** @throws Error if a solution has changed, and lacks one of the beginnings */
function cutAt(code: string, beginnings: readonly string[]): readonly string[] {
  const offsets = beginnings.map((text) => code.indexOf(text));
  if (offsets.includes(-1)) throw new Error(`The solution lacks one of: ${beginnings.join(', ')}`);
  return [0, ...offsets].map((offset, nth) => code.slice(offset, offsets[nth]));
}
