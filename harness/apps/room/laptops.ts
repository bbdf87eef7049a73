// Usually a person has one browser or checkout, which this file calls a laptop, and both have the same id. Somebody
// whom the instructor has merged has several. These may all go on reporting, so one report has to speak for the person.
import { isDeepStrictEqual } from 'node:util';
import { digestOfKey } from './names.ts';
import type { MergedLaptop } from './progress.ts';
import type { RoomReport } from './report.ts';

export class Laptops {
  readonly #merged: Map<string, MergedLaptop>;
  /** Each laptop's latest report and its time, by the laptop's id. The report that has changed last comes last. */
  readonly #heard = new Map<string, { readonly report: RoomReport; readonly seenAt: number }>();

  constructor(merged: readonly MergedLaptop[]) {
    this.#merged = new Map(merged.map((each) => [each.laptop, each]));
  }

  /** What has to outlast a restart. */
  get merged(): readonly MergedLaptop[] {
    return [...this.#merged.values()];
  }

  /** The id of a laptop's owner. For the id that somebody had before a merge, that's the one which they have now. */
  ownerOf(laptop: string): string {
    return this.#merged.get(laptop)?.who ?? laptop;
  }

  /** Records a report, and returns whether its name is the one that the owner wants. */
  hear(report: RoomReport, seenAt: number): boolean {
    const laptop = digestOfKey(report.key);
    if (!isDeepStrictEqual(this.reportOf(laptop), report)) this.#heard.delete(laptop);
    this.#heard.set(laptop, { report, seenAt });
    const merged = this.#merged.get(laptop);
    if (merged === undefined) return true;
    this.#merged.set(laptop, { ...merged, typedName: report.name });
    return report.name !== merged.typedName && report.name !== '';
  }

  reportOf(laptop: string): RoomReport | undefined {
    return this.#heard.get(laptop)?.report;
  }

  /**
   * The reports that a person's laptops have sent since a time. The last one speaks for the person: it's the one that
   * asks for help, or else shows code, or else has changed last.
   */
  reportsOf(who: string, since: number): readonly RoomReport[] {
    const urgency = ({ needsHelp, shown }: RoomReport) => (needsHelp ? 2 : 0) + (shown ? 1 : 0);
    return [...this.#heard]
      .filter(([laptop, { seenAt }]) => this.ownerOf(laptop) === who && seenAt >= since)
      .map(([, { report }]) => report)
      .toSorted((a, b) => urgency(a) - urgency(b));
  }

  /** Forgets the reports of one laptop, but not whose it is. */
  forget(laptop: string): void {
    this.#heard.delete(laptop);
  }

  /** Gives the laptops of `other` to `who`. `typedNameOf` knows the names of laptops that haven't been merged before. */
  merge(who: string, other: string, typedNameOf: (laptop: string) => string): void {
    for (const laptop of [who, other])
      if (!this.#merged.has(laptop))
        this.#merged.set(laptop, { laptop, who, typedName: typedNameOf(laptop) });
    for (const each of this.merged)
      if (each.who === other) this.#merged.set(each.laptop, { ...each, who });
  }
}
