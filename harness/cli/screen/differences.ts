import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../base/user-error.js';
import { askGitHere } from '../../workspace/exercises/git.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { paint } from '../../workspace/terminal/paint.ts';
import { escapeCharacter, visible } from '../../workspace/terminal/visible.ts';

/** One of two texts that are compared. */
export interface ComparedText {
  readonly name: string;
  readonly text: string;
}

/**
 * The differences between two texts, as git shows them. Empty if there are none. Line ends don't
 * count, and neither does it count whether lines are indented with tabs or spaces.
 *
 * @throws UserError if there's no git, or it can't compare them
 */
export function diffTexts(before: ComparedText, after: ComparedText, next: string): string {
  const folder = makeTemporaryFolder();
  const paths = comparable(before.text, after.text).map((text, i) => {
    const path = join(folder, String(i));
    writeFileSync(path, text);
    return path;
  });
  const { exitCode, stdout, stderr } = askGitHere(
    ['diff', '--no-index', ...PLAIN, '--', ...paths],
    next,
  );
  if (exitCode > 1) throw new UserError(`git can't compare them: ${stderr.trim()}`, next);
  const lines = visible(stdout).split('\n');
  const first = lines.findIndex((line) => line.startsWith('@@'));
  if (first < 0) return '';
  const colour = paint();
  const hunks = lines.slice(first);
  const painted = hunks.map((line, at) => {
    if (!isChanged(line)) return line;
    const text = hasLookalike(hunks, at) ? exact(line) : line.trimEnd();
    return line.startsWith('+') ? colour.green(text) : colour.red(text);
  });
  const head = [colour.red(`--- ${before.name}`), colour.green(`+++ ${after.name}`)];
  return [...head, ...painted].join('\n');
}

/** Both texts with the same line ends, and indented with spaces. A tab is as wide as makes most lines equal. */
function comparable(...texts: readonly string[]): readonly string[] {
  const tries = TAB_WIDTHS.map((width) => {
    const [before = [], after = []] = texts.map((text) => linesOf(text, width));
    const known = new Set(before);
    return { both: [before, after], equal: after.filter((line) => known.has(line)).length };
  });
  const { both } = tries.reduce((best, each) => (each.equal > best.equal ? each : best));
  return both.map((lines) => `${lines.join('\n')}\n`);
}

function linesOf(text: string, tabWidth: number): readonly string[] {
  const lines = text.replace(/(?:\r\n?|\n)$/, '').split(/\r\n?|\n/);
  const spaces = (indent: string) => indent.replaceAll('\t', ' '.repeat(tabWidth));
  return lines.map((line) => line.replace(/^[\t ]+/, spaces));
}

function isChanged(line: string): boolean {
  return /^[-+]/.test(line);
}

/** Whether a changed line is replaced by one that looks the same, or replaces one. Only then do its spaces matter. */
function hasLookalike(lines: readonly string[], at: number): boolean {
  const start = lines.findLastIndex((line, i) => i < at && !isChanged(line)) + 1;
  const end = lines.findIndex((line, i) => i > at && !isChanged(line));
  const own = lines[at] as string;
  const looksOf = (line: string) => line.slice(1).normalize().replaceAll(/\s+/g, ' ').trimEnd();
  return lines
    .slice(start, end < 0 ? undefined : end)
    .some((line) => line[0] !== own[0] && looksOf(line) === looksOf(own));
}

/** Spells out the rest of what can make two lines look equal: spaces at the end, tabs, an accent of its own. */
function exact(line: string): string {
  return line.replace(/ (?= *$)|\t|(?<=[a-z])\p{Mn}/giu, escapeCharacter);
}

const TAB_WIDTHS = [2, 4, 8, 3];
/** The same for everyone, whatever their own settings say. A zero byte doesn't make a file binary. */
const PLAIN = ['--no-ext-diff', '--no-textconv', '--text', '--color=never', '-U3'];
