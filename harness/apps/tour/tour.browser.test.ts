import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { TourOnPage } from '../../attempt/load-tour.ts';
import { findBarriers } from '../../dev/e2e/accessibility.ts';
import { ifSkipped, lacksChromium, launchChromium } from '../../dev/e2e/chromium.ts';
import { watched, type Watched } from '../../dev/e2e/watched-page.ts';
import { bundleScript } from '../../workspace/build/page-script.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { recordTour, withoutSolution } from '../../workspace/exercises/good-run.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { TOUR_THREAD, tourPage } from './tour-page.ts';
import { TRACE_SCRIPT } from './trace-page.ts';

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const raft = findExercise('06');
  const solution = solutionOf(raft);
  const file = join(makeTemporaryFolder('kata tour '), 'tour.html');
  let browser: Browser;
  let page: Page;
  let seen: Watched;
  let tour: TourOnPage;
  let scripts: Parameters<typeof tourPage>[2];
  beforeAll(async () => {
    browser = await launchChromium();
    page = await browser.newPage();
    seen = watched(page);
    tour = await recordTour(raft);
    scripts = { page: await bundleScript(TRACE_SCRIPT), thread: await bundleScript(TOUR_THREAD) };
  });
  afterAll(() => browser.close());

  async function open(
    own: string,
    shown = tour,
    { reducedMotion = 'reduce', viewport }: BrowserContextOptions = {},
  ) {
    const attendee = { heading: raft.title, path: raft.file, own, isGreen: false };
    writeFileSync(file, tourPage(shown, attendee, scripts));
    await page.emulateMedia({ reducedMotion });
    await page.setViewportSize(viewport ?? { width: 1280, height: 720 });
    const before = seen.problems.length;
    onTestFinished(() => expect(seen.problems.slice(before)).toEqual([]));
    await page.goto(pathToFileURL(file).href);
    /** Presses keys, and waits after each until the worker has answered. */
    const press = async (...keys: string[]) => {
      for (const key of keys) {
        await page.keyboard.press(key);
        await page.locator('body:not([aria-busy=true])').waitFor();
      }
    };
    const choose = async (name: string) => {
      await page.getByRole('button', { name, exact: true }).focus();
      await press('Enter');
    };
    return { press, choose, text: (selector: string) => page.innerText(selector) };
  }

  test('keys lead through the scenes, and raw fields are one key away', async () => {
    const { press, text } = await open('');
    expect(await text('#caption')).toMatch(/^1\/10 Three servers/);
    expect(await page.isVisible('#moment')).toBe(false);
    await press('ArrowRight', 'Space', 'PageDown', 'ArrowLeft');
    expect(await text('#caption')).toMatch(/^3\/10/);
    await press('w');
    expect(await text('#moment')).toContain('votedFor');
    await press('w', 'End');
    expect(await text('#caption')).toMatch(/^10\/10/);
  });

  test("a scene's messages fly, but not with reduced motion", async () => {
    const flights = `document.getElementById('next').click(), document.getElementById('cluster').shadowRoot.getAnimations().length`;
    await open('');
    expect(await page.evaluate(flights)).toBe(0);
    await open('', tour, { reducedMotion: 'no-preference' });
    expect(await page.evaluate(flights)).toBeGreaterThan(0);
  });

  test("on a phone, each scene's cluster ends above the buttons", async () => {
    const { press } = await open('', tour, { viewport: { width: 390, height: 750 } });
    for (const { caption } of tour.recording.scenes) {
      const cluster = (await page.locator('#cluster').boundingBox())!;
      const buttons = (await page.locator('footer').boundingBox())!;
      expect(cluster.y + cluster.height, caption).toBeLessThanOrEqual(buttons.y);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
      await press('ArrowRight');
    }
  });

  test('whoever takes over can crash the leader, elect another one, and undo that', async () => {
    const { press, choose, text } = await open('');
    await choose('Scene 6');
    await press('t');
    for (const move of ['crash s1', 's3: election timeout', 'Run 100 ms']) await choose(move);
    expect(await text('[data-id=s3]')).toContain('leader in term 2');
    await press('ArrowLeft');
    expect(await text('[data-id=s3]')).toContain('candidate in term 2');
  });

  const FORGETS = 'A server forgets its vote and its term in a restart.';

  test('without a rule, people get two leaders by hand, and with it their moves stop at a refused vote', async () => {
    const { press, choose, text } = await open('');
    const deliver = async (link: string) => {
      await page.locator(`button[value^="${link}"]`).first().focus();
      await press('Enter');
    };
    const campaign = async (id: string) => {
      await choose(`${id}: election timeout`);
      for (const link of [`${id} → s1`, `s1 → ${id}`]) await deliver(link);
    };
    await choose('Break it');
    expect(await findBarriers(page)).toEqual([]);
    await choose(FORGETS);
    await campaign('s2');
    await choose('crash s1');
    expect(await text('#detail')).toMatch(/^s1 crashes, and loses unflushed .*termAndVote/);
    await choose('s1 restarts');
    await campaign('s3');
    expect(await text('#caption')).toBe('✗ Broken s2 and s3 both won term 1.');
    await press('Enter');
    expect(await text('#caption')).toMatch(/^✓ Saved in move 7 A server flushes its vote/);
    expect(await text('#detail')).toMatch(/s1 sends “yes.* With it, s1 sends “no/);
    for (const name of ['My moves', '↶ Undo']) await choose(name);
    expect(await text('#caption')).toMatch(/^Your turn/);
    for (const link of ['s2 → s3', 's3 → s2: no']) await deliver(link);
    expect(await text('#detail')).toMatch(/^s2 ignores “no.*” from s3\.$/);
    expect(await text('[data-id=s2]')).toContain('ignores “no');
  });

  test.each([
    ['on request', async () => tour, ['Show me']],
    ['at once in a hand-out', async () => (await withoutSolution(tour)) as TourOnPage, []],
  ])('a winning run plays %s', async (_, shown, buttons) => {
    const { press, choose, text } = await open('', await shown());
    for (const name of ['Break it', FORGETS, ...buttons, 'Next →']) await choose(name);
    expect(await text('#caption')).toBe('Move 1 s1: election timeout');
    await press('End');
    expect(await text('#caption')).toMatch(/^✗ Broken s1 and s3/);
    await choose('Put the rule back');
    expect(await text('#caption')).toMatch(/^✓ Saved in move 7/);
  });

  test.each([
    [
      'never leads',
      solution.replace('this.becomeLeader();', 'return;'),
      /^5\/10 ✗ Stopped .* waiting for a candidate to win/,
    ],
    ['loops', solution.replace('this.becomeLeader();', 'for (;;);'), /^5\/10 ✗ Stopped .*loop/],
    ["can't be read", 'class {', /^1\/10 ✗ Stopped .*cannot be read/],
  ])('code that %s plays as far as it gets', async (_, code, caption) => {
    const { press, choose, text } = await open(code);
    await choose('Run my code');
    await press('End');
    expect(await text('#title')).toContain('your code at work');
    expect(await text('#caption')).toMatch(caption);
  });

  test("code that isn't green is told that one run is no test", async () => {
    const { press, choose, text } = await open(solution.replace('this.disk.flush();', ''));
    await choose('Run my code');
    await press('End');
    expect(await text('#notice')).toContain("its tests aren't green yet");
  });

  test('a recording is only taken over once the own code runs', async () => {
    const recorded = { ...tour, solution: undefined };
    const early = await open(unwrittenStub(raft), recorded);
    await early.press('t');
    expect(await early.text('#notice')).toMatch(/This is a recording.*haven't written step 1/);
    const late = await open(solution, recorded);
    await late.press('t');
    expect(await late.text('header')).toMatch(/your code at work.*Your turn/s);
  });
});
