// Opens the part of an address from `#` on, as the playground and "Catch the bugs" do.
import { parseAddress, type StagePlace } from '../../../apps/playground/address.ts';
import { parseLabPath } from '../../../apps/playground/browser/lab/lab-path.ts';
import type { OutlineEntry } from '../../../apps/playground/browser/site/outline.ts';
import { labOnPage } from '../../../apps/playground/lab-on-page.ts';
import { decodeLink } from '../../../apps/playground/link.ts';
import { parseGamePath } from '../../../apps/tour/browser/game-path.ts';
import { runIn } from '../../../teaching/catch/game.ts';
import { exercisesAndOutages, findExercise } from '../../../workspace/exercises/catalog.ts';
import { gameOf } from '../../../workspace/exercises/game.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { digestFixtureCode } from './fixtures.ts';

/** A link that brings code, a run or both. */
export async function openSharedLink(hash: string) {
  const { entry, link = '' } = findPlace(hash);
  const decoded = await decodeLink(link);
  if (typeof decoded === 'string') throw new Error(`The link isn't readable: ${decoded}.`);
  const { code, guarantee, replay, route = replay?.failing?.route } = decoded;
  return {
    exercise: entry.id,
    code: code && digestFixtureCode(code),
    guarantee,
    seed: replay?.seed,
    values: replay?.failing?.values,
    route: route && { steps: route.path.length, last: route.path.at(-1) },
  };
}

export async function openLabLink(hash: string) {
  const { entry, stage, path } = findPlace(hash);
  const exercise = findExercise(entry.id);
  const { place, notice } = parseLabPath((await labOnPage(exercise, solutionOf(exercise)))!, path);
  const { question, settings } = place;
  const chosen = Object.fromEntries(question?.free.map((name) => [name, settings[name]]) ?? []);
  return { exercise: entry.id, stage, question: question?.id, chosen, notice };
}

/** A run of an outage that somebody has played by hand. */
export async function openOutageLink(hash: string) {
  const { entry, stage, path } = findPlace(hash);
  const link = await decodeLink(path ?? '');
  if (typeof link === 'string') throw new Error(`The link isn't readable: ${link}.`);
  return { exercise: entry.id, stage, moves: link.route?.path };
}

export function openBreakItLink(hash: string) {
  const { entry, stage, path } = findPlace(hash);
  return { exercise: entry.id, stage, ...parseGamePath(path) };
}

/** The rows of a run of "Catch the bugs", or undefined if the exercise's game refuses it. */
export async function openCatchLink(number: string, hash: string) {
  const run = runIn(decodeURIComponent(hash.slice(1)), (await gameOf(findExercise(number)))!);
  return run?.rows.map(({ deed, answers }) => [deed, Object.fromEntries(answers)]);
}

function findPlace(hash: string): StagePlace {
  const stages: OutlineEntry['stages'] = ['learn', 'break', 'lab', 'build'];
  const entries = exercisesAndOutages().map(({ id }) => ({ id, stages }) as OutlineEntry);
  const place = parseAddress(hash, { entries, guides: [] }, () => false);
  if (place.kind !== 'stage') throw new Error(`${hash} leads to no exercise.`);
  return place;
}
