import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { timeOfDay } from '../../../apps/room/browser/clock.ts';
import type { DayPlan } from '../../../apps/room/plan/stop.ts';
import { isSample } from '../../checks/sample.ts';
import { lacksChromium, shareChromium } from '../pages/chromium.ts';
import { outsideOfVitest, temporaryIn } from '../command.ts';
import { copyCheckout } from '../copied-checkout.ts';
import { findBarriersInEachView } from '../pages/each-view.ts';
import { Lectern } from './lectern.ts';
import { cachePlaygroundScripts, copySmallCheckout } from './small-checkout.ts';
import { Folder } from '../setup/small-kata.ts';
import { terminal } from '../terminal.ts';
import { watchPage } from '../pages/watched-page.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { hasTmux } from '../../verify/installed.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';

/** CI rehearses 90 minutes, and a full run the whole day. */
const [AGENDA, TAUGHT] = isSample
  ? ['first-session', ['00', '01']]
  : ['one-day', ['00', '01', '02', '05', '06']];
await cachePlaygroundScripts();
/** After a change to any of its files or commits, the next room would build all pages again. */
const checkout = copySmallCheckout([...TAUGHT, 'aws-dns']);
/** Another laptop, which has the whole kata. */
const laptop = copyCheckout({ git: true });
const folder = makeTemporaryFolder('room ');

/** `npm run room`, with the addresses that it printed. */
interface Opened {
  readonly addresses: {
    readonly attendees: string;
    readonly projector: string;
    readonly instructor: string;
  };
  /** Resolves when neither the command nor any process that it started is there. */
  end(signal: NodeJS.Signals): Promise<void>;
}

