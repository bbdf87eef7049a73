// Compares what a server does or answers with its own cell in a table.
// `fails` (it did something wrong) and `hangs` (it didn't do what it should) both end the check.
import { fails, hangs, type ProcessId, refuseCell, show } from '#harness';
import { waitForWork } from '../../shared/deferred-work.ts';
import type { Message, RaftServer } from '../membership-change.ts';
import { type Ids, lastChangeIn, type Log, membersIn, showSet } from './cluster.ts';
import { type ChangeRun, membersOf, serverIn } from './state.ts';

/** Checks a cell such as `wins`, `commits` or `steps down`, after the row's messages have arrived. */
export function expectRole(run: ChangeRun, id: ProcessId, cell: string): void {
  const { state, log, commitIndex, matchIndex } = serverIn(run, id);
  const members = membersIn(log);
  const isCommitted = lastChangeIn(log) <= commitIndex;
  const set = showSet(members);
  const copies = members.filter((each) => (matchIndex[each] ?? 0) >= log.length).length;
  if (cell === 'wins' && state === 'candidate')
    hangs(run, id, `${id} didn't become leader, although a majority of ${set} voted for it.`);
  const isBehind =
    cell === 'commits' ? commitIndex < log.length : cell === 'steps down' && !isCommitted;
  // The table has replicated all that it asked for. So a last entry without a majority is one that it didn't ask for.
  if (isBehind && state === 'leader' && copies <= members.length / 2) {
    const what = log.at(-1)?.members ? `a change to ${set}` : 'an entry';
    fails(
      run,
      id,
      `${id} appended ${what} on its own, as entry ${log.length}. Only append when you're asked: after a refusal, the operator asks again.`,
      id,
    );
  }
  if (isBehind && state === 'leader')
    hangs(
      run,
      id,
      `${id} didn't commit entry ${log.length}, although a majority of ${set} has it.`,
    );
  if (cell === 'steps down' && state === 'leader' && members.includes(id))
    fails(run, id, `${id} still leads, and is a member of ${set}.`, id);
  if (cell === 'steps down' && state === 'leader')
    fails(run, id, `${id} still leads, although it has committed ${set}, which it isn't in.`);
  if ((cell === 'steps down' && isCommitted) || state !== 'follower') return;
  if (isCommitted && !members.includes(id))
    fails(run, id, `${id} stepped down, because it has committed ${set}.`, id);
  const why = members.includes(id)
    ? `although it's a member of ${set}`
    : `before its removal was committed. It has only committed up to entry ${commitIndex} of ${log.length}`;
  fails(run, id, `${id} stepped down ${why}.`);
}

/** Hands a server a log such as `1:s1,s2 2:x`, and checks the members that `configuration()` returns then. */
export function expectConfiguration(
  run: ChangeRun,
  who: ProcessId,
  entries: string,
  cell?: string,
): void {
  const log: Log = entries.split(' ').map((word) => {
    const [term, rest = ''] = word.split(':');
    const content = rest.startsWith('s') ? { members: rest.split(',') } : { value: rest };
    return { term: Number(term), ...content };
  });
  const right = showSet(membersIn(log));
  const term = log.at(-1)?.term ?? 0;
  const message: Message = { type: 'Append', term, log, commitIndex: 1 };
  run.call(who, `gets the log ${entries}`, (server: RaftServer) => server.receive(message, 's1'));
  waitForWork(run, who);
  const answer = query(run, who, 'configuration()', (server: RaftServer) => server.configuration());
  if (right !== `{${cell}}`)
    refuseCell(cell ?? '·', `The log ${entries} has the members ${right}.`);
  const said = Array.isArray(answer) ? showSet(answer) : show(answer);
  if (said === right) return;
  const sentence = `${who} says that the members are ${said}, but the latest configuration in its log is ${right}, in entry ${lastChangeIn(log)}.`;
  fails(run, who, sentence);
}

/** Checks what `isQuorum` says about some servers. */
export function expectQuorum(run: ChangeRun, who: ProcessId, ids: Ids, isQuorum: boolean): void {
  const members = membersOf(run, who);
  const answer = query(run, who, `isQuorum(${ids.join(' ')})`, (server: RaftServer) =>
    server.isQuorum(ids),
  );
  if (Boolean(answer) === isQuorum) return;
  const { length } = ids.filter((id) => members.includes(id));
  const share = `${length} of the ${members.length} members in ${showSet(members)}`;
  const isMajority = 2 * length > members.length;
  if (isMajority !== isQuorum) fails(run, who, `${showSet(ids)} has ${share}.`, who);
  fails(
    run,
    who,
    `${who} says that ${showSet(ids)} ${answer ? 'is' : "isn't"} a quorum, but that's ${share}.`,
  );
}

/** Calls a method that may only read the log, and returns its answer. */
function query(
  run: ChangeRun,
  id: ProcessId,
  label: string,
  ask: (server: RaftServer) => unknown,
): unknown {
  let answer: unknown;
  const before = JSON.stringify(serverIn(run, id).log);
  run.call(id, label, (server: RaftServer) => void (answer = ask(server))).runFor(0);
  if (JSON.stringify(serverIn(run, id).log) === before) return answer;
  const sentence = `${label} changed the log of ${id}, but it may only read it. Methods like reverse, sort and pop change their array.`;
  return fails(run, id, sentence);
}
