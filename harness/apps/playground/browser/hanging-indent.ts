import { countColumn } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** Gives each line its indentation as `--indent`, so that the style can continue a wrapped line to the right of it. */
export const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc, tabSize }) => {
  const lines = Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1));
  return Decoration.set(
    lines.map(({ from, text }) => {
      const columns = countColumn(text, tabSize, text.search(/\S|$/));
      return Decoration.line({ attributes: { style: `--indent: ${columns}ch` } }).range(from);
    }),
  );
});
