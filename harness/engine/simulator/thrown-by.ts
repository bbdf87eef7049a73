/** For tests: what a function throws. */
export function thrownBy<Thrown = unknown>(act: () => unknown): Thrown {
  try {
    act();
  } catch (error) {
    return error as Thrown;
  }
  throw new Error('nothing was thrown');
}
