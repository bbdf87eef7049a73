// How a failure is shown if it isn't played on the cluster: in turns, or as a cycle.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { command } from '../../../../../dev/e2e/command.ts';
import { sharePlayground } from '../../../../../dev/e2e/pages/playground-tab.ts';
import { watchPage } from '../../../../../dev/e2e/pages/watched-page.ts';
import { bundleScript } from '../../../../../workspace/build/page-script.ts';
import { pageStyle } from '../../../../../workspace/build/page-style.ts';
import { findExercise } from '../../../../../workspace/exercises/catalog.ts';
import { findMistake } from '../../../../../workspace/exercises/known-mistakes.ts';
import { solutionOf } from '../../../../../workspace/exercises/solution.ts';
import { withMistake } from '../../../../../workspace/runner/run-mistake.ts';
import { record } from '../../../../../workspace/runner/record.ts';
import { run } from '../../../../../workspace/runner/run.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../../../dev/e2e/pages/chromium.ts';
import { save } from '../../../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../../../workspace/system/temporary-folder.ts';
import { TRACE_SCRIPT } from '../../../../trace/trace-page.ts';
import { tracePage } from '../../../../../web/run-page.ts';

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

/** Opens a file on a phone, until the test ends. The page may report no problem meanwhile. */
async function openPage(file: string): Promise<Page> {
  const page = await browser.newPage({ viewport: PHONE, reducedMotion: 'reduce' });
  const { problems } = watchPage(page);
  onTestFinished(() => page.close());
  onTestFinished(() => expect(problems).toEqual([]));
  await page.goto(pathToFileURL(file).href);
  return page;
}

async function stepThroughTurns(page: Page): Promise<void> {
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

describe.skipIf(lacksChromium)(`in the playground${ifSkipped}`, () => {
  const tab = sharePlayground(browser);

  test('arrow keys go through the turns', async () => {
    await tab.page.setViewportSize(PHONE);
    await tab.open('22', WITHOUT_DISK);
    await tab.page.getByRole('button', { name: 'See the result' }).click();
    await tab.page.getByText('ran receive(').first().waitFor({ state: 'attached' });
    // The page opens at the turn of the wrong answer.
    expect(await tab.page.getByRole('radio').last().isChecked()).toBe(true);
    await stepThroughTurns(tab.page);
  });

  test("a sharded store's deadlock says who waits", async () => {
    const store = findExercise('25');
    const mistake = await findMistake(store, 'waits for a lock without a limit');
    await tab.followLink('25', { code: withMistake(store, mistake), guarantee: mistake.breaks });
    await tab.locator('#result').getByText('Still waiting after').first().waitFor();
    expect(await tab.locator('.turn:visible').innerText()).toMatch(
      /T1\s+for 15,000 ms: x \+= A, y \+= B/,
    );
  });

  test("an anomaly's cycle is drawn, and fits a phone", async () => {
    const code = solutionOf(findExercise('24')).replace(
      'return transaction.reads.some',
      'return [].some',
    );
    await tab.page.setViewportSize(PHONE);
    await tab.followLink('24', { code, guarantee: 'serializable' });
    const cycle = tab.page.getByRole('img', { name: 'alice before bob before alice' });
    expect(await cycle.textContent()).toMatch(/misses B in x.*misses A in y/s);
    expect(await tab.page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  });
});

describe.skipIf(lacksChromium)(`arrow keys also go through the turns${ifSkipped}`, () => {
  const store = findExercise('22');
  const [room, pages] = [makeTemporaryFolder(), makeTemporaryFolder()];
  const from = join(room, 'Ada');
  beforeAll(() => save(join(from, store.id, store.file), WITHOUT_DISK));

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
    await stepThroughTurns(await openPage(join(pages, 'trace.html')));
  });

  test('on a feedback page, which has no script', async () => {
    await command(['grade', room, '--only', '22', '--feedback', pages]);
    await stepThroughTurns(await openPage(join(pages, 'Ada.html')));
  });
});
