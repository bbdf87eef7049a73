// What a visitor does in the playground, for the tests that drive it in Chromium.
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { afterEach, beforeAll, expect, onTestFinished } from 'vitest';
import { encodeLink, type Link } from '../../../apps/playground/link.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { guaranteeTable } from '../../../workspace/exercises/guarantee-table.ts';
import { versionOf } from '../../../workspace/progress/last-failure.ts';
import { buildCourse, replaceLanguageService } from './built-playground.ts';
import { watchPage, type Watched } from './watched-page.ts';

const LAPTOP = { width: 1280, height: 720 };
/** Build keeps the state of the open exercise, so this one is opened between two tests. Its tests load quickly. */
const BETWEEN_TESTS = '04';

/**
 * One tab with the whole course for the tests of a `describe`, because loading the page costs more than most tests do.
 * Each test begins on a laptop with an empty storage, and fails if the page reports a problem or asks a server for anything.
 */
export function sharePlayground(
  browser: Pick<Browser, 'newContext'>,
  { checksTypes = false } = {},
): PlaygroundTab {
  const tab = new PlaygroundTab();
  let seen: Watched;
  let earlierProblems = 0;
  beforeAll(async () => {
    const { playground } = await buildCourse();
    if (!checksTypes) replaceLanguageService(playground);
    const context = await browser.newContext({ reducedMotion: 'reduce', viewport: LAPTOP });
    tab.file = playground;
    tab.page = await context.newPage();
    seen = watchPage(tab.page);
    await tab.forgetAll();
  });
  afterEach(async () => {
    await tab.page.setViewportSize(LAPTOP);
    await tab.page.emulateMedia({ reducedMotion: 'reduce', colorScheme: 'light' });
    await tab.forgetAll();
    const problems = seen.problems.slice(earlierProblems);
    earlierProblems = seen.problems.length;
    expect(problems).toEqual([]);
    expect(seen.requests.filter((address) => !/^(blob|file|data):/.test(address))).toEqual([]);
  });
  return tab;
}

/** A further tab for a page's file, until the test ends. */
export async function openTab(
  browser: Pick<Browser, 'newPage'>,
  file: string,
  options?: BrowserContextOptions,
): Promise<PlaygroundTab> {
  const page = await browser.newPage(options);
  onTestFinished(() => page.close());
  return Object.assign(new PlaygroundTab(), { page, file });
}

export class PlaygroundTab {
  page!: Page;
  /** The path of the page's file. */
  file!: string;

  // ── Addresses ──────────────────────────────────────────────────────────────────────────────────

  /** Goes to what follows `#` in an address. If the page is open already, it isn't loaded again. */
  async visit(hash: string): Promise<void> {
    await this.page.goto(`${pathToFileURL(this.file).href}#${hash}`);
  }

  /** Loads the page anew, at what follows `#` in an address. */
  async load(hash: string): Promise<void> {
    await this.page.goto('about:blank');
    await this.visit(hash);
  }

  /** Opens an exercise in Build. With `code`, the visitor has written that on an earlier visit. */
  async open(number: string, code?: string): Promise<void> {
    if (code !== undefined) await this.store(findExercise(number).id, code);
    await this.visit(`${number}/build`);
    await this.waitForEditor(number);
  }

  /** Follows a link that brings code. If it names a guarantee, that one is judged first, and shown. */
  async followLink(number: string, link: Partial<Link>): Promise<void> {
    const tests = versionOf(findExercise(number));
    await this.visit(`${number}=${await encodeLink({ tests, ...link })}`);
  }

  /** The link that `share` puts into the clipboard. */
  async copiedBy(share: () => Promise<void>): Promise<string> {
    await this.page.evaluate(
      'void (window.copied = new Promise((resolve) => (navigator.clipboard.writeText = resolve)))',
    );
    await share();
    return this.page.evaluate('window.copied');
  }

  // ── Finding and waiting ────────────────────────────────────────────────────────────────────────

