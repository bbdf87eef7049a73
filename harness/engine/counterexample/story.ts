import type { Excerpt } from './excerpt.ts';
import type { TurnList } from './turn-list.ts';

/** A failure report in parts, as plain data. report.ts writes them, and fit.ts lays them out. */
export interface Story {
  /** `✗ one-vote   A server votes once in a term.` */
  readonly heading: string;
  /** Says who did what wrong. */
  readonly sentence: string;
  /** The lines below the sentence that point into the code. They're never wrapped, so that editors can open a path. */
  readonly place: readonly string[];
  /** The row of a table that expected something else. */
  readonly tableRow?: TableRow | undefined;
  readonly turns?: TurnList | undefined;
  /** The paragraphs above the run, in their order. */
  readonly details: readonly Detail[];
  readonly run?: Excerpt | undefined;
  /** The run for a wide window, if some of its labels take several lines in `run`. */
  readonly wideRun?: Excerpt | undefined;
  /** Whether the run has no marked event, so that its start may matter as much as its end. */
  readonly isUnmarked?: boolean | undefined;
  /** Whether the report's reader wrote the test. Where text scrolls, its run may then be longer than a page. */
  readonly isOwnTest?: boolean;
}

/** A row of a table in a test file. Compiled checks don't know its line, so a screen searches the file for `upTo`. */
export interface TableRow {
  /** The row's action and its cells. */
  readonly words: readonly string[];
  /** The text of the table, up to the end of this row. */
  readonly upTo: string;
  /** The file and the line where the table's guarantee is declared. */
  readonly declaredAt?: string | undefined;
}

export interface Detail {
  readonly kind: (typeof DETAIL_KINDS)[number];
  readonly lines: readonly string[];
}

export const DETAIL_KINDS = [
  'schedule',
  'timers',
  'chart',
  'overview',
  'changes',
  'cycle',
] as const;
