import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Credit, findWinner } from './credit.ts';

/** In this game, a run is its moves, and wins if it ends with `!`. */
class Tab {
  static #count = 0;
  readonly #entries: { run: string; state: unknown }[] = [];
  #at = -1;
  #credit!: Credit;
  readonly #game = `game ${Tab.#count++}`;

  constructor() {
    const entry = () => this.#entries[this.#at]!;
    vi.stubGlobal('history', {
      get state() {
        return entry().state;
      },
      replaceState: (state: unknown) => (entry().state = structuredClone(state)),
    });
  }

  /** Opens an address, as a link within the page or from a friend does. */
  open(run: string) {
    this.#entries.splice(++this.#at, Infinity, { run, state: null });
    return this.go(0);
  }

  /** Goes back or forward in the history. With 0, it's a reload. */
  go(steps: number, OfPage = Credit) {
    this.#at += steps;
    const { run } = this.#entries[this.#at]!;
    this.#credit = new OfPage(this.#game);
    this.#credit.arrive(run);
    return this.play(run);
  }

  /** Only the history and the storage are left afterwards. */
  async reload() {
    vi.resetModules();
    return this.go(0, (await import('./credit.ts')).Credit);
  }

  showMe(run: string) {
    this.#credit.show();
    return this.play(run);
  }

  play(run: string) {
    this.#entries[this.#at]!.run = run;
    return this.#credit.reach(run, { isStart: run === '', isWon: run.endsWith('!') });
  }
}

let tab: Tab;
beforeEach(() => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: stored.get.bind(stored),
    setItem: stored.set.bind(stored),
  });
  tab = new Tab();
  tab.open('');
});
afterEach(() => void vi.unstubAllGlobals());

const GIFTS = [
  { by: 'show me', give: () => tab.showMe('ab!') },
  { by: 'link', give: () => tab.open('ab!') },
] as const;

test.for(GIFTS)(
  'a win from $by earns nothing after Undo or a reload, until Start over',
  async ({ by, give }) => {
    expect(give()).toBe(by);
    tab.play('ab');
    expect(tab.play('ab!')).toBe(by);
    tab.play('ab');
    await tab.reload();
    expect(tab.play('abc!')).toBe(by);
    tab.play('');
    expect(tab.play('ab!')).toBe('player');
  },
);

test.for(GIFTS)('a win from $by earns nothing after a trip to another stage', ({ by, give }) => {
  give();
  tab.play('ab');
  tab.open('ab');
  expect(tab.play('ab!')).toBe(by);
});

test.for(GIFTS)('Back and Forward forget no win from $by', ({ by, give }) => {
  tab.play('a');
  tab.open('a');
  give();
  tab.play('ab');
  tab.go(-1);
  expect(tab.play('ab!')).toBe(by);
  tab.play('');
  tab.go(1);
  expect(tab.play('ab!')).toBe(by);
});

test("a link that doesn't win leaves the win to you", () => {
  tab.open('a');
  expect(tab.play('ab!')).toBe('player');
});

test("your win stays yours after a reload, a longer win, and a look at a friend's", async () => {
  tab.play('ab!');
  expect(await tab.reload()).toBe('player');
  tab.play('abc!');
  expect(tab.open('xy!')).toBe('link');
  expect(tab.go(-1)).toBe('player');
  expect(tab.open('ab!')).toBe('player');
});

test('a gift that may be less than the answer only takes what its own run wins', () => {
  expect(findWinner({ by: 'link', run: 'a' }, true)).toBe('link');
  expect(findWinner({ by: 'link', run: 'a' }, false)).toBe('player');
  expect(findWinner({ by: 'show me' }, false)).toBe('show me');
});
