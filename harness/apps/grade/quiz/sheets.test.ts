import { expect, test } from 'vitest';
import type { Quiz } from '../../../teaching/quiz/quiz.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { renderQuizKey } from './key.ts';
import { renderQuizSheet } from './sheets.ts';

test('the sheet and the key tell lines apart that have the same number in two files', () => {
  const change = { line: 3, file: 'tally.ts', what: 'is left out', isOwn: true };
  const fitting = [{ ...change, harm: undefined, consequence: undefined }];
  const quiz: Quiz = {
    questions: [{ process: 'a1', cluster: [], rows: [], unchanged: 'nothing', fitting }],
    listing: [
      { line: 3, file: 'main.ts', text: 'begin();' },
      { line: 3, file: 'tally.ts', text: 'count();' },
      { line: 4, file: 'tally.ts', text: 'end();' },
    ],
    tried: 1,
  };
  const paper = { name: 'ada', quiz, grade: { id: '05', points: 0, of: 100, guarantees: [] } };
  const wordsOf = (page: string) => page.replaceAll(/(?:<[^>]*>|\s)+/g, ' ');
  expect(wordsOf(renderQuizSheet(findExercise('05'), paper).text)).toContain(
    'main.ts 3 begin(); tally.ts 3 count(); 4 end();',
  );
  expect(wordsOf(renderQuizKey(paper, '').text)).toContain(
    '(10 points): Line 3 of tally.ts: count(); It is left out. What',
  );
});
