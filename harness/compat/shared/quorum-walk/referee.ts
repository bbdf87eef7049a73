// Keeps the old path exercises/shared/quorum-walk/referee.ts working, with the old names of `Monitor` and its members.
import { Monitor } from '../../../../exercises/shared/quorum-walk/monitor.ts';

export * from '../../../../exercises/shared/quorum-walk/monitor.ts';
export {
  /** @deprecated Use `Requirement`. */
  type Requirement as Demand,
} from '../../../../exercises/shared/quorum-walk/monitor.ts';

/** @deprecated Use `Monitor`. */
export class Referee extends Monitor {
  readonly turns = this.operations;

  get debt() {
    return this.owed && { ...this.owed, turn: this.owed.operation };
  }

  checkDebts(): void {
    this.checkOwedStores();
  }
}
