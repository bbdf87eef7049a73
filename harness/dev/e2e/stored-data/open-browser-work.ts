// Opens what a visitor has done in the playground, with the page's own readers: the browser's storage, and the ZIP of
// "Download all".
import { onTestFinished, vi } from 'vitest';
import type { PageExercise } from '../../../apps/playground/browser/exercise.ts';
import type { OutlineEntry } from '../../../apps/playground/browser/site/outline.ts';
import { scoreOf } from '../../../apps/playground/browser/site/points.ts';
import { isAnswered, isStageDone } from '../../../apps/playground/browser/site/progress.ts';
import { readBackup } from '../../../apps/playground/browser/work/backup-file.ts';
import { mergeBackup } from '../../../apps/playground/browser/work/backup.ts';
import type { Drafts } from '../../../apps/playground/browser/work/drafts.ts';
import { SimulatedBrowser } from '../../../apps/playground/browser/work/simulated-browser.ts';
import type { CodeVersion } from '../../../apps/playground/browser/work/versions.ts';
import { brokenRules } from '../../../apps/tour/browser/wins.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { downloadedAttempts } from '../../../workspace/exercises/downloaded-attempts.ts';
import { type BrowserData, digestFixtureCode, readFixture } from './fixtures.ts';

/** The exercises in which the fixtures have code, with as much of a page's data as the readers need. */
const WRITTEN = ['00', '01'].map((number) => {
  const { id, file } = findExercise(number);
  return { id, file, stub: '' } as PageExercise;
});

export async function openStorage(stored: BrowserData) {
  return { work: await readWork(openBrowser(stored)), ...(await readTicks()) };
}

/** The progress in lessons, labs and games that the open browser has. */
async function readTicks() {
  const { readBestRun, collection } = await importTrophies('05');
  return {
    lessonsRead: ['05', '06', '13'].filter((number) =>
      isStageDone({ id: findExercise(number).id } as OutlineEntry, 'learn'),
    ),
    brokenRules: brokenRules(findExercise('06').id),
    labAnswers: ['reverse', 'exact-clocks'].filter((id) => isAnswered(findExercise('13').id, id)),
    outagesCaused: ['chatgpt', 'riak'].filter((id) =>
      isStageDone({ id, outage: {} } as OutlineEntry, 'break'),
    ),
    bestRun: readBestRun(),
    caughtBugs: [...collection()],
  };
}

/** Opens a download in an empty browser, and as `--from` and `grade` do. */
export async function openStoredDownload(fixture: string) {
  const bytes = readFixture(fixture);
  const drafts = openBrowser({ localStorage: {} });
  await mergeBackup(drafts, WRITTEN, await readBackup(new File([bytes], fixture), WRITTEN), '');
  const files = [...(await downloadedAttempts(fixture, new Blob([bytes])))];
  return {
    inBrowser: await readWork(drafts),
    ticks: await readTicks(),
    inTerminal: Object.fromEntries(
      files.map(([path, code]) => [path, digestFixtureCode(Buffer.from(code))]),
    ),
  };
}

/** Each exercise's code, its versions with the oldest first, and its score. */
function readWork(drafts: Drafts) {
  return Promise.all(
    WRITTEN.map(async (exercise) => ({
      code: digestFixtureCode(drafts.textOf(exercise)),
      versions: (await drafts.versions.list(exercise.id))?.map(({ text }) =>
        digestFixtureCode(text),
      ),
      score: scoreOf(exercise.id, drafts.store),
    })),
  );
}

/** Until the test ends, the browser has this data. */
function openBrowser({ localStorage, indexedDB }: BrowserData): Drafts {
  vi.stubGlobal('window', new EventTarget());
  onTestFinished(() => void vi.unstubAllGlobals());
  const browser = new SimulatedBrowser(localStorage);
  for (const [key, versions] of Object.entries(indexedDB?.['kata']?.['versions'] ?? {}))
    browser.storeList(key, versions as readonly CodeVersion[]);
  return browser.openTab();
}

/** The reader of "Catch the bugs" takes its exercise from the page while it's imported. */
function importTrophies(number: string) {
  const textContent = JSON.stringify([{ number, title: findExercise(number).title, bugs: [] }]);
  vi.stubGlobal('document', { getElementById: () => ({ textContent }) });
  vi.stubGlobal('location', { search: '' });
  return import('../../../apps/catch/browser/trophies.ts');
}
