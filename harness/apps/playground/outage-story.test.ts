import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { OUR_OUTAGES } from '../../workspace/exercises/curriculum.ts';
import { outageIn } from '../../workspace/exercises/outage.ts';
import { storyInParts } from './outage-story.ts';

test.for(OUR_OUTAGES)(
  'the story of %s has an incident with its source, a model and a task',
  (id) => {
    const { incident, model, task } = storyInParts(outageIn(findExercise(id)).story);
    expect(incident).toContain('href="http');
    expect(model).toMatch(/In our model|We model/);
    expect(task).toMatch(/^(Make|Get|Leave) [^.]+\.$/);
  },
);

test("an instructor's story may be only a task", () => {
  expect(storyInParts('Stop `db`.')).toEqual({
    incident: '',
    model: '',
    task: 'Stop <code>db</code>.',
    teaser: 'Stop db.',
  });
});
