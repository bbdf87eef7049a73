// `npm run bet`: a quiz for people whose exercise is green. It describes one change to the solution (a known mistake),
// asks which guarantee that breaks, and then runs the changed solution to show the counterexample.
import { Command } from 'commander';
import { print } from '../../base/invocation.js';
import { UserError } from '../../base/user-error.js';
import { askedAttempt } from '../../workspace/progress/asked-exercise.ts';
import { betsOf } from '../../workspace/progress/bets.ts';
import { countShown, rememberShown } from '../../workspace/progress/shown.ts';
import { completeGuaranteeName } from '../asked-guarantee.ts';
import { exerciseArgument } from '../options.ts';
import { runMistake } from '../../workspace/runner/run-mistake.ts';
import { paint, paintStory } from '../../workspace/terminal/paint.ts';
import { guaranteeTable } from '../../workspace/exercises/guarantee-table.ts';
import { answerTo, isTerminal } from '../../workspace/terminal/keyboard.ts';
import { width } from '../../workspace/terminal/plain.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { numberOf } from '../../workspace/exercises/catalog.ts';
import { resolveLevel } from '../../workspace/exercises/level-number.ts';
import { needSolutions } from '../../workspace/exercises/solution.ts';

export const command = new Command()
  .description('Changes a line of the solution, and lets you bet which guarantee that breaks.')
  .addArgument(exerciseArgument())
  .argument('[guarantee]', 'your bet. In a terminal, it asks for one')
  .hook('preAction', (self) => completeGuaranteeName(self))
  .action(bet);

/** Takes a bet on the question that a green exercise offers, shows the answer, and names the next question. */
async function bet(query: string | undefined, guarantee: string | undefined): Promise<void> {
  const exercise = askedAttempt(query);
  needSolutions(exercise);
  const typed = await resolveLevel(exercise, guarantee);
  const number = numberOf(exercise);
  // Each call compiles the exercise's mistakes, so this asks once.
  const bets = await betsOf(exercise);
  const shown = countShown(exercise, 'bets');
  const found = bets[shown % bets.length];
  if (found === undefined) throw new UserError(`There are no bets in ${exercise.id}.`, 'npm start');
  const ids = guaranteeTable(exercise).map(({ id }) => id);
  if (typed !== undefined && !ids.includes(typed))
    throw new UserError(`You can bet on ${ids.join(', ')}.`, `npm run bet ${number} ${ids[0]}`);
  const guess = typed ?? (isTerminal() ? await askForBet(found.bet, ids) : '');
  // After Ctrl-C, the bet is still open.
  if (guess === undefined) return;
  const isOther = guess !== '' && guess !== found.breaks;
  const isAlso = isOther && (await runMistake(exercise, { ...found, breaks: guess })).isCaught;
  const { story } = await runMistake(exercise, found);
  const outcome = !isOther
    ? `You win: it breaks ${guess}.`
    : isAlso
      ? `You win: it breaks ${guess}, and also ${found.breaks}.`
      : `You lose: the tests of ${guess} don't notice it. It breaks ${found.breaks}.`;
  rememberShown(exercise, 'bets', shown + 1);
  const next = bets[shown + 1];
  const lines = (text: string) => paragraph(text, width() - 3);
  const parts = [
    paint().bold(lines(found.bet)),
    paintStory(story),
    paragraph(found.lesson, width() - 5, '   '),
    ...(guess === '' ? [] : [paint().bold(lines(outcome))]),
    next === undefined
      ? ' That was the last bet. Next: npm start'
      : `${lines(`Next bet: ${next.bet}`)}\n See: npm run bet ${number}`,
  ];
  print(`\n${parts.join('\n\n')}\n`);
}

/** A guarantee's id, or '' if somebody only wants the answer. Undefined after Ctrl-C. */
async function askForBet(question: string, ids: readonly string[]): Promise<string | undefined> {
  const choices = ids.map((id, i) => `${String(i + 1).padStart(4)}  ${id}`);
  print(`\n${paint().bold(paragraph(question))}\n\n${choices.join('\n')}\n\n`);
  for (;;) {
    const typed = (
      await answerTo(' Your bet (its number, or just Enter for the answer): ')
    )?.trim();
    if (typed === undefined || typed === '' || ids.includes(typed)) return typed;
    const chosen = ids[Number(typed) - 1];
    if (chosen !== undefined) return chosen;
    print(` That's no number from 1 to ${ids.length}.\n`);
  }
}
