import { noteSlip } from './slips.ts';

/** Counts generated rows. A row that can't happen is skipped, so a generator could test nothing and still pass. */
export class RowTally {
  readonly #byVerb = new Map<string, { example: string; generated: number; played: number }>();
  #schedules = 0;

  /** Runs a check, and counts its rows here, unless a tally further inside counts them. */
  during<T>(check: () => T): T {
    tallies.push(this);
    try {
      return check();
    } finally {
      tallies.pop();
    }
  }

  countSchedule(): void {
    this.#schedules++;
  }

  countRow(verb: string, example: string, isPlayed: boolean): void {
    let counts = this.#byVerb.get(verb);
    if (!counts) this.#byVerb.set(verb, (counts = { example, generated: 0, played: 0 }));
    counts.generated++;
    if (isPlayed) counts.played++;
  }

  /** Wrong code can make rows impossible, too. So these slips change no verdict, and only count for a solution. */
  noteSlips(): void {
    const verbs = [...this.#byVerb.values()];
    if (this.#schedules > 1 && verbs.every(({ played }) => played === 0))
      return noteSlip(`A generator played no row in ${this.#schedules} schedules.`);
    for (const { example, generated, played } of verbs)
      if (played === 0 && generated >= MIN_ROWS_TO_JUDGE)
        noteSlip(`A generator made ${generated} rows like '${example}', and none could be played.`);
  }
}

export const currentTally = (): RowTally | undefined => tallies.at(-1);

const tallies: RowTally[] = [];
/** Fewer rows of one verb may all be impossible by chance. */
const MIN_ROWS_TO_JUDGE = 30;
