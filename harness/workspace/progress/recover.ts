// Crash recovery for replace-attempts.ts. A command that replaces attempts works in `.kata/unfinished-<pid>`, so if
// such a folder outlives its process, that command was killed halfway, and an exercise may lack its file.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { printError } from '../../base/invocation.js';
import { exercisesAndOutages } from '../exercises/catalog.ts';
import { isRunning } from '../../base/platform/signals.js';
import { STATE_DIR } from '../system/paths.js';
import { tryToGet } from '../system/try-to-get.ts';

/**
 * Clears up after commands that were killed, and says on stderr where the attendee's work is. If it's killed
 * itself, or fails, the next command does it again. It never throws, because it runs before every command.
 */
export async function recover(): Promise<void> {
  for (const { path, pid } of leftOver()) {
    for (let ms = 0; ms < TIMEOUT_MS && isRunning(pid) && existsSync(path); ms += PAUSE_MS)
      await setTimeout(PAUSE_MS);
    try {
      await clearUp(path);
    } catch (error) {
      printError(`\n ${STUCK}\n (${(error as Error).message})\n ${LIST}\n`);
    }
  }
}

/**
 * Puts missing files in place, and removes the killed command's folder. It doesn't finish that command, because the
 * attendee may have edited the other files since, or have stopped it on purpose.
 */
async function clearUp(folder: string): Promise<void> {
  // Few commands get here, and the others shouldn't wait for these.
  const { close, placeNewFiles, planIn, sortOut } = await import('./replace-attempts.ts');
  const { offerRestore } = await import('./kept-attempts.ts');
  const { forgetFailure } = await import('./last-failure.ts');
  const { forgetGreenSteps } = await import('./green-steps.ts');
  const plan = planIn(folder);
  if (plan !== undefined) {
    const planned = exercisesAndOutages().filter(({ id }) => plan.ids.includes(id));
    for (const exercise of planned) {
      if (!existsSync(exercise.stub)) placeNewFiles(folder, plan, exercise);
      forgetFailure(exercise);
      forgetGreenSteps(exercise);
    }
    const where = offerRestore(sortOut(plan, planned)) || ` ${NOT_MOVED}\n`;
    printError(
      `\n ${plan.command} was stopped halfway. Nothing is lost.\n${where} To finish it: ${plan.command}\n`,
    );
  }
  close(folder);
}

function leftOver(): readonly { readonly path: string; readonly pid: number }[] {
  const names = tryToGet(() => readdirSync(STATE_DIR)) ?? [];
  return names.flatMap((name) => {
    const [, pid] = /^unfinished-([1-9]\d*)/.exec(name) ?? [];
    return pid === undefined ? [] : [{ path: join(STATE_DIR, name), pid: Number(pid) }];
  });
}

/**
 * How long to wait for a folder's process. A command in another terminal has finished by then, so a process that still
 * runs is another program with the same id.
 */
const TIMEOUT_MS = 5000;
const PAUSE_MS = 20;
const NOT_MOVED = 'Your work is still in exercises/.';
const STUCK = "A command was stopped halfway, and we can't clear up after it.";
const LIST = 'Your work is in exercises/ or in .kata/attempts. To list it: npm run restore';
