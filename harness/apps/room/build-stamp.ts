import { createHash } from 'node:crypto';
import { commitNamed } from '../../base/git.js';
import { cacheFolder } from '../../workspace/build/compiled.js';
import { ROOT } from '../../workspace/system/paths.js';
import type { DayPlan } from './plan/stop.ts';

/**
 * Stands for what a room's pages are built from: the harness, its packages, and the commits of the checkout and its
 * hand-out. It stays the same if the room merely starts again. A window with another stamp reloads (browser/update.ts).
 */
export function stampBuild(handOut: string | undefined): string {
  const commits = [ROOT, handOut].map((folder) => folder && commitNamed(folder, 'HEAD'));
  const sources = JSON.stringify([cacheFolder(), commits]);
  return createHash('sha256').update(sources).digest('hex').slice(0, 16);
}

/** The instructor's page of 0.16.0 and earlier doesn't look at the stamp, so it's told in the notes of every stop. */
export function askForReload(plan: DayPlan): DayPlan {
  const [stops = [], others = []] = [plan.stops, plan.others].map((all) =>
    all.map((stop) => ({ ...stop, notes: `${RELOAD}\n\n${stop.notes}` })),
  );
  return { ...plan, stops, others };
}

const RELOAD =
  "**The room has been updated. Reload this page and the projector's window, because until then you can't use Code or Helped.**";
