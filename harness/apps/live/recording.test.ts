import { expect, test } from 'vitest';
import { LiveRecording } from './recording.ts';
import type { NodeEvent } from './node-event.ts';

function recorded(...events: readonly NodeEvent[]) {
  const recording = new LiveRecording(['a', 'b']);
  for (const event of events) recording.add(event);
  return recording.trace(Infinity);
}

test('puts the reports of all processes in order, and counts time from the first', () => {
  const trace = recorded(
    { process: 'b', at: 130, kind: 'deliver', cause: 'a 1', key: 'b 1' },
    { process: 'a', at: 100, kind: 'start', key: 'a 0' },
    { process: 'a', at: 110, kind: 'send', cause: 'a 0', key: 'a 1', to: 'b', data: 'hello' },
  );
  expect(trace.events).toMatchObject([
    { at: 0, kind: 'start' },
    { at: 10, kind: 'send', cause: 0, message: 'hello' },
    { at: 30, kind: 'deliver', cause: 1, from: 'a', to: 'b', message: 'hello' },
  ]);
});

test('knows of a message whose sender died before it could say so', () => {
  const sent = { key: 'a 1', from: 'a', at: 110, message: 'hello' };
  const trace = recorded({ process: 'b', at: 130, kind: 'deliver', cause: 'a 1', sent });
  expect(trace.events).toMatchObject([
    { process: 'a', kind: 'send', to: 'b', message: 'hello' },
    { process: 'b', kind: 'deliver', cause: 0 },
  ]);
});

test('a crash takes what was not flushed', () => {
  const write = (at: number, value: number): NodeEvent => {
    return { process: 'a', at, kind: 'write', data: { key: 'term', value } };
  };
  const trace = recorded(write(1, 3), { process: 'a', at: 2, kind: 'flush' }, write(3, 4), {
    process: 'a',
    at: 4,
    kind: 'crash',
  });
  expect(trace.all('forgot')).toMatchObject([{ keys: ['term'], left: [['term', 3]] }]);
});

test('knows from the disk what was saved right before a kill', () => {
  const term = (value: number) => ({ kind: 'write', key: 'term', value }) as const;
  const trace = recorded(
    { process: 'a', at: 1, kind: 'write', data: term(3) },
    { process: 'a', at: 1, kind: 'flush' },
    { process: 'a', at: 2, kind: 'crash' },
    { process: 'a', at: 3, kind: 'restart', saved: { flushes: 2, last: [[term(3)], [term(4)]] } },
  );
  expect(trace.events).toMatchObject([
    { kind: 'write', value: 3 },
    { kind: 'flush' },
    { kind: 'crash' },
    { kind: 'write', value: 4 },
    { kind: 'flush' },
    { kind: 'restart' },
  ]);
});

test('a crash comes after the last step, even if the signal was sent before', () => {
  const trace = recorded(
    { process: 'a', at: 2, kind: 'flush' },
    { process: 'a', at: 1, kind: 'crash' },
  );
  expect(trace.events).toMatchObject([{ kind: 'flush' }, { kind: 'crash' }]);
});

test("ends before a message until its sender's reports are read, however late", () => {
  const recording = new LiveRecording(['a', 'b']);
  const sent = { key: 'a 1', from: 'a', at: 110, message: 'hello' };
  recording.add({ process: 'b', at: 130, kind: 'deliver', cause: 'a 1', sent });
  recording.add({ process: 'b', at: 9_000, kind: 'flush' });
  expect(recording.trace().events).toEqual([]);
  recording.add({ process: 'a', at: 110, kind: 'send', key: 'a 1', to: 'b', data: 'hello' });
  expect(recording.trace().events).toMatchObject([{ kind: 'send' }, { kind: 'deliver' }]);
});

test('whoever comes from outside gets a place', () => {
  const sent = { key: 'a 1', from: 'curl', at: 110, message: 'hello' };
  const trace = recorded({ process: 'a', at: 110, kind: 'deliver', cause: 'a 1', sent });
  expect(trace.events[0]).toMatchObject({ process: 'curl', kind: 'send', to: 'a' });
});
