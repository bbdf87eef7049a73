import { diagram, lineUp } from '../../harness/web/stage/diagram.ts';

const shapes = { new: 'burst', 'no-op': 'box' } as const;

/** Pictures of a cluster whose members change (exercise 18), by name. */
export const members: Readonly<Record<string, string>> = {
  'question-18': diagram({
    shapes,
    figures: lineUp(280, [120, 1032], {
      s1: '[old]',
      s2: '[old]',
      s3: '[new]',
      s4: '[new]',
      s5: '[new]',
    }),
    labels: [[576, 100, 'The [old] list of members is s1 to s3, and the [new] one is s1 to s5.']],
  }),
  'two-more': diagram({
    shapes,
    figures: lineUp(190, [120, 1032], {
      s1: { is: 'leader', below: '[old]' },
      s2: '[old]',
      s3: '[new]',
      s4: '[new]',
      s5: { is: 'leader', below: '[new]' },
    }),
    groups: [
      { around: ['s1', 's2'], value: 'old', says: '2 of the old 3' },
      { around: ['s3', 's4', 's5'], value: 'new', says: '3 of the new 5' },
    ],
    labels: [[576, 420, '✗ One term has two leaders, although nobody voted twice.']],
  }),
  'one-more': diagram({
    shapes,
    figures: lineUp(190, [150, 1002], {
      s1: '[old]',
      s2: { is: 'marked', below: '[new]' },
      s3: '[new]',
      s4: '[new]',
    }),
    groups: [
      { around: ['s1', 's2'], value: 'old', says: '2 of the old 3' },
      { around: ['s2', 's3', 's4'], value: 'new', says: '3 of the new 4' },
    ],
    labels: [[576, 420, '✓ Both need s2, which only votes once.']],
  }),
  'separate-majorities': diagram({
    shapes: { 'entry 3': 'burst' },
    figures: lineUp(180, [130, 1022], {
      s1: '[entry 3]',
      s2: '[entry 3]',
      s3: 'votes for s4',
      s4: { is: 'leader', below: 'wins term 3' },
    }),
    groups: [
      { around: ['s1', 's2'], value: 'entry 3', says: '2 of s1’s list {s1 s2 s3}' },
      { around: ['s3', 's4'], says: '2 of s4’s list {s2 s3 s4}' },
    ],
    labels: [
      [279, 60, 's1 has removed s4'],
      [873, 60, 's4 has removed s1'],
      [576, 420, '✗ Entry 3 is committed, but the new leader lacks it.'],
    ],
  }),
  'no-op-first': diagram({
    shapes,
    figures: {
      ...lineUp(190, [130, 650], {
        s1: { is: 'leader', below: '[no-op]\nof term 2' },
        s2: '[no-op]\nof term 2',
        s3: { is: 'marked', below: '[no-op]\nof term 2' },
      }),
      s4: { at: [1020, 190], above: 'asks for a vote', below: 'uses {s2 s3 s4}\nof term 1' },
    },
    groups: [{ around: ['s1', 's2', 's3'], value: 'no-op', says: '3 of the original 4' }],
    arrows: [{ from: 's3', to: 's4', says: '“No.”' }],
  }),
  'removed-server': diagram({
    size: 'side',
    figures: {
      s1: { at: [238, 140], is: 'leader', right: 'uses {s1 s2 s3}' },
      ...lineUp(410, [123, 583], {
        s2: {},
        s3: {},
        s4: { is: 'marked', timeLeft: 0.2, below: 'was removed' },
      }),
    },
    arrows: [
      { from: 's1', to: 's2' },
      { from: 's1', to: 's3', says: 'heartbeats' },
    ],
  }),
};
