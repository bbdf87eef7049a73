// Whether the playground fits a laptop and a telephone, and can be read and used by everybody.
import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { sampleOf } from '../../../dev/checks/sample.ts';
import { findBarriers } from '../../../dev/e2e/pages/accessibility.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../dev/e2e/pages/chromium.ts';
import { sharePlayground } from '../../../dev/e2e/pages/playground-tab.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { course } from '../../../workspace/exercises/course.ts';
import { isOurs } from '../../../workspace/exercises/curriculum.ts';
import { hasLab } from '../../../workspace/exercises/lab-file.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { IN_PAGE } from '../../../../slides/player/in-page.ts';
import { questions } from './questions.ts';

const quorum = findExercise('00');
const ceil = solutionOf(quorum).replace('Math.floor(n / 2) + 1', 'Math.ceil(n / 2)');

/** What the page says to the answer of an exercise's question, or the question itself. */
const replyTo = (number: string, answer?: string) => questions[number]!.reply(answer).say;

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const tab = sharePlayground(shareChromium());

  const boxOf = async (selector: string) => (await tab.locator(selector).boundingBox())!;

  test('on a telephone, everything fits and can be read, in light and in dark', async () => {
    await tab.page.setViewportSize({ width: 390, height: 844 });
    await tab.page.evaluate(`{ ${IN_PAGE} void (globalThis.pale = pale); }`);
    async function expectLegible(): Promise<void> {
      for (const colorScheme of ['light', 'dark'] as const) {
        await tab.page.emulateMedia({ colorScheme });
        expect(await tab.page.evaluate('pale(4.5)'), colorScheme).toEqual([]);
        expect(await tab.page.evaluate('document.documentElement.scrollWidth')).toBe(390);
      }
    }
    const stub = readFileSync(findExercise('01').stub, 'utf8');
    await tab.open(
      '01',
      stub.replace(/(return )?todo\('1'.*/, 'return { time: 1, process: this.process };'),
    );
    await tab.fails(/athens/i);
    await tab.stepBack();
    await expectLegible();
    await tab.open('06');
    await expectLegible();
    await tab.openStep(2);
    await expectLegible();
    await tab.page.goBack();
    await tab.fails(/athens/i);
  });

  test('on a telephone, a wrong and a right answer to 00 are on the first screen', async () => {
    await tab.page.setViewportSize({ width: 390, height: 844 });
    await tab.open('00');
    for (const [choice, votes] of [
      ['n / 2', '2'],
      ['Math.floor(n / 2) + 1', '3'],
    ] as const) {
      await tab.button(choice).click();
      await tab.says(replyTo('00', votes));
      expect(await tab.blamedIn('#opener')).toEqual(votes === '2' ? ['anna', 'ben'] : []);
    }
    const { y, height } = await boxOf('#opener');
    expect(y + height).toBeLessThan(844);
  });

  test('on a telephone, the buttons around broken code are large enough, and nothing covers them', async () => {
    await tab.page.setViewportSize({ width: 390, height: 844 });
    await tab.followLink('00', { code: '(' });
    await tab.shows('#how.trouble');
    const { y, height } = await boxOf('#suspect button');
    expect(y + height).toBeLessThanOrEqual((await boxOf('#how')).y);
    expect((await boxOf('#viewing [value=take]')).height).toBeGreaterThanOrEqual(40);
  });

  test.each([
    ['every exercise, on a low laptop', 1366, 650],
    ['00, on a phone', 390, 664],
  ])('when Build opens, step 1 is in sight in %s', async (_, width, height) => {
    await tab.page.setViewportSize({ width, height });
    const hidden: string[] = [];
    for (const { id } of width < 900 ? [quorum] : course().modules.filter(isOurs)) {
      await tab.open(id);
      if (id === quorum.id) await tab.shows('#opener .card');
      const isInSight = await tab.locator('#task-page').evaluate((pane) => {
        // A step's heading is above its text. A project has no pages, so its steps are a list.
        const step = pane.querySelector('#lesson > div, #lesson ol')!;
        const twoLines = 2 * Number.parseFloat(getComputedStyle(step).lineHeight);
        return step.getBoundingClientRect().top + twoLines <= pane.getBoundingClientRect().bottom;
      });
      if (!isInSight) hidden.push(id);
    }
    expect(hidden).toEqual([]);
  });

  describe("on three phones, a lab's picture, answers and Next come into sight, and no control shifts", () => {
    const PHONES = [
      { width: 390, height: 844 },
      { width: 390, height: 664 },
      { width: 360, height: 640 },
    ];
    const press = (value: string) => tab.locator(`#lab [value="${value}"]`).dispatchEvent('click');
    const placeControls = async () => (await boxOf('#lab #controls')).y - (await boxOf('#lab')).y;

    /** Has the open question answered from its start, and returns the middle of the link Next. */
    async function expectAnswerInSight(
      height: number,
      name: string,
    ): Promise<{ x: number; y: number }> {
      await press('start over');
      await tab.shows('#lab-bench[aria-busy=false]');
      await tab.page.evaluate('scrollTo(0, 0)');
      const controlsY = await placeControls();
      const impossible = await boxOf('#lab [value=impossible]');
      expect(impossible.y + impossible.height, name).toBeLessThanOrEqual(height);
      await press('hint');
      await press('answer');
      const reply = await boxOf('#lab-reply:has(.is-won)');
      const picture = await boxOf('#lab #picture');
      expect(await placeControls(), name).toBe(controlsY);
      expect(Math.floor(reply.y + reply.height), name).toBeLessThanOrEqual(height);
      expect(picture.y, name).toBeGreaterThanOrEqual(0);
      expect(picture.y + picture.height, name).toBeLessThanOrEqual(reply.y);
      const next = await boxOf('.is-won a');
      const [x, y] = [next.x + next.width / 2, next.y + next.height / 2];
      const isHit = `document.elementFromPoint(${x}, ${y}).matches('.is-won a, .is-won a *')`;
      expect(await tab.page.evaluate(isHit), `nothing covers Next in ${name}`).toBe(true);
      return { x, y };
    }

    test.for(course().modules.filter(isOurs).filter(hasLab))('$id', async ({ id }) => {
      await tab.visit(`${id}/lab`);
      // A lab that has opened adds its question to the address.
      await tab.page.waitForURL(/\/lab\/\w/);
      const links = await tab.locator('#lab-questions a').all();
      for (const nth of sampleOf(links.slice(0, -1), (_, i) => i === 0).keys()) {
        await tab.shows('#lab-questions [aria-current=step]', `${nth + 1}`);
        let next = { x: 0, y: 0 };
        for (const { width, height } of PHONES) {
          await tab.page.setViewportSize({ width, height });
          next = await expectAnswerInSight(
            height,
            `question ${nth + 1} at ${width} by ${height} px`,
          );
        }
        const before = tab.page.url();
        await tab.page.mouse.click(next.x, next.y);
        await tab.page.waitForURL(({ href }) => href !== before);
      }
    });
  });

  describe.each(
    sampleOf(
      [
        ['a laptop', { width: 1366, height: 768 }, 'light'],
        ['a telephone', { width: 390, height: 750 }, 'dark'],
      ] as const,
      (_, nth) => nth === 0,
    ),
  )('on %s, axe-core finds nothing serious', (_, size, colorScheme) => {
    beforeEach(async () => {
      await tab.page.setViewportSize(size);
      await tab.page.emulateMedia({ colorScheme });
    });

    async function expectNoBarrier(selector: string): Promise<void> {
      await tab.shows(selector);
      await tab.locator('[aria-busy=true]:visible').waitFor({ state: 'detached' });
      expect(await findBarriers(tab.page), selector).toEqual([]);
    }

    test('in an exercise that is to do, red or green, and in its test file', async () => {
      await tab.open('00');
      await expectNoBarrier('#opener');
      await tab.openFile(quorum.file, ceil);
      await tab.shows('#echo button');
      await tab.locator('#verdicts').click();
      await expectNoBarrier('#list');
      await tab.page.getByRole('button', { name: 'never-two-winners: violated' }).click();
      await expectNoBarrier('#suspect');
      await tab.showPane('Hints');
      for (const hint of ['nudge', 'idea', 'pseudo-code'])
        await tab.button(`Show the ${hint}`).click();
      await tab
        .button(/^Show the solution/)
        .first()
        .click();
      await expectNoBarrier('#solution h3');
      await tab.judgeBriefly('00');
      await tab.openFile(quorum.file, solutionOf(quorum));
      await expectNoBarrier('#onward a');
      if (size.width < 900) await tab.showPane('Code');
      await tab.fromMenu('Versions');
      await expectNoBarrier('#versions li');
      await tab.button('Close').click();
      await tab.button('Read the tests').click();
      await expectNoBarrier('#guide pre');
      await tab.button('Close').click();
    });

    test('in an outage, before and after it happens', async () => {
      await tab.visit('chatgpt');
      await expectNoBarrier('button.face');
      await tab.button('Show me').click();
      await expectNoBarrier('.game-ending .primary');
      await tab.button('Now prevent it').click();
      await expectNoBarrier('#suspect');
    });

    test('on the home page, and in "Catch the bugs", which opens at its exercise and leads back to it', async () => {
      await tab.visit('outages');
      await expectNoBarrier('.outage-cards a');
      await tab.visit('04/break');
      await expectNoBarrier('#article .choices');
      await tab.link('Catch the bugs').click();
      await tab.page.waitForURL(/catch\.html\?04$/);
      await expectNoBarrier('#score b');
      await tab.states(/^\d+ of \d+ caught/);
      expect(await tab.page.title()).toBe(`Catch the bugs: ${findExercise('04').title}`);
      await tab.link('Build').click();
      await tab.waitForEditor('04');
    });
  });
});
