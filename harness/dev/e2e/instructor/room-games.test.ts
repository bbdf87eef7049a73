// A room in several windows. The instructor's two show the same game or lab, a public screen follows the game,
// and an attendee's tabs are one person.
import type { BrowserContext, FrameLocator, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Day } from '../../../apps/room/day/day.ts';
import { planDay } from '../../../apps/room/plan/timetable.ts';
import { newKey } from '../../../apps/room/report.ts';
import { type RoomServer, serveRoom } from '../../../apps/room/room-server.ts';
import { HERE } from '../../../workspace/system/localhost.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { lacksChromium, shareChromium } from '../pages/chromium.ts';

describe.skipIf(lacksChromium)('a room in several windows', () => {
  const browser = shareChromium();
  const day = new Day(planDay({ agenda: 'one-day' }));
  let room: RoomServer;
  let laptop: BrowserContext;
  let desk: Page;
  let projector: Page;
  let screen: Page;
  let tabs: readonly Page[];
  beforeAll(async () => {
    room = await serveRoom({
      address: HERE,
      word: 'games',
      secret: newKey(),
      ports: [0, 0],
      day,
      folder: makeTemporaryFolder(),
    });
    await room.buildPages();
    laptop = await browser.newContext({ reducedMotion: 'reduce' });
    [desk, projector] = [await laptop.newPage(), await laptop.newPage()];
    await Promise.all([desk.goto(room.desk), projector.goto(`${room.desk}/screen`)]);
    screen = await openScreen();
  });
  afterAll(() => room.close());

  /** Opens the public address in another browser, which shares no storage and no channel with the instructor's. */
  async function openScreen(): Promise<Page> {
    const page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
    await page.goto(room.screen);
    return page;
  }

  function jumpToPage(path: RegExp): void {
    const { stops, others } = day.plan;
    const stop = [...stops, ...others].find(
      ({ shown }) => 'path' in shown && path.test(shown.path),
    );
    day.move({ kind: 'jump', stop: stop!.id });
  }

  test('a move in either window is made in both and on a public screen, and stays while the address is shown', async () => {
    jumpToPage(OUTAGE);
    await gameIn(desk).getByText('which plan?').first().click({ force: true });
    await expectStatus([projector, desk, screen], 'Move 1.');
    await desk.keyboard.press('PageUp');
    await projector.getByText('press Join').waitFor();
    await projector.keyboard.press('PageDown');
    await expectStatus([projector, desk, screen], 'Move 1.');
    await press(projector, 'Undo');
    await expectStatus([projector, desk, screen], 'Your move.');
  });

  test("the instructor sees a game's end, a late screen and a reloaded projector have it, and that has the typed code", async () => {
    await press(projector, 'Show me');
    await gameIn(desk).getByRole('heading', { name: "That's the outage" }).waitFor();
    await gameIn(screen).getByRole('heading', { name: "That's the outage" }).waitFor();
    await screen.context().close();
    screen = await openScreen();
    await gameIn(screen).getByRole('heading', { name: "That's the outage" }).waitFor();
    await projector.reload();
    await gameIn(projector).getByRole('heading', { name: "That's the outage" }).waitFor();
    await press(desk, 'Now prevent it');
    await gameIn(desk).locator('.cm-content:visible').pressSequentially('/*typed*/');
    await gameIn(projector).getByText('/*typed*/').waitFor();
    await desk.getByText('the class only sees what you type').waitFor();
    await projector.reload();
    await gameIn(projector).getByText('/*typed*/').waitFor();
  });

  test("an exercise's game doesn't take the instructor's keys, and its hint reaches the class", async () => {
    jumpToPage(/#05.*\/break/);
    await expectStatus([projector, desk, screen], 'Your move.');
    expect(await desk.evaluate('document.activeElement.tagName')).toBe('BODY');
    await press(desk, 'Hint');
    await expectStatus([projector, desk, screen], 'Hint.');
    await screen.context().close();
  });

  test("a slide's lab works on the instructor's page, and leaves the keys to the clicker", async () => {
    const { id } = day.plan.stops.find((stop) => stop.id.includes('#what-do-n1-and-n2-do'))!;
    day.move({ kind: 'jump', stop: id });
    const slideIn = (window: Page) =>
      window.frameLocator(':is(#shown, #stage) .stage-deck').locator('section.present');
    await slideIn(projector).getByRole('switch', { checked: false }).waitFor();
    await slideIn(desk).getByRole('switch').click();
    await slideIn(projector).getByRole('switch', { checked: true }).waitFor();
    await desk.keyboard.press('Space');
    await projector.locator('body[data-stop] #stage[data-fragment="1"]').waitFor();
  });

  test("an attendee's tabs share their name, their wishes and their place", async () => {
    const ada = await browser.newContext({ reducedMotion: 'reduce' });
    const [first, second] = [await ada.newPage(), await ada.newPage()];
    for (const tab of [first, second]) await tab.goto(room.room);
    await first.getByRole('textbox').fill('Ada');
    await button(first, 'Join').click();
    await second.getByText('In the room as Ada').waitFor();
    await first.evaluate("void open('/playground.html#00/build', 'kata')");
    await first.frameLocator('#kata').locator('.cm-content:visible').first().click();
    await button(first, 'I need help').click();
    await button(first, 'Show my code').click();
    await button(second, 'Your instructor sees your code').waitFor();
    const [report] = await Promise.all([
      second.waitForRequest((request) => request.postData()?.includes('"shown"') === true),
      second.dispatchEvent('body', 'online'),
    ]);
    expect(report.postDataJSON()).toMatchObject({
      needsHelp: true,
      stage: 'build',
      exercise: '00-majority-quorum',
      shown: { code: expect.stringContaining('quorum') },
    });
    tabs = [first, second];
  });

  test('after Code was opened with the mouse and closed, Space means Next', async () => {
    await button(desk, 'Code').click();
    await button(desk, 'Close Esc').waitFor();
    await desk.keyboard.press('Escape');
    await desk.keyboard.press('Space');
    await desk.locator('#shown[data-fragment="2"]').waitFor();
    expect(await desk.innerText('#code')).toBe('');
  });

  test('each tab knows whether the instructor has the present code, and a corrected name is shown as typed', async () => {
    const [first, second] = tabs as [Page, Page];
    const editor = first.frameLocator('#kata').locator('.cm-content:visible').first();
    await editor.pressSequentially(' ');
    await button(desk, 'Collect').click();
    await desk.getByText('Missing: Ada.').waitFor();
    await first.dispatchEvent('body', 'online');
    await button(first, 'Hand in my code').click();
    for (const tab of tabs) await tab.getByText('Your instructor has your code.').waitFor();
    await editor.pressSequentially(' ');
    for (const tab of tabs) await tab.getByText('has an older version of your code').waitFor();

    const name = '<i>Ana</i>/Ben (seat 3)';
    await button(second, 'Change name').click();
    await second.getByRole('textbox').fill(name);
    await second.keyboard.press('Enter');
    await first.getByText(`In the room as ${name}`).waitFor();
    await desk.getByText(`Older version: ${name}.`).waitFor();
    await button(first, 'Hand in again').click();
    await desk.getByText('1 of 1 handed in.').waitFor();
    expect(await first.innerText('#status')).toBe('Your instructor has your code.');
  });

  test('Helped lowers the hand in each tab, and who leaves in one has left in all', async () => {
    const [first, second] = tabs as [Page, Page];
    await button(desk, 'Helped').click();
    await desk.getByText('No raised hands').waitFor();
    await second.dispatchEvent('body', 'online');
    for (const tab of tabs) await button(tab, 'I need help').waitFor();
    await button(second, 'Leave').click();
    await button(first, 'Join').waitFor();
    await first.context().close();
  });

  test('code that the browser refuses to save is handed in all the same', async () => {
    const bob = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
    await bob.addInitScript("Storage.prototype.setItem = () => { throw new Error('Full'); }");
    await bob.goto(room.room);
    await button(bob, 'Join').click();
    await bob.getByText('you have none to hand in').waitFor();
    await bob.evaluate("void open('/playground.html#00/build', 'kata')");
    await bob.frameLocator('#kata').locator('.cm-content:visible').first().pressSequentially(' ');
    await button(bob, 'Hand in my code').click();
    await bob.getByText('Your instructor has your code.').waitFor();
    await desk.getByText('2 of 2 handed in.').waitFor();
    expect(await desk.innerText('#handed-in')).not.toContain('Missing');
    await bob.context().close();
  });

  test('a day that begins again has no moves, and deletes what its rehearsal has stored', async () => {
    const stored = () => desk.evaluate<string>('JSON.stringify(localStorage)');
    expect(await stored()).toContain('/*typed*/');
    await projector.close();
    const reply = await laptop.request.post(`${room.desk}/begin-again`);
    await desk.goto(new URL(((await reply.json()) as { desk: string }).desk, desk.url()).href);
    jumpToPage(OUTAGE);
    await expectStatus([desk], 'Your move.');
    expect(await stored()).not.toContain('/*typed*/');
  });
});

function gameIn(window: Page): FrameLocator {
  return window.frameLocator('.stage-page:not([inert])');
}

function button(window: Page, name: string): Locator {
  return window.getByRole('button', { name, exact: true });
}

function press(window: Page, name: string): Promise<void> {
  // The mouse hits the button, but Playwright's own check of that doesn't know that the frame is scaled.
  return gameIn(window).getByRole('button', { name }).click({ force: true });
}

async function expectStatus(windows: readonly Page[], hasText: string): Promise<void> {
  for (const window of windows) await gameIn(window).locator('.game-status', { hasText }).waitFor();
}

const OUTAGE = /#aws-dns\/break/;
