import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { splitSolution } from '../../dev/checks/split-solutions.ts';
import { ownPaxos } from '../../dev/e2e/instructor/own-paxos.ts';
import { joinFiles, splitFiles } from '../../teaching/attempt/own-files.ts';
import { type Exercise, exercises, findExercise } from '../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { arrangeAsFiles } from './arrange-as-files.ts';
import { inFileOrder, markedLines, diffSteps } from './rows.ts';
import { sideBySide } from './side-by-side.ts';
import { stepCodeOf } from './step-code.ts';
import { inseparableFrom, withOurSteps } from './transplant.ts';

function compared(exercise: Exercise, code: string) {
  return diffSteps(
    ...stepCodeOf([code, solutionOf(exercise)], unwrittenStub(exercise), exercise.steps),
  );
}

describe.each(exercises())('$id', (exercise) => {
  const solution = solutionOf(exercise);

  test('each step of the solution is found, and no line differs from itself', () => {
    const steps = compared(exercise, solution);
    expect(steps.slice(0, -1).filter((rows) => rows.length === 0)).toEqual([]);
    expect(steps.flat().filter(({ differs }) => differs)).toEqual([]);
  });
});

const paxos = findExercise('05');
const renamed = solutionOf(paxos)
  .replaceAll('voices', 'who')
  .replaceAll(/\benter\(/g, 'begin(')
  .replaceAll("'retry'", '"again"');
const marked = (code: string) =>
  compared(paxos, code).map((rows) =>
    rows.flatMap((row) => (row.differs ? row.theirs?.text.trim() : [])),
  );

test('with other names, only the line with the bug is marked, in each step that uses it', () => {
  expect(marked(renamed).flat()).toEqual([]);
  const bug = ['this.who.keys();'];
  expect(marked(renamed.replace('who.clear', 'who.keys'))).toEqual([[], [], bug, bug, bug, [], []]);
});

test("a message's type isn't a name of their own", () => {
  const code = renamed.replace("(from, { type: 'promise'", "(from, { type: 'promis'");
  expect(marked(code)[0]).toEqual([expect.stringContaining("'promis'")]);
});

test('a change outside the steps is shown, too', () => {
  const code = renamed.replace('this.wanted = value;', 'this.wanted = null;');
  expect(marked(code).at(-1)).toEqual(['this.wanted = null;']);
});

test('both sides come in the order of their files, with all their lines and marks', () => {
  for (const rows of compared(paxos, ownPaxos())) {
    const ordered = inFileOrder(rows);
    for (const side of ['theirs', 'ours'] as const)
      expect(ordered.flatMap((row) => row[side]?.number ?? [])).toEqual(
        rows.flatMap((row) => row[side]?.number ?? []).toSorted((a, b) => a - b),
      );
    expect(markedLines(ordered)).toEqual(markedLines(rows));
  }
});

test('a bare brace is only marked if nothing else shows the difference', () => {
  const marks = (...bodies: readonly [string, string]) => {
    const [theirs = '', ours = ''] = bodies.map((body) => `function f() {\n${body}\nend();\n}`);
    const rows = diffSteps(...stepCodeOf([theirs, ours], '', [['f']])).flat();
    return [...markedLines(rows)].map(({ text }) => text);
  };
  expect(marks('if (a) {\nb();\n}', 'b();')).toEqual(['if (a) {']);
  expect(marks('if (a) {\nb();\nc();\n}', 'if (a) {\n}\nb();\nc();')).toEqual(['}', '}']);
});

test('steps that share fields are only replaced one by one if the fields are like ours', () => {
  expect(inseparableFrom(paxos, renamed, 4)).toEqual([4]);
  expect(inseparableFrom(paxos, ownPaxos(), 4)).toEqual([3, 4, 5, 6]);
});

test('two of our steps use the fields that they share with steps that stay', () => {
  expect(withOurSteps(paxos, renamed, [3, 4])).not.toContain('this.voices');
});

describe('an attempt in several files', () => {
  const right = joinFiles([...splitSolution('05')].map(([name, code]) => ({ name, code })));
  const wrong = right.replace('Math.floor(n / 2) + 1', 'Math.ceil(n / 2)');

  test("only differs where its code does, and a line has its own file's name and number", () => {
    expect(
      compared(paxos, right)
        .flat()
        .filter(({ differs }) => differs),
    ).toEqual([]);
    const rows = compared(paxos, wrong).find((step) => step.some(({ differs }) => differs))!;
    const ballots = splitFiles(wrong, '').at(-1)!.code.split('\n');
    const line = ballots.findIndex((text) => text.includes('Math.ceil')) + 1;
    for (const columns of [80, 120])
      expect(
        stripVTControlCharacters(sideBySide(inFileOrder(rows), { name: 'theirs', columns })),
      ).toMatch(
        new RegExp(String.raw`in ballots\.ts.*\n.*majority.*\n +${line} - +return Math\.ceil`),
      );
  });

  test('has the solution arranged like its files for a plain diff', () => {
    expect(arrangeAsFiles(solutionOf(paxos), splitFiles(wrong, ''))).toEqual([
      ...splitSolution('05').values(),
    ]);
  });

  test('takes our steps as one file, in which they find all names', () => {
    const code = withOurSteps(paxos, right, [1]);
    expect(code).not.toMatch(/from '\.|Imported file/);
    expect(marked(code)).toEqual(marked(withOurSteps(paxos, solutionOf(paxos), [1])));
  });
});

test('an arrow leaves the sign of a missing line visible', () => {
  const texts = ['function f() {\nwrite();\n}', 'function f() {\nwrite();\nflush();\n}'] as const;
  const rows = diffSteps(...stepCodeOf(texts, '', [['f']])).flat();
  const text = sideBySide(rows, { name: 'theirs', columns: 80, pointed: [2, 3] });
  expect(stripVTControlCharacters(text)).toContain('2›  write();\n   3›+ flush();');
});

test.each([40, 80, 100, 101, 160])(
  'in %d columns, no line is too long, and no code is lost',
  (columns) => {
    const rows = compared(paxos, renamed).flat();
    const lines = stripVTControlCharacters(sideBySide(rows, { name: 'theirs', columns })).split(
      '\n',
    );
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
    const left = lines.slice(1).map((line) => line.split('│')[0]?.slice(7));
    const code = rows.map(({ theirs }) => theirs?.text ?? '');
    expect(left.join('').replaceAll(' ', '')).toContain(code.join('').replaceAll(' ', ''));
  },
);
