import type { Happened } from '#harness';
import type { ElectionAction } from '../election-invariants.ts';
import { type ElectionMessage, grantsVote, type LogTerms, senderTerm } from './protocol.ts';

/** What the invariants see of a server: it `joins` the cluster, `restarts`, `hears` or `says` a term, `votes`, `leads` or `beats`. */
export interface ServerAction extends ElectionAction {
  /** The log with which it joins. */
  readonly log?: LogTerms;
  /** A candidate says that the leader has told it to take over. */
  readonly isTransfer?: boolean;
}

/** An action in this event. Without a time, actions of different runs are equal, which keeps the number of states small. */
export function serverAction(
  { process: by, at, index }: Happened,
  does: string,
  term: number,
  more: Partial<ServerAction> = {},
): ServerAction {
  return at === undefined ? { does, by, term, ...more } : { does, by, term, ...more, at, index };
}

/** The actions in an event of plain Raft. An exercise adds `joins`, and those of its other messages. */
export function serverActionsIn(event: Happened): readonly ServerAction[] {
  const { kind, process: by, to = by, about } = event;
  if (kind === 'restart') return [serverAction(event, 'restarts', 0)];
  if (kind === 'note') {
    const { leads } = (about ?? {}) as { readonly leads?: number };
    return leads === undefined ? [] : [serverAction(event, 'leads', leads)];
  }
  if (kind !== 'send' && kind !== 'deliver') return [];
  const message = event.message as ElectionMessage;
  const term = senderTerm(message);
  if (kind === 'deliver') return [serverAction(event, 'hears', term)];
  const says = serverAction(event, 'says', term);
  if (message.type === 'RequestVote')
    return [{ ...says, does: 'votes', whom: by, isTransfer: message.isTransfer === true }, says];
  if (message.type === 'AppendEntries') return [says, { ...says, does: 'beats' }];
  return grantsVote({ message }) ? [says, { ...says, does: 'votes', whom: to }] : [says];
}

/** Whether an event is the note with which a server announces that it has won. */
export const isWin = (event: Happened) =>
  event.kind === 'note' && serverActionsIn(event).length > 0;
