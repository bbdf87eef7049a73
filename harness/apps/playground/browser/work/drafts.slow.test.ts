// Plays random sessions against the visitor's storage. The model is the set of all texts that were the visitor's when
// something replaced them, and the property is that none of those is ever lost.
import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { readBackup, writeBackup } from './backup-file.ts';
import { mergeBackup, takeBackup } from './backup.ts';
import { type Drafts, isOwnWork } from './drafts.ts';
import { SimulatedBrowser } from './simulated-browser.ts';
import { ORIGINS } from './versions.ts';

afterEach(() => void vi.unstubAllGlobals());

const clock = { id: '01-clock', file: 'clock.ts', stub: 'stub', blank: 'blank' };

/** A tab with the editor open. It only learns of the other tab's changes when it's told to, like one that's asleep. */
class Tab {
  readonly drafts: Drafts;
  shown: string;

  constructor(browser: SimulatedBrowser) {
    this.drafts = browser.openTab();
    this.shown = this.drafts.textOf(clock);
  }

  get saved(): string {
    return this.drafts.store.getSaved(clock.id) ?? clock.stub;
  }

  follow(): void {
    this.shown = this.drafts.textOf(clock);
  }

  type(key: string): Promise<unknown> {
    const before = this.shown;
    this.shown += key;
    return this.drafts.type(clock, this.shown, before);
  }

  replace(text: string): Promise<unknown> {
    return this.drafts.replace(clock, text, ORIGINS.link);
  }

  async restore(nth: number): Promise<unknown> {
    const versions = await this.listVersions();
    return versions.length > 0 && this.replace(versions[nth % versions.length]!);
  }

  async listVersions(): Promise<readonly string[]> {
    return (await this.drafts.versions.list(clock.id))!.map(({ text }) => text);
  }

  async download(): Promise<File> {
    const zip = await writeBackup(await takeBackup(this.drafts, [clock]), [clock], new Date(0));
    return new File([zip], 'my-kata.zip');
  }

  async open(file: File): Promise<unknown> {
    return mergeBackup(this.drafts, [clock], (await readBackup(file, [clock]))!, 'a file');
  }
}

const MOVES = [
  'type',
  'type',
  'type',
  'start over',
  'blank class',
  'take a link',
  'type while a link is taken',
  'download',
  'open the download',
  'restore',
  'reload',
  'hear of the other tab',
  'fill or free the drafts',
  'fill or free the versions',
] as const;

const moves = fc.array(
  fc.record({ move: fc.constantFrom(...MOVES), inTab: fc.constantFrom(0, 1), nth: fc.nat(9) }),
  { maxLength: 40, size: 'max' },
);

test('every text that was yours when something replaced it can be restored, and is in the download', async () => {
  const property = fc.asyncProperty(moves, async (session) => {
    const browser = new SimulatedBrowser();
    const tabs = [new Tab(browser), new Tab(browser)];
    const replaced = new Set<string>();
    /** The texts that the visitor has typed on from, with their editor showing them. Those weren't replaced. */
    const continued = new Set<string>();
    let download: File | undefined;

    for (const [step, { move, inTab, nth }] of session.entries()) {
      const tab = tabs[inTab]!;
      const had = [tab.saved, tab.drafts.textOf(clock)];
      const type = () => (continued.add(tab.shown), tab.type(` ${step}`));
      const toggle = (part: 'drafts' | 'versions') =>
        browser.full.delete(part) || browser.full.add(part);
      const typeWhileReplacing = async () => {
        const replacing = tab.replace(`link ${step}`);
        await Promise.all([type(), replacing]);
        had.push(tab.shown);
      };
      await {
        type,
        'start over': () => tab.replace(clock.stub),
        'blank class': () => tab.replace(clock.blank),
        'take a link': () => tab.replace(`link ${step}`),
        'type while a link is taken': typeWhileReplacing,
        download: async () => (download = await tab.download()),
        'open the download': () => download && tab.open(download),
        restore: () => tab.restore(nth),
        // A page with unsaved code asks before it's left.
        reload: () => tab.drafts.store.hasUnsaved || (tabs[inTab] = new Tab(browser)),
        'hear of the other tab': () => tab.follow(),
        'fill or free the drafts': () => toggle('drafts'),
        'fill or free the versions': () => toggle('versions'),
      }[move]();

      const has = [tab.saved, tab.drafts.textOf(clock)];
      const isTyping = move.startsWith('type');
      for (const text of had) {
        const wasTypedOn = isTyping && continued.has(text) && tab.shown.startsWith(text);
        if (isOwnWork(clock, text) && !has.includes(text) && !wasTypedOn) replaced.add(text);
      }
      if (move !== 'type' && !had.every((text, i) => text === has[i])) tab.follow();
      expect(await tab.listVersions()).toEqual(expect.arrayContaining([...replaced]));
    }

    const tab = tabs[0]!;
    const [present, file] = [tab.drafts.textOf(clock), await tab.download()];
    const elsewhere = new Tab(new SimulatedBrowser());
    await elsewhere.open(file);
    expect(await elsewhere.listVersions()).toEqual(expect.arrayContaining([...replaced]));
    expect(elsewhere.saved).toBe(isOwnWork(clock, present) ? present : clock.stub);
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test.each(['drafts', 'versions'] as const)(
  'if the storage of the %s is full, nothing is replaced',
  async (part) => {
    const browser = new SimulatedBrowser();
    const tab = new Tab(browser);
    await tab.type(' mine');
    browser.full.add(part);
    expect([await tab.replace('theirs'), tab.drafts.textOf(clock)]).toEqual([false, 'stub mine']);
  },
);

test('a browser that saves nothing still opens code in place of the stub', async () => {
  const browser = new SimulatedBrowser();
  browser.full.add('drafts').add('versions');
  const tab = new Tab(browser);
  expect([await tab.replace('brought'), tab.drafts.textOf(clock)]).toEqual([true, 'brought']);
});

test('restoring back and forth adds each text once, and typing adds none', async () => {
  const tab = new Tab(new SimulatedBrowser());
  for (const key of 'ab') await tab.type(key);
  for (const text of ['link', 'stubab', 'link', 'stubab']) await tab.replace(text);
  expect(await tab.listVersions()).toEqual(['stubab', 'link']);
});

test.each([
  ['["first", "second"]', ['first', 'second']],
  ['{ another format', ['{ another format']],
])(
  'the copies %s of an earlier release become versions, until they are deleted',
  async (stored, copies) => {
    const tab = new Tab(
      new SimulatedBrowser({ 'kata:01-clock': 'old', 'kata:01-clock:copies': stored }),
    );
    await tab.replace(clock.stub);
    expect(await tab.listVersions()).toEqual([...copies, 'old']);
    await tab.drafts.versions.delete(clock.id, { text: copies[0]!, origin: '' });
    expect(await tab.listVersions()).toEqual([...copies.slice(1), 'old']);
  },
);
