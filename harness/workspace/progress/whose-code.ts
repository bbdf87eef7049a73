import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { writtenSteps } from '../../teaching/attempt/steps.ts';
import { withoutMarks } from '../../teaching/attempt/stub-marks.ts';
import { joinFiles } from '../../teaching/attempt/own-files.ts';
import { readOwnFiles } from '../exercises/imported-files.ts';
import { blankOf } from '../exercises/blank.ts';
import { type Exercise } from '../exercises/catalog.ts';
import { solutionOf } from '../exercises/solution.ts';
import { stubInGit, unwrittenStub } from '../exercises/stub-in-git.ts';
import { committedVersionsOf } from '../exercises/earlier-versions.ts';
import { remember, rememberedJson } from '../system/state-dir.ts';
import { tryToGet } from '../system/try-to-get.ts';

export type Whose = 'your code' | 'our solution' | 'the stub' | 'code from elsewhere';

/** What a copy of an exercise's file holds. With any change, or in doubt, it's the attendee's. */
export function whoseCode({
  exercise,
  path,
}: {
  readonly exercise: Exercise;
  readonly path: string;
}): Whose {
  const isOneOf = (versions: () => readonly string[]) => {
    try {
      return versions()
        .map(unix)
        .includes(unix(readFileSync(path, 'utf8')));
    } catch {
      // There's no git, or no solution.
      return false;
    }
  };
  if (isOneOf(() => [solutionOf(exercise)])) return 'our solution';
  if (isOneOf(() => [stubInGit(exercise, '')])) return 'the stub';
  if (isOneOf(() => earlierSolutions(exercise))) return 'our solution';
  const isTaken = tryToGet(() => taken().includes(digestOf(path)));
  return isTaken ? 'code from elsewhere' : 'your code';
}

/** Whether code is an exercise's blank class, or its stub as this or an earlier release has it. */
export function isStubOrBlank(exercise: Exercise, code: string): boolean {
  // Attempts get committed, too, but those have a step that's written.
  const earlier = committedVersionsOf(exercise.stub).filter(
    (text) => !writtenSteps(text, exercise.steps).some(Boolean),
  );
  const beginnings = [blankOf(exercise), tryToGet(() => unwrittenStub(exercise)), ...earlier];
  return beginnings.some((text) => text !== undefined && unix(text).trim() === unix(code).trim());
}

/** Remembers code that `restore --from` puts in place, so that a later copy of it isn't taken for the user's own work. */
export function rememberTaken(path: string): void {
  remember(TAKEN, JSON.stringify([...new Set([...taken(), digestOf(path)])]));
}

function taken(): readonly string[] {
  return rememberedJson(TAKEN, v.array(v.string())) ?? [];
}

/** The digest of an exercise's file and of those that it imports. */
function digestOf(path: string): string {
  return hash('sha256', joinFiles(readOwnFiles(path, unix(readFileSync(path, 'utf8'))).files));
}

/** An update may have changed the solution since `catch-up` put it in place. */
function earlierSolutions({ solution }: Exercise): readonly string[] {
  return committedVersionsOf(solution).map((text) => withoutMarks(text));
}

function unix(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

const TAKEN = 'taken-code.json';
