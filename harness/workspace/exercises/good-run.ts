import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../base/user-error.js';
import { judge } from '../../engine/guarantee/judge.ts';
import type { GoodRun } from '../../engine/story/trace-data.ts';
import { ROOT } from '../system/paths.js';
import { save } from '../system/save.ts';
import { type Exercise, hasSolutions, numberOf } from './catalog.ts';
import { isProject } from './curriculum.ts';
import { declaredGuarantees } from './declared-guarantees.ts';
import { NO_GOOD_RUN } from './facts.ts';
import { solutionOf } from './solution.ts';

/**
 * Plays the guarantee that the brief names after `watch:`, or else the first one that has a short run with a message.
 * Without solutions, it's the run that was recorded for the hand-out.
 *
 * @throws UserError if the brief names a guarantee that the tests lack
 */
export async function goodRunOf(exercise: Exercise): Promise<GoodRun | undefined> {
  const { watch, folder } = exercise;
  if (watch === NO_GOOD_RUN) return undefined;
  if (!hasSolutions()) return recorded(exercise);
  if (!existsSync(exercise.solution)) return undefined;
  // A half-written exercise mustn't stop a page or a hand-out. `verify` says why it doesn't load.
  const all = await declaredGuarantees(exercise, solutionOf(exercise)).catch(() => undefined);
  if (all === undefined) return undefined;
  const candidates = all.filter(({ id, kind }) => (watch ? id === watch : kind !== 'exhaustive'));
  if (watch && candidates.length === 0)
    throw new UserError(
      `${folder}/README.md says "watch: ${watch}", but there's no such guarantee.`,
      `npm test ${numberOf(exercise)}`,
    );
  for (const guarantee of candidates) {
    const { id, promise } = guarantee;
    if (isProject(exercise)) return { id, promise };
    const { picture } = judge(guarantee, { onlyGoodRun: true });
    if (picture !== undefined) return { id, promise, trace: picture.trace };
  }
  return undefined;
}

/** Stores a good run in a hand-out, which has no solution to play it with. */
export function saveGoodRun(handOut: string, { folder }: Exercise, run: GoodRun): void {
  save(join(handOut, folder, RECORDED), `${JSON.stringify(run)}\n`);
}

function recorded({ folder }: Exercise): GoodRun | undefined {
  const path = `${folder}/${RECORDED}`;
  if (!existsSync(join(ROOT, path))) return undefined;
  try {
    return JSON.parse(readFileSync(join(ROOT, path), 'utf8')) as GoodRun;
  } catch {
    throw new UserError(`${path} is damaged.`, `git checkout -- ${path}`);
  }
}

const RECORDED = 'checks/good-run.json';
