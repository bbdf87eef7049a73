// Opens what a visitor has done in the playground, with the page's own readers: the browser's storage, and the ZIP of
// "Download all".
import { onTestFinished, vi } from 'vitest';
import { restoreWorkFile } from '../../../apps/playground/browser/build/downloads.ts';
import { AttemptDraft } from '../../../apps/playground/browser/build/draft.ts';
import type { PageExercise } from '../../../apps/playground/browser/exercise.ts';
import type { OutlineEntry } from '../../../apps/playground/browser/site/outline.ts';
import {
  isAnswered,
  isDone,
  isStageDone,
  pointsOf,
} from '../../../apps/playground/browser/site/progress.ts';
import { brokenRules } from '../../../apps/tour/browser/wins.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { downloadedAttempts } from '../../../workspace/exercises/downloaded-attempts.ts';
import { digestFixtureCode, readFixture, readTexts } from './fixtures.ts';

/** The exercises in which the fixtures have code, with as much of a page's data as the readers need. */
const WRITTEN = ['00', '01'].map((number) => {
  const { id, file } = findExercise(number);
  return { id, file, stub: '' } as PageExercise;
});

export async function openStorage(fixture: string) {
  stubStorage(readTexts(fixture));
  const { readBestRun, collection } = await importTrophies('05');
  return {
    work: WRITTEN.map(readWork),
    lessonsRead: ['05', '06', '13'].filter((number) =>
      isStageDone({ id: findExercise(number).id } as OutlineEntry, 'learn'),
    ),
    brokenRules: brokenRules(findExercise('06').id),
    labAnswers: ['reverse', 'exact-clocks'].filter((id) => isAnswered(findExercise('13').id, id)),
    bestRun: readBestRun(),
    caughtBugs: [...collection()],
  };
}

/** Opens a download in an empty browser, and as `--from` and `grade` do. */
export async function openDownload(fixture: string) {
  const bytes = readFixture(fixture);
  stubStorage({});
  await restoreWorkFile(new File([bytes], fixture), WRITTEN);
  const files = [...downloadedAttempts(fixture, bytes)];
  return {
    inBrowser: WRITTEN.map(readWork),
    inTerminal: Object.fromEntries(files.map(([path, code]) => [path, digestFixtureCode(code)])),
  };
}

/** An exercise's draft, its score, and the copies that "Bring back" goes through, the newest first. */
function readWork(exercise: PageExercise) {
  const draft = new AttemptDraft(exercise);
  const texts = new Set<string>();
  for (; !texts.has(draft.text); draft.bringBack()) texts.add(draft.text);
  const [code, ...copies] = [...texts].map(digestFixtureCode);
  return { code, copies, points: pointsOf(exercise.id), hasTick: isDone(exercise.id) };
}

/** Until the test ends, `localStorage` has these entries, which are its own properties, as in a browser. */
function stubStorage(stored: Readonly<Record<string, string>>): void {
  const entries = { ...stored };
  const methods = {
    getItem: (key: string) => entries[key] ?? null,
    setItem: (key: string, text: string) => void (entries[key] = text),
  };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(entries, methods));
  vi.stubGlobal('window', new EventTarget());
  onTestFinished(() => void vi.unstubAllGlobals());
}

/** The reader of "Catch the bugs" takes its exercise from the page while it's imported. */
function importTrophies(number: string) {
  const textContent = JSON.stringify([{ number, title: findExercise(number).title, bugs: [] }]);
  vi.stubGlobal('document', { getElementById: () => ({ textContent }) });
  vi.stubGlobal('location', { search: '' });
  return import('../../../apps/catch/browser/trophies.ts');
}
