// Underlines the compiler's errors in the editor.
import { linter, nextDiagnostic, previousDiagnostic } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { activateHover, EditorView, keymap } from '@codemirror/view';
import type { CompilerError } from '../../../attempt/type-errors.ts';
import { closest } from '../../../web/dom.ts';
import type { Types } from './types.ts';

/** `checked` gets the errors of the editor's present text, and never those of an older one. */
export function underlines(
  types: Types,
  checked: (errors: readonly CompilerError[]) => void,
): Extension {
  async function check(view: EditorView) {
    const { doc } = view.state;
    const errors = (await types.ask('errors', doc.toString())) ?? [];
    if (doc === view.state.doc) checked(errors);
    return errors.map(({ from, to, message }) => ({
      from,
      to,
      message,
      severity: 'error' as const,
    }));
  }
  return [
    linter(check, { delay: PAUSE_MS }),
    EditorView.domEventHandlers({ click: showTappedError }),
    keymap.of([{ key: 'F8', run: nextDiagnostic, shift: previousDiagnostic }]),
  ];
}

/** A finger can't hover, so a tap on an underline shows its message. */
function showTappedError(event: MouseEvent, view: EditorView): void {
  const underline = closest(event, '.cm-lintRange');
  if (underline === null) return;
  const from = view.posAtDOM(underline);
  const to = from + underline.textContent.length;
  // The tap may move the cursor only after this event.
  activateHover(view, from, 1, {
    until: ({ docChanged, selection }) =>
      docChanged || (selection ? selection.main.head < from || selection.main.head > to : false),
  });
}

/** About the time between two keys of fluent typing. */
const PAUSE_MS = 150;
