// Shows where each file of an answer begins in the editor's one text. The numbers start again below a heading, so that
// they're the ones that failures and listings give.
import { type Extension, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, lineNumbers } from '@codemirror/view';
import { splitFiles } from '../../../../../teaching/attempt/own-files.ts';
import { markLine } from './editor-marks.ts';

/** The line numbers and the headings' marks. `main` is the name of the exercise's own file. */
export function fileHeadings(main: string): Extension {
  const findHeadings = (doc: Text) =>
    splitFiles(doc.toString(), main)
      .slice(1)
      .map(({ linesAbove }) => linesAbove);
  const headings = StateField.define<readonly number[]>({
    create: ({ doc }) => findHeadings(doc),
    update: (lines, { docChanged, newDoc }) => (docChanged ? findHeadings(newDoc) : lines),
  });
  return [
    headings,
    lineNumbers({
      formatNumber(line, state) {
        const heading = state.field(headings).findLast((it) => it <= line) ?? 0;
        return line === heading ? '' : String(line - heading);
      },
    }),
    EditorView.decorations.compute([headings, 'doc'], (state) =>
      Decoration.set(
        state.field(headings).map((line) => markLine(state.doc, line, { class: 'file-heading' })),
      ),
    ),
  ];
}
