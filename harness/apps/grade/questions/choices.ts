// A hand-in may have several files that could be the attempt at one exercise. This file lists those candidates, grades
// the ones that don't count by default ("rivals"), and swaps in the one that the instructor has chosen by its letter in
// the table of marks.
import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { attemptIn } from '../../../workspace/exercises/attempts-folder.ts';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { readUntrustedAttempt } from '../../../workspace/runner/load-result.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { type ChosenCandidates, type QuestionSubject, questionKey } from './answers.ts';
import type { Checkout } from '../hand-ins/checkouts.ts';
import { withoutGuessMarks } from '../hand-ins/guessed-names.ts';
import { type Candidate, changedCopies } from './copies-to-mend.ts';
import { NOT_HANDED_IN } from '../roster/match-roster.ts';
import {
  type ExerciseGrade,
  type GradedFile,
  gradeCheckouts,
  withCourseCap,
} from '../judging/grade-checkout.ts';
import { isKeptCopy } from '../hand-ins/kept-copies.ts';
import { nameGradedFile, type OtherFile } from '../hand-ins/left-out.ts';
import { splitFiles } from '../../../teaching/attempt/own-files.ts';
import { LIMITS } from '../../../teaching/attempt/limits.ts';

/** All files that may be one person's attempt at an exercise. */
interface CandidateFiles {
  /** The name of the person who has these files. */
  readonly name: string;
  /** Their id on the class list, or else their name. */
  readonly student: string;
  /** Their group if it has handed in together, and otherwise their id or name. */
  readonly owner: string;
  readonly exercise: Exercise;
  /** Candidate A: what counts unless the instructor chooses otherwise. Undefined if there's no attempt. */
  readonly counted: Candidate | undefined;
  /** The files that might count instead. */
  readonly others: readonly Candidate[];
  /** The student's own copies of earlier versions, if there's no attempt. They might count too. */
  readonly kept: readonly Candidate[];
}

export interface CandidateChoice extends CandidateFiles {
  readonly key: string;
  /** Those of the others that can be judged, the instructor's mended copies, and the kept ones. They're the candidates from B on. */
  readonly rivals: readonly Candidate[];
}

/** How the instructor's table refers to somebody's files. */
export interface AnswerKeys {
  /** The table that gets the open questions, and beside which mended copies lie. A quick look has none. */
  readonly table?: string;
  /** Default: `versionKey`. */
  readonly keyOf?: (files: CandidateFiles) => string;
}

/** Somebody's choice for each of these exercises. A file is read at most once. */
export function choicesOf(
  { name, id, group, folder, filesFor }: Checkout,
  exercises: readonly Exercise[],
  { table, keyOf = versionKey }: AnswerKeys,
): readonly CandidateChoice[] {
  const contents = new Map<OtherFile['item'], Buffer | undefined>();
  const contentOf = (item: OtherFile['item']) => {
    if (item && item.size <= LIMITS.documentBytes && !contents.has(item))
      contents.set(
        item,
        tryToGet(() => item.read()),
      );
    return contents.get(item);
  };
  return exercises.map((exercise) => {
    const { countedWay = [name] as const, others = [] } = filesFor?.(exercise.id) ?? {};
    const code = codeIn(folder, exercise);
    const toCandidate = ({ way, item }: OtherFile) => ({ way, read: () => contentOf(item) });
    const candidates = others.filter((it) => !isKeptCopy(it)).map(toCandidate);
    const kept = others.filter(isKeptCopy).map(toCandidate);
    const counted = code && { way: countedWay, read: () => code };
    const owner = group ? `group ${group}` : (id ?? name);
    const choice = {
      name,
      student: id || withoutGuessMarks(name),
      owner,
      exercise,
      counted,
      others: candidates,
      kept,
    };
    const key = keyOf(choice);
    const originals = [...(counted ? [counted] : []), ...candidates, ...kept];
    const mended = table ? changedCopies(table, key, originals, exercise.file) : [];
    const rivals = [candidates, mended, kept].flatMap((files) =>
      files.filter(mayBeCode).slice(0, MAX_RIVALS),
    );
    return { ...choice, key, rivals };
  });
}

/** Names one version of somebody's files by what's in them, because each download may call them something else. */
export function versionKey({ owner, exercise, counted, others, kept }: CandidateFiles): string {
  return questionKey([
    owner,
    exercise.id,
    ...[counted, ...others, ...kept].map((it) => it?.read() ?? ''),
  ]);
}

/** The files that only a person can read, such as a PDF. */
export function documentsOf({ others, kept, rivals }: CandidateChoice): readonly Candidate[] {
  return [...others, ...kept].filter((each) => !rivals.includes(each));
}

