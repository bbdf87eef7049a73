import { expect, onTestFinished, test, vi } from 'vitest';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import type { ExerciseResult } from '../../workspace/runner/run.ts';
import { Member } from './member.ts';
import { RoomLink } from './room-link.ts';
import type { FailureFacts } from '../../engine/counterexample/failure-facts.ts';

function resultOf(
  verdict: Outcome['verdict'],
  points: number,
  sentence = '',
  kind: FailureFacts['kind'] = 'error',
): ExerciseResult {
  const parts: Outcome['parts'] = {
    heading: '',
    sentence,
    place: ['at lamport-clock.ts:3:1'],
    details: [],
  };
  const failure = { kind, promise: '', sentence, location: { file: 'lamport-clock.ts', line: 3 } };
  const guarantees = [{ id: 'counts', verdict, story: sentence, parts, failure } as Outcome];
  return {
    exercise: findExercise('01'),
    verdict,
    points,
    of: 100,
    guarantees,
    why: [],
    troubles: [],
    printed: [],
  };
}

test.each([
  ['lamport-clock.ts cannot be read: Unexpected token', 'holds', 100, 'syntax error'],
  ['anna threw ReferenceError: thi is not defined', 'holds', 100, 'undefined name'],
  ['anna threw Error: lost my way', 'error', 0, 'exception'],
] as const)('after green, "%s" reaches the room as %s', (story, counts, points, kind) => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Member.prototype, 'reportSoon').mockReturnValue();
  const tell = vi.spyOn(Member.prototype, 'tell');
  const link = new RoomLink({ address: '', name: '', key: '' }, () => {});
  link.tell(resultOf('holds', 100));
  link.tell(resultOf('error', 0, story, kind));
  expect(tell.mock.lastCall?.[0]).toMatchObject({ verdicts: { counts }, points, story });
});

test("an outage's code is shown in place of the last exercise's, until that's tested again", () => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Member.prototype, 'reportSoon').mockReturnValue();
  const tellRepair = vi.spyOn(Member.prototype, 'tellRepair');
  const link = new RoomLink({ address: '', name: '', key: '' }, () => {});
  link.tell({ ...resultOf('violated', 0, 'No addresses.'), exercise: findExercise('aws-dns') });
  link.tell(resultOf('holds', 100));
  const repair = {
    outage: 'aws-dns',
    code: expect.stringContaining('Dns'),
    story: 'No addresses.',
  };
  expect(tellRepair.mock.calls).toEqual([[repair], [undefined]]);
});
