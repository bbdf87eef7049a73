// With --part, several machines each judge some of an assignment's hand-ins, and save only the verdicts in `parts/`.
// Later runs use those that are about the same code, tests and seed, and judge the rest.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as v from 'valibot';
import { plural } from '../../../engine/text/plural.ts';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { checkFiles, filesAt } from '../../../workspace/exercises/check-files.ts';
import { privatePartOf } from '../../../workspace/exercises/private-tests.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { knownGrades } from '../judging/grade-checkout.ts';
import { type ClassPart, PrintedGrade } from '../parts.ts';
import { questionKey } from '../questions/answers.ts';
import { readMemoryFile, writeMemoryFile } from '../record/json-file.ts';
import type { AssignmentFile } from './assignment-file.ts';
import type { OpenAssignment } from './folder.ts';
import { FilledText, readonlyList } from '../../../teaching/attempt/parse-json.ts';

type SavedVerdict = v.InferOutput<typeof SavedVerdict>;
const SavedVerdict = v.strictObject({
  /** Its key among the `knownGrades`. */
  code: FilledText,
  tests: FilledText,
  grade: PrintedGrade,
});
const SavedPart = v.strictObject({ verdicts: readonlyList(SavedVerdict) });

/** Saves what this command has judged, and returns the file. */
export async function saveVerdicts(
  { paths, settings }: OpenAssignment,
  { nth, of }: ClassPart,
): Promise<string> {
  const versions = testVersions(settings);
  const verdicts: SavedVerdict[] = [];
  for (const [code, pending] of knownGrades(settings.seed)) {
    const grade = await pending;
    verdicts.push({ code, tests: versions.get(grade.id) ?? '', grade });
  }
  const file = join(paths.parts, `verdicts-${nth}-of-${of}.json`);
  writeMemoryFile(file, { verdicts });
  return file;
}

/** @throws UserError if a part is damaged */
export function useSavedVerdicts({ paths, settings, job }: OpenAssignment): void {
  const names = tryToGet(() => readdirSync(resolve(workingDirectory(), paths.parts))) ?? [];
  const next = 'delete that file, and its hand-ins are judged again';
  const saved = names
    .filter((name) => /^[^.].*\.json$/.test(name))
    .flatMap((name) => readMemoryFile(join(paths.parts, name), SavedPart, next)?.verdicts ?? []);
  if (saved.length === 0) return;
  const versions = testVersions(settings);
  const fitting = saved.filter(({ tests, grade }) => tests === versions.get(grade.id));
  for (const { code, grade } of fitting)
    knownGrades(settings.seed).set(code, Promise.resolve(grade));
  job.say(
    `${fitting.length} of ${plural(saved.length, 'verdict')} in ${paths.parts} come from the same tests and seed, and needn't be judged again.`,
  );
}

/** By exercise: a hash of what its verdicts depend on besides the code. It's the same on each machine. */
function testVersions({ exercises, seed }: AssignmentFile): ReadonlyMap<string, string> {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const shared = filesAt(join(ROOT, 'exercises', 'shared'));
  return new Map(
    exercises.map(({ exercise }) => {
      const files = [
        ...checkFiles(exercise),
        ...shared,
        privatePartOf(exercise)?.test ?? '',
      ].filter((it) => it.endsWith('.ts'));
      return [
        exercise.id,
        questionKey([`${version} ${seed}`, ...files.map((it) => savedText(readFileSync(it)))]),
      ];
    }),
  );
}
