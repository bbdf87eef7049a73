// What the visitor can do with their code as a whole: replace it, look at its versions, restore one, and open files.
// work/drafts.ts keeps the code safe, and this file brings the result into Build and says what has happened.
import { element, fill } from '../../../../web/dom.ts';
import { formatAddress } from '../../address.ts';
import type { Link } from '../../link.ts';
import { type PageExercise, shortNameOf } from '../exercise.ts';
import { exercises } from '../page-data.ts';
import type { WorkAction } from '../site/own-work.ts';
import { announceProgress } from '../site/progress.ts';
import { drafts, isOwnWork } from '../work/drafts.ts';
import { originBeforeOpening, ORIGINS } from '../work/versions.ts';
import { carryWhileHere } from './carry-on-page.ts';
import { joinChosenFiles } from './chosen-files.ts';
import { showNote } from './code-view.ts';
import { copyFromCourse, downloadAll, openDownload } from './downloads.ts';
import { fromFile } from './incoming.ts';
import type { State, Viewing } from './state.ts';
import { showVersions } from './versions-view.ts';

/** What this file needs of Build. */
export interface BuildAccess {
  readonly state: State;
  /** Until an exercise is opened, `state` is only a placeholder. */
  readonly hasOpened: boolean;
  /** Shows an exercise afresh, with the visitor's code unless there's a text to look at. */
  open(exercise: PageExercise, text?: string, viewing?: Viewing): void;
  /** Puts the visitor's stored code into the editor, and leaves the rest of the screen as it is. */
  showStored(text: string): void;
  showRunOf(link: Link): void;
  showNextStep(): void;
}

export class OwnCode {
  readonly #build: BuildAccess;
  /** The code that was replaced last, which the note's "Bring back" restores. */
  #lastReplaced = '';
  #hasAskedToPersist = false;

  constructor(build: BuildAccess) {
    this.#build = build;
  }

