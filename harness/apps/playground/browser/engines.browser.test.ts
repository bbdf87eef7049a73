// What differs between the browsers' engines: their stacks, the words of their errors, and the CSS that they know.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { isSample } from '../../../dev/checks/sample.ts';
import { evaluateInPage, OTHER_BROWSERS } from '../../../dev/e2e/pages/other-browsers.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { buildPageOf } from '../playground-build.ts';

describe.skipIf(isSample)("Build's help with errors", () => {
  const exercise = findExercise('05');
  const file = join(makeTemporaryFolder(), 'page.html');
  const solution = readFileSync(exercise.solution, 'utf8');
  const around = solution.split('if (compare(ballot, this.promised) <= 0) return;');
  const button = `Go to line ${around[0]!.split('\n').length}`;
  beforeAll(() => buildPageOf(exercise, '#05/build', file));

  test.for(OTHER_BROWSERS)('is the same in $name', async (browser, { skip, signal }) => {
    const { name, packages, isInstalled } = browser;
    skip(!isInstalled, `The test in ${name} wasn't run. On Debian: apt-get install ${packages}`);
    const expression = `(${makeMistakes})(${JSON.stringify(around)})`;
    expect(await evaluateInPage(browser, file, expression, signal)).toEqual({
      thrown: ['a1 threw Error: oops', button],
      inGivenFunction: [expect.stringContaining('TypeError in compare()'), button],
      loop: [expect.stringContaining('infinite loop'), button],
      tailCall: [expect.stringMatching(/call stack|recursion/), button],
      halfAWord: "There's no maj yet.",
      underline: 'underline wavy',
    });
  });
});

/** Runs in the page. It writes one mistake after the other between two halves of a file, and notes what Build shows. */
async function makeMistakes([above, below]: readonly string[]): Promise<object> {
  const page = document.body;
  const read = (selector: string) => page.querySelector(selector)?.textContent.trim() ?? '';
  const waitFor = <Found>(find: () => Found | null) =>
    new Promise<Found>((resolve) => {
      const look = () => find() && resolve(find()!);
      new MutationObserver(look).observe(page, { subtree: true, childList: true });
      look();
    });
  const editor = await waitFor(() => page.querySelector<HTMLElement>('.cm-content'));
  const press = (key: string) =>
    editor.dispatchEvent(new KeyboardEvent('keydown', { key, ctrlKey: true }));
  const paste = (code = '') =>
    editor.dispatchEvent(
      Object.assign(new Event('paste'), { clipboardData: { getData: () => code } }),
    );
  /** Leaves the cursor after the mistake, and waits until the page mentions it. */
  async function write(mistake: string, mention: RegExp): Promise<readonly string[]> {
    editor.focus();
    press('a');
    paste(below);
    press('Home');
    paste(above + mistake);
    await waitFor(() => mention.test(read('#say') + read('#how')));
    return [read('#say'), read('#suspect')];
  }

  const errors = {
    thrown: await write("if (from) throw new Error('oops');", /oops/),
    inGivenFunction: await write('compare(ballot, undefined!);', /TypeError/),
    loop: await write('while (from) {}', /loop/),
    tailCall: await write('if (from) return this.onPrepare(ballot, from);', /call stack|recursion/),
    halfAWord: await write('maj', /maj\b/).then(() => read('#how')),
  };
  await write('ballot.rond.valueOf();', /TypeError/);
  const style = getComputedStyle(await waitFor(() => page.querySelector('.cm-lintRange-error')));
  return { ...errors, underline: `${style.textDecorationLine} ${style.textDecorationStyle}` };
}
