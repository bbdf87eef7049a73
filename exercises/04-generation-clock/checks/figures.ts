import { readFigure, RESTART, VALUES } from '#harness';
import { drawing } from './drawing.ts';
import { type Move, walk } from './lone-replica.ts';

export { drawing };

/** Plays an example. One with several replicas is a run of the game. */
export function figure(text: string): () => void {
  const { columns, rows } = readFigure(text);
  if (columns.length > 1) return () => drawing(text);
  // A lone replica also plays it with other values, generations around 10, and two restarts in a row.
  return () => {
    for (const [i, before] of [0, 8].entries()) {
      const moves = rows.flatMap(({ deed, answers }): Move | readonly Move[] => {
        // `east asks with 2`, `east writes x with 2`, `r1 restarts` or `r1 will crash`
        const [who = '', verb, letter = ''] = deed.split(' ');
        if (verb === 'restarts') return Array<Move>(i + 1).fill(RESTART);
        if (verb === 'will') return { does: 'crashes', after: 1, loss: 'nothing' };
        const generation = before + Number(deed.split(' with ')[1]);
        const does = verb === 'asks' ? 'prepare' : 'accept';
        return { does, who, generation, value: VALUES[i]?.[letter], answer: answers.get('r1') };
      });
      walk(moves);
    }
  };
}
