import { here } from '../simulator/stack.ts';
import type { Observer } from './step-world.ts';

/** Records which line of the code under test does what, while a step runs again. */
export class SourceLineRecorder implements Observer {
  /** For each event: the line that caused it. */
  readonly places: (string | undefined)[] = [];
  /** For each field: the line that used it last. */
  readonly fieldPlaces = new Map<string, string>();

  happens(): void {
    this.places.push(here());
  }

  /** Records the lines that use the fields of the process. */
  during(instance: object, run: () => void): void {
    const fields = Object.entries(instance).filter(([, value]) => typeof value !== 'function');
    for (const [key, value] of fields) this.#watch(instance, key, value);
    try {
      run();
    } finally {
      for (const [key] of fields) {
        if (!Object.hasOwn(instance, key)) continue;
        const value: unknown = Reflect.get(instance, key);
        Object.defineProperty(instance, key, { ...FIELD, value, writable: true });
      }
    }
  }

  #watch(instance: object, key: string, value: unknown): void {
    let current = value;
    const touched = (): void => {
      const place = here();
      if (place !== undefined) this.fieldPlaces.set(key, place);
    };
    Object.defineProperty(instance, key, {
      ...FIELD,
      get: () => {
        touched();
        return current;
      },
      set: (next) => {
        touched();
        current = next;
      },
    });
  }
}

const FIELD = { configurable: true, enumerable: true };
