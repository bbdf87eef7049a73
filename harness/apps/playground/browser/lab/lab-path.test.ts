import { expect, test } from 'vitest';
import { formatLabPath, parseLabPath } from './lab-path.ts';
import type { PageLab } from './page-lab.ts';

const lab: PageLab = {
  script: { code: '', path: '', names: [] },
  model: '',
  isOptional: false,
  seeds: [1, 2],
  controls: {
    cut: { kind: 'links', label: '', nodes: ['a', 'b', 'c'] },
    mode: { kind: 'choice', label: '', options: { plain: '', 'r=1/w:2': '' } },
  },
  start: { cut: ['a-b'], mode: 'plain' },
  questions: [{ id: 'stall', question: '', start: {}, free: ['cut'], hint: '', answer: {} }],
};

test.each(['stall', 'stall/cut:', 'stall/cut:a-c,b-c/run-2/mine', 'free/mode:r%3D1%2Fw%3A2'])(
  '%s is written as it was read',
  (path) => {
    const { place, notice } = parseLabPath(lab, path);
    expect([formatLabPath(lab, place), notice]).toEqual([path, '']);
  },
);

test('a lab that has only one run now opens a link to another run without a sentence', () => {
  const { place, notice } = parseLabPath({ ...lab, seeds: [1] }, 'stall/cut:a-c/run-5/mine');
  expect([formatLabPath(lab, place), notice]).toEqual(['stall/cut:a-c/mine', '']);
});

test.each([
  ['gone/cut:a-c', 'gone', 'free/cut:a-c'],
  ['stall/cut:a-z/mine', 'cut:a-z', 'stall/mine'],
  ['stall/mode:plain', 'mode:plain', 'stall'],
  ['free/run-3', 'run-3', 'free'],
  ['free/mode:r%3', 'mode:r%3', 'free'],
])('%s gets a sentence about %s, and opens %s', (path, refused, rest) => {
  const { place, notice } = parseLabPath(lab, path);
  expect(notice).toContain(`"${refused}"`);
  expect(formatLabPath(lab, place)).toBe(rest);
});
