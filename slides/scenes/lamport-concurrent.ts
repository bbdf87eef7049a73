import { simulate } from '../../harness/engine/faults/simulate.ts';
import { Process, type ProcessId } from '../../harness/engine/simulator/process.ts';
import * as solution from '../../solutions/01-lamport-clock/lamport-clock.ts';
import type { Scene } from './scene.ts';
import type { Now } from '../../harness/web/stage/storyboard.ts';

type Code = typeof solution;
type Letter = { readonly type: 'letter'; readonly stamp: solution.Timestamp };

/** Two letters, and between them events that nothing puts into an order but their numbers. */
export const lamportConcurrent: Scene<Code> = {
  title: 'A concurrent pair',
  exercise: '01-lamport-clock',
  code: solution,
  latencyMs: 10,
  untilMs: 1000,
  faults: [],
  fields: ['clock.time'],
  hidden: [],
  start({ LamportClock }, { latencyMs, faults }) {
    class City extends Process<Letter> {
      clock = new LamportClock(this.id);

      work(): void {
        this.say('works', this.clock.tick());
      }

      write(to: ProcessId): void {
        const stamp = this.clock.send();
        this.say('writes', stamp);
        this.send(to, { type: 'letter', stamp });
      }

      receive({ stamp }: Letter): void {
        this.say('reads', this.clock.receive(stamp));
      }

      say(deed: string, stamp: solution.Timestamp): void {
        this.note(`${deed}, C = ${stamp.time}`, { deed, stamp });
      }
    }
    return simulate<City>({
      processes: { athens: City, byzantium: City, corinth: City },
      latencyMs,
      faults,
    })
      .callAt(0, 'athens', 'works', (city) => city.work())
      .callAt(10, 'athens', 'writes', (city) => city.write('byzantium'))
      .callAt(40, 'byzantium', 'works', (city) => city.work())
      .callAt(50, 'corinth', 'works', (city) => city.work())
      .callAt(60, 'byzantium', 'writes', (city) => city.write('corinth'))
      .callAt(90, 'corinth', 'works', (city) => city.work())
      .callAt(100, 'corinth', 'writes', (city) => city.write('athens'));
  },
  // Without servers, the stage shows every event of each city.
  storyboard: {
    people: ['athens', 'byzantium', 'corinth'],
    servers: [],
    shapes: {},
    carries: ({ message }) => String((message as Letter).stamp.time),
    has: (event) => (event.kind === 'note' ? String(stampOf(event).time) : undefined),
    stops: [
      {
        when: (event) => event.kind === 'note' && event.process === 'byzantium',
        say: (now) =>
          timeOf(now, 'byzantium') > timeOf(now, 'athens')
            ? `A letter says ${timeOf(now, 'athens')}, so Byzantium's clock goes to ${timeOf(now, 'byzantium')}.`
            : `The letter says ${timeOf(now, 'athens')}, but Byzantium's clock only says ${timeOf(now, 'byzantium')}!`,
      },
      {
        when: (event) => event.kind === 'note' && event.process === 'corinth',
        say: (now) =>
          `Byzantium's clock shows ${timeOf(now, 'byzantium')}. Later, Corinth's shows ${timeOf(now, 'corinth')}.`,
      },
      {
        on: ['byzantium', 'corinth'],
        order: () => ({ word: 'no letter', look: 'open' }),
        say: 'No letter links them, so no clock knows the order.',
      },
      {
        on: ['corinth', 'byzantium'],
        order: (now) => ({
          word: `${timeOf(now, 'corinth')} < ${timeOf(now, 'byzantium')}`,
          look: 'bad',
        }),
        say: (now) =>
          timeOf(now, 'corinth') < timeOf(now, 'byzantium')
            ? `By the clocks, Corinth's ${timeOf(now, 'corinth')} came first. It didn't!`
            : 'Here, the clocks happen to agree with the real order.',
      },
    ],
  },
};

function timeOf(now: Now, city: ProcessId): number {
  return Number(now[city]?.has);
}

function stampOf({ about }: { readonly about: unknown }): solution.Timestamp {
  return (about as { stamp: solution.Timestamp }).stamp;
}
