// How a failure is shown if it isn't played on the cluster: in turns, or as a cycle.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { spawnCommand } from '../../../../../dev/e2e/command.ts';
import { watchPage } from '../../../../../dev/e2e/pages/watched-page.ts';
import { bundleScript } from '../../../../../workspace/build/page-script.ts';
import { pageStyle } from '../../../../../workspace/build/page-style.ts';
import { type Exercise, findExercise } from '../../../../../workspace/exercises/catalog.ts';
import { findMistake } from '../../../../../workspace/exercises/known-mistakes.ts';
import { withMistake } from '../../../../../workspace/runner/run-mistake.ts';
import { record } from '../../../../../workspace/runner/record.ts';
import { run } from '../../../../../workspace/runner/run.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../../../dev/e2e/pages/chromium.ts';
import { save } from '../../../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../../../workspace/system/temporary-folder.ts';
import { TRACE_SCRIPT } from '../../../../trace/trace-page.ts';
import { tracePage } from '../../../../../web/run-page.ts';
import { buildPageOf } from '../../../playground-build.ts';

const WITHOUT_DISK = `import { Process } from '#harness';
export const MAX_BYTES = 4_000;
export class Server extends Process {
  values = {};
  answers = {};
  receive({ client, number, key, value }) {
    this.answers[client + number] ??= this.values[key] = (this.values[key] ?? '') + value;
    this.send('clients', { type: 'ok', client, number, value: this.answers[client + number] });
  }
}`;

const PHONE = { width: 390, height: 844 };
const browser = shareChromium();

/** Opens a file until the test ends. The page may report no problem meanwhile. */
async function openPage(file: string, hash: string, options: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage(options);
  const { problems } = watchPage(page);
  onTestFinished(() => page.close());
  onTestFinished(() => expect(problems).toEqual([]));
  await page.goto(pathToFileURL(file).href + hash);
  return page;
}

/** Builds an exercise's playground, and opens the result of this code in it. */
async function openResult(exercise: Exercise, code: string, options: BrowserContextOptions) {
  const folder = makeTemporaryFolder();
  const [file, attempt] = [join(folder, 'playground.html'), join(folder, exercise.file)];
  save(attempt, code);
  await buildPageOf(exercise, '', file);
  const page = await openPage(file, `#${exercise.id.slice(0, 2)}/build`, options);
  await page.locator('#task').waitFor();
  await page.locator('#files').setInputFiles(attempt);
  await page.getByRole('button', { name: 'See the result' }).click();
  return page;
}

describe.skipIf(lacksChromium)(`arrow keys go through the turns${ifSkipped}`, () => {
  const store = findExercise('22');
  const [room, pages] = [makeTemporaryFolder(), makeTemporaryFolder()];
  const from = join(room, 'Ada');
  const options = { viewport: PHONE, reducedMotion: 'reduce' } as const;
  beforeAll(() => save(join(from, store.id, store.file), WITHOUT_DISK));

  async function stepThrough(page: Page) {
    await page.getByText('ran receive(').first().waitFor({ state: 'attached' });
    await page.getByRole('radio').first().check();
    await page.getByRole('radio').first().focus();
    let read = '';
    for (const turn of await page.getByRole('radio').all()) {
      expect(await turn.isChecked()).toBe(true);
      read += await page.locator('.turn:visible').innerText();
      await page.keyboard.press('ArrowDown');
    }
    expect(read).toMatch(/s1 restart\s+values.x: 'A' → undefined/);
    expect(read).toMatch(/What changed.*Messages.*Your code, as it ran/s);
    expect(read).not.toContain('ran receive(');
    await page.locator('.turn:visible').getByText('Your code, as it ran').press('Enter');
    expect(await page.locator('.turn:visible').innerText()).toMatch(/ran receive\(/);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  }

  test('in the playground', async () => {
    const page = await openResult(store, WITHOUT_DISK, options);
    await page.getByText('ran receive(').first().waitFor({ state: 'attached' });
    // The page opens at the turn of the wrong answer.
    expect(await page.getByRole('radio').last().isChecked()).toBe(true);
    await stepThrough(page);
  });

  test('in a trace, which lists the function that answered', async () => {
    const [result] = await run([store], { from, only: 'survives-restarts', trace: true });
    const outcome = result!.guarantees[0]!;
    const recording = await record(store, outcome, { from });
    expect(recording?.suspects[0]?.name).toBe('Server.receive');
    const { trace, sentence } = outcome.picture!;
    const about = { ...outcome, title: store.title, sentence, recording };
    save(
      join(pages, 'trace.html'),
      tracePage(trace, about, await bundleScript(TRACE_SCRIPT), pageStyle()),
    );
    await stepThrough(await openPage(join(pages, 'trace.html'), '#22/build', options));
  });

  test('on a feedback page, which has no script', async () => {
    spawnCommand(['grade', room, '--only', '22', '--feedback', pages]);
    await stepThrough(await openPage(join(pages, 'Ada.html'), '#22/build', options));
  });
});

test.skipIf(lacksChromium)(`a sharded store's deadlock says who waits${ifSkipped}`, async () => {
  const store = findExercise('25');
  const code = withMistake(store, await findMistake(store, 'waits for a lock without a limit'));
  const page = await openResult(store, code, { reducedMotion: 'reduce' });
  await page.locator('#result').getByText('Still waiting after').first().waitFor();
  expect(await page.locator('.turn:visible').innerText()).toMatch(
    /T1\s+for 15,000 ms: x \+= A, y \+= B/,
  );
});

test.skipIf(lacksChromium)(
  `an anomaly's cycle is drawn, and fits a phone${ifSkipped}`,
  async () => {
    const exercise = findExercise('24');
    const solution = readFileSync(exercise.solution, 'utf8');
    const code = solution.replace('return transaction.reads.some', 'return [].some');
    const page = await openResult(exercise, code, { viewport: PHONE });
    const cycle = page.getByRole('img', { name: 'alice before bob before alice' });
    expect(await cycle.textContent()).toMatch(/misses B in x.*misses A in y/s);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  },
);
