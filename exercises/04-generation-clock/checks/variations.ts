import { crashAnywhere, type Process, Puppet, says, simulate } from '#harness';
import { type Message, Replica } from '../generation-clock.ts';
import { judge } from './laws.ts';
import { cluster, runs } from './runs.ts';

// More schedules for the guarantees that have a figure. The tests call them as `also.withCrashesOfReplicas()`.

/** What a replica said before a crash must be true afterwards, also when it was replacing a promise. */
export function withCrashesOfReplicas(): void {
  for (const requests of REQUESTS) {
    crashAnywhere('r1', (prepared) => {
      const clients = { east: Puppet, west: Puppet };
      const world = prepared(simulate<Process<Message>>({ processes: { r1: Replica }, clients }));
      for (const request of requests.split(', ')) {
        const [from = '', type = '', number] = request.split(' ');
        says(world, from, 'r1', {
          type,
          generation: Number(number),
          ...(type === 'accept' && { value: 'x' }),
        });
        world.runFor(20);
      }
      judge(world.trace, 'replicas')();
    });
  }
}

/** Half of a record can give the old generation a new owner, or the new generation the old one. */
const REQUESTS = [
  'east prepare 2, west prepare 2, west accept 3, west prepare 2, east prepare 4, west prepare 4',
  'east prepare 1, west prepare 2, west prepare 1, west accept 2, east prepare 2',
  'east prepare 1, west accept 2, west accept 2, east prepare 2',
];

/** A number that was used once stays used, whatever a crash does. */
export function withCrashesOfCoordinators(): void {
  crashAnywhere('east', (prepared) => {
    const world = prepared(cluster(3));
    for (let time = 1; time <= 4; time++) runs(world, 'east');
    runs(world.crash('east').restart('east'), 'east');
    judge(world.trace)();
  });
}
