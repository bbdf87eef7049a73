// A room in several windows. The instructor's two show the same game or lab, a public screen follows them,
// an attendee's tabs are one person, and all windows reload after an update.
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
  const place = { address: HERE, word: 'games', secret: newKey(), folder: makeTemporaryFolder() };
  let room: RoomServer;
  let laptop: BrowserContext;
  let desk: Page;
  let projector: Page;
  let screen: Page;
  let tabs: readonly Page[];
  let carl: Page;
  let withoutStorage: Page;
  beforeAll(async () => {
    await startRoom('first', [0, 0]);
    laptop = await browser.newContext({ reducedMotion: 'reduce' });
    [desk, projector] = [await laptop.newPage(), await laptop.newPage()];
    await Promise.all([desk.goto(room.desk), projector.goto(`${room.desk}/screen`)]);
    screen = await openScreen();
  });
  afterAll(() => room.close());

  async function startRoom(build: string, ports = room.ports): Promise<void> {
    room = await serveRoom({ ...place, ports, day, build });
    await room.buildPages();
  }

  async function openAttendee(name: string): Promise<Page> {
    const page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
    await page.goto(room.room);
    await page.getByRole('textbox').fill(name);
    await button(page, 'Join').click();
    await button(page, 'Leave').waitFor();
    return page;
  }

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

  test("the instructor sees a game's end, a late screen and a reloaded projector have it, and all have the typed code", async () => {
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
    await gameIn(screen).getByText('/*typed*/').waitFor();
    await desk.getByText('the class only sees what you type').waitFor();
    await desk.getByText('Other screens show what you type here, but not your clicks').waitFor();
    await screen.getByText('This screen shows what is typed here, but no clicks').waitFor();
    await projector.reload();
    await gameIn(projector).getByText('/*typed*/').waitFor();
  });

  test("an exercise's game doesn't take the instructor's keys, and its hint reaches the class", async () => {
    jumpToPage(/#05.*\/break/);
    await expectStatus([projector, desk, screen], 'Your move.');
    expect(await desk.evaluate('document.activeElement.tagName')).toBe('BODY');
    await press(desk, 'Hint');
    await expectStatus([projector, desk, screen], 'Hint.');
  });

  test('a public screen is blank with the projector, until the instructor goes on', async () => {
    await desk.keyboard.press('b');
    await screen.locator('body.black').waitFor();
    await screen.reload();
    await screen.locator('body.black').waitFor();
    jumpToPage(/#07.*\/lab/);
    await screen.locator('body:not(.black)').waitFor();
  });

  test("where a public screen can't follow, both it and the instructor are told", async () => {
    await screen.getByText("This screen doesn't follow what the instructor does").waitFor();
    await desk.getByText("Other screens don't follow what you do on this page.").waitFor();
    const { id } = day.plan.stops.find((stop) => stop.id.includes('#winner-needs-more'))!;
    day.move({ kind: 'jump', stop: id });
    await slideIn(projector).getByRole('button', { name: 'whole run' }).click();
    await screen.getByText('The instructor has opened the whole run').waitFor();
    await desk.getByText("Other screens don't follow the whole run.").waitFor();
  });

  test("a slide's lab works on the instructor's page, reaches a public screen, and leaves the keys to the clicker", async () => {
    const { id } = day.plan.stops.find((stop) => stop.id.includes('#what-do-n1-and-n2-do'))!;
    day.move({ kind: 'jump', stop: id });
    await slideIn(projector).getByRole('switch', { checked: false }).waitFor();
    await slideIn(desk).getByRole('switch').click();
    for (const window of [projector, screen])
      await slideIn(window).getByRole('switch', { checked: true }).waitFor();
    await screen.reload();
    await slideIn(screen).getByRole('switch', { checked: true }).waitFor();
    expect(await desk.innerText('#other-screens')).toBe('');
    await desk.keyboard.press('Space');
    await projector.locator('body[data-stop] #stage[data-fragment="1"]').waitFor();
  });

  test("at 1024 px, the instructor's bar has the whole address and the stop", async () => {
    const usual = desk.viewportSize()!;
    await desk.setViewportSize({ width: 1024, height: 768 });
    const cutOff =
      await desk.evaluate(`[...document.querySelectorAll('.site-bar, #entrance, #where')]
      .filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.innerText)`);
    await desk.setViewportSize(usual);
    expect(cutOff).toEqual([]);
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
    await button(desk, 'Code').click();
    await button(second, 'Change name').click();
    await second.getByRole('textbox').fill(name);
    await second.keyboard.press('Enter');
    await first.getByText(`In the room as ${name}`).waitFor();
    await desk.locator('#code').getByText(`The results come from ${name}'s laptop`).waitFor();
    await button(desk, 'Close Esc').click();
    await desk.getByText(`Older version: ${name}.`).waitFor();
    await button(first, 'Hand in again').click();
    await desk.getByText('1 of 1 handed in.').waitFor();
    expect(await first.innerText('#status')).toBe('Your instructor has your code.');
  });

  test("in an outage, the instructor sees that outage's code", async () => {
    const [first] = tabs as [Page];
    await first.evaluate("void open('/outages.html#aws-dns/build', 'kata')");
    await first.frameLocator('#kata').locator('.cm-content:visible', { hasText: 'dns' }).click();
    await first.waitForResponse((reply) => !!reply.request().postData()?.includes('"outage":"aws'));
    await button(desk, 'Code').click();
    await desk.locator('#code').getByText('The outage aws-dns').waitFor();
    await button(desk, 'Close Esc').click();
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
    await bob.getByText('Please give your name').waitFor();
    await bob.getByRole('textbox', { name: 'Your name' }).fill('Bob');
    await bob.keyboard.press('Enter');
    await bob.getByText('In the room as Bob').waitFor();
    withoutStorage = bob;
  });

  test('the instructor merges somebody who has joined twice', async () => {
    const ghost = await openAttendee('Carl');
    await ghost.getByText('you have none to hand in').waitFor();
    await ghost.context().close();
    carl = await openAttendee('Carl');
    await carl.getByText('In the room as Carl 2').waitFor();
    await carl.evaluate("void open('/playground.html#00/build', 'kata')");
    await editorIn(carl).pressSequentially('/*mine*/');
    await button(carl, 'Hand in my code').click();
    await desk.getByText('3 of 4 handed in.').waitFor();
    await button(desk, 'Merge two entries').click();
    await desk.getByLabel('whose name stays').selectOption('Carl 2 (here, has handed in)');
    await button(desk, 'Merge').click();
    await desk.getByText('Choose two different entries.').waitFor();
    await desk.getByLabel('other entry').selectOption('Carl (here)');
    await button(desk, 'Merge').click();
    await desk.getByText('3 of 3 handed in.').waitFor();
    await carl.dispatchEvent('body', 'online');
    await carl.getByText('In the room as Carl', { exact: true }).waitFor();
  });

  test('after an update, each window reloads, unless that would lose code', async () => {
    room.close();
    await desk.getByText("The room doesn't answer").waitFor();
    await desk.keyboard.press('PageUp');
    await desk.locator('#shown[data-fragment="1"]').waitFor();
    // Somebody who has just typed isn't interrupted.
    await carl.evaluate('void (Date.now = () => new Date().getTime() + 60_000)');
    await startRoom('second');
    for (const page of [carl, withoutStorage]) await page.dispatchEvent('body', 'online');
    for (const page of [desk, projector, screen, carl])
      await page.locator('body[data-build=second]').waitFor();
    await screen.locator('#stage[data-fragment="1"]').waitFor();
    await editorIn(carl).getByText('/*mine*/').waitFor();
    await carl.getByText('Your instructor has your code.').waitFor();
    await withoutStorage.getByText("this browser hasn't saved your code").waitFor();
    await withoutStorage.context().close();
  });

  test('a window that gets the old page again only reloads once', async () => {
    await carl.route(room.room, async (route) => {
      if (route.request().method() !== 'GET') return route.continue();
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace('"second"', '"old"') });
    });
    await carl.reload();
    await carl.getByText('your browser still gets the old page').waitFor();
    await carl.context().close();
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
    await screen.getByText('The room has other addresses now.').waitFor();
    expect(await screen.innerText('body')).not.toContain('Join:');
  });
});

function gameIn(window: Page): FrameLocator {
  return window.frameLocator('.stage-page:not([inert])');
}

function slideIn(window: Page): Locator {
  return window.frameLocator(':is(#shown, #stage) .stage-deck').locator('section.present');
}

function editorIn(attendee: Page): Locator {
  return attendee.frameLocator('#kata').locator('.cm-content:visible').first();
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
