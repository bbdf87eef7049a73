import { expect, test } from 'vitest';
import { Process } from '../../engine/simulator/process.ts';
import { playTour } from './play-tour.ts';
import { replaysOf } from './replays.ts';
import type { Tour } from './tour.ts';

class Player extends Process<string> {
  hits = 0;

  override start(): void {
    if (this.id === 'anna') this.send('ben', 'ball');
  }

  receive(): void {
    this.note(`hit ${++this.hits}`);
  }
}

const tour: Tour = {
  world: { processes: { anna: Player, ben: Player } },
  script({ waitFor, scene }) {
    waitFor('a serve', 'send');
    scene('calm', 'Anna serves.');
    waitFor('a hit', 'note');
    scene('calm', 'Ben hits.');
    waitFor('a second hit', 'note');
    scene('calm', 'Anna hits.');
  },
  takeOver: { challenge: 'Try.', crashes: ['ben'], findViolation: () => undefined },
};

test("a scene whose event doesn't happen has no caption, and the tour says what it waited for", () => {
  const { scenes, trouble } = playTour(tour);
  expect(scenes.map(({ caption }) => caption)).toEqual(['Anna serves.', 'Ben hits.']);
  expect(trouble).toContain('waiting for a second hit');
});

test('a scene has to be tied to an event', () => {
  const { trouble } = playTour({ ...tour, script: ({ scene }) => scene('calm', 'All is well.') });
  expect(trouble).toContain('The scene "All is well." is tied to no event.');
});

test("a scene's picture can be from before its end", () => {
  const { trace, scenes } = playTour({
    ...tour,
    script({ waitFor, scene, takePicture }) {
      waitFor('a serve', 'send');
      takePicture(0.5);
      waitFor('the ball', 'deliver');
      scene('calm', 'Anna serves.');
    },
  });
  expect(scenes).toMatchObject([{ endMs: 0.5 }]);
  expect(trace.entries.slice(0, scenes[0]!.last + 1).map(({ kind }) => kind)).not.toContain(
    'deliver',
  );
});

test('hidden events and fields are gone, and the scenes still end at their events', () => {
  const { trace, scenes } = playTour({
    ...tour,
    shows: ({ kind }) => kind !== 'start',
    hidesFields: true,
  });
  expect(scenes.map(({ last }) => trace.entries[last]?.kind)).toEqual(['send', 'note']);
  expect(JSON.stringify(playTour(tour).trace)).toContain('hits');
  expect(JSON.stringify(trace)).not.toMatch(/hits|starts/);
});

test('a move that the rule makes impossible is named, after the step that prevents it', () => {
  class Returner extends Player {
    override receive(): void {
      if (this.id === 'ben') this.send('anna', 'ball');
    }
  }
  const takeOver: Tour['takeOver'] = {
    challenge: 'Get the ball back.',
    crashes: [],
    findViolation: (trace) => (trace.all('deliver').length > 1 ? "It's back." : undefined),
  };
  const lacking = { ...tour, takeOver, world: { processes: { anna: Returner, ben: Returner } } };
  const moves = ['anna → ben message', 'ben → anna message'];
  const { saved } = replaysOf(lacking, { ...tour, takeOver }, { afterScenes: 0, moves });
  expect(saved.scenes.map(({ caption }) => caption)).toEqual([
    'Before the first move.',
    "Without the rule, ben sends “ball”. With it, ben says “hit 1”. So move 2 (ben → anna: ball) can't happen.",
  ]);
});

test('a card that changes at a hidden event shows that at its next one', () => {
  const { trace } = playTour({
    ...tour,
    formatter: { says: {}, stands: ({ fields }) => ({ is: `${fields['hits']} hits` }) },
    shows: ({ kind }) => kind === 'note',
  });
  expect(trace.entries.map(({ stands }) => stands?.is)).toEqual(['1 hits']);
});

test.each([
  ['', 1],
  ['lose ', 0],
  ['a copy of ', 2],
])('after the move "%s…", a message arrives %i times', (verb, times) => {
  const arrival = playTour(tour, { afterScenes: 1, moves: [] }).detour?.moves[0]?.id;
  const { trace, trouble } = playTour(tour, {
    afterScenes: 1,
    moves: [verb + arrival, 'Run 100 ms'],
  });
  expect(trouble).toBeUndefined();
  expect(trace.entries.filter(({ kind }) => kind === 'deliver')).toHaveLength(times);
});
