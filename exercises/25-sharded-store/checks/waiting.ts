// Reads from a trace which requests haven't succeeded, for the report of a run that's stuck or had to be stopped.
import type { Trace } from '#harness';
import type { Answer, Move, Transaction } from '../sharded-store.ts';
import { describeRequest } from './jobs.ts';

/** The open jobs, oldest first. Each has the id of its first try as its name. */
export function waitingIn(trace: Trace) {
  const open = new Map<string, { first: Transaction | Move; sinceMs: number; aborts: number }>();
  const answered = new Set<string>();
  for (const event of trace.events) {
    if (event.process !== 'clients' || !('message' in event)) continue;
    const message = Object(event.message) as Transaction | Move | Answer;
    const [name = ''] = String(message.id).split('#');
    const job = open.get(name);
    if (answered.has(message.id)) continue;
    if (event.kind === 'send' && !job)
      open.set(name, { first: message as Transaction | Move, sinceMs: event.at, aborts: 0 });
    const types = job?.first.type === 'move' ? ['moved'] : ['committed', 'aborted'];
    if (event.kind !== 'deliver' || !job || !types.includes(message.type)) continue;
    answered.add(message.id);
    if (message.type === 'aborted') job.aborts++;
    else open.delete(name);
  }
  return [...open].map(([name, { first, sinceMs, aborts }]) => {
    const fate =
      aborts === 0 ? 'no answer' : `aborted ${aborts === 1 ? 'once' : `${aborts} times`}`;
    return { name, sinceMs, text: `${describeRequest(first)} (${fate})` };
  });
}

/** The oldest open job that a failure's sentence names, with the arrivals of its latest try at the servers. */
export function stuckRequestIn(trace: Trace, sentence: string) {
  const words = sentence.split(/\W+/);
  const job = waitingIn(trace).find(({ name }) => words.includes(name));
  const idOf = ({ message }: { readonly message: unknown }) => String(Object(message).id);
  const arrivals = trace
    .all('deliver')
    .filter((event) => event.from === 'clients' && idOf(event).split('#')[0] === job?.name);
  const last = arrivals.at(-1);
  return last && { name: idOf(last), steps: arrivals.filter((it) => idOf(it) === idOf(last)) };
}
