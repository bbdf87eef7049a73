// The home page, and the way from there through an exercise's stages. A page with one exercise is enough for that.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { findBarriers } from '../../../dev/e2e/pages/accessibility.ts';
import { buildExercisePage } from '../../../dev/e2e/pages/built-playground.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../dev/e2e/pages/chromium.ts';
import { watchPage } from '../../../dev/e2e/pages/watched-page.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { sampleOf } from '../../../dev/checks/sample.ts';

/** The beginnings of the moves that break Raft's first rule, "Vote only once". */
const WINNING_MOVES = ['s1: election', 's2: election', 's1 → s2', 's2 → s1', 's2 → s3', 's3 → s2'];
/** More than any screen has controls. */
const MAX_TABS = 80;

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const folder = makeTemporaryFolder();
  const browser = shareChromium();
  let page: Page;
  let file: string;
  beforeAll(async () => {
    file = await buildExercisePage(findExercise('06'));
  });

  async function newPage(options?: BrowserContextOptions): Promise<void> {
    page = await browser.newPage({ reducedMotion: 'reduce', ...options });
    onTestFinished(() => page.close());
  }

  const visit = (hash: string, path = file) => page.goto(pathToFileURL(path).href + hash);
  const link = (name: string | RegExp) => page.getByRole('link', { name });
  const button = (name: string) => page.getByRole('button', { name });
  const stage = (name: string) =>
    page.getByRole('navigation', { name: 'Stages' }).getByRole('link', { name });
  const arrivesAt = (heading: string | RegExp) =>
    page.locator('h1:focus', { hasText: heading }).waitFor();

  async function pressByKeyboard(control: Locator, key = 'Tab'): Promise<void> {
    // A locator would search the whole page again after each key.
    const found = (await control.elementHandle())!;
    for (let tabs = 0; !(await found.evaluate((node) => node.matches(':focus'))); tabs++) {
      expect(tabs, `${String(control)} can be reached`).toBeLessThan(MAX_TABS);
      await page.keyboard.press(key);
    }
    await page.keyboard.press('Enter');
  }

  async function winGame(press = (control: Locator) => control.click()): Promise<void> {
    for (const move of WINNING_MOVES) {
      await press(page.locator(`game-board button[value^="${move}"]`).last());
      await page.locator('#game [aria-busy=false]').waitFor();
    }
    await page.locator('.game-screen.won').waitFor();
  }

  test("the home page's game can be lost, retried and won without the rest of the file", async () => {
    const [firstPart = ''] = readFileSync(file, 'utf8').split(
      '<script type="text/plain" id="packed">',
    );
    save(join(folder, 'cut.html'), firstPart);
    await newPage();
    await visit('', join(folder, 'cut.html'));
    for (const name of ['Ben asks r3', 'Anna asks r4']) await button(name).click();
    await page.getByRole('img', { name: 'Anna has the seat. Ben has no seat.' }).waitFor();
    for (const name of ['Try again', 'Ben asks r4', 'Ben asks r3']) await button(name).click();
    await page.getByText('You sold it twice.').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText("The exercises couldn't be loaded").waitFor();
  });

  test('the keyboard leads from the home page through all four stages', async () => {
    await newPage();
    await visit('');
    await pressByKeyboard(link('Start with Raft'));
    await arrivesAt('Raft leader election');
    await pressByKeyboard(button('Next'));
    await page.getByText('Scene 2 of').waitFor();
    await pressByKeyboard(link('A candidate counts its own vote'));
    await arrivesAt(/two leaders/);
    await winGame(pressByKeyboard);
    await pressByKeyboard(link('Write this rule yourself'));
    await page.locator('.cm-focused').waitFor();
    expect(await page.evaluate('String(getSelection())')).toContain("todo('2'");
    expect(await page.innerText('#goal')).toMatch(
      /rule that you broke.*its only vote.*Go to step 1/s,
    );
    await page.keyboard.press('Escape');
    await pressByKeyboard(stage('Why it works'), 'Shift+Tab');
    await arrivesAt('Why it works');
    await pressByKeyboard(page.locator('#article summary', { hasText: 'Answer' }).first());
    expect(await page.locator('#article details[open]').count()).toBe(1);
    await pressByKeyboard(link('Back to the home page'));
    await link('1 of 3 rules broken').waitFor();
    await link('Continue with Raft').waitFor();
  });

  test('the back button returns to the same stage and scroll position, even after an edit', async () => {
    await newPage();
    await visit('#06');
    await link('go straight to the code').scrollIntoViewIfNeeded();
    const scrolled = await page.evaluate<number>('scrollY');
    expect(scrolled).toBeGreaterThan(0);
    await link('go straight to the code').click();
    await page.locator('.cm-focused .cm-content').press('Backspace');
    expect(await page.title()).toMatch(/^Raft leader election: Build/);
    await page.goBack();
    await arrivesAt('Raft leader election');
    expect(await page.title()).toMatch(/^Raft leader election: Learn/);
    await page.waitForFunction(`Math.abs(scrollY - ${scrolled}) < 2`);
    await visit('#06');
    await page.waitForURL(/#06\/build$/);
  });

  test('the tabs return to the moves of a game, and to the place in a lesson', async () => {
    await newPage();
    await visit('#06/break/ignore-old-votes');
    await button('s1: election').click();
    await button('Deliver to s2, from s1').waitFor();
    const game = page.url();
    await stage('Break it').click();
    await stage('Learn').click();
    await page.getByText('Guess before you read').click();
    await page.evaluate('scrollTo(0, 700)');
    await stage('Break it').dispatchEvent('click');
    await button('Deliver to s2, from s1').waitFor();
    expect(page.url()).toBe(game);
    await stage('Learn').click();
    await page.locator('#warm-up[open]').waitFor();
    expect(await page.evaluate('scrollY')).toBe(700);
  });

  test('an unknown address leads to the home page, with a sentence that says so', async () => {
    await newPage();
    await visit('#06/nothing');
    await arrivesAt('Learn distributed systems');
    expect(await page.getByRole('alert').innerText()).toContain('nothing at that address');
  });

  test("without storage, progress lasts for the visit, and the page says that it isn't saved", async () => {
    await newPage();
    const { problems } = watchPage(page);
    await page.addInitScript(
      `Object.defineProperty(window, 'localStorage', { get() { throw new Error('denied'); } })`,
    );
    await visit('');
    await page.getByText("Your progress isn't saved").waitFor();
    await link('3 rules to break').click();
    await winGame();
    await page.getByText("Progress isn't saved", { exact: true }).waitFor();
    await page.goBack();
    await link('1 of 3 rules broken').waitFor();
    expect(problems).toEqual([]);
  });

  test('a good run that is no tour plays in a frame inside the lesson', async () => {
    const other = await buildExercisePage({ ...findExercise('05'), watch: 'one-proposer' }, '#05');
    await newPage();
    const { problems } = watchPage(page);
    await visit('', other);
    await page.frameLocator('#example-run iframe').locator('.card').first().waitFor();
    expect(problems).toEqual([]);
  });

  describe.each(
    sampleOf(
      [
        ['a laptop', { width: 1366, height: 768 }, 'light'],
        ['a telephone', { width: 390, height: 750 }, 'dark'],
      ] as const,
      (_, nth) => nth === 1,
    ),
  )('on %s', (_, viewport, colorScheme) => {
    test("a step's address shows its text and its place in the editor", async () => {
      await newPage({ viewport });
      await visit('#06/build/2');
      for (const part of [
        page.locator('#topic', { hasText: 'onElectionTimeout' }),
        page.locator('.cm-line', { hasText: "todo('2'" }).first(),
      ])
        await page.waitForFunction(
          (node) => {
            const box = node?.getBoundingClientRect();
            return box && box.top >= 0 && box.bottom <= innerHeight;
          },
          await part.elementHandle(),
        );
    });

    test('home, a lesson, a game, a win and the questions fit, and axe-core finds nothing serious', async () => {
      async function expectNoBarrier(selector: string): Promise<void> {
        await page.locator(selector).first().waitFor();
        expect(await findBarriers(page), selector).toEqual([]);
        expect(await page.evaluate('document.documentElement.scrollWidth'), selector).toBe(
          viewport.width,
        );
      }
      await newPage({ viewport, colorScheme });
      await visit('');
      await expectNoBarrier('.voters');
      await link('Start with Raft').click();
      await page.getByText('Guess before you read').click();
      await button('yes').click();
      await button('Next').click();
      await expectNoBarrier('text=Now one term has two leaders.');
      await link('Make the next move yourself').click();
      await expectNoBarrier('button.face');
      await stage('Break it').click();
      await page.waitForURL(/vote-only-once/);
      await winGame();
      await expectNoBarrier('.game-ending .primary');
      await stage('Why it works').click();
      await expectNoBarrier('#bets li');
    });
  });
});
