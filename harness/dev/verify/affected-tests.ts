// Chooses the test files for `npm run verify -- --changed`.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, folders, numberOf } from '../../workspace/exercises/catalog.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { isManual, isTest } from './dependents.ts';
import { read } from './files.ts';

export interface Affected {
  /** The test files that depend on a change, from the root of the checkout. */
  readonly tests: ReadonlySet<string>;
  /**
   * The ids of the exercises that sweeps (tests that go through all exercises) have to judge. Undefined means all of
   * them.
   */
  readonly exercises: readonly string[] | undefined;
  /** The changed files whose effect can't be followed to the tests. Any test may depend on those. */
  readonly unplaced: readonly string[];
}

type Dependents = ReadonlyMap<string, readonly string[]>;

/** Follows changed files through the graph of dependents.ts, and from an exercise to the tests that read it. */
export function findAffected(changed: readonly string[], dependents: Dependents): Affected {
  const all = folders();
  const exerciseOf = (file: string) =>
    all.find(({ id, folder }) =>
      [folder, `solutions/${id}`].some((it) => file.startsWith(`${it}/`)),
    );
  const reached = reachFrom(changed, dependents);
  const exercises = [...new Set(reached.flatMap((file) => exerciseOf(file) ?? []))];
  const tests = reached.filter(isTest);
  const readers = [...dependents.keys()].filter((file) => isTest(file) && reads(file, exercises));
  // The checks that always run cover manuals, and the type checker covers deleted code.
  const isPlaced = (file: string) =>
    isManual(file) ||
    (file.endsWith('.ts') && !existsSync(join(ROOT, file))) ||
    reachFrom([file], dependents).some((each) => isTest(each) || exerciseOf(each));
  const isSetting = (file: string) =>
    [file, ...(dependents.get(file) ?? [])].some((each) => SETTINGS.test(each));
  // The sweeps import asked.ts. If a change reaches a sweep through its code, it may matter for any exercise.
  const concernsAll = tests.some((file) => read(file).includes("'./asked.ts'"));
  return {
    tests: new Set([...tests, ...readers]),
    exercises: concernsAll || exercises.length === 0 ? undefined : exercises.map(({ id }) => id),
    unplaced: changed.filter((file) => isSetting(file) || !isPlaced(file)),
  };
}

/** These files, and all that depend on them, directly or through other code. */
function reachFrom(files: readonly string[], dependents: Dependents): readonly string[] {
  const reached = new Set(files);
  // Iterating over a set also visits what's added on the way.
  for (const file of reached)
    if (!isTest(file) && !SETTINGS.test(file))
      for (const user of dependents.get(file) ?? []) reached.add(user);
  return [...reached];
}

/** Whether a test sweeps over all exercises, or names one of these. */
function reads(test: string, exercises: readonly Exercise[]): boolean {
  if (exercises.length === 0) return false;
  const code = read(test);
  const isNamed = (exercise: Exercise) =>
    new RegExp(`['/# ]${numberOf(exercise)}( ?-|['/=])`).test(code);
  return SWEEP.test(code) || exercises.some(isNamed);
}

const SWEEP = /\/asked\.ts'|\.(for|each)\(\s*(exercises|outages|exercisesAndOutages)\(\)/;
/** Node, npm and vitest read these, and what they name, for any test. The exercise template is read as a folder. */
const SETTINGS =
  /^(package(-lock)?\.json|vitest\.config\.ts|\.npmrc)$|tsconfig\.json$|^\.github\/new-exercise\//;
