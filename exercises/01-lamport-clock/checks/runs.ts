import {
  cover,
  type Draw,
  faultPlans,
  given,
  HappensBefore,
  listOf,
  percentsOf,
  simulate,
  type Situations,
  type Trace,
  type TraceEvent,
} from '#harness';
import { cities, City, ForeignCity } from './cities.ts';
import { compared } from './figures.ts';
import { laws } from './laws.ts';
import { compareLookalikes } from './lookalikes.ts';

const deeds = listOf(
  40,
  (draw: Draw) => ({
    atMs: draw.integer(0, 20) * 10,
    city: draw.pick(cities),
    to: draw.pick(cities),
  }),
  ({ atMs, city, to }) => `at ${atMs} ms ${city} ${labelOf(city, to)}`,
);

function labelOf(city: string, to: string): string {
  return city === to ? 'works' : `writes to ${to}`;
}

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

/** Five cities work and write letters, which may be lost, late or repeated. */
export const anyLetters = (law: 'clock' | 'order', table = '') =>
  given(faultPlans({ processes: cities }), deeds, (faults, all) => {
    const world = simulate({
      processes: Object.fromEntries(cities.map((id) => [id, id === 'argos' ? ForeignCity : City])),
      faults,
    });
    // A fault plan rarely repeats a letter that was really sent.
    for (const from of cities) world.setFate(from, 'byzantium', 1, { copiesAfterMs: [1, 80] });
    for (const { atMs, city, to } of all) {
      world.callAt(atMs, city, labelOf(city, to), (process) =>
        city === to ? process.work() : process.write(to),
      );
    }
    const { trace } = world.run();
    laws.check(trace, law);
    if (table !== '') {
      compared(table);
      compareLookalikes(all.length);
    }
    cover(situations, trace);
  });
