import { withoutMarks } from '../../engine/guarantee/under-test/stub-marks.ts';
import { read } from './files.ts';

/** `<!-- code: file, from "…" to "…" -->` above a code block. */
const CODE = /(<!-- code: (\S+), from "([^"]+)" to "([^"]+)" -->\s*```\w*\n).*?```/gs;

/** A deck or a brief with the lines that its comments name. @throws Error if a file doesn't have them */
export function withQuotedCode(text: string): string {
  return text.replaceAll(
    CODE,
    (_, head: string, file: string, from: string, to: string) =>
      `${head}${linesOf(file, from, to)}\n\`\`\``,
  );
}

/** From the first line that contains `from` to the next that is `to`, indented like the first or as it's given. */
function linesOf(file: string, from: string, to: string): string {
  const lines = withoutMarks(read(file)).split('\n');
  const first = lines.findIndex((line) => line.includes(from));
  const indent = indentOf(lines[first] ?? '');
  const last = lines.findIndex(
    (line, at) => at >= first && (line === ' '.repeat(indent) + to || line === to),
  );
  if (first < 0 || last < 0) throw new Error(`${file} has no lines from "${from}" to "${to}"`);
  const found = lines.slice(first, last + 1);
  const least = Math.min(...found.filter((line) => line !== '').map(indentOf));
  return found.map((line) => line.slice(least)).join('\n');
}

function indentOf(line: string): number {
  return /^ */.exec(line)?.[0].length ?? 0;
}
