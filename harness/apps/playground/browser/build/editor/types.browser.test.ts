// The editor with its language service, and without it.
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sampleOf } from '../../../../../dev/checks/sample.ts';
import {
  buildExercisePage,
  replaceLanguageService,
} from '../../../../../dev/e2e/pages/built-playground.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../../../dev/e2e/pages/chromium.ts';
import { openTab, sharePlayground } from '../../../../../dev/e2e/pages/playground-tab.ts';
import { findExercise } from '../../../../../workspace/exercises/catalog.ts';
import { makeTemporaryFolder } from '../../../../../workspace/system/temporary-folder.ts';
import { buildPageOf } from '../../../playground-build.ts';
import { questions } from '../../questions.ts';

const PHONE = { width: 390, height: 750 };
const browser = shareChromium();

describe.skipIf(lacksChromium)(`with the language service${ifSkipped}`, () => {
  const tab = sharePlayground(browser, { checksTypes: true });

  async function press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await tab.page.keyboard.press(key);
  }

  /** Opens the blank class of 06, whose first `todo` is selected. */
  async function beginBlank(): Promise<void> {
    await tab.open('06');
    if (await tab.page.isVisible('#code-tab')) await tab.showPane('Code');
    await tab.fromMenu('Blank class');
    await tab.locator('#blank[hidden]').waitFor({ state: 'attached' });
    await tab.locator('.cm-content').focus();
  }

  /** Waits for a tooltip, which has to fit the window's width. */
  async function tooltip(hasText: string): Promise<void> {
    await tab.page.waitForFunction(
      (node) => {
        const box = node?.getBoundingClientRect();
        return box && box.left >= 0 && box.right <= innerWidth;
      },
      await tab.locator('.cm-tooltip', hasText).first().elementHandle(),
    );
  }

  /** Types until a completion is offered, and then presses a key. */
  async function offers(keys: string, name: string | RegExp, key = 'Tab'): Promise<void> {
    await tab.page.keyboard.type(keys);
    await tab
      .locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
      .getByRole('option', { name, selected: true })
      .waitFor();
    await press(key);
  }

  test('nobody needs a mouse', async () => {
    await tab.open('01');
    await tab.shows('.cm-focused');
    await tab.page.keyboard.insertText('return { time: 1, process: this.process };');
    await tab.shows('#echo button');
    await press('Escape', 'Shift+Tab');
    expect(await tab.page.evaluate('document.activeElement.textContent')).toBe('More');
    await press('Enter', 'Tab', 'Escape');
    expect(await tab.button('Download').count()).toBe(0);
    await press('Enter', 'Tab', 'Enter');
    await tab.locator('.cm-search :focus').press('Escape');
    expect(await tab.button('Download').count()).toBe(0);
    await tab.locator('#task-tab').press('End');
    await press('Tab', 'Tab', 'Enter');
    await tab.shows('summary:focus', 'Nudge');
    await tab.locator('#verdicts').press('Enter');
    await press('Enter');
    await tab.shows('#result-tab:focus');
    await tab.says(/athens/i);
  });

  test('half a line and half a word are no failures', async () => {
    await tab.open('00');
    // At once: in between, each would be a whole line.
    await tab.write('Math.ceil(n / 2');
    await tab.states("Line 11 isn't valid yet.");
    await tab.write(') + maj');
    await tab.states("There's no maj yet.");
    await tab.says(questions['00']!.reply(undefined).say);
    await press('Home');
    await tab.fails(/maj is not defined/);
  });

  test('the editor completes members with their comments, and leaves Enter and Tab alone otherwise', async () => {
    await beginBlank();
    await tab.page.keyboard.type('if (this.dis');
    await tab.page.getByText("This process's disk, which survives a restart.").waitFor();
    await press('Tab');
    await offers('.rea', /^read/, 'Enter');
    await offers("('a')) heartb", /^heartbeatMs/, 'Tab');
    await offers(' + this.id', /^id/, 'Enter');
    await offers('elec', /^electionTimeoutMs/, 'Enter');
    await offers('this.pee', /^peers/, 'Escape');
    await tab.page.keyboard.type('\n;');
    expect(await tab.page.innerText('.cm-content')).toMatch(
      /if \(this\.disk\.read\('a'\)\) heartbeatMs \+ this\.id\n +elec\n +this\.pee\n/,
    );
  });

  test.each(sampleOf([PHONE, { width: 1366, height: 768 }], (size) => size === PHONE))(
    'a typo is found and mended by keyboard, at a width of $width',
    async (viewport) => {
      await tab.page.setViewportSize(viewport);
      await beginBlank();
      await tab.write('this.peerz;');
      await tab.locator('#say', "didn't start its timer").waitFor({ state: 'attached' });
      await tab.shows(`[data-error*="Did you mean 'peers'?"]`);
      await press('Home', 'F8');
      await tooltip("Property 'peerz' does not exist");

      await press('ControlOrMeta+f');
      await tab.page.getByRole('textbox', { name: 'Replace' }).pressSequentially('disk');
      await press('Enter', 'Escape');
      await tab.locator('[data-error]').waitFor({ state: 'detached' });
      await press('Control+i');
      await tooltip("This process's disk, which survives a restart.");

      await press('End');
      await tab.page.keyboard.type('\nthis.send(this.id, ');
      await tab.shows('.description b', 'message');
      await offers("{ type: 'RequestVoteR", 'RequestVoteReply');
      await offers("', voteG", 'voteGranted');
      await offers(': !this.peers[0].len', 'length');
      await tab.page.keyboard.type(' });');
      await tab.shows(
        '.cm-line',
        "this.send(this.id, { type: 'RequestVoteReply', voteGranted: !this.peers[0]?.length });",
      );
      await tab.locator('.description').waitFor({ state: 'detached' });
    },
  );

  test('a tap on an underline shows its message', async () => {
    // Playwright only taps in a context with a touch screen, where the service would have to start again.
    const devTools = await tab.page.context().newCDPSession(tab.page);
    onTestFinished(() => devTools.detach());
    await devTools.send('Emulation.setTouchEmulationEnabled', { enabled: true });
    await tab.page.setViewportSize(PHONE);
    await beginBlank();
    await tab.write('this.peerz;');
    await tab.shows('[data-error]');
    const { x, y, width, height } = (await tab.locator('.cm-lintRange').boundingBox())!;
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
    await devTools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
    await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await tooltip("Did you mean 'peers'?");
  });
});

