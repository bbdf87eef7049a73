/** Why some code isn't carried, and what its author can do by hand. */
export class Refusal extends Error {
  /** The number of the exercise in which the author goes on. */
  readonly exercise: string;

  constructor(sentences: string, exercise: string) {
    super(`${sentences}\nNothing was changed.`);
    this.exercise = exercise;
  }
}
