import { expect, test } from 'vitest';
import { HERE } from '../../../workspace/system/localhost.ts';
import { Day } from './day.ts';
import { openDayAt } from './rehearsal.ts';
import { resumeDay, type StoredDay } from './resume.ts';
import { NINE, plan } from './small-plan.ts';

const VENUE = '192.168.1.7';

function restart({ decided }: Day): Day {
  const file = JSON.stringify({ date: new Date(NINE).toDateString(), decided });
  return new Day(plan, () => NINE, resumeDay(plan, JSON.parse(file) as StoredDay, NINE));
}

/** Each event is a press of Next, or a start of the room at an address. */
test.each([
  ['a rehearsal', [HERE, 'next', VENUE], false],
  ['a rehearsal in two sittings', [HERE, 'next', HERE, VENUE], false],
  ['a rehearsal in a room that was open but unused', [VENUE, HERE, 'next', VENUE], false],
  ['a rehearsal that goes on', [HERE, 'next', HERE], true],
  ['the class after a rehearsal', [HERE, 'next', VENUE, 'next', VENUE], true],
  ['a class, after a start without --address', [VENUE, 'next', HERE, 'next', VENUE], true],
])('the day of %s (%j) is kept: %s', (_, events, isKept) => {
  let day = new Day(plan, () => NINE);
  for (const event of events) {
    if (event === 'next') day.move({ kind: 'next' });
    else {
      day = restart(day);
      openDayAt(day, event);
    }
  }
  expect(day.hasBegun).toBe(isKept);
});

test.each([
  [`${HERE}:8080`, true],
  [`${VENUE}:8080`, false],
  [undefined, false],
])("an older release's day at %s was a rehearsal: %s", (lastHost, isRehearsal) => {
  const old = new Day(plan, () => NINE);
  old.move({ kind: 'next' });
  const day = restart(old);
  expect(openDayAt(day, VENUE, lastHost)).toBe(isRehearsal);
  expect(day.hasBegun).toBe(!isRehearsal);
});
