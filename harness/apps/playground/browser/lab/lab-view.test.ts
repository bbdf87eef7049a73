import { expect, test, vi } from 'vitest';
import { drawLabStage, type LabStageState } from './lab-view.ts';

// Node warns whoever reads its own localStorage.
vi.stubGlobal('localStorage', undefined);

const question = { id: 'q', question: 'Can it?', start: {}, answer: 'impossible' };
const rightClaim = {
  exercise: { id: '19-retry-storm' },
  lab: { questions: [question], start: {}, seeds: [1] },
  question,
  whose: 'mine',
  verdict: { kind: 'open', goals: {} },
  result: { kind: 'won', explanation: 'Because.', by: 'player' },
} as unknown as LabStageState;

test('"It can\'t be done" doesn\'t deny what the visitor has seen their code do', () => {
  const draw = (hasDoneImpossible: boolean) =>
    drawLabStage({ ...rightClaim, hasDoneImpossible }, '', false).text;
  expect(draw(false)).toContain('Right. No setting can.');
  expect(draw(true)).toContain('This code has met the goals, but with ours, no setting can.');
});
