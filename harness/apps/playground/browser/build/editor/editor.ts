// The code editor of the stage Build. It wraps CodeMirror, so that workbench.ts only deals with texts, lines and steps.
import { defaultKeymap, historyKeymap, indentWithTab } from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { openSearchPanel, search, searchKeymap } from '@codemirror/search';
import { type Extension, Prec } from '@codemirror/state';
import { drawSelection, EditorView, gutters, keymap, ViewPlugin } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import type { CompilerError } from '../../../../../teaching/attempt/type-errors.ts';
import type { RecordedCall } from '../../../../../engine/counterexample/code-listing/recording.ts';
import { element } from '../../../../../web/dom.ts';
import { drafts } from '../../work/drafts.ts';
import type { SolvedExercise, StepComparison } from '../task/comparison.ts';
import { completion, isInMember } from './completion.ts';
import { descriptions } from './descriptions.ts';
import { scrollToLines, scrollToTop, updateSteadily } from './editor-scroll.ts';
import { fileHeadings } from './file-headings.ts';
import { findCallLines, litLines, setLitCalls, withEditorLines } from './lit-lines.ts';
import { drawMarkedFunctions, markedFunctions, setMarkedFunctions } from './marked-step.ts';
import { isOpening, ShownText } from './shown-text.ts';
import { setComparedStep, solutionLines } from './solution-lines.ts';
import type { Types } from './types.ts';
import { underlines } from './underlines.ts';

/** The callbacks through which the editor reports what the user does. */
export interface EditorListener {
  /** After every change of the text. */
  changed(text: string): void;
  /** After every move of the cursor. */
  moved(): void;
  /** Somebody wants to run the tests now. */
  asked(): void;
  /** Somebody wants to go to the next step. */
  goesOn(): void;
  /** The compiler has checked the present text. */
  checked?(errors: readonly CompilerError[]): void;
}

/** The editor marks one thing at a time: the solution, or else a run's values, or else the current step. */
const marks: Extension = [
  solutionLines,
  litLines,
  markedFunctions,
  EditorView.decorations.compute(
    ['doc', solutionLines, litLines, markedFunctions],
    (state) =>
      (state.field(solutionLines) ?? state.field(litLines))?.marks ?? drawMarkedFunctions(state),
  ),
];

