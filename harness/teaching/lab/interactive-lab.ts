// The one definition of a lab, from which the page, the terminal and the slides draw it. An exercise's `lab.ts` exports
// `interactiveLab`, a function that gets the exports of the attendee's file or of the solution, and returns this.
// That function mustn't run any of their code yet, so that a lab can be shown although a step is still to do.
import type { LabControl, LabSettings } from './controls.ts';
import type { LabLook, LabTimeline } from './lab-timeline.ts';

/** What a run has measured. Questions and tables are computed from it, and it's a row of the CSV. */
export type LabFacts = Readonly<Record<string, number | string | boolean>>;

/** A simulation with controls, in which people answer questions by trying. */
export interface InteractiveLab<Settings = LabSettings, Facts = LabFacts> {
  readonly title: string;
  /** What is simulated, and what isn't. The page and the terminal show it, and slides leave it to the speaker. */
  readonly model: string;
  readonly controls: { readonly [Name in keyof Settings]: LabControl };
  readonly start: Settings;
  /** Set if nothing in a run is random, so that other seeds would show nothing new. */
  readonly isExact?: true;
  /** Set if the exercise doesn't depend on its lab, so that people aren't led through it on their way to the code. */
  readonly isOptional?: true;
  /** Simulates one run. The result may only depend on the arguments, because any thread may ask for it. */
  run(settings: Settings, seed: number): LabOutcome<Facts>;
  readonly questions: readonly LabQuestion<Settings, Facts>[];
  /** What `npm run lab` prints. */
  readonly tables: readonly LabTable<Settings, Facts>[];
}

/** The result of a run, as plain data. */
export interface LabOutcome<Facts = LabFacts> {
  readonly facts: Facts;
  /** Up to four results that stand above the picture. A slide shows the first three. */
  readonly figures: readonly {
    readonly label: string;
    readonly value: string;
    readonly isBad?: boolean;
  }[];
  /** What the picture shows, in a sentence or two. It says what happened, and leaves the reason to the questions. */
  readonly summary: string;
  readonly picture: LabTimeline;
}

export interface LabQuestion<Settings = LabSettings, Facts = LabFacts> {
  /** Links and stored progress name the question by this, so it must never change. */
  readonly id: string;
  readonly question: string;
  readonly start: Partial<Settings>;
  /** The controls that people may change. Of the others, only those in `start` are shown. */
  readonly free: readonly (keyof Settings)[];
  /** Each goal in words, and whether the run meets it. The ticks stand above this run's picture, so don't use `factsWith`. */
  goals(run: JudgedLabRun<Settings, Facts>): Readonly<Record<string, boolean>>;
  /** Set if the question asks whether something can happen, which one run proves. Any other win needs all seeds. */
  readonly isOnceEnough?: true;
  /** The looks of the marks that the close-up should be about, the most important first. By default, the picture chooses. */
  readonly closeUpOf?: readonly LabLook[];
  readonly hint: string;
  /** One way to win, as changes to the question's start. */
  readonly answer: Partial<Settings> | 'impossible';
  /** A win shows the first one that fits. An impossible question has just one, which has to fit every position. */
  readonly explanations: readonly LabExplanation<Settings, Facts>[];
}

export interface LabExplanation<Settings, Facts> {
  readonly text: string;
  /** Whether what the text claims is true of a run. */
  fits(run: JudgedLabRun<Settings, Facts>): boolean;
}

export interface JudgedLabRun<Settings, Facts> {
  readonly settings: Settings;
  readonly facts: Facts;
  /** Runs the same seed with some other settings, to check a comparison that an explanation makes. */
  factsWith(changes: Partial<Settings>): Facts;
}

/** Each cell is measured with the lab's start, changed by the settings of its row and of its column. */
export interface LabTable<Settings = LabSettings, Facts = LabFacts> {
  readonly title: string;
  readonly rows: Readonly<Record<string, Partial<Settings>>>;
  readonly columns: Readonly<Record<string, Partial<Settings>>>;
  /** Sums up the runs of one cell, which has one for each seed. Use only ASCII, so that every terminal can show it. */
  cell(runs: readonly Facts[], column: string): string;
  readonly remark?: string;
}
