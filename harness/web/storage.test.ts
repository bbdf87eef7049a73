import { afterEach, expect, test, vi } from 'vitest';
import * as v from 'valibot';
import {
  findOtherCourses,
  forgetOtherProjectors,
  openCourseStore,
  openKataStore,
  PrefixedStorage,
} from './storage.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Installs a `localStorage` whose own properties are its entries, as in a browser. */
function stubStorage(entries: Record<string, string>): Record<string, string> {
  const methods = {
    getItem: (key: string) => entries[key] ?? null,
    setItem: (key: string, text: string) => (entries[key] = text),
    removeItem: (key: string) => delete entries[key],
  };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(entries, methods));
  return entries;
}

test('a store has only the keys with its prefix', () => {
  const entries = stubStorage({ 'room:/a': '1' });
  const store = new PrefixedStorage('kata:');
  store.setJson('best', [2]);
  expect({ ...entries }).toEqual({ 'room:/a': '1', 'kata:best': '[2]' });
  expect([store.names(), store.getJson('best', v.array(v.number()))]).toEqual([['best'], [2]]);
});

test('what is missing, cut off or of another type has no value', () => {
  stubStorage({ left: 'null', torn: '{"bugs' });
  const values = ['missing', 'left', 'torn'].map((name) =>
    new PrefixedStorage('').getJson(name, v.object({})),
  );
  expect(values).toEqual([undefined, undefined, undefined]);
});

test('what the browser refuses stays in memory, and is unsaved until it is written again', () => {
  const store = new PrefixedStorage('kata:');
  vi.stubGlobal('localStorage', undefined);
  store.set('01', 'draft');
  expect([store.get('01'), store.get('02'), store.hasUnsaved]).toEqual(['draft', undefined, true]);
  stubStorage({});
  store.set('01', 'later');
  expect([store.get('01'), store.hasUnsaved]).toEqual(['later', false]);
});

test('two courses on one host keep their own drafts, which all pages of a course share', () => {
  stubStorage({});
  openCourseStore('/spring/playground.html').set('01', 'spring');
  openCourseStore('/autumn/').set('01', 'autumn');
  const paths = ['/spring/', '/spring/outages.html', '/autumn/index.html', '/', '/spring/own.html'];
  const drafts = paths.map((path) => openCourseStore(path).get('01'));
  expect(drafts).toEqual(['spring', 'spring', 'autumn', undefined, undefined]);
  expect(findOtherCourses(openCourseStore('/autumn/'))).toEqual(['/spring/']);
});

test('each course begins with what earlier releases have stored, and leaves that as it is', () => {
  stubStorage({ 'kata:01': 'old', 'kata:02': 'old' });
  const [spring, autumn] = [openCourseStore('/spring/'), openCourseStore('/autumn/')];
  spring.set('01', 'new');
  expect([spring.names(), spring.get('01'), autumn.get('01')]).toEqual([
    ['01', '02'],
    'new',
    'old',
  ]);
});

test("the projector neither shows nor overwrites the instructor's own draft", () => {
  const entries = stubStorage({ 'kata:01': 'solved' });
  expect(openKataStore('', '/').get('01')).toBe('solved');
  const kataStore = openKataStore('projected/today', '/');
  expect(kataStore.get('01')).toBeUndefined();
  kataStore.set('01', 'typed on stage');
  expect({ ...entries }).toEqual({ 'kata:01': 'solved', 'projected/today:01': 'typed on stage' });
});

test('a day on the projector deletes what other days have left, and nothing else', () => {
  const kept = { 'kata:01': 'solved', 'projected/day:01': 'typed on stage' };
  const entries = stubStorage({ ...kept, 'projected/day2:01': 'rehearsed' });
  forgetOtherProjectors('projected/day');
  expect({ ...entries }).toEqual(kept);
});
