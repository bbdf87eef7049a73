// Gives attempts the two iterator helpers that browsers have and Node 26 lacks, so that the same code gets the same
// verdict on every host. withheld.ts removes the other members that Node 26 lacks.
import { publishGuard } from '../../engine/simulator/running.ts';

const HELPERS = {
  includes(this: IteratorObject<unknown>, wanted: unknown, skipped = 0): boolean {
    return this.drop(skipped).some((item) => [item].includes(wanted));
  },
  join(this: IteratorObject<unknown>, separator?: string): string {
    return this.toArray().join(separator);
  },
};

/** Adds the helpers where they're missing. Their types are in for-attempts.d.ts. */
export function supplyBuiltIns(): void {
  for (const [key, value] of Object.entries(HELPERS))
    if (!(key in Iterator.prototype))
      Object.defineProperty(Iterator.prototype, key, { value, writable: true, configurable: true });
}

// Each instrumented attempt begins by calling this function. Importing this file installs nothing, so the library
// leaves other projects' built-ins alone.
publishGuard('supply', supplyBuiltIns);
