/** Why some code isn't carried, and what its author can do by hand. */
export class Refusal extends Error {
  /** The number of the exercise whose tests show the fault. Undefined if only another try at carrying does. */
  readonly exercise: string | undefined;

  constructor(sentences: string, exercise?: string) {
    super(`${sentences}\nNothing was changed.`);
    this.exercise = exercise;
  }
}
