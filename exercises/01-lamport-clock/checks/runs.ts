// Plays what the test file's properties generate, and says which situations those runs have to cover.
import {
  cover,
  type FaultPlan,
  percentsOf,
  simulate,
  type Situations,
  type Trace,
  type TraceEvent,
} from '#harness';
import { HappensBefore } from './happens-before.ts';
import { cities, City, ForeignCity } from './cluster.ts';

/** A city writes a letter `to` another one. If `to` is the city itself, it works instead. */
interface Action {
  readonly atMs: number;
  readonly city: string;
  readonly to: string;
}

export const inWords = (action: Action) => `at ${action.atMs} ms ${action.city} ${labelOf(action)}`;
const labelOf = ({ city, to }: Action) => (city === to ? 'works' : `writes to ${to}`);

/** Coverage: each situation, with the percentage of runs that must have it. */
const situations: Situations<Trace> = {
  'a letter was read': [50, (trace) => trace.all('deliver').length > 0],
  'two events were concurrent': [
    50,
    (trace) => {
      const order = new HappensBefore(trace);
      const notes = trace.all('note');
      // If each came before the next one, they're all in order.
      return notes.some((note, i) => i > 0 && order.concurrent(notes[i - 1] as TraceEvent, note));
    },
  ],
};

export const covers = percentsOf(situations);

/** Five cities take these actions. All have the attempt's clock except argos, whose clock advances in uneven steps. */
export function inCities({ faults, actions }: { faults: FaultPlan; actions: readonly Action[] }) {
  const world = simulate({
    processes: Object.fromEntries(cities.map((id) => [id, id === 'argos' ? ForeignCity : City])),
    faults,
  });
  // A fault plan rarely repeats a letter that was really sent. So each city's first letter to byzantium is duplicated.
  for (const from of cities) world.setFate(from, 'byzantium', 1, { copiesAfterMs: [1, 80] });
  for (const action of actions) {
    const { atMs, city, to } = action;
    world.callAt(atMs, city, labelOf(action), (it) => (city === to ? it.work() : it.write(to)));
  }
  cover(situations, world.run().trace);
  return world;
}
