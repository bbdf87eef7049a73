import { expect, test } from 'vitest';
import { breaking } from './nemesis.ts';
import { Commentary } from './commentary.ts';

const keys = (kills: number, cuts: number) =>
  breaking(kills, cuts)
    .map(([key]) => key)
    .join(' ');

test('kills and cuts as often as it was asked to, and mends each before the next', () => {
  expect(keys(2, 0)).toBe('any r any r a r r q');
  expect(keys(0, 2)).toBe('c h c h q');
  expect(keys(20, 30).replaceAll('any r ', '')).toBe(`${'c h '.repeat(30)}a r r q`);
  expect(keys(20, 30).replaceAll('c h ', '')).toBe(keys(20, 0));
});

test('a cut lasts until the next leader has confirmed a write', () => {
  const commentary = new Commentary(['s1', 's2', 'alice'], () => {});
  let at = 0;
  const notes = (process: string, text: string, about: object) => {
    commentary.happened({ kind: 'note', process, at: ++at, data: { text, about } });
    return commentary.hasTakenOver;
  };
  const does = (op: string) =>
    notes('alice', op, { invoked: { op } }) || notes('alice', 'done', { responded: true });
  for (const process of ['s1', 's2', 'alice']) commentary.happened({ kind: 'start', process, at });
  notes('s1', 'leads term 1', { leads: 1 });
  commentary.happened({ kind: 'cut', process: '', at, data: { text: '', links: [['s1', 's2']] } });
  expect([
    does('write'),
    notes('s2', 'leads term 2', { leads: 2 }),
    does('read'),
    does('write'),
  ]).toEqual([false, false, false, true]);
});

test('the first kill waits until a worker knows that it holds the lease', () => {
  const commentary = new Commentary(['store', 'anna'], () => {}, undefined, true);
  const targetAfter = (process: string, text: string, about: object) => {
    commentary.happened({ kind: 'note', process, at: 1, data: { text, about } });
    return commentary.isWell && commentary.target();
  };
  for (const process of ['store', 'anna']) commentary.happened({ kind: 'start', process, at: 0 });
  expect(targetAfter('store', 'has anna 1', { by: 'anna' })).toBe(false);
  expect(targetAfter('anna', 'holds 1', { leads: 1 })).toBe('anna');
});
