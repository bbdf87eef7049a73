import { play, readFigure } from '#harness';
import { TURNS } from '../../shared/raft-stage.ts';
import type { Settings } from '../election-stall-lab.ts';
import { only } from './cluster.ts';
import { Example } from './stage.ts';

export { drawing } from './drawing.ts';

export const withStickiness = figureWith(only('stickiness'));
export const withPreVote = figureWith(only('preVote'));
export const withCheckQuorum = figureWith(only('checkQuorum'));

/** Plays a schedule as it's drawn, and fails where an attempt does something else. */
function figureWith(settings: Settings) {
  return (text: string) => () => {
    const drawn = readFigure(text);
    const stages = TURNS.map((turn) => () => new Example(drawn, turn, settings));
    play(drawn.rows, stages);
  };
}
