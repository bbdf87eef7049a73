// What a paper quiz about one attempt consists of. Each question changes one line of the attempt, and shows a few rows
// of what one process then does. find-questions.ts makes the questions, and apps/grade/quiz/ prints them.

/** A line of an attempt, by its number in its own file. */
export interface QuizLine {
  readonly line: number;
  /** The file's name. An attempt in one file has none. */
  readonly file?: string | undefined;
}

/** `12`, or `12 of tally.ts`. No two lines of an attempt have the same. */
export function nameOfLine({ line, file }: QuizLine): string {
  return file === undefined ? String(line) : `${line} of ${file}`;
}

/** A small change of an attempt. */
export interface LineChange extends QuizLine {
  /** The rest of a sentence that begins with "The line". */
  readonly what: string;
  /** False if the stub has the same line. */
  readonly isOwn: boolean;
}

export interface ListedLine extends QuizLine {
  readonly text: string;
}

/** One input of a process, and what the changed code does with it. */
export interface QuizRow {
  readonly gets: string;
  readonly does: string;
}

export interface QuizQuestion {
  readonly process: string;
  /** The process's `everyone`. Empty if the code never asks who's in the cluster. */
  readonly cluster: readonly string[];
  /** Only in the last row does the changed code differ from the attempt. */
  readonly rows: readonly QuizRow[];
  /** The rest is for the key. This is what the attempt does in the last row. */
  readonly unchanged: string;
  /** Every tried change that gives the same rows. The first is the one that was made. */
  readonly fitting: readonly FittingChange[];
}

export type AnsweredTable = Pick<QuizQuestion, 'rows' | 'unchanged'>;

export interface FittingChange extends LineChange {
  /** What went wrong in one run of the whole cluster with this change. Undefined if none was found. */
  readonly harm: string | undefined;
  /** What that can lead to for a client or another server, if the exercise's `QuizHarms` say so. */
  readonly consequence: string | undefined;
}

/**
 * The default export of a solution's `grader/harms.ts`. The tests stop at the first rule that breaks, but a quiz asks what
 * goes wrong in the end. So this has the rest of the story, under the name of each rule that's worth a question.
 * A failure without a named rule goes by its kind and its guarantee, as in 'stuck in read-repair'.
 */
export type QuizHarms = Readonly<Record<string, string>>;

export interface Quiz {
  readonly questions: readonly QuizQuestion[];
  readonly listing: readonly ListedLine[];
  /** The number of changes that were tried. */
  readonly tried: number;
}

export const QUESTIONS_PER_QUIZ = 3;
