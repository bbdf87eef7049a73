// `npm run update`: updates this checkout (see updater/), or with `--hand-out` makes a copy of the kata without
// solutions for students. An update without options doesn't get here, because run-command.js starts it directly.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { print } from '../../base/invocation.js';
import { update } from '../../updater/update.js';
import { UserError } from '../../base/user-error.js';
import { handOut } from '../../workspace/exercises/hand-out.ts';
import { formatPath, workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { describeAdded, describeLeftBehind } from '../screen/handed-out-files.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { COURSE_FILE } from '../../base/hand-out-files.js';
import { numberOf } from '../../workspace/exercises/catalog.ts';
import { course } from '../../workspace/exercises/course.ts';
import { privatePartOf } from '../../workspace/exercises/private-tests.ts';

export const command = new Command()
  .description('Brings the new kata, and keeps your exercises as you wrote them.')
  .argument('[source]', "an address of git's, or a packed kata. Default: where this one came from")
  .option('--hand-out <folder>', 'for instructors: makes or updates a kata without solutions there')
  .option('--reveal', 'hands out a file or an exercise although it gives an answer away')
  .action((source: string | undefined, { handOut: typed, reveal = false }: UpdateOptions) => {
    if (typed === undefined) return update(ROOT, source);
    if (source !== undefined)
      throw new UserError(
        'A hand-out is made from this checkout, so update that first.',
        `npm run update ${formatPath(source)}`,
      );
    return handOutTo(typed, reveal);
  });

interface UpdateOptions {
  readonly handOut?: string;
  readonly reveal?: boolean;
}

async function handOutTo(typed: string, reveal: boolean): Promise<void> {
  const folder = resolve(workingDirectory(), typed);
  const { isNew, before, choice, added } = await handOut(folder, { reveal });
  const { modules, isCustom } = course(folder);
  const only = isCustom ? ` Its exercises are ${modules.map(numberOf).join(', ')}.` : '';
  const said = [
    `${typed} ${isNew ? 'has' : 'already has'} your last commit, without the solutions, the slides and docs/teaching.${only} From now on, the room, the playground, the built slides and the quiz sheets keep the solutions secret too.`,
  ];
  const withPrivate = modules.filter((each) => privatePartOf(each)).map(numberOf);
  if (withPrivate.length > 0)
    said.push(
      `The private guarantees of ${withPrivate.join(', ')} stay here. Students are only told that there are some.`,
    );
  const gone = before?.exercises.filter((id) => !existsSync(join(folder, 'exercises', id))) ?? [];
  if (gone.length > 0)
    said.push(
      `Warning: people who update lose the lesson and the tests of ${gone.join(', ')}. They keep their code. If that's a mistake, keep earlier weeks in ${COURSE_FILE}, and try again.`,
    );
  const next = before
    ? 'push it, and have people type npm run update'
    : 'push it to a new repository, and let people clone that';
  const parts = [
    ...said.map((each) => paragraph(each)),
    ...describeAdded(added),
    ...describeLeftBehind(choice),
  ];
  print(`\n${parts.join('\n\n')}\n\n Next: ${next}\n`);
}