  /** Saves what the visitor has typed. `before` is what the editor showed before that. */
  save(text: string, before: string): void {
    const { exercise } = this.#build.state;
    element('linked').textContent = '';
    // Without a clipboard, "Share" leaves its link in the address. A reload mustn't show that older code.
    if (location.hash.includes('=')) dropLinkFromAddress(exercise);
    void drafts.type(exercise, text, before).then((hasKept) => {
      if (hasKept) showNote(OTHER_TAB);
      // Even an empty note warns of unsaved code.
      else if (drafts.store.isUnsaved(exercise.id)) showNote('');
    });
    // Firefox puts this question to the visitor, so it waits until they have something to lose.
    if (!this.#hasAskedToPersist) void navigator.storage?.persist?.().catch(() => false);
    this.#hasAskedToPersist = true;
  }

  /** Opens an exercise with the visitor's present code. */
  show(exercise = this.#build.state.exercise): void {
    this.#build.open(exercise);
    if (location.hash.includes('=')) dropLinkFromAddress(exercise);
    location.hash = formatAddress(shortNameOf(exercise), 'build');
  }

  /** Shows the stored code, if something other than the editor has changed it. */
  followDraft(): void {
    const { state, hasOpened } = this.#build;
    const text = drafts.textOf(state.exercise);
    if (hasOpened && text !== state.text) this.#build.showStored(text);
  }

  async startOver(): Promise<void> {
    const { exercise } = this.#build.state;
    await this.#replace(exercise, exercise.stub, ORIGINS.startOver);
  }

  async startBlank(exercise: PageExercise): Promise<void> {
    await this.#replace(exercise, exercise.blank ?? exercise.stub, ORIGINS.blank);
  }

  /** Opens an exercise with the visitor's earlier code in it, or says why that isn't carried. */
  async startCarried(id: string): Promise<void> {
    const result = await carryWhileHere(id, this.#build.state, showNote);
    if (result === undefined) return;
    const { into, text, sentence } = result;
    if (text === undefined) return showNote(sentence);
    if (await this.#replace(into, text, ORIGINS.carry, { sentence })) this.#build.showNextStep();
  }

  /** A given answer changes only a line, so everything else on the screen stays as it is. */
  async takeAnswer(text: string): Promise<void> {
    const { exercise, viewing } = this.#build.state;
    const options = viewing ? {} : { show: () => this.followDraft() };
    await this.#replace(exercise, text, ORIGINS.answer, options);
  }

  /** Makes the code that the visitor is looking at their own. */
  async takeViewed(): Promise<void> {
    const { exercise, text, viewing } = this.#build.state;
    if (viewing?.kind === 'version') return this.#restore(text);
    if (viewing === undefined || !(await this.#replace(exercise, text, ORIGINS.link))) return;
    this.#build.showRunOf(viewing.link);
    // Otherwise, the list would later name this code after whatever replaces it, and it would look like their own.
    if (isOwnWork(exercise, text))
      await drafts.versions.add(exercise.id, [
        { text, origin: ORIGINS.fromLink, time: Date.now() },
      ]);
  }

  bringBack(): Promise<void> {
    return this.#restore(this.#lastReplaced);
  }

  showVersions(): Promise<void> {
    const { exercise } = this.#build.state;
    return showVersions(exercise, {
      look: (version) => {
        dropLinkFromAddress(exercise);
        this.#build.open(exercise, version.text, { kind: 'version', version });
      },
      restore: ({ text }) => void this.#restore(text),
    });
  }

  /** Does what a button about the visitor's work says. For `open`, they have chosen the files. */
  async manage(action: WorkAction): Promise<void> {
    if (action === 'open') {
      const field = element<HTMLInputElement>('files');
      const files = [...(field.files ?? [])];
      field.value = '';
      return this.openFiles(files);
    }
    const sentence = await (action === 'download'
      ? downloadAll()
      : copyFromCourse(action.slice('copy '.length)));
    this.#reopenIfChanged();
    tell(sentence);
  }

  /** Opens the files that the visitor has chosen or dropped. */
  async openFiles(chosen: readonly File[]): Promise<void> {
    const mains = new Set([this.#build.state.exercise, ...exercises].map(({ file }) => file));
    const files = await joinChosenFiles(chosen, [...mains]);
    const sentences: string[] = [];
    for (const file of files) {
      if (/\.(?:zip|json(?:\.txt)?)$/i.test(file.name)) {
        sentences.push(await openDownload(file));
        this.#reopenIfChanged();
        continue;
      }
      const came = await fromFile(file, exercises, this.#build.state.exercise);
      if (came.kind === 'refused') sentences.push(came.sentence);
      else if (!(await this.#replace(came.exercise, came.code, originBeforeOpening(file)))) return;
    }
    if (sentences.length > 0) tell(sentences.join(' '));
  }

  #reopenIfChanged(): void {
    const { exercise, text, viewing } = this.#build.state;
    if (this.#build.hasOpened && !viewing && text !== drafts.textOf(exercise))
      this.#build.open(exercise);
  }

  async #restore(text: string): Promise<void> {
    await this.#replace(this.#build.state.exercise, text, ORIGINS.restore);
  }

  /**
   * Makes a text the visitor's code, and tells them what has become of the code that they had. Resolves to whether that
   * has worked. `show` brings the new code into the editor.
   */
  async #replace(
    exercise: PageExercise,
    text: string,
    origin: string,
    { sentence = '', show = () => this.show(exercise) } = {},
  ): Promise<boolean> {
    const before = drafts.textOf(exercise);
    if (!(await drafts.replace(exercise, text, origin))) {
      tell(NO_SPACE, 'download all');
      return false;
    }
    show();
    announceProgress();
    this.#lastReplaced = before;
    if (before === text || !isOwnWork(exercise, before)) showNote(sentence);
    else showNote(`${sentence} ${KEPT}`.trim(), 'bring back');
    return true;
  }
}

export function dropLinkFromAddress(exercise: PageExercise): void {
  history.replaceState(null, '', formatAddress(shortNameOf(exercise), 'build'));
}

/** Files can be opened on the home page as well as in Build, so this says something wherever the visitor is. */
function tell(sentence: string, offer?: 'download all'): void {
  if (element('home').hidden) showNote(sentence, offer);
  else fill('work-note', sentence);
}

const KEPT = 'Your earlier code is kept under "More", in "Versions".';
const OTHER_TAB = 'Another tab had other code, which is kept under "More", in "Versions".';
const NO_SPACE =
  "This browser's storage is full or off, so your code wasn't replaced. Download it, to be safe.";
