// Writes and parses the part of a page's address that names a game of "Break it" and the moves made so far, so that a
// link or a reload restores the game. The game's name comes first, and then the moves, separated by dots:
// `remember-your-vote/s1-election-timeout.s1-s2-requestvote`.
import { slugOf } from '../../../engine/text/slug.ts';

/** A game in which no rule is missing. It goes on from a scene of the tour. */
export interface FreeGame {
  /** How many of the tour's scenes are played before the player takes over. */
  readonly afterScenes: number;
  /** Whether it's played with the attendee's code, and not with our solution. */
  readonly isOwn: boolean;
}

/** `game` is a rule's slug, or what `freeGameName` returns. */
export function gamePath(game: string, moves: readonly string[]): string {
  return moves.length === 0 ? game : `${game}/${moves.map(slugOf).join('.')}`;
}

export function parseGamePath(path: string): { game: string; moves: readonly string[] } {
  // Unlike decodeURIComponent, this doesn't throw if a link was cut off in the middle of a character.
  const [game = '', moves = ''] = (new URLSearchParams(`path=${path}`).get('path') ?? '').split(
    '/',
  );
  return { game: slugOf(game), moves: moves.split('.').map(slugOf).filter(Boolean) };
}

export function freeGameName({ afterScenes, isOwn }: FreeGame): string {
  return `${isOwn ? 'my-' : ''}scene-${afterScenes}`;
}

export function parseFreeGame(name: string): FreeGame | undefined {
  const [, own, scenes] = /^(my-)?scene-(\d+)$/.exec(name) ?? [];
  return scenes === undefined
    ? undefined
    : { afterScenes: Number(scenes), isOwn: own !== undefined };
}
