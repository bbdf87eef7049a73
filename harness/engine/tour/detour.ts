// Plays the moves of somebody who has taken a tour over.
import type { Trace } from '../simulator/trace.ts';
import { changesFields, isIgnoredMessage } from '../story/effects.ts';
import { label } from '../story/label.ts';
import { words } from '../story/words.ts';
import type { Director } from './director.ts';
import { type Move, possibleMoves } from './moves.ts';
import type { TakeOver } from './tour.ts';

/** Somebody has taken over after so many scenes, and made these moves. Moves go by their ids. */
export interface Detour {
  readonly afterScenes: number;
  /** The moves that were made for them, to reach the position in which they begin. */
  readonly opening?: readonly string[] | undefined;
  readonly moves: readonly string[];
}

export interface MadeMove {
  readonly name: string;
  /** The indexes of its first and its last entry in the trace. */
  readonly first: number;
  readonly last: number;
  /** What the cluster's picture doesn't show of it, such as a message without effect. */
  readonly remark: string | undefined;
}

export interface FollowedDetour {
  /** The length of the trace after the opening. */
  readonly start: number;
  /** They end before the first move that's impossible. */
  readonly made: readonly MadeMove[];
  /** The sentence for a run that has met the challenge. */
  readonly violation: string | undefined;
  /** What can be done next. */
  readonly moves: readonly Omit<Move, 'make'>[];
}

/** @throws Error if a move of the opening is impossible */
export function followDetour(
  director: Director,
  takeOver: TakeOver,
  detour: Detour,
): FollowedDetour {
  // The script may have held messages back, and it isn't there to release them any more.
  const { trace } = director.world.release();
  const find = (id: string) => possibleMoves(director, takeOver).find((move) => move.id === id);
  for (const id of detour.opening ?? []) {
    const move = find(id);
    if (move === undefined) throw new Error(impossibleMove(id, possibleMoves(director, takeOver)));
    move.make();
  }
  const start = trace.length;
  const made: MadeMove[] = [];
  for (const id of detour.moves) {
    const [move, first] = [find(id), trace.length];
    if (move === undefined) break;
    move.make();
    const remark = move.kind === 'world' ? undefined : remarkOn(trace, first);
    made.push({ name: move.name, first, last: trace.length - 1, remark });
  }
  const violation = takeOver.findViolation(trace);
  const moves = violation === undefined ? possibleMoves(director, takeOver) : [];
  return { start, made, violation, moves: moves.map(({ make, ...move }) => move) };
}

/** For the author of a list of moves. */
export function impossibleMove(id: string, possible: FollowedDetour['moves']): string {
  return `The move "${id}" isn't possible here. These are: ${possible.map((move) => move.id).join('; ')}.`;
}

/** Tells of data that a move's crash has lost, or of its message if that gets no answer. Either would just vanish. */
function remarkOn(trace: Trace, first: number): string | undefined {
  const events = trace.events.slice(first);
  const loss = events.find(({ kind }) => kind === 'forgot');
  if (loss) return `${loss.process} crashes, and ${words(loss, trace)}.`;
  const event = events.at(-1);
  if (event?.kind !== 'deliver' && event?.kind !== 'lose') return undefined;
  const message = `“${label(event.message, trace.says)}” from ${event.from}`;
  if (event.kind === 'lose') return `${event.to} never gets ${message}: ${event.why}.`;
  return isIgnoredMessage(trace.events, event.index, changesFields(trace, event.index))
    ? `${event.to} ignores ${message}.`
    : `${event.to} takes note of ${message}, and sends nothing.`;
}
