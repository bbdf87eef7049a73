// Decides which text the editor shows, and how far Undo leads back from it. It needs no page, so the test of the store
// can play it.
import { history, isolateHistory } from '@codemirror/commands';
import {
  Annotation,
  Compartment,
  EditorState,
  type Extension,
  type TransactionSpec,
} from '@codemirror/state';
import { isProjected } from '../../../../../web/storage.ts';
import type { DraftExercise, Drafts } from '../../work/drafts.ts';
import { findChangedRange } from '../../work/changed-range.ts';

export type EditedFile = DraftExercise & { readonly file: string };

/** What this file needs of CodeMirror's view. */
export interface TextView {
  readonly state: EditorState;
  setState(state: EditorState): void;
  dispatch(change: TransactionSpec): void;
}

/** Marks a change that Build has asked for, and needn't hear about. */
export const isOpening = Annotation.define<true>();

const undoHistory = new Compartment();

/**
 * Undo and Redo only cover what was done in this tab. What they change is saved like typing, usually without a
 * version, so they would erase another tab's work if they led across it. That's why a text from elsewhere ends the
 * history.
 */
export class ShownText {
  readonly #view: TextView;
  readonly #drafts: Drafts;
  readonly #extensionsFor: (file: string, isReadOnly: boolean) => Extension;
  /** The exercise whose code was edited last, and that code's state while a read-only text is shown in its place. */
  #editable: { readonly id: string; readonly hidden?: EditorState } | undefined;

  constructor(
    view: TextView,
    drafts: Drafts,
    extensionsFor: (file: string, isReadOnly: boolean) => Extension,
  ) {
    this.#view = view;
    this.#drafts = drafts;
    this.#extensionsFor = extensionsFor;
  }

  /**
   * Shows the visitor's stored code for editing.
   *
   * @returns whether it's for the exercise that was edited last
   */
  open(exercise: EditedFile, text: string): boolean {
    const last = this.#editable;
    this.#editable = { id: exercise.id };
    if (last?.id !== exercise.id) this.#begin(exercise, text, false);
    else if (last.hidden) this.#view.setState(last.hidden);
    this.follow(exercise, text, [isOpening.of(true)]);
    return last?.id === exercise.id;
  }

  /** Shows a text that can't be changed. */
  openReadOnly(exercise: EditedFile, text: string): void {
    this.#editable &&= { hidden: this.#view.state, ...this.#editable };
    this.#begin(exercise, text, true);
  }

  /** Changes the open code to a text that has been stored. Undo reverts that only if this tab has replaced the one with the other. */
  follow(exercise: EditedFile, text: string, annotations: readonly Annotation<true>[] = []): void {
    const replacement = this.#drafts.takeReplacement(exercise);
    if (this.#shows(text)) return;
    const isFromHere = replacement?.text === text && this.#shows(replacement.before);
    this.edit(text, annotations);
    if (isFromHere) return;
    // CodeMirror can't clear a history, but it forgets one that's taken out.
    this.#view.dispatch({ effects: undoHistory.reconfigure([]) });
    this.#view.dispatch({ effects: undoHistory.reconfigure(history()) });
  }

  /** Changes the text as one step that Undo can revert, and puts the cursor where the two texts begin to differ. */
  edit(text: string, annotations: readonly Annotation<true>[] = []): void {
    const now = this.#view.state.doc.toString();
    if (now === text) return;
    const changes = findChangedRange(now, text);
    this.#view.dispatch({
      changes,
      // The old selection would be stretched over the new text, and the next key would delete all of that.
      selection: { anchor: changes.from },
      // A projector or another screen follows typing from a different window, and nobody is there to scroll.
      scrollIntoView: isProjected,
      annotations: [isolateHistory.of('full'), ...annotations],
    });
  }

  #shows(text: string): boolean {
    const { state } = this.#view;
    return state.doc.eq(state.toText(text));
  }

  #begin({ file }: EditedFile, doc: string, isReadOnly: boolean): void {
    const extensions = [
      EditorState.readOnly.of(isReadOnly),
      undoHistory.of(history()),
      this.#extensionsFor(file, isReadOnly),
    ];
    this.#view.setState(EditorState.create({ doc, extensions }));
  }
}