/** The editor, with one file at a time in it. */
export class Editor {
  readonly #view = new EditorView({
    parent: element('editor'),
    extensions: marks,
    dispatchTransactions: updateSteadily,
  });
  readonly #listener: EditorListener;
  readonly #types: Types | undefined;
  readonly #typeSupport: Extension;
  readonly text = new ShownText(this.#view, drafts, (file, isReadOnly) =>
    this.#prepare(file, isReadOnly),
  );

  /** @param types The language service, if the page has one */
  constructor(listener: EditorListener, types: Types | undefined) {
    this.#typeSupport = types
      ? [
          completion(types),
          descriptions(types),
          underlines(types, (errors) => listener.checked?.(errors)),
        ]
      : [];
    this.#types = types;
    this.#listener = listener;
  }

  /** The word that the cursor stands behind. It may not be finished. */
  get word(): string {
    const { doc, selection } = this.#view.state;
    const { from, text } = doc.lineAt(selection.main.head);
    return /[\w$]*$/.exec(text.slice(0, selection.main.head - from))?.[0] ?? '';
  }

  /** Whether somebody is choosing a member from the list of completions. */
  get isCompleting(): boolean {
    return isInMember(this.#view.state);
  }

  /** The line that the cursor is in. */
  get line(): number {
    const { doc, selection } = this.#view.state;
    return doc.lineAt(selection.main.head).number;
  }

  /** Scrolls to the top for another file, and returns that file's extensions. */
  #prepare(file: string, isReadOnly: boolean): Extension {
    const run = (): boolean => {
      this.#listener.asked();
      return true;
    };
    const keys = [
      { key: 'Mod-Enter', run },
      { key: 'Mod-s', run },
      { key: 'Ctrl-.', run: () => (this.#listener.goesOn(), true) },
      { key: 'Escape', run: leaveWithTab },
    ];
    scrollToTop(this.#view);
    return [
      Prec.highest(keymap.of(keys)),
      keymap.of([indentWithTab, ...searchKeymap, ...historyKeymap, ...defaultKeymap]),
      EditorView.editable.of(!isReadOnly),
      search({ top: true }),
      this.#typeSupport,
      // A plugin starts again whenever this file's state comes back into the editor.
      ViewPlugin.define(() => {
        void this.#types?.ask('nameMainFile', file);
        return {};
      }),
      typescriptLanguage,
      syntaxHighlighting(classHighlighter),
      fileHeadings(file),
      gutters({ fixed: false }),
      drawSelection(),
      marks,
      indentOnInput(),
      bracketMatching(),
      EditorView.contentAttributes.of({
        'aria-label': file,
        'aria-describedby': 'leave',
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ docChanged, selectionSet, state, transactions }) => {
        if (transactions.some((it) => it.annotation(isOpening))) return;
        if (docChanged) this.#listener.changed(state.doc.toString());
        else if (selectionSet) this.#listener.moved();
      }),
    ];
  }

  /**
   * Selects the call of `todo` in a step, or in the first one that's left, so that typing replaces it. In a
   * method that's the whole statement, and in a function only the value that it returns.
   *
   * @returns whether there's such a call
   */
  goToStep(number = '[\\w.]+', takesFocus = true): boolean {
    const call = `\\btodo\\(\\s*'${number}',\\s*(?:'[^']*'|"[^"]*"),?\\s*\\)`;
    const text = this.#view.state.doc.toString();
    const found = new RegExp(`(?<=^ {4})(?:return )?${call};|${call}`, 'm').exec(text);
    if (found !== null) this.#select(found.index, found.index + found[0].length, takesFocus);
    return found !== null;
  }

  focus(): void {
    this.#view.focus();
  }

  /** Marks the functions of the current step, such as `Acceptor.onPrepare`. */
  markFunctions(names: readonly string[]): void {
    if (names.join() === this.#view.state.field(markedFunctions).join()) return;
    this.#view.dispatch({ effects: setMarkedFunctions.of(names) });
  }

  /** Shows the solution of a step (from 1) between the lines, or hides it. The text never changes. */
  compare(exercise: SolvedExercise, step: number | undefined): StepComparison | undefined {
    const view = this.#view;
    const shown = view.state.field(solutionLines);
    if (shown?.step === step) return shown?.comparison;
    view.dispatch({
      effects: setComparedStep.of(step === undefined ? undefined : { exercise, step }),
    });
    const comparison = view.state.field(solutionLines)?.comparison;
    if (comparison === undefined) return undefined;
    const line =
      (comparison.changes[0] ?? comparison.below[0])?.line ??
      comparison.compared[0]?.firstLine ??
      1;
    scrollToLines(view, { firstLine: line, lastLine: Math.min(line + 1, view.state.doc.lines) });
    return comparison;
  }

  /** Shows the values of these calls until the next change. It scrolls to the first, unless somebody is typing. */
  light(calls: readonly RecordedCall[]): void {
    const view = this.#view;
    const { state } = view;
    const fitting = calls.filter(
      (call) =>
        (withEditorLines(call, state.doc).lines.at(-1)?.line ?? Infinity) <= state.doc.lines,
    );
    const lit = state.field(litLines)?.calls ?? [];
    if (lit.length === fitting.length && lit.every((call, i) => call === fitting[i])) return;
    view.dispatch({ effects: setLitCalls.of(fitting) });
    if (fitting[0] && !view.hasFocus && !state.field(solutionLines))
      scrollToLines(view, findCallLines(fitting[0], state.doc));
  }

  /** Scrolls to the cursor. */
  showCursor(takesFocus: boolean): void {
    const { anchor, head } = this.#view.state.selection.main;
    this.#select(anchor, head, takesFocus);
  }

  openSearch(): void {
    openSearchPanel(this.#view);
  }

  goToLine(line: number, column: number): void {
    const { doc } = this.#view.state;
    const at = doc.line(Math.min(line, doc.lines));
    this.#select(Math.min(at.from + column - 1, at.to));
  }

  #select(anchor: number, head = anchor, takesFocus = true): void {
    this.#view.dispatch({ selection: { anchor, head } });
    const { number } = this.#view.state.doc.lineAt(anchor);
    scrollToLines(this.#view, { firstLine: number, lastLine: number });
    if (!takesFocus) return;
    this.#view.dispatch({ effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    this.#view.focus();
  }
}

/** The next Tab leaves the editor, even if Escape does something else as well. */
function leaveWithTab(view: EditorView): boolean {
  view.setTabFocusMode(LEAVE_MS);
  return false;
}

/** For how long after Escape the key Tab moves the focus instead of indenting. */
const LEAVE_MS = 2000;
