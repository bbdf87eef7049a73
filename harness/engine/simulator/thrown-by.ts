/** For tests: what a function throws. An error that isn't of the given class is thrown again. */
export function thrownBy<Thrown = unknown>(
  act: () => unknown,
  kind?: new (...args: never) => Thrown,
): Thrown {
  try {
    act();
  } catch (error) {
    if (kind && !(error instanceof kind)) throw error;
    return error as Thrown;
  }
  throw new Error('nothing was thrown');
}
