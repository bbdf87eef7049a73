// `#harness` when tests run: index.ts, with the options and fields of older releases.
import * as current from '../teaching/guarantee/guarantee.ts';
import { Broken } from '../engine/checks/verdict.ts';

export * from '../index.ts';

export const example = takingLaws(current.example);
export const safety = takingLaws(current.safety);
export const liveness = takingLaws(current.liveness);
export const exhaustive = takingLaws(current.exhaustive);

/**
 * Wraps a function that declares a guarantee, so that it also takes the option `laws`, the old name of `invariants`.
 */
function takingLaws<Declare extends (...args: never[]) => void>(declare: Declare): Declare {
  return new Proxy(declare, {
    apply: (_, self, [id, promise, options, ...rest]) =>
      Reflect.apply(declare, self, [
        id,
        promise,
        { invariants: options?.laws, ...options },
        ...rest,
      ]),
  });
}

// In older releases, a violation's `invariant` is called `law`.
Object.defineProperty(Broken.prototype, 'law', {
  configurable: true,
  get(this: Broken) {
    return this.objection.kind === 'unsafe' ? this.objection.name : undefined;
  },
});