describe.skipIf(lacksChromium)(`without the language service${ifSkipped}`, () => {
  const scriptOf = (page: string) => join(dirname(page), 'playground-types.js');

  test.each<[string, (page: string) => void, string]>([
    ['is missing', (page) => rmSync(scriptOf(page)), "didn't load"],
    ['is damaged', (page) => writeFileSync(scriptOf(page), "kataTypes = 'abcd'"), "didn't load"],
    [
      'crashes',
      (page) => replaceLanguageService(page, 'onmessage = () => { throw new Error(); }'),
      'crashed',
    ],
  ])('if it %s, one line says so, and judging and the draft go on', async (_, spoil, sentence) => {
    const quorum = findExercise('00');
    const tab = await openTab(browser, await buildExercisePage(quorum), {
      reducedMotion: 'reduce',
    });
    spoil(tab.file);
    await tab.open('00');
    await tab.shows('#no-types', sentence);
    await tab.write('n.peerz ?? 3');
    await tab.locator('#say', 'majority(1) is 3.').waitFor({ state: 'attached' });
    expect(await tab.page.evaluate(`kataStore.getSaved('${quorum.id}')`)).toContain('n.peerz');
  });

  test('a page of outages has none, and asks for none', async () => {
    const tab = await openTab(browser, join(makeTemporaryFolder(), 'page.html'));
    await buildPageOf(findExercise('chatgpt'), '', tab.file);
    expect(readdirSync(dirname(tab.file))).toEqual(['page.html']);
    await tab.open('chatgpt');
    await tab.shows('.cm-line.ran');
    expect(await tab.locator('script[src]').count()).toBe(0);
  });
});