  locator(selector: string, hasText?: string | RegExp): Locator {
    return this.page.locator(selector, hasText === undefined ? {} : { hasText });
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  link(name: string | RegExp): Locator {
    return this.page.getByRole('link', { name });
  }

  /** Waits for an element, which has to have `hasText` in it if that's given. */
  shows(selector: string, hasText?: string | RegExp): Promise<void> {
    return this.locator(selector, hasText).first().waitFor();
  }

  /** Waits for a headline. */
  says(name: string | RegExp): Promise<void> {
    return this.page.getByRole('heading', { level: 2, name }).waitFor();
  }

  /** Waits for a status line. */
  states(hasText: string | RegExp): Promise<void> {
    return this.page.getByRole('status').filter({ hasText }).waitFor();
  }

  /** Waits until Task reports a failure, and reads it under Result. */
  async fails(headline: string | RegExp): Promise<void> {
    await this.locator('#echo button').waitFor({ state: 'attached' });
    await this.showPane('Result');
    await this.says(headline);
  }

  waitForEditor(number: string): Promise<void> {
    return this.locator('#name', findExercise(number).file).waitFor({ state: 'attached' });
  }

  /** The processes that are red in a picture of a cluster. */
  blamedIn(cluster: string): Promise<unknown[]> {
    return this.locator(`${cluster} .card.broken`).evaluateAll((cards) =>
      cards.map((card) => card.getAttribute('data-id')),
    );
  }

  // ── Build ──────────────────────────────────────────────────────────────────────────────────────

  showPane(name: 'Task' | 'Result' | 'Hints' | 'Code'): Promise<void> {
    return this.page.getByRole('tab', { name }).click();
  }

  openStep(step: number): Promise<void> {
    return this.locator(`#steps [data-step="${step}"]`).click();
  }

  /** Chooses a red guarantee from the footer's list. */
  async showViolation(id: string): Promise<void> {
    await this.locator('#verdicts').click();
    await this.page.getByRole('button', { name: `${id}: violated` }).click();
  }

  async fromMenu(name: string): Promise<void> {
    await this.locator('#menu summary').click();
    await this.locator('#menu').getByRole('button', { name, exact: true }).click();
  }

  /** Presses a button in the list of versions, where the newest is the first. */
  async fromVersions(name: string, nth: number): Promise<void> {
    await this.fromMenu('Versions');
    await this.locator('#versions').getByRole('button', { name }).nth(nth).click();
  }

  /** Types over the selection, which at first is the `todo` of step 1. It's one edit, so the code is judged once. */
  async write(text: string): Promise<void> {
    await this.locator('.cm-content').focus();
    await this.page.keyboard.insertText(text);
  }

  /** Pastes over the selection. With `write`, Chromium would lay the page out after each line. */
  paste(code: string): Promise<void> {
    return pasteIntoEditor(this.page, code);
  }

  async replaceCode(code: string): Promise<void> {
    await this.locator('.cm-content').press('ControlOrMeta+a');
    await this.paste(code);
  }

  openFile(name: string, content: string | Buffer, mimeType = ''): Promise<void> {
    return this.locator('#files').setInputFiles({ name, mimeType, buffer: Buffer.from(content) });
  }

  /** The editor follows the player in the next animation frame. */
  async stepBack(): Promise<void> {
    await this.page.getByRole('button', { name: 'Entry before' }).click();
    await this.page.evaluate('new Promise(requestAnimationFrame)');
  }

  /**
   * Until the test ends, the page's workers only play one run and a few states of these exercises' guarantees. That's for
   * tests of what the page does with a verdict. Whether the verdict is right is a question for checks/in-browser.ts.
   */
  async judgeBriefly(...numbers: readonly string[]): Promise<void> {
    const exercises = numbers.map((number) => findExercise(number));
    const optionsByFile = exercises.map((exercise) => [
      exercise.file,
      Object.fromEntries(guaranteeTable(exercise).map(({ id }) => [id, { quick: true, runs: 1 }])),
    ]);
    await this.page.evaluate(`{
      const send = (window.realPostMessage = Worker.prototype.postMessage);
      const options = new Map(${JSON.stringify(optionsByFile)});
      Worker.prototype.postMessage = function (job) {
        send.call(this, job?.number ? { again: options.get(job.attempt.path), ...job } : job);
      };
    }`);
    onTestFinished(() =>
      this.page.evaluate(
        'void (Worker.prototype.postMessage = window.realPostMessage ?? Worker.prototype.postMessage)',
      ),
    );
  }

  // ── Games ──────────────────────────────────────────────────────────────────────────────────────

  /** The button of a game's move, by the beginning of the move's name. */
  move(name: string): Locator {
    return this.locator(`#game [aria-busy=false] button[value^="${name}"]`).first();
  }

  async play(...moves: readonly string[]): Promise<void> {
    for (const name of moves) await this.move(name).click();
  }

  async fromGameMenu(name: string): Promise<void> {
    await this.locator('#game [aria-busy=false] .game-more summary').click();
    await this.page.getByRole('button', { name }).click();
  }

  // ── The storage ────────────────────────────────────────────────────────────────────────────────

  readStored(name: string): Promise<string | undefined> {
    return this.page.evaluate(`kataStore.get('${name}')`);
  }

  store(name: string, text: string): Promise<void> {
    return this.page.evaluate(`kataStore.set('${name}', ${JSON.stringify(text)})`);
  }

  storedNames(): Promise<readonly string[]> {
    return this.page.evaluate('kataStore.names()');
  }

  async waitForScore(id: string): Promise<void> {
    await this.page.waitForFunction(`kataStore.get('${id}:score')`);
  }

  /** Leaves the open exercise, which ends its tests, and deletes all code, progress and versions. */
  async forgetAll(): Promise<void> {
    await this.open(BETWEEN_TESTS);
    await this.locator('#board[aria-busy=false]').waitFor({ state: 'attached' });
    await this.page.evaluate(EMPTY_STORAGE);
  }
}

export function pasteIntoEditor(page: Page, code: string): Promise<void> {
  return page.evaluate(`{
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', ${JSON.stringify(code)});
    document.querySelector('.cm-content').dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }`);
}

/** The database of versions can't be deleted while the page has it open, so this empties its table. */
const EMPTY_STORAGE = `new Promise((resolve) => {
  localStorage.clear();
  const opening = indexedDB.open('kata');
  opening.onupgradeneeded = () => opening.result.createObjectStore('versions');
  opening.onsuccess = () => {
    opening.result.transaction('versions', 'readwrite').objectStore('versions').clear().onsuccess = () => resolve();
    opening.result.close();
  };
})`;
