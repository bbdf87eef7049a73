// Causing an outage and preventing it, in the whole course and on the page that has only the outages.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { sampleOf } from '../../../../dev/checks/sample.ts';
import { buildCourse } from '../../../../dev/e2e/pages/built-playground.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../../dev/e2e/pages/chromium.ts';
import {
  openTab,
  PlaygroundTab,
  sharePlayground,
} from '../../../../dev/e2e/pages/playground-tab.ts';
import { OUTAGE_LINKS } from '../../../../dev/e2e/stored-data/earlier-releases.ts';
import { findExercise } from '../../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../../workspace/exercises/solution.ts';
import { versionOf } from '../../../../workspace/progress/last-failure.ts';
import { encodeLink } from '../../link.ts';

const chatgpt = findExercise('chatgpt');

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const browser = shareChromium();

  describe('in the whole course', () => {
    const tab = sharePlayground(browser);

    /** Types another end of a line. */
    async function retype(line: string, end: string, text: string): Promise<void> {
      await tab.locator('.cm-line').getByText(line, { exact: true }).click();
      await tab.page.keyboard.press('End');
      for (const _ of end) await tab.page.keyboard.press('Shift+ArrowLeft');
      await tab.page.keyboard.insertText(text);
    }

    test('somebody brings an outage about, prevents it, and sends the code to a colleague', async () => {
      await tab.visit('outages');
      await tab.link("Some users saw strangers' chat titles").click();
      await tab.play(
        'anna → app: open',
        'anna closes the page',
        'anna → app: close',
        'ben → app: open',
      );
      await tab.play('app → redis', 'redis → app', 'app → ben');
      await tab.shows('.game-screen.won', 'You caused the outage');
      await tab.page.getByText('there is no shorter way').waitFor();
      await tab.link(/Done: ?Break it/).waitFor();
      await tab.button('Now prevent it').click();
      await tab.says("ben reads anna's chats.");
      await tab.states("That's the outage");
      await retype(
        'this.send(this.user, message);',
        'this.user, message);',
        'message.of, message);',
      );
      await tab.says('ben waits for ever.');
      await tab.fromMenu('Start over');
      await tab.says("ben reads anna's chats.");
      await retype(
        'if (this.user === undefined) return;',
        '=== undefined) return;',
        '!== message.of) return;',
      );
      await tab.says('Your change prevents the outage.');
      const shared = await tab.copiedBy(() => tab.fromMenu('Share'));

      await tab.forgetAll();
      await tab.page.goto(shared);
      await tab.says('Your change prevents the outage.');
      expect(await tab.storedNames()).toEqual([]);
      await tab.button('Make it mine').click();
      await tab.shows('#build:not([data-viewing]) #result-tab:focus');
      await tab.waitForScore(chatgpt.id);
      await tab.locator('#site-name').click();
      await tab.link(/chat titles.*Fixed: Request Pipeline/).waitFor();
      expect(await tab.link('Fixed:').count()).toBe(1);
    });

    test('an outage that was shown earns no tick until you start over, and then stays yours', async () => {
      const moves = ['anna → east', 'ben', 'ben → west', 'west → east'];
      await tab.visit('riak/break');
      await tab.button('Show me').click();
      await tab.shows('.game-heading', "That's the outage");
      await tab.button('Undo').click();
      await tab.play('west → east');
      await tab.shows('.game-lead', 'No tick, because we showed you.');
      expect(await tab.readStored('riak:caused')).toBeUndefined();
      await tab.button('Start over').click();
      await tab.play(...moves);
      await tab.link(/Done: ?Break it/).waitFor();
      await tab.page.reload();
      await tab.shows('.game-heading', 'You caused the outage');
      await tab.visit('outages');
      await tab.locator('.outage-cards [href="#riak"]', 'Caused').waitFor({ state: 'attached' });
      expect(await tab.locator('.outage-cards a', 'Caused, not fixed yet').count()).toBe(1);
    });

    test('the list folds most outages, and stepping back leads from the alarm of one to its cause', async () => {
      await tab.visit('outages');
      const aws = tab.link(/^AWS, .*2025 .* easy/);
      await aws.waitFor();
      expect(await tab.locator('#outages').getByRole('link').count()).toBe(6);
      await aws.click();
      await tab.button('Show me').click();
      await tab.button('Now prevent it').click();
      const marked = tab.locator('.cm-line.ran');
      await tab.states("That's the outage");
      const alarm = marked.getByText('has no addresses');
      await alarm.waitFor();
      const cause = marked.getByText('this.plan = message.plan;');
      await tab.shows('.cm-line.skipped', 'this.plan = message.plan;');
      const isAtCause = async () => (await cause.count()) > (await alarm.count());
      for (let back = 0; back < 3 && !(await isAtCause()); back++) await tab.stepBack();
      expect(await cause.count()).toBe(1);
      expect((await marked.allTextContents()).join()).not.toContain('has no addresses');
    });

    test.each(sampleOf(OUTAGE_LINKS, (_, nth) => nth === 0 || nth === OUTAGE_LINKS.length - 1))(
      'a link of release %s causes its outage: %#',
      async (_, link) => {
        await tab.visit(link.slice(1));
        await tab.page.getByText("That's the outage").waitFor();
        expect(await tab.page.textContent('#linked')).not.toContain('left');
      },
    );
  });

  describe('the page of the outages, on a telephone', () => {
    const stub = readFileSync(chatgpt.stub, 'utf8');
    const loop = stub.replace('this.queue.push(from);', 'for (;;);');
    /** Each test goes on where the last one ended. */
    const phone = new PlaygroundTab();
    beforeAll(async () => {
      const viewport = { width: 390, height: 844 };
      phone.file = (await buildCourse()).outages;
      phone.page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
      await phone.page.goto(pathToFileURL(phone.file).href);
    });

    test('opens with the best one, and its first choices are in sight', async () => {
      await phone.page
        .getByRole('heading', { level: 1, name: chatgpt.question.slice(0, -1) })
        .waitFor();
      const box = await phone.page
        .getByRole('button', { name: 'anna closes the page' })
        .boundingBox();
      expect(box?.y).toBeLessThan(800);
      expect(await phone.page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    });

    test('a link has the run in it', async () => {
      await phone.play('ben → app: open', 'anna closes the page');
      const link = await phone.copiedBy(() => phone.fromGameMenu('Copy a link'));
      await phone.page.goto('about:blank');
      await phone.page.goto(link);
      await phone.move('anna → app: close').waitFor();
      await phone.page.getByRole('button', { name: 'Undo' }).click();
      await phone.page.getByRole('button', { name: 'anna closes the page' }).waitFor();
    });

    test.each([
      ['whose moves are cut off', async () => '/break/2.abc'],
      [
        'whose code is cut off',
        async () =>
          `=${(await encodeLink({ tests: versionOf(chatgpt), code: loop })).slice(0, -9)}`,
      ],
      ['in a later format', async () => '=3.abc'],
    ])(
      'a link %s says so, and starts the game instead of showing its solution',
      async (_, rest) => {
        await phone.visit('');
        await phone.locator('#game *').first().waitFor({ state: 'detached' });
        await phone.visit(`chatgpt${await rest()}`);
        await phone.states('starts afresh');
        await phone.move('anna closes the page').waitFor();
      },
    );

    test('after the outage, the way to its code is in sight', async () => {
      await phone.visit('riak/break');
      await phone.button('Show me').click();
      const { y, height } = (await phone.button('Now prevent it').boundingBox())!;
      expect(y + height).toBeLessThan((await phone.button('Undo').boundingBox())!.y);
      expect(y + height).toBeLessThan(844);
    });

    test('a link of format 1 still brings its code', async () => {
      await phone.visit(`chatgpt=${deflateRawSync(solutionOf(chatgpt)).toString('base64url')}`);
      await phone.says('Your change prevents the outage.');
    });

    test('"Share" says where it can be seen that the link is copied', async () => {
      await phone.showPane('Code');
      await phone.copiedBy(() => phone.fromMenu('Share'));
      await phone.states('The link is copied.');
    });
  });

  test('"Show me" plays an outage move by move, and earns no tick', async () => {
    const tab = await openTab(browser, (await buildCourse()).outages);
    await tab.page.clock.install({ time: 0 });
    await tab.visit('aws-dns');
    await tab.button('Show me').waitFor();
    await tab.page.clock.pauseAt(3_600_000);
    await tab.button('Show me').dispatchEvent('click');
    const moveCounts: number[] = [];
    do {
      await tab.shows('#game [aria-busy=false]');
      moveCounts.push(await tab.locator('.game-diagram li').count());
      await tab.page.clock.fastForward(2_000);
    } while (moveCounts.at(-1) !== moveCounts.at(-2));
    expect(moveCounts.slice(0, 3)).toEqual([0, 1, 2]);
    expect(await tab.page.innerText('.game-heading')).toBe("That's the outage");
    expect(await tab.page.getByRole('img', { name: 'Done:' }).count()).toBe(0);
  });
});
