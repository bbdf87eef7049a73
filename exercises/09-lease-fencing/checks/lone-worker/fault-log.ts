/**
 * `409`: the store answered with a conflict. `failed`: a request or its answer was lost or late. `paused`: anna or
 * her link was held up, which can cost her any number of requests.
 */
type Kind = '409' | 'failed' | 'paused';

interface LoggedFault {
  readonly kind: Kind;
  /** It's in the future if the fault lasts until then. */
  readonly atMs: number;
}

/** The faults that anna has met. They extend her deadlines, or excuse her. */
export class FaultLog {
  readonly #all: LoggedFault[] = [];

  add(kind: Kind, atMs: number): void {
    this.#all.push({ kind, atMs });
  }

  since(ms: number): readonly LoggedFault[] {
    return this.#all.filter(({ atMs }) => atMs >= ms);
  }

  anySince(ms: number): boolean {
    return this.since(ms).length > 0;
  }

  /** At most one request went wrong. The brief's limits allow for that much. */
  areMildSince(ms: number): boolean {
    const recent = this.since(ms);
    return recent.length <= 1 && recent[0]?.kind !== 'paused';
  }
}
