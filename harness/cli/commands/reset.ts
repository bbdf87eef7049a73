import { Command, Option } from 'commander';
import { print } from '../../base/invocation.js';
import { askedExercise } from '../../workspace/progress/asked-exercise.ts';
import { offerRestore } from '../../workspace/progress/kept-attempts.ts';
import { workOn } from '../../workspace/progress/progress.ts';
import { forgetShown } from '../../workspace/progress/shown.ts';
import { exerciseArgument } from '../options.ts';
import { replaceAttempts } from '../../workspace/progress/replace-attempts.ts';
import { stubInGit } from '../../workspace/exercises/stub-in-git.ts';
import { blankCommand, needBlank } from '../../workspace/exercises/blank.ts';
import { asksForBlank } from '../../workspace/exercises/course.ts';
import { numberOf } from '../../workspace/exercises/catalog.ts';
import { refuseSolution } from '../asked-solution.ts';

export const command = new Command()
  .description('Puts the stub back as it came, and keeps a copy of your answer.')
  .addArgument(exerciseArgument())
  .option('--blank', 'a blank class instead: the messages, but no steps')
  .addOption(
    new Option('--carry', 'your own Raft instead: 06 goes into 11, and 11 into 22').conflicts(
      'blank',
    ),
  )
  .action(reset);

interface ResetOptions {
  readonly blank?: boolean;
  readonly carry?: boolean;
}

async function reset(query: string | undefined, options: ResetOptions): Promise<void> {
  refuseSolution(query, 'npm run reset');
  const exercise = askedExercise(query);
  // Only carrying judges code, so a plain reset needn't wait for the runner to load.
  if (options.carry) return (await import('../carry-attempt.ts')).carryAttempt(exercise);
  const isBlank = options.blank ?? asksForBlank(exercise);
  const next = isBlank ? blankCommand(exercise) : `npm run reset ${numberOf(exercise)}`;
  const source = isBlank ? needBlank(exercise) : stubInGit(exercise, next);
  const { untouched, replaced } = isBlank ? BLANK : STUB;
  replaceAttempts([{ exercise, source }], next, ({ kept, changed }) => {
    forgetShown(exercise);
    if (isBlank) workOn(exercise);
    const now = changed.length === 0 ? untouched : replaced;
    print(`\n ${exercise.id} ${now}\n${offerRestore(kept)} Next: npm test ${numberOf(exercise)}\n`);
  });
}

const STUB = {
  replaced: 'is the stub again.',
  untouched: 'is the stub as it came: nothing to do.',
};
const BLANK = {
  replaced: 'is a blank class now.',
  untouched: 'is a blank class already: nothing to do.',
};
