// What the instructor's page gets after a click on Code. Most of its texts come from an attendee, so they're untrusted.

export type CodeReview = ReviewedAttempt | { readonly kind: 'not shown' };

export interface ReviewedAttempt {
  readonly kind: 'shown';
  /** What the code is for, such as `Exercise 01`. */
  readonly subject: string;
  /** The `shownVersion` that the person's seat had when the code was read. */
  readonly codeVersion: string | undefined;
  readonly code: string;
  readonly story: string;
  /** The points that their own laptop counted, if it has run the tests. */
  readonly mark: { readonly points: number; readonly of: number } | undefined;
  /** The guarantee that the story is about. Undefined if all hold. */
  readonly focus:
    | { readonly id: string; readonly isRed: boolean; readonly sentence: string }
    | undefined;
  /** The first hint for that guarantee, which the instructor can put to the author. */
  readonly hint?: string | undefined;
  readonly comparison: CodeComparison;
}

export type CodeComparison =
  /** The suspects come first, beginning with the likeliest. */
  | { readonly kind: 'steps'; readonly steps: readonly ComparedStep[] }
  | { readonly kind: 'none'; readonly why: string };

export interface ComparedStep {
  /** From 1, or undefined for the code outside the steps. */
  readonly number: number | undefined;
  readonly functions: readonly string[];
  /** A suspect is only the `likeliest` if no other one is as likely. A step that `passes` differs, but isn't suspect. */
  readonly state: 'likeliest' | 'suspect' | 'passes' | 'to do' | 'same';
  /** The title of the known mistake whose code the step has. */
  readonly mistake: string | undefined;
  readonly rows: readonly ComparedRow[];
}

export interface ComparedRow {
  readonly theirs: ComparedLine | undefined;
  readonly ours: ComparedLine | undefined;
}

export interface ComparedLine {
  /** The name of its file, if the attempt imports that. */
  readonly file?: string;
  readonly number: number;
  /** Without the indentation of its declaration. */
  readonly text: string;
  readonly differs: boolean;
  /** Whether this is the first line of a declaration. */
  readonly isFirst: boolean;
}
