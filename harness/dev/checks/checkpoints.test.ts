import { expect, test } from 'vitest';
import { checkpointsIn } from './checkpoints.ts';

const read = (sentence: string) =>
  checkpointsIn(
    `1. **\`ask\`**: see exercise 12.\n2. **\`answer\`**: send \`vote\`.\n\n${sentence}\n\n3. **\`count\`**: add up.`,
    ['vote', 'one-log', 'repair'],
    "this.send(from, 'vote');",
  );

test.for<[sentence: string, green: string[], red: string[]]>([
  ['Write it now, until the test `vote` is\ngreen.', ['vote'], []],
  ['When `vote`, `one-log` and `repair` are green, go on.', ['vote', 'one-log', 'repair'], []],
  ['Now `vote` is green, but `repair` is red.', ['vote'], ['repair']],
  ['Now all but `repair` are green.', ['vote', 'one-log'], []],
  ['Now `vote` finds a bug, and `repair` turns red.', [], ['vote', 'repair']],
])('a checkpoint belongs to the step above it: %j', ([sentence, green, red]) => {
  expect(read(sentence)).toEqual([{ step: 2, green, red }]);
});

test.for([
  'Now the first two tests are green.',
  'Now `vote` passes.',
  'Now only `vote` is red.',
  'That takes care of `one-log`.',
  'Now `vote` is green, and so is `repair`.',
  'Now `one-lag` is green.',
])("a promise that isn't understood is refused: %s", (sentence) => {
  expect(() => read(sentence)).toThrow(sentence);
});
