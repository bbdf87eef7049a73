import { expectTypeOf, test } from 'vitest';
import * as harness from '../index.ts';
import type * as released from './released.test-d.ts';

// Somebody's own exercise may import anything that was released from '#harness'. `tsc` checks the types, and its error
// names the export that has changed.

type Then = typeof released;
type Now = typeof harness;
type None<Names extends never> = Names;

test('each value can be used as at the release', () => {
  type Changed = { [Name in keyof Then]: Now[Name] extends Then[Name] ? never : Name }[keyof Then];
  expectTypeOf<None<Changed>>().toBeNever();
});

test('each type takes and offers what it did at the release', () => {
  type All = released.Types;
  type Changed = { [Name in keyof All]: All[Name] extends true ? never : Name }[keyof All];
  expectTypeOf<None<Changed>>().toBeNever();
});

test('Process has the protected members that it had at the release', () => {
  type Own = harness.Process<'message'>;
  expectTypeOf<Own['send']>().toExtend<(to: string, message: 'message') => void>();
  expectTypeOf<Own['broadcast']>().toExtend<(message: 'message') => void>();
  expectTypeOf<Own['setTimer']>().toExtend<(timer: string, ms: number) => void>();
  expectTypeOf<Own['cancelTimer']>().toExtend<(timer: string) => void>();
  expectTypeOf<Own['now']>().toExtend<() => number>();
  expectTypeOf<Own['random']>().toExtend<() => number>();
  expectTypeOf<Own['disk']>().toExtend<harness.Disk>();
  expectTypeOf<Own['note']>().toExtend<(text: string, about?: unknown) => void>();
});

test('calls that were right at the release still compile', () => {
  // The door of 35043ce.
  expectTypeOf<harness.Live>({
    processes: {},
    door: {
      message: ({ id, key }) => [id + 1, key],
      answer: () => ({ id: 1, outcome: 'nothing' }),
    },
    judge: () => {},
  }).toBeObject();
  expectTypeOf(harness.playAgain).toBeCallableWith([], () => ({ verbs: {} }), harness.SETTINGS);
  expectTypeOf(harness.checkEnds).toBeCallableWith({} as harness.Trace, () =>
    harness.majorityOf([]),
  );
});
