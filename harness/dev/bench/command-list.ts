// What `npm run bench` types. Each session begins in a checkout without a cache, and goes on in the order of a person's work.
import { readFileSync } from 'node:fs';
import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';
import { knownMistakes, typeable } from '../../workspace/exercises/known-mistakes.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';

export interface TimedCommand {
  /** The npm script, and its arguments. */
  readonly args: readonly string[];
  /** For a server, which never ends: what it prints once it's ready. */
  readonly until?: RegExp;
}

export interface Session {
  readonly title: string;
  /** The code in an exercise's file. Without it, all exercises have their stubs. */
  readonly attempt?: { readonly exercise: Exercise; readonly code: string };
  readonly commands: readonly TimedCommand[];
}

/** The commands that don't depend on an attempt. */
export const FRESH_CHECKOUT: Session = {
  title: 'A fresh checkout',
  commands: [
    ...typed('start', 'help', 'doctor', 'test all', 'update', 'catch 00', 'playground'),
    ...typed('slides --build', 'room --prepare'),
    { args: ['slides', '--port', '0'], until: /Slides: / },
    { args: ['room', '--no-hand-out'], until: /Ctrl-C/ },
    ...typed('update --hand-out ../hand-out --reveal', 'catch-up 11', 'lab 07', 'live 06'),
    ...typed('etcd --compare --only-yours --kills 1 --cuts 0 --seconds 0'),
  ],
};

export const OWN_TESTS: Session = { title: "The kata's own tests", commands: typed('verify') };

/** The commands about an exercise: once with its first classic mistake in the file, and once with its solution. */
export async function sessionsOf(exercise: Exercise): Promise<readonly Session[]> {
  const number = numberOf(exercise);
  const about = (...lines: readonly string[]) =>
    typed(...lines.map((line) => line.replace('NN', number)));
  const right = {
    title: `${exercise.id}, a right answer`,
    attempt: { exercise, code: readFileSync(exercise.solution, 'utf8') },
    commands: about(
      'test NN',
      'trace NN',
      'trace NN --good',
      'diff NN --steps',
      'grade --only NN',
      'soak NN --runs 200',
      'bet NN',
    ),
  };
  const mistakes = await knownMistakes(exercise);
  const mistake = mistakes.find(({ classic }) => classic) ?? mistakes[0];
  if (mistake === undefined) return [right];
  const wrong = {
    title: `${exercise.id}, a wrong answer`,
    attempt: { exercise, code: withMistake(exercise, mistake) },
    commands: [
      ...about('test NN', 'hint NN', 'trace NN', 'replay', 'diff NN --steps', 'grade --only NN'),
      ...about('reset NN', 'restore NN'),
      { args: ['mistake', number, typeable(mistake.title)] },
    ],
  };
  return [wrong, right];
}

function typed(...lines: readonly string[]): readonly TimedCommand[] {
  return lines.map((line) => ({ args: line.split(' ') }));
}
