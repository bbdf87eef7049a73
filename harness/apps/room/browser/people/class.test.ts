import { expect, test } from 'vitest';
import type { Classroom, Seat } from '../../seat.ts';
import { renderClass } from './class.ts';
import { renderCodeReview } from './review.ts';

const EXERCISE = '05-paxos';

/** Somebody who has been red at `agreement` for five minutes. */
function stuck(name: string, more: Partial<Seat> = {}): Seat {
  const at = { id: 'agreement', isRed: true, seconds: 300 };
  return {
    who: name,
    name,
    isAnonymous: false,
    exercise: EXERCISE,
    at,
    isStuck: true,
    isAway: false,
    ...more,
  };
}

function findVisits(people: readonly Seat[], isForAll: boolean) {
  const room: Classroom = {
    exercise: { id: EXERCISE, title: 'Paxos' },
    here: people.length,
    done: 0,
    elsewhere: 0,
    guarantees: [],
    people,
    common: { id: 'agreement', promise: '', red: 5, stuck: 5, isForAll, mistake: undefined },
  };
  return [...renderClass(room).text.matchAll(/data-helped="(\w+)"/g)].map(([, name]) => name);
}

test('who gets help from the front needs no visit, unless they asked for one', () => {
  const people = [
    stuck('asking', { waits: 60 }),
    stuck('askedAndSlept', { waits: 30, isAway: true }),
    stuck('quiet'),
    stuck('gone', { isAway: true }),
    stuck('ahead', { exercise: '06-raft' }),
  ];
  expect(findVisits(people, false)).toEqual(['asking', 'askedAndSlept', 'quiet', 'ahead']);
  expect(findVisits(people, true)).toEqual(['asking', 'askedAndSlept', 'ahead']);
});

test('every hand can be lowered, however long the queue is', () => {
  const people = Array.from({ length: 20 }, (_, i) => stuck(`p${i}`, { waits: 0 }));
  expect(findVisits(people, false)).toEqual(people.map(({ name }) => name));
});

test('code that was fixed while it is open no longer shows its failure', () => {
  const review = {
    kind: 'shown',
    subject: 'Exercise 05',
    codeVersion: '1',
    code: '',
    story: '',
    mark: undefined,
    hint: 'Who promised?',
    focus: { id: 'agreement', isRed: true, sentence: 'Two values.' },
    comparison: { kind: 'none', why: '' },
  } as const;
  expect(renderCodeReview(stuck('Ada'), review).text).toMatch(/Two values.*Who promised/s);
  const { text } = renderCodeReview(stuck('Ada'), review, stuck('Ada', { at: undefined }));
  expect(text).toMatch(/outdated.*all guarantees are green/s);
  expect(text).not.toContain('Two values');
});
