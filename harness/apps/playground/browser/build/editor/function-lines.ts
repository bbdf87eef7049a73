// Finds a function's lines in the editor's text, which may be half-typed.
import { fileAt } from '../../../../../teaching/attempt/own-files.ts';
import { isTooOdd } from '../../../../../teaching/attempt/steps.ts';
import { outlineOf } from '../scans.ts';

/** Lines count from 1, and the last one is included. */
export interface LineSpan {
  readonly firstLine: number;
  readonly lastLine: number;
}

/** Finds a function such as `Acceptor.onPrepare`. While a bracket is missing, only the indentation tells where it ends. */
export function findFunctionLines(text: string, qualified: string): LineSpan | undefined {
  if (isTooOdd(text)) return undefined;
  const { declarations, isBalanced } = outlineOf(text);
  if (isBalanced) return declarations.find(({ name }) => name === qualified);
  const [name, owner] = qualified.split('.').toReversed();
  const lines = text.split('\n');
  const start = owner ? lines.findIndex((line) => line.includes(`class ${owner} `)) : -1;
  const first = lines.findIndex((line, i) => i > start && SIGNATURE.exec(line)?.[1] === name);
  if (first < 0) return undefined;
  const indent = lines[first]!.search(/\S/);
  const outside = new RegExp(`^\\s{0,${indent}}[^\\s)]`);
  const end = lines.findIndex((line, i) => i > first && outside.test(line));
  if (end < 0) return { firstLine: first + 1, lastLine: lines.length };
  return { firstLine: first + 1, lastLine: lines[end]![indent] === '}' ? end + 1 : end };
}

/** Finds a function in one of the text's files, because another may have one of the same name. */
export function findFunctionInFile(
  text: string,
  name: string,
  file?: string,
): LineSpan | undefined {
  const { code, linesAbove } = fileAt(text, file);
  const span = findFunctionLines(code, name);
  return span && { firstLine: linesAbove + span.firstLine, lastLine: linesAbove + span.lastLine };
}

const SIGNATURE = /^\s*(?:(?:export|function|override|private) )*(\w+)[(<][^;]*$/;

/** The lines of the comment right above a line. */
export function findCommentAbove(lines: readonly string[], line: number): readonly string[] {
  const above = lines.slice(0, line - 1);
  return above.slice(above.findLastIndex((text) => !/^\s*(\/[/*]|\*)/.test(text)) + 1);
}

export function listLineNumbers({ firstLine, lastLine }: LineSpan): readonly number[] {
  return Array.from({ length: lastLine - firstLine + 1 }, (_, i) => firstLine + i);
}