/** All that the command could leave behind is in `folder`. */
async function opened(...options: readonly string[]): Promise<Opened> {
  const child = spawn(process.execPath, ['harness/cli/launch.js', 'room', ...options], {
    cwd: checkout.root,
    env: {
      ...outsideOfVitest(),
      INIT_CWD: checkout.root,
      ...temporaryIn(folder),
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  const found: string[] = [];
  for await (const line of createInterface(child.stdout)) {
    found.push(...(/http:\S+$/.exec(line) ?? []));
    if (line.includes('Only this laptop gets in')) break;
  }
  const [attendees = '', projector = '', instructor = ''] = found;
  return {
    addresses: { attendees, projector, instructor },
    async end(signal) {
      child.kill(signal);
      await closed;
    },
  };
}

let room: Opened;
beforeAll(async () => {
  room = await opened('--agenda', AGENDA);
});
afterAll(async () => {
  await room.end('SIGINT');
  await checkout.remove();
  await laptop.remove();
});

test("the editor's language service is next to the kata's page", async () => {
  const asked = await fetchUnpooled(new URL('/playground-types.js', room.addresses.attendees));
  expect(asked.headers.get('content-type')).toContain('text/javascript');
  expect(await asked.text()).toContain('window.kataTypes');
});

describe.skipIf(lacksChromium || !hasTmux())('a workshop', () => {
  const browser = shareChromium();
  let instructor: Page;
  let projector: Page;
  let lectern: Lectern;
  let ada: Page;
  const problems: (readonly string[])[] = [];
  beforeAll(async () => {
    instructor = await open(room.addresses.instructor);
    [projector] = await Promise.all([
      instructor.context().waitForEvent('page'),
      instructor.getByRole('link', { name: 'Open projector' }).click(),
    ]);
    problems.push(watchPage(projector).problems);
    const plan = (await (
      await fetchUnpooled(`${room.addresses.instructor}/plan`)
    ).json()) as DayPlan;
    lectern = new Lectern(instructor, projector, plan);
  });

  /** Somebody opens an address on a laptop of their own. */
  async function open(address: string): Promise<Page> {
    const page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
    problems.push(watchPage(page).problems);
    await page.goto(address);
    return page;
  }

  const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
  const waiting = (name: string) => instructor.locator('.waiting li', { hasText: name });
  const WRITING = '01-lamport-clock/write';

  const kataOf = (page: Page) => page.frameLocator('#kata');
  const lists = (text: string) => instructor.locator('.names li', { hasText: text }).waitFor();
  const showsClock = (page: Page) => page.locator('#left', { hasText: /^\d+:\d\d$/ }).waitFor();
  /** Somebody returns to the tab, which then asks the room without waiting for its heartbeat. */
  const returnTo = (page: Page) => page.dispatchEvent('body', 'visibilitychange');

  async function joinAs(name: string, page: Page): Promise<Page> {
    await page.getByRole('textbox').fill(name);
    await button(page, 'Join').click();
    return page;
  }

  test(`Page Down walks ${AGENDA}, while Ada reloads, Hal stays on the home page and Lea comes late`, async () => {
    ada = await joinAs('Ada', await open(room.addresses.attendees));
    const hal = await joinAs('Hal', await open(room.addresses.attendees));
    await lists('Hal');
    await projector.getByText('2 people here').waitFor();
    await lectern.walkTo('00-majority-quorum/write');
    await lists('Hal: home page');
    await kataOf(ada).getByRole('link', { name: 'Start with Majority quorum' }).click();
    await kataOf(ada).getByRole('link', { name: 'Build', exact: true }).click();
    await kataOf(ada).getByTitle('Return the smallest quorum').click();
    await ada.keyboard.insertText('Math.floor(n / 2) + 1');
    await kataOf(ada).getByText('10 of 100 points').waitFor();
    await lectern.slide
      .getByText(/^[1-9]\d*% green/)
      .first()
      .waitFor();

    // The next module begins with its deck, during which Lea arrives.
    await lectern.walkTo('01-lamport-clock#your-turn');
    const lea = await open(room.addresses.attendees);
    await kataOf(lea).getByRole('link', { name: 'Start with Lamport clock' }).waitFor();
    expect.soft(await findBarriersInEachView(lea)).toEqual([]);
    await joinAs('Lea', lea);

    await lectern.walkTo(WRITING);
    await lists('Lea: 01 Learn');
    await showsClock(instructor);
    await Promise.all([ada, hal, lea].map((page) => returnTo(page).then(() => showsClock(page))));

    // Hal asks for help while his network is gone.
    await hal.context().setOffline(true);
    await button(hal, 'I need help').click();
    await hal.getByText('Your request for help is sent as soon as the room is back.').waitFor();
    expect(await hal.innerText('#help')).toBe('Asking for help …');
    await showsClock(hal);
    await hal.context().setOffline(false);
    await button(hal, 'You asked for help').waitFor();
    await waiting('Hal').getByRole('button', { name: 'Helped' }).click();
    await waiting('Hal').waitFor({ state: 'detached' });
    await returnTo(hal);

    // After a reload, Ada is the same person on the same page, with her hand still up.
    await ada.getByRole('link', { name: 'Go to exercise 01' }).click();
    await button(ada, 'I need help').click();
    await kataOf(ada).locator('.cm-content', { hasText: 'Lamport' }).waitFor();
    await waiting('Ada').waitFor();
    await ada.reload();
    await kataOf(ada).locator('.cm-content', { hasText: 'Lamport' }).waitFor();
    await button(ada, 'You asked for help').waitFor();
    await waiting('Ada').waitFor();
    expect(await instructor.locator('.names li').count()).toBe(3);
    await button(hal, 'I need help').waitFor();

    await lectern.walkTo('between#thank-you');
    expect(await instructor.innerText('#action')).toBe('This is the end');
    await waiting('Ada').waitFor();
  });

  test('Collect says who has handed in', async () => {
    await button(instructor, 'Collect').click();
    await instructor.getByText('0 of 3 handed in').waitFor();
    expect.soft(await findBarriersInEachView(instructor)).toEqual([]);
    await button(ada, 'You asked for help').click();
    await button(ada, 'Hand in my code').click();
    await ada.getByText('Your instructor has your code.').waitFor();
    expect.soft(await findBarriersInEachView(ada)).toEqual([]);
    await instructor.getByText('Missing: Hal (no code) · Lea (no code).').waitFor();
  });

  test("Back undoes a clock's start and its end, and a break returns to the clock", async () => {
    const slide = '01-lamport-clock#exercise-01';
    await lectern.jumpTo(slide);
    await lectern.whileTimeStands(async () => {
      // A held key counts once. Three presses would start the clock and end it.
      for (let i = 0; i < 3; i++) await projector.keyboard.down('PageDown');
      await projector.keyboard.up('PageDown');
      await lectern.isAt(WRITING);
      await lectern.press(instructor, 'PageUp');
      await lectern.isAt(slide);
    });
    expect(await instructor.isVisible('#clock')).toBe(false);

    await lectern.walkTo(WRITING);
    // With another length, this clock can be told from one that has started afresh.
    await button(instructor, '− 1 min').click();
    const until = await instructor.innerText('#until');
    await lectern.endClock(instructor);
    await lectern.slide.getByRole('heading', { name: 'A mistake' }).waitFor();
    await lectern.press(projector, 'PageUp');
    await lectern.isAt(WRITING);
    expect(await instructor.innerText('#until')).toBe(until);

    await button(instructor, 'Break now').click();
    await projector.getByText('We go on at').waitFor();
    expect.soft(await findBarriersInEachView(projector)).toEqual([]);
    await lectern.endClock(projector);
    await lectern.isAt(WRITING);
  });

  test("a bouncing press doesn't end the clock", async () => {
    await lectern.whileTimeStands(async () => {
      await lectern.press(instructor, 'PageDown');
      await lectern.press(instructor, 'PageDown', 80);
      expect(await instructor.innerText('#action')).toBe('Press again to end it');
      await instructor.keyboard.press('Escape');
    });
    await lectern.isAt(WRITING);
  });

  test("either window blanks the projector, and the instructor's page says so", async () => {
    const notice = instructor.getByText('The projector is blank.');
    await instructor.keyboard.press('.');
    await projector.locator('body.black').waitFor();
    await notice.waitFor();
    await instructor.reload();
    await notice.waitFor();
    await projector.keyboard.press('b');
    await notice.waitFor({ state: 'detached' });
    expect(await projector.locator('body.black').count()).toBe(0);
  });

  test('an earlier planned start makes the day later', async () => {
    const start = instructor.getByLabel('Planned start');
    const delayWith = async (minutesAgo: number) => {
      await start.fill(timeOfDay(Date.now() - minutesAgo * 60_000));
      return Number.parseInt(await instructor.innerText('#pace .behind'), 10);
    };
    await lectern.isAt(WRITING);
    // Each of the two times is cut to a whole minute.
    expect((await delayWith(430)) - (await delayWith(400))).toBeOneOf([29, 30, 31]);
    await start.press('Enter');
  });

  test('after a reload, both windows have the same slide and clock', async () => {
    const until = await instructor.innerText('#until');
    await Promise.all([instructor.reload(), projector.reload()]);
    await lectern.isAt(WRITING);
    expect(await instructor.innerText('#until')).toBe(until);
    await lectern.slide.getByText('left to write').waitFor();
  });

  test('a terminal joins at the current exercise, and the projector has no names', async () => {
    const address = new URL(room.addresses.attendees);
    const command = `'${process.execPath}' harness/cli/launch.js start --room`;
    const screen = terminal(`${command} ${address.host}${address.pathname}`, {
      cwd: laptop.root,
    });
    await screen.says('Your name');
    screen.press('Bob Enter');
    await screen.says('In the room as Bob.');
    await screen.says('The room is at 01 until');
    await lists('Bob');
    await screen.says('Press g to give yours.');
    screen.press('g');
    await screen.says('Your instructor has all your files.');
    const attempt = 'exercises/01-lamport-clock/lamport-clock.ts';
    laptop.write(attempt, `${laptop.read(attempt)}// A change\n`);
    await screen.says('Your instructor has an older version of your code.');
    await instructor.getByText('Older version: Bob.').waitFor();
    screen.press('s');
    await screen.says('Your instructor sees your code now.');
    screen.press('w');
    await screen.says('You asked your instructor for help.');
    await waiting('Bob').getByRole('button', { name: 'Code' }).click();
    await instructor.locator('#code .sides').first().waitFor();
    expect.soft(await findBarriersInEachView(instructor)).toEqual([]);
    // Over somebody's code, the clicker only closes it, whichever window has the focus.
    await lectern.press(projector, 'PageDown');
    await instructor.locator('#code:empty').waitFor({ state: 'attached' });
    expect(await instructor.innerText('#action')).toBe('End the writing');

    await lectern.slide.getByText('4 here').waitFor();
    for (const shown of [projector.locator('body'), lectern.slide])
      expect(await shown.innerText()).not.toMatch(/\b(Ada|Bob|Hal|Lea|stuck)\b/);
    expect.soft(await findBarriersInEachView(projector)).toEqual([]);

    screen.close();
    const left = terminal(`${command} none`, { cwd: laptop.root });
    await left.says("You aren't in a room any more.");
    await lectern.slide.getByText('3 here').waitFor();
  });

  test('the room catches bugs, and its best score is on the projector', async () => {
    await lectern.jumpTo('00-majority-quorum/contest');
    await projector.getByText('Who catches most?').waitFor();
    const cleo = await open(`http://${await projector.locator('.stage-row b').innerText()}`);
    await cleo.frameLocator('#kata').getByRole('button', { name: 'anna asks all' }).click();
    await cleo.getByText(/^With \d+, your run leads on the projector!$/).waitFor();
    await projector.getByText(/\d+ bugs with 1 row/).waitFor();
    expect.soft(await findBarriersInEachView(projector)).toEqual([]);
  });

  test('`npm run grade` takes what was collected', async () => {
    const next = await instructor.getByText(/npm run grade/).innerText();
    const [, collected = ''] = /npm run grade (\S+)/.exec(next) ?? [];
    expect((await checkout.told('grade', collected)).said).toMatch(
      new RegExp(`The room's clock ran for ${TAUGHT.join('\\D+')}\\.`),
    );
    const { stdout } = await checkout.told('grade', collected, '--only', '00');
    expect(stdout).toMatch(/ Ada +10 .*\n Bob +0 +0/);
  });

  test('the slides turn while the room is down, and everybody catches up when it is back', async () => {
    const follower = await open(room.addresses.projector);
    await follower.getByRole('heading', { name: 'Catch the bugs' }).waitFor();
    await lectern.jumpTo('00-welcome#majority-lets-at-most-one-rival-win');
    const until = await instructor.innerText('#until');
    await room.end('SIGTERM');
    const trouble = instructor.getByText("The room doesn't answer");
    await trouble.waitFor();
    await lectern.walkTo('01-lamport-clock#01-lamport-clock');

    room = await opened();
    await trouble.waitFor({ state: 'detached' });
    await follower
      .frameLocator('iframe')
      .getByRole('heading', { level: 1, name: 'Lamport clock' })
      .waitFor();
    expect(await instructor.innerText('#until')).toBe(until);
    await returnTo(ada);
    await instructor.locator('#entrance', { hasText: /^[1-3] here/ }).waitFor();
  });

  test("a namesake is told her name, and the attendees' button leads to the projector's game", async () => {
    const namesake = await joinAs('Ada', await open(room.addresses.attendees));
    await namesake.getByText('In the room as Ada 2').waitFor();
    await namesake.context().close();
    const outage = lectern.plan.stops.find(({ id }) => id.startsWith('outage/'));
    await lectern.jumpTo(outage?.id ?? '');
    await returnTo(ada);
    await ada.getByRole('link', { name: 'Play the outage' }).click();
    await kataOf(ada)
      .getByRole('button', { name: /^(Hint|Show me)/ })
      .first()
      .waitFor();
    await ada.locator('#now a:not(.primary)').waitFor();
  });

  test('no page has logged an error', () => {
    // Chromium logs each request that a page made without a network, or while the room was down.
    const unreachable =
      /ERR_(INTERNET_DISCONNECTED|CONNECTION_|SOCKET_NOT_CONNECTED|INCOMPLETE_CHUNKED|EMPTY_RESPONSE)/;
    expect(problems.flat().filter((each) => !unreachable.test(each))).toEqual([]);
  });

  test('beginning again asks first, needs the room, and takes both windows to the new address', async () => {
    const arrival = lectern.plan.stops[0]?.id ?? '';
    const begin = button(instructor, 'Begin the day again');
    const question = instructor.getByRole('dialog');
    expect(await begin.isVisible()).toBe(false);
    await lectern.jumpTo(arrival);
    await begin.click();
    expect.soft(await findBarriersInEachView(instructor)).toEqual([]);
    await lectern.press(projector, 'PageDown');
    await question.waitFor({ state: 'hidden' });
    await lectern.isAt(arrival);

    await begin.click();
    await room.end('SIGINT');
    await button(instructor, 'Forget it and begin again').click();
    await question.getByText("The room doesn't answer.").waitFor();
    room = await opened();
    const old = room.addresses;
    await button(instructor, 'Forget it and begin again').click();
    await instructor.waitForURL((url) => url.href !== old.instructor);
    await projector.waitForURL(`${instructor.url()}/screen`);
    await projector.getByText(/press Join/).waitFor();
    await instructor.getByText('Nobody in the room').waitFor();
    expect(await begin.isVisible()).toBe(false);
    await returnTo(ada);
    await ada.getByText('The room has another address now.').waitFor();

    // The remaining tests need the addresses that the command prints now.
    await room.end('SIGINT');
    room = await opened();
    expect(room.addresses.instructor).toBe(instructor.url());
    expect(room.addresses.attendees).not.toBe(old.attendees);
  });
});

test.each([
  ['room --port abc', "abc isn't a port. That's a number from 1 to 65535. Next: npm run room "],
  [
    'room --address 203.0.113.9',
    "203.0.113.9 isn't an address of this laptop. Next: npm run room ",
  ],
  [
    'room --prepare --agenda week',
    "There's no agenda 'week'. There are one-day, first-session, course. Next: npm run room -- --prepare --agenda one-day ",
  ],
  ['room --port 10080', 'Browsers block port 10080'],
  ['room --prepare 9999', 'A room has at most 500 seats. Next: npm run room -- --prepare 40 '],
  ['start --room abc', /^abc isn't the address of a room\..* Next: npm start -- --room \S+ $/],
])('%s gets a sentence and the next command', async (typed, answer) => {
  const { exitCode, said } = await laptop.told(...typed.split(' '));
  expect(said).toMatch(answer);
  expect(exitCode).toBe(2);
});

test.skipIf(!hasTmux())('Ctrl-C also ends the question for a name', async () => {
  const command = `'${process.execPath}' harness/cli/launch.js start --room ${room.addresses.attendees}`;
  const screen = terminal(command, { cwd: laptop.root });
  await screen.says('Your name');
  screen.press('C-c');
  await screen.says('it ended with 130');
});

test('a certain port that somebody else has is refused', () => {
  const { port } = new URL(room.addresses.attendees);
  const { exitCode, said } = checkout.spawned(['room', '--port', port]);
  expect(said).toContain(`Port ${port} can't be had: Another program uses it. Next: npm run room`);
  expect(exitCode).toBe(2);
});

// On Windows a signal from another process ends a program without asking it.
test.skipIf(process.platform === 'win32')(
  'it leaves nothing behind, and keeps its addresses however it ends',
  async () => {
    const { addresses } = room;
    for (const signal of ['SIGHUP', 'SIGINT'] as const) {
      await room.end(signal);
      expect(readdirSync(folder)).toEqual([]);
      room = await opened();
      expect(room.addresses).toEqual(addresses);
    }
  },
);

test("a clone gets the instructor's new commit, also an amended one, without a restart", () => {
  const instructor = new Folder(checkout.root);
  const url = `${new URL(room.addresses.attendees).origin}/kata.git`;
  const attendee = new Folder(join(checkout.root, '.kata', 'clone'));
  const direct = { no_proxy: '127.0.0.1' };
  instructor.run('git', ['clone', '--quiet', url, attendee.root], direct);
  for (const how of [['--message=A fix'], ['--amend', '--message=A better fix']]) {
    instructor.git('commit', '--allow-empty', ...how);
    attendee.run('git', ['fetch'], direct);
    expect(attendee.git('rev-parse', '@{upstream}')).toBe(instructor.git('rev-parse', 'HEAD'));
  }
});

describe('--prepare', () => {
  test('before the day, there is a mail with the address, a page for each seat, and the notes', async () => {
    const read = (name: string) => laptop.read(join('.kata', 'before', name));
    expect((await laptop.told('room', '--prepare')).said).toContain('Git has no remote on the web');
    const remote = 'https://ada:secret@example.com/our/kata.git';
    spawnSync('git', ['remote', 'add', 'origin', remote], { cwd: laptop.root });
    await laptop.told('room', '--prepare', '3');
    spawnSync('git', ['remote', 'remove', 'origin'], { cwd: laptop.root });
    expect(read('mail.txt')).toContain('git clone https://example.com/our/kata kata\n');
    expect(read('seats.html').match(/<h1>Seat \d<\/h1>/g)).toHaveLength(3);
    for (const name of ['mail.txt', 'seats.html'])
      expect(read(name)).toMatch(/running scripts is disabled.*npm\.cmd/s);
    expect(read('notes.html')).toMatch(
      /Question 2<\/h2>\s*<p><strong>[^<]+<\/strong><\/p>\s*<p>\w/,
    );
    expect(read('notes.html')).toMatch(/<h2>How to run each module<.*<h3>If time is short</s);
    expect(read('notes.html')).toMatch(/Exercise 05.*· Finish 05.*· Discuss 05/s);
  });

  test('the notes are those of the chosen agenda, and a course gets a file for each day', async () => {
    const read = (name: string) => laptop.read(join('.kata', 'before', name));
    await laptop.told('room', '--prepare', '--agenda', 'first-session');
    expect(read('notes.html')).toContain('<h1>01 Lamport clock</h1>');
    expect(read('notes.html')).toMatch(
      /AWS.*<h3>Right<\/h3>\s*<p>If <code>dns<\/code> keeps [^<]*<\/p>\s*<pre>/s,
    );
    expect(read('notes.html')).not.toContain('<h1>05 ');
    await laptop.told('room', '--prepare', '--agenda', 'course');
    expect(read('notes-2.html')).toContain('<h1>12 ');
  });

  test("the notes say so if an exercise's NOTES.md is missing", async () => {
    const file = 'solutions/05-single-value-paxos/NOTES.md';
    const text = laptop.read(file);
    rmSync(join(laptop.root, file));
    const { exitCode } = await laptop.told('room', '--prepare');
    laptop.write(file, text);
    expect(exitCode).toBe(0);
    expect(laptop.read('.kata/before/notes.html')).toContain(`${file}</code> is missing`);
  });
});
