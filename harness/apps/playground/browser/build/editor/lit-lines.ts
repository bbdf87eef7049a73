// Shows recorded calls in the editor, until the next change. Each function gets a header, and each line that ran gets
// its outcome. The line that the cursor moves to opens, and shows all its values.
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet } from '@codemirror/view';
import type {
  AnnotatedLine,
  RecordedCall,
} from '../../../../../engine/counterexample/code-listing/recording.ts';
import { fileAt } from '../../../../../teaching/attempt/own-files.ts';
import { html, type Html } from '../../../../../web/html.ts';
import { markLine, markSpan, putBelow, putBeside, putHeader } from './editor-marks.ts';
import { findFunctionInFile, type LineSpan, listLineNumbers } from './function-lines.ts';
import { findOutcome, placeValues, splitOutside } from './line-values.ts';

interface LitCalls {
  readonly calls: readonly RecordedCall[];
  readonly openLine: number | undefined;
  readonly marks: DecorationSet;
}

export const setLitCalls = StateEffect.define<readonly RecordedCall[]>();

export const litLines = StateField.define<LitCalls | undefined>({
  create: () => undefined,
  update(lit, { docChanged, effects, selection, newDoc }) {
    if (docChanged) return undefined;
    const calls = effects.find((it) => it.is(setLitCalls))?.value ?? lit?.calls ?? [];
    if (calls.length === 0) return undefined;
    // Lines mustn't move under a mouse that's selecting text.
    const openLine = selection?.main.empty
      ? newDoc.lineAt(selection.main.head).number
      : lit?.openLine;
    if (calls === lit?.calls && openLine === lit?.openLine) return lit;
    return { calls, openLine, marks: drawCalls(calls, openLine, newDoc) };
  },
});

/** The lines of a call's function. A nested function has no declaration, so it only has those that ran. */
export function findCallLines(call: RecordedCall, doc: Text): LineSpan {
  const { lines } = withEditorLines(call, doc);
  const ran = { firstLine: lines[0]?.line ?? 1, lastLine: lines.at(-1)?.line ?? 1 };
  const span = findFunctionInFile(doc.toString(), call.name, call.file);
  return span && span.firstLine <= ran.firstLine && ran.lastLine <= span.lastLine ? span : ran;
}

/** A recording counts the lines of each file, and the editor those of its whole text. */
export function withEditorLines(call: RecordedCall, doc: Text): RecordedCall {
  if (call.file === undefined) return call;
  const { linesAbove } = fileAt(doc.toString(), call.file);
  return { ...call, lines: call.lines.map((it) => ({ ...it, line: linesAbove + it.line })) };
}

function drawCalls(calls: readonly RecordedCall[], openLine: number | undefined, doc: Text) {
  // Two calls of a function would read as one, so only the first is shown.
  const shown = calls.filter(
    (call) => call === calls.find(({ name, file }) => name === call.name && file === call.file),
  );
  const ran = new Set(
    shown.flatMap((call) => withEditorLines(call, doc).lines.map(({ line }) => line)),
  );
  const marks = shown.flatMap((recorded) => {
    const call = withEditorLines(recorded, doc);
    const title = describeCall(call);
    const values = call.lines.flatMap((line) => drawLine(line, line.line === openLine, doc));
    const span = findCallLines(recorded, doc);
    const skipped = listLineNumbers(span)
      .filter((line) => line > span.firstLine && !ran.has(line))
      .filter((line) => beginsStatement(doc, line, call))
      .flatMap((line) => [
        markLine(doc, line, { class: 'skipped' }),
        putBeside(doc, line, 'outcome', "didn't run"),
      ]);
    return [putHeader(doc, span.firstLine, title), ...markSpan(doc, span), ...values, ...skipped];
  });
  return Decoration.set(marks, true);
}

/**
 * Whether a line begins a plain statement, which the recording would list if it had run. That isn't so for every
 * condition, or for a line within a longer statement.
 */
function beginsStatement(doc: Text, line: number, { lines }: RecordedCall): boolean {
  const code = doc.line(line).text.trim();
  if (!/^(this\.|return\b|const |throw )/.test(code)) return false;
  const before = lines.findLast((it) => it.line < line);
  return (
    /[;{})]$|^$|^(case .*|default):$/.test(doc.line(line - 1).text.trim()) &&
    !before?.code.includes('=> {')
  );
}

/** Rewords `p3 at 4 ms ran onPromise(from 'a2')`, because the function's name is in the next line. */
function describeCall({ title, remark }: RecordedCall): Html {
  const [, who, when = '', args] = /^(.+?)( at \S+ ms)? ran [^(]*\((.*)\)$/.exec(title) ?? [];
  const ending = remark ? html`. <b>${remark}</b>` : '';
  if (who === undefined) return html`${title}${ending}`;
  const named = (args ? splitOutside(args, /, /y) : []).map((arg, i) => {
    const [name = '', ...value] = splitOutside(arg, / /y);
    return html`, ${i === 0 ? 'with ' : ''}${name} <b>${value.join(' ')}</b>`;
  });
  return html`<b>${who}</b> ran this${when}${named}${ending}`;
}

function drawLine(annotated: AnnotatedLine, isOpen: boolean, doc: Text) {
  const { line, values } = annotated;
  const ran = markLine(doc, line, { class: 'ran' });
  if (values === '') return [ran];
  const closed = [ran, putBeside(doc, line, 'outcome', findOutcome(annotated))];
  if (!isOpen) return closed;
  const { rows, rest } = placeValues(values, doc.line(line).text);
  const drawn = rows.map((row) => {
    const brackets = row.map(
      ({ from, length, value }) =>
        html`<b style="--from: ${from}; --length: ${length}">${value}</b>`,
    );
    return html`<div>${brackets}</div>`;
  });
  const all = html`<div class="line-values" role="img" aria-label="${values}">
    ${drawn}
    <p>${rest}</p>
  </div>`;
  return [...closed, markLine(doc, line, { class: 'opened' }), putBelow(doc, line, all)];
}
