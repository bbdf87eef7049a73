import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { command, spawnCommand } from '../../../dev/e2e/command.ts';
import { watchPage, type Watched } from '../../../dev/e2e/pages/watched-page.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { gameOf } from '../../../workspace/exercises/game.ts';
import { knownRuns } from '../case.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../dev/e2e/pages/chromium.ts';
import { IN_PAGE } from '../../../../slides/player/in-page.ts';

const BEST = 'catch:Single-value Paxos';
const FIRST_BUG = 'sends its promise to all acceptors';

test('an outage has no game, and names one that there is', async () => {
  const { exitCode, stderr } = await command(['catch', 'chatgpt']);
  expect(exitCode).toBe(2);
  expect(stderr).toBe('chatgpt has no such game.\nNext: npm run catch 00\n');
});

describe.skipIf(lacksChromium)(`npm run catch 05${ifSkipped}`, () => {
  const browser = shareChromium();
  /** Its programs take a moment to load, so the tests share it. Each goes on where the last one ended. */
  let page: Page;
  let seen: Watched;
  let address = '';
  beforeAll(async () => {
    [address = ''] = /file:\S+\.html/.exec(spawnCommand(['catch', '05']).stdout) ?? [];
    page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
    seen = watchPage(page);
    await page.goto(address);
  });

  const states = (text: string | RegExp) =>
    page.getByRole('status').filter({ hasText: text }).waitFor();
  const menu = (name: string) => page.getByRole('combobox', { name, exact: true });
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const settled = () => page.locator('#score:not([aria-busy])').waitFor();
  const row = (n: number) => page.getByRole('listitem').nth(n - 1);

  test('it begins with three bugs, and none is caught', async () => {
    await states('0 of 3 caught');
    expect(await page.locator('.bug').count()).toBe(3);
  });

  test("a row that can't happen says why", async () => {
    await button('+ propose').click();
    await states("Row 1 can't happen");
  });

  test('a key adds a row in its place, which catches a bug and shows in the picture', async () => {
    await button('+ prepare').press('Enter');
    await states('1 of 3 caught');
    expect(await page.locator(':focus').getAttribute('id')).toBe('row-0');
    await page
      .locator('space-time svg')
      .getByText(/^promise /)
      .first()
      .waitFor();
  });

  test('the solution fills in the answers, also in the rows below a change', async () => {
    await button('+ propose').click();
    await row(2).getByText('x', { exact: true }).waitFor();
    await menu('row 1, p1 prepares: a1').selectOption('none');
    await menu('row 1, p1 prepares: a2').selectOption('none');
    await row(2).getByText('nothing', { exact: true }).waitFor();
  });

  test("the browser's Back button undoes a change", async () => {
    await settled();
    await page.goBack();
    await row(2).getByText('x', { exact: true }).waitFor();
  });

  test('a wrong answer is replaced, with the rule', async () => {
    await menu('row 1, p1 prepares: a3').selectOption('refuses');
    await states(/Right code answers differently in row 1\.\s+An acceptor promises/);
    expect(await menu('row 1, p1 prepares: a3').inputValue()).toBe('promises');
  });

  test('a hint sets up all but the last row', async () => {
    await page.locator('.bug:not(.caught) summary').first().click();
    await button('Give me a hint').click();
    await states(/Row \d+ can catch the bug that/);
    await button('+ restart an acceptor').click();
    await settled();
    await page.getByText('Show the row').waitFor();
  });

  test('the other bugs show once the three are caught', async () => {
    const { shortest } = knownRuns(findExercise('05'));
    for (const bug of await page.locator('.bug:not(.caught) summary').allInnerTexts()) {
      expect(await page.locator('.bug').count()).toBe(3);
      const hash = `#${encodeURIComponent(shortest[bug.replace('Bug:', '').trim()] ?? '')}`;
      // A link would earn nothing, unless it's that of the player's own best run.
      await page.evaluate(
        `kataStore.setJson('${BEST}', ${JSON.stringify({ bugs: 0, rows: 0, hash })})`,
      );
      await page.goto(address + hash);
      await page.locator('.bug.caught', { hasText: bug }).waitFor();
    }
    await states(/^All 3 caught! Now: \d+ of \d\d caught with \d+ rows/);
    expect(await page.locator('.bug').count()).toBeGreaterThan(30);
  });

  test("once all bugs count, a link's catches still add nothing to the score", async () => {
    const { begin } = (await gameOf(findExercise('05')))!;
    await page.goto(`${address}#${encodeURIComponent(begin)}`);
    await states(/rows from a link, which catch \d+ bugs/);
    expect(await page.innerText('#score')).toMatch(/Now: 0 of \d\d caught/);
    expect(await page.locator('[data-worth]').count()).toBe(0);
  });

  test.each(['a link', 'the example'])(
    'what %s catches is yours only once you have started over',
    async (source) => {
      await button('Start over').click();
      await settled();
      await page.evaluate('localStorage.clear()');
      const { begin } = (await gameOf(findExercise('05')))!;
      if (source === 'a link') await page.goto(`${address}#${encodeURIComponent(begin)}`);
      else await button('Show an example').click();
      await states('Start over to earn it all.');
      expect(await page.innerText('#score')).toBe('0 of 3 caught');
      await button('+ prepare').click();
      await button('Start over').click();
      await button('Undo').click();
      await button('Undo').click();
      await page.goBack();
      await states('Start over to earn it all.');
      await settled();
      expect(await page.locator('.bug', { hasText: 'not by you' }).first().innerText()).toContain(
        FIRST_BUG,
      );
      expect(await page.evaluate(`kataStore.get('${BEST}')`)).toBeUndefined();
      await button('Start over').click();
      await button('+ prepare').click();
      await page.locator('.bug.caught', { hasText: FIRST_BUG }).waitFor();
      expect(await page.evaluate(`kataStore.get('${BEST}')`)).toContain('"rows":1');
    },
  );

  test("a best run that an earlier version kept still opens, and gets today's count", async () => {
    const run =
      '                 a1          a2          a3\np1 prepares      promises    ·           ·';
    const best = JSON.stringify({ bugs: 99, rows: 1, hash: `#${encodeURIComponent(run)}` });
    await page.evaluate(
      `localStorage.clear(); localStorage['kata:catch:Single-value Paxos'] = '${best}'`,
    );
    // The button for the best run only shows once the first three bugs are caught.
    const titles = Object.keys(knownRuns(findExercise('05')).shortest);
    await page.evaluate(`kataStore.setJson('${BEST}:caught', ${JSON.stringify(titles)})`);
    await page.goto('about:blank');
    await page.goto(`${address}#${encodeURIComponent(run.replace('promises', '·'.padEnd(8)))}`);
    await page.waitForFunction(`!kataStore.get('catch:Single-value Paxos').includes('99')`);
    await button('Open your best run').click();
    await page
      .locator('#cell-0-0 :checked', { hasText: 'promises' })
      .waitFor({ state: 'attached' });
  });

  test('a run is copied as code for mine.test.ts, with or without its imports', async () => {
    await page.evaluate(
      'void (navigator.clipboard.writeText = async (text) => (globalThis.clip = text))',
    );
    await page.getByText('Make this run a test').click();
    expect(await page.locator('#file').textContent()).toBe(
      'exercises/05-single-value-paxos/mine.test.ts',
    );
    await button('Copy it').click();
    expect(await page.evaluate('clip')).toMatch(
      /^\nimport [^]*yourRuns\(drawing, `[^]*p1 prepares/,
    );
    await button('copy without the imports').click();
    expect(await page.evaluate('clip')).toMatch(/^\nyourRuns\(drawing, `[^]*p1 prepares/);
  });

  test.each(['light', 'dark'] as const)(
    'on a telephone, everything fits and can be read: %s',
    async (colorScheme) => {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width: 390, height: 844 });
      await page.evaluate(`{ ${IN_PAGE} void (globalThis.pale = pale); }`);
      expect(await page.evaluate('pale(4.5)')).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    },
  );

  test.each([
    ['half a character', '%'],
    ['HTML', encodeURIComponent('a1 <img src=x>')],
    [
      'an answer between two columns',
      encodeURIComponent('            a1   a2\np1 prepares   promises'),
    ],
  ])('a link that has %s in it opens an empty run', async (_, hash) => {
    const sentence = "That link doesn't have a whole run of this game";
    await button('+ prepare').click();
    await button('Show an example').waitFor({ state: 'hidden' });
    await page.getByText(sentence).waitFor({ state: 'hidden' });
    await page.goto(`${address}#${hash}`);
    await button('Show an example').waitFor();
    await states(sentence);
  });

  test('an address that names no game says so, and lists the games', async () => {
    await page.goto(`${address}?99`);
    expect(await page.getByRole('alert').innerText()).toContain('no game for “99”');
    expect(await page.getByRole('link', { name: '05 Single' }).getAttribute('href')).toBe('?05');
  });

  test('nothing went wrong so far, and nothing came from anywhere', () => {
    expect(seen.problems).toEqual([]);
    expect(seen.requests.filter((each) => !/^(blob|file|data):/.test(each))).toEqual([]);
  });
});
