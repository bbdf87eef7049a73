// Tells an edit that wipes out the visitor's work, such as a key after "Select all", from ordinary editing.
import type { PageExercise } from '../exercise.ts';
import { findChangedRange } from './changed-range.ts';

/** In characters, removed and inserted together. Changing a word or two is ordinary, even in your only line. */
const MAX_SMALL_EDIT = 20;

/**
 * Whether an edit reaches across most of the lines that the visitor has written, and at least one of them is gone.
 * Indenting, commenting out and moving lines lose none.
 */
export function replacesMostWork(
  { stub, blank = '' }: Pick<PageExercise, 'stub' | 'blank'>,
  before: string,
  after: string,
): boolean {
  const { from, to, insert } = findChangedRange(before, after);
  const removed = to - from;
  if (removed === 0 || removed + insert.length <= MAX_SMALL_EDIT) return false;

  const given = new Set(`${stub}\n${blank}`.split('\n').map((line) => line.trim()));
  const own = [...before.matchAll(/\S(?:.*\S)?/g)].filter(([line]) => !given.has(line));
  const touched = own.filter(({ 0: line, index }) => index < to && index + line.length > from);
  return touched.length > own.length / 2 && touched.some(([line]) => !after.includes(line));
}
