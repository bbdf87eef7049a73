// Highlights the lines of the editor that ran in a recorded call, and shows their values beside them. The values are
// attributes that the style sheet displays, and not text, so that nobody edits or copies them.
import { StateEffect, StateField, type Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { RecordedCall } from '../../../engine/story/recording/recording.ts';

const setLit = StateEffect.define<DecorationSet>();
export const litLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, { docChanged, effects }) =>
    docChanged ? Decoration.none : (effects.find((it) => it.is(setLit))?.value ?? before),
  provide: (field) => EditorView.decorations.from(field),
});

/** Lights the calls, and scrolls to the first. For somebody who's typing, nothing scrolls and values take no room. */
export function light(view: EditorView, calls: readonly RecordedCall[]): void {
  const { state, hasFocus } = view;
  // Several calls of a function may take different branches. A line has the values of the first that ran it.
  const taken = new Set<number>();
  const distinct = calls.flatMap(({ name, title, remark, lines }, i) => {
    // A call that only got further than an earlier one would read as its continuation.
    const ranAllOf = (other: RecordedCall) =>
      other.lines.every(({ line }) => lines.some((it) => it.line === line));
    if (calls.slice(0, i).some((other) => other.name === name && ranAllOf(other))) return [];
    const own = lines.filter(({ line }) => !taken.has(line));
    for (const { line } of own) taken.add(line);
    return { title: remark ? `${title}. ${remark}` : title, lines: own };
  });
  const ranges = distinct.flatMap(({ title, lines }) =>
    lines.flatMap(({ line, values }, i) => {
      const attributes = {
        class: hasFocus ? 'ran tight' : 'ran',
        title: `${title}\n${values}`,
        ...(values !== '' && { 'data-values': values }),
      };
      const { from } = state.doc.line(line);
      const lit = Decoration.line({ attributes }).range(from);
      if (i > 0 || hasFocus) return lit;
      return [Decoration.widget({ widget: new Title(title), block: true }).range(from), lit];
    }),
  );
  view.dispatch({ effects: setLit.of(Decoration.set(ranges, true)) });
  if (ranges[0] !== undefined && !hasFocus) scrollTo(view, ranges[0].from);
}

/** Says who made a call, when, and with which arguments. */
class Title extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('p'), {
      className: 'call',
      textContent: this.#text,
    });
  }
}

/** Scrolls only the editor. CodeMirror's `scrollIntoView` would also scroll a phone's page away from the run. */
function scrollTo(view: EditorView, position: number): void {
  // A line's place is only an estimate until it's drawn.
  for (let pass = 0; pass < 3; pass++) {
    view.scrollDOM.scrollTop = view.lineBlockAt(position).top / view.scaleY - ABOVE_PX;
    view.requestMeasure();
    view.coordsAtPos(position);
  }
}

/** Applies changes. When the values go, the cursor's line stays where it is on the screen. */
export function updateSteadily(transactions: readonly Transaction[], view: EditorView): void {
  const { state, hasFocus } = view;
  if (!hasFocus || !state.field(litLines, false)?.size) return view.update(transactions);
  const { from } = state.doc.lineAt(state.selection.main.from);
  const before = view.coordsAtPos(from);
  view.update(transactions);
  if (before === null || view.state.field(litLines) === state.field(litLines)) return;
  const after = view.coordsAtPos(transactions.reduce((at, it) => it.changes.mapPos(at), from));
  view.scrollDOM.scrollTop += ((after ?? before).top - before.top) / view.scaleY;
}

/** How much stays in sight above the first highlighted line, so that the function's signature shows. */
const ABOVE_PX = 64;
