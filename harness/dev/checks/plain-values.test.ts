// An odd value in a failure makes people look for a bug that concerns it, so it may only appear if it's the cause.
import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { toldOf } from '../../workspace/exercises/known-failures.ts';
import { isAsked } from './asked.ts';

/** Punctuation, an odd key, or a falsy value that was written or proposed. A key that was never written reads as null. */
const ODD =
  /🦉|\bx[.:]1|\b(?:write of|wrote|gave|proposed|learned|value) (?:0|''|false|null)[ ,.]|[ [](?:0|''|false|null) (?:\(version|in ballot)/;

/** By exercise, the known mistakes that mishandle such a value, or make one up. */
const CAUSED_BY_VALUES: Readonly<Record<string, readonly string[]>> = {
  '02': [
    'treats an empty value as missing',
    'takes null for a deletion, and cleans it up after ten days',
  ],
  '03': ['writes back the value of the operation', 'treats an empty value as missing'],
  '04': ['treats an empty value as none'],
  '05': [
    'saves what it accepted as text, with a | between the parts',
    'keeps a journal, with a ; between the records',
    'treats 0, an empty text, false and null as no value',
  ],
  '08': [],
};

test.for(Object.entries(CAUSED_BY_VALUES).filter(([number]) => isAsked(number)))(
  'the failures of %s only have an odd value if it is the cause',
  ([number, titles]) => {
    const odd = Object.entries(toldOf(findExercise(number))).filter(([, { sentence, later }]) =>
      ODD.test(`${sentence} ${later}`),
    );
    expect(odd.map(([title]) => title)).toEqual(titles);
  },
);
