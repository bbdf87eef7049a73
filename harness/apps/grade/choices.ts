// The files that could count as one person's attempt at one exercise, and the mark that each would get.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { foreignAttempt, MAX_BYTES } from '../../workspace/runner/load-result.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { tried } from '../../workspace/system/tried.ts';
import { type Answers, questionKey } from './answers.ts';
import { type Checkout } from './checkouts.ts';
import { NOT_HANDED_IN } from './enrolled.ts';
import { type ExerciseGrade, gradeCheckouts, withCourseCap } from './grade-checkout.ts';
import type { Way } from './left-out.ts';

export interface Candidate {
  readonly way: Way;
  /** Undefined if it can't be read, or is too large. */
  readonly content: Buffer | undefined;
}

export interface Choice {
  readonly key: string;
  readonly exercise: Exercise;
  /** Candidate A: what counts unless the instructor chooses otherwise. Undefined if there's no attempt. */
  readonly counted: Candidate | undefined;
  /** The candidates from B on, which can be judged. */
  readonly rivals: readonly (Candidate & { readonly content: Buffer })[];
  /** The files that only a person can read, such as a PDF. */
  readonly documents: readonly Candidate[];
}

export function choiceOf({ name, folder, filesFor }: Checkout, exercise: Exercise): Choice {
  const { countedWay, others = [] } = filesFor?.(exercise.id) ?? {};
  const code = codeIn(folder, exercise);
  const counted = code && { way: countedWay ?? ([name] as const), content: code };
  const read = others.map(({ way, item }) => ({
    way,
    content: item && item.size <= MAX_COPIED_BYTES ? tried(() => item.read()) : undefined,
  }));
  const all = [...(counted ? [counted] : []), ...read];
  // Without the folder that was typed, which may be spelled differently next time.
  const parts = all.flatMap(({ way, content = '' }) => [way.slice(1).join('/') || name, content]);
  const rivals = read.filter(mayBeCode).slice(0, MAX_RIVALS);
  return {
    key: questionKey([exercise.id, ...(all.length > 0 ? parts : [name])]),
    exercise,
    counted,
    rivals,
    documents: read.filter((each) => !rivals.some((rival) => rival === each)),
  };
}

/** Somebody's work with the files that the instructor has chosen. `settled` has the exercises with a letter. */
export function withChosenFiles(
  checkout: Checkout,
  choices: readonly Choice[],
  answers: Answers,
): Checkout {
  const settled = choices.filter(({ key }) => answers.has(key));
  if (settled.length === 0) return checkout;
  const folder = makeTemporaryFolder();
  for (const { key, exercise, counted, rivals } of choices) {
    const { content } = [counted, ...rivals][answers.get(key)?.index ?? 0] ?? {};
    if (content) save(attemptIn(folder, exercise), content);
  }
  // A hand-in without any attempt stays a question until each exercise has its answer.
  const { message = NOT_HANDED_IN } = typeof checkout.folder === 'string' ? {} : checkout.folder;
  const doubts = message === NOT_HANDED_IN ? [] : [{ text: message }];
  const questions = checkout.questions?.length ? checkout.questions : doubts;
  return { ...checkout, folder, questions, settled: settled.map(({ exercise }) => exercise.id) };
}

/** The grades of a choice's rivals, under the course's cap. */
export async function gradeRivals(
  { exercise, rivals }: Choice,
  cap: number | undefined,
): Promise<readonly ExerciseGrade[]> {
  const folders = rivals.map(({ content }) => {
    const folder = makeTemporaryFolder();
    save(attemptIn(folder, exercise), content);
    return folder;
  });
  const grades = await gradeCheckouts(folders, [exercise], () => {});
  return grades.flatMap(({ exercises }) => exercises.map((each) => withCourseCap(each, cap)));
}

function codeIn(folder: Checkout['folder'], exercise: Exercise): Buffer | undefined {
  if (typeof folder !== 'string' || !existsSync(join(folder, exercise.id))) return undefined;
  const read = foreignAttempt(attemptIn(folder, exercise));
  return 'value' in read ? Buffer.from(read.value) : undefined;
}

function mayBeCode(file: Candidate): file is Choice['rivals'][number] {
  const { length = 0 } = file.content ?? {};
  const isNamedLikeCode = /(?<!\.test)\.([mc]?[jt]sx?(\.(bak|old|orig))?|txt)$/i.test(
    file.way.at(-1) ?? '',
  );
  return isNamedLikeCode && length > 0 && length <= MAX_BYTES;
}

/** Each takes seconds to judge. The others are only listed. */
const MAX_RIVALS = 8;
const MAX_COPIED_BYTES = 50_000_000;
