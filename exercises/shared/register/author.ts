// The row `at first`. A scripted client, dora, writes the first values, so the checks needn't know how a replica keeps them.
import { GRACE_MS, neverReplied, type ProcessId, show, StubPeer } from '#harness';
import type { Versioned } from '../versions.ts';
import { type RegisterRun, withKey } from './exercise.ts';

/** Gives the replicas their first values in a schedule. */
export class Author extends StubPeer<object> {
  gives(value: unknown, copy: object, replicas: readonly ProcessId[]): void {
    this.note(`writes ${show(value)}`, { invoked: { op: 'write', value, ...copy } });
    for (const id of replicas) this.say(id, { type: 'store', value, ...copy });
  }

  isDone(): void {
    this.note('done', { responded: true });
  }
}

/**
 * Dora sends each of the `writes`, oldest first, to the replicas whose cell names it. If the run has versions already,
 * her counters go on above those. `deliverTo` lets her message arrive.
 */
export function writeFirstValues(
  run: RegisterRun,
  cells: ReadonlyMap<ProcessId, string>,
  writes: readonly (Versioned & { readonly cell: string })[],
  deliverTo: (replica: ProcessId) => unknown,
): void {
  const sent = run.trace.all('send').map(({ message }) => message as Partial<Versioned>);
  const highest = Math.max(0, ...sent.map(({ version }) => version?.counter ?? 0));
  for (const [nth, { cell, value, version }] of writes.entries()) {
    const replicas = [...cells.keys()].filter((id) => cells.get(id) === cell);
    if (replicas.length === 0) continue;
    const counter = highest + version.counter;
    const fields = withKey(run, { request: highest + nth, version: { ...version, counter } });
    run.call('dora', `writes ${show(value)}`, (dora) =>
      (dora as Author).gives(value, fields, replicas),
    );
    const since = run.trace.length;
    for (const id of replicas) deliverTo(id);
    expectAcknowledgements(run.runFor(GRACE_MS), since);
    // A call with the same words as its note gets no row of its own in a story.
    if (replicas.length >= run.context.quorum.W)
      run.call('dora', 'done', (dora) => (dora as Author).isDone());
  }
}

/** A replica that hasn't replied to dora has promised nothing. It's stuck, and a read that misses her value isn't unsafe. */
function expectAcknowledgements(run: RegisterRun, since: number): void {
  const replies = run.trace.all('send').filter(({ index, to }) => index >= since && to === 'dora');
  const unanswered = run.trace
    .all('deliver')
    .filter(({ index, from }) => index >= since && from === 'dora')
    .find(({ to }) => !replies.some(({ from }) => from === to));
  if (unanswered !== undefined) neverReplied(run, unanswered);
}