/**
 * Returns everybody's work with the files that the instructor has chosen, and in `asked`, the exercise and the people
 * that each choice's key stands for. Both are known before any code is judged, so a wrong answer is reported at once.
 */
export function applyAnswers(
  handIns: readonly Checkout[],
  exercises: readonly Exercise[],
  answers: ChosenCandidates,
  keys: AnswerKeys,
): {
  readonly checkouts: readonly Checkout[];
  readonly asked: ReadonlyMap<string, QuestionSubject>;
} {
  const asked = new Map<string, QuestionSubject>();
  const checkouts = handIns.map((person) => {
    const choices = new Map(choicesOf(person, exercises, keys).map((it) => [it.key, it]));
    for (const [key, { exercise, counted, rivals }] of choices) {
      const people = [...(asked.get(key)?.people ?? []), person];
      asked.set(key, { exercise, people, isMissing: !counted, candidates: 1 + rivals.length });
    }
    return withChosenFiles(person, choices, answers);
  });
  return { checkouts, asked };
}

/** `choices` are by their keys. In the result, `settled` has the exercises with a letter. */
function withChosenFiles(
  checkout: Checkout,
  choices: ReadonlyMap<string, CandidateChoice>,
  answers: ChosenCandidates,
): Checkout {
  const settled = [...choices].flatMap(([key, { exercise }]) =>
    answers.has(key) ? exercise.id : [],
  );
  if (settled.length === 0) return checkout;
  const folder = makeTemporaryFolder();
  const chosen: Record<string, GradedFile> = {};
  for (const [key, { exercise, counted, rivals }] of choices) {
    const { index = 0, isObvious } = answers.get(key) ?? {};
    const file = [counted, ...rivals][index];
    const content = file?.read();
    if (!file || !content) continue;
    save(attemptIn(folder, exercise), content);
    const reason = file.isMended ? 'mended' : isObvious ? 'only one that runs' : 'chosen';
    if (index > 0) chosen[exercise.id] = { ...nameGradedFile(file.way), reason };
  }
  // A hand-in without any attempt stays a question until each exercise has its answer.
  const { message = NOT_HANDED_IN } = typeof checkout.folder === 'string' ? {} : checkout.folder;
  const doubts = message === NOT_HANDED_IN ? [] : [{ text: message, isAboutFiles: true } as const];
  const questions = checkout.questions?.length ? checkout.questions : doubts;
  return { ...checkout, folder, questions, settled, chosen };
}

/** The grades of these choices' rivals, under the course's cap. A text that several people have is judged once. */
export async function gradeRivals(
  choices: readonly CandidateChoice[],
  { cap, seed }: { readonly cap: number | undefined; readonly seed: number | undefined },
): Promise<ReadonlyMap<Candidate, ExerciseGrade>> {
  const grades = new Map<Candidate, ExerciseGrade>();
  for (const sameExercise of Map.groupBy(choices, ({ exercise }) => exercise.id).values()) {
    const { exercise } = sameExercise[0] as CandidateChoice;
    const rivals = sameExercise.flatMap((choice) => choice.rivals);
    const folders = rivals.map(({ read }) => {
      const folder = makeTemporaryFolder();
      save(attemptIn(folder, exercise), read() as Buffer);
      return folder;
    });
    const judged = await gradeCheckouts(folders, [exercise], seed);
    for (const [nth, grade] of judged.flatMap(({ exercises }) => exercises).entries())
      grades.set(rivals[nth] as Candidate, withCourseCap(grade, cap));
  }
  return grades;
}

function codeIn(folder: Checkout['folder'], exercise: Exercise): Buffer | undefined {
  if (typeof folder !== 'string' || !existsSync(join(folder, exercise.id))) return undefined;
  const path = attemptIn(folder, exercise);
  const read = readUntrustedAttempt(path);
  if (!('value' in read)) return undefined;
  const isOneFile = splitFiles(read.value, exercise.file).length === 1;
  const bytes = isOneFile && read.value.includes('\uFFFD') ? readFileSync(path) : undefined;
  if (bytes === undefined || isUtf8(bytes)) return Buffer.from(read.value);
  // The keys in marks.csv are hashes of this text, and for a file in a legacy code page they're made from Windows-1252.
  return Buffer.from(new TextDecoder('windows-1252').decode(bytes).replaceAll(/\r\n?/g, '\n'));
}

function mayBeCode({ way, read }: Candidate): boolean {
  if (!/(?<!\.test)\.([mc]?[jt]sx?(\.(bak|old|orig))?|txt)$/i.test(way.at(-1) ?? '')) return false;
  const { length = 0 } = read() ?? {};
  return length > 0 && length <= LIMITS.attemptBytes;
}

/** Each rival takes seconds to judge, so any beyond this number are only listed. */
const MAX_RIVALS = 8;
