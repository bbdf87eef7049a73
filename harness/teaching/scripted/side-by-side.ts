import { Broken } from '../../engine/checks/verdict.ts';
import type { Row } from './schedule.ts';

/** Plays the rows of a table in a world of its own. */
export interface RowPlayer {
  /** Returns false if the rest of the table doesn't apply to this attempt. */
  readonly play: (row: Row) => boolean;
  /** The final checks, after the last row. */
  readonly end: () => void;
}

/**
 * Plays a table in several worlds at once, row by row. No world may notice the others. That catches state outside the
 * classes that `Shared` (engine/simulator/forbid-shared-variables.ts) missed. You can pass the same builder twice.
 *
 * @throws Broken if the attempt doesn't do what the table says
 */
export function playSideBySide(rows: readonly Row[], builders: readonly (() => RowPlayer)[]): void {
  const playing = builders.map((build) => ({ build, player: build(), isOver: false }));
  for (const [at, row] of [...rows, undefined].entries()) {
    for (const each of playing) {
      if (each.isOver) continue;
      try {
        if (row === undefined) each.player.end();
        else each.isOver = !each.player.play(row);
      } catch (error) {
        if (!(error instanceof Broken) || builders.length === 1) throw inRow(at, row, error);
        // A twin is an earlier world from the same builder. If one has just passed this row, the worlds must share
        // something. Without a twin, the table is played alone, which throws if the failure is an ordinary one.
        const twin = playing.find(({ build }) => build === each.build);
        if (twin === each) playSideBySide(rows, [each.build]);
        const { evidence } = error.objection;
        throw inRow(at, row, new Broken(`${SHARED} ${error.message}`, { kind: 'wrong', evidence }));
      }
    }
  }
}

/**
 * Gives an error its `failedRow`, counted from 0, that row as `playedRow`, and its `failedWords`. After the last row come the final
 * checks.
 */
function inRow(value: number, row: Row | undefined, error: unknown): unknown {
  Reflect.defineProperty(Object(error), 'failedRow', { value, configurable: true });
  Reflect.defineProperty(Object(error), 'playedRow', { value: row, configurable: true });
  const words = row && [row.deed, ...row.answers.values()];
  Reflect.defineProperty(Object(error), 'failedWords', { value: words, configurable: true });
  return error;
}

const SHARED =
  'Your processes share something outside their fields, such as a variable outside the class. Real ones run on different machines. Next to another cluster in the same program, this went wrong:';
