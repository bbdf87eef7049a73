// Each screen that waits for a web worker has to say so when that worker fails.
import { join } from 'node:path';
import { beforeAll, describe, test } from 'vitest';
import { buildExercisePage } from '../../../dev/e2e/pages/built-playground.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../dev/e2e/pages/chromium.ts';
import { openTab, type PlaygroundTab } from '../../../dev/e2e/pages/playground-tab.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { gamePage } from '../../catch/game-page.ts';

/** A script for the page that replaces some messages to its workers with `null`, on which each of them throws. */
const spoilMessages = (condition: string) => `const send = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (job) { send.call(this, ${condition} ? null : job); };`;

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const browser = shareChromium();
  const exercise = findExercise('02');
  const game = join(makeTemporaryFolder(), 'catch.html');
  let playground: string;
  beforeAll(async () => {
    playground = await buildExercisePage(exercise, '', { checksTypes: true });
    save(game, await gamePage([findExercise('00')]));
  });

  async function openSabotaged(file: string, sabotage: string): Promise<PlaygroundTab> {
    const tab = await openTab(browser, file, { reducedMotion: 'reduce' });
    await tab.page.addInitScript(sabotage);
    return tab;
  }

  describe.for([
    ['is refused', 'Worker = function () { throw new Error(); }', "couldn't start"],
    ['throws', spoilMessages('true'), 'crashed (TypeError'],
  ] as const)('if its worker %s', ([, sabotage, sentence]) => {
    test("Lab, Break it, Build and the editor's type check each say so", async () => {
      const tab = await openSabotaged(playground, sabotage);
      await tab.visit('02/lab');
      await tab.shows('#lab-trouble', sentence);
      await tab.visit('02/break');
      await tab.shows('#game:not(:has(#lab-trouble))', sentence);
      await tab.visit('02/build');
      await tab.shows('#echo', sentence);
      await tab.shows('#no-types', sentence);
    });

    test('Catch the bugs says so', async () => {
      const tab = await openSabotaged(game, sabotage);
      await tab.visit('');
      await tab.shows('#told', sentence);
    });
  });

  test("if only a run's recording fails, the editor says why it has no values", async () => {
    const tab = await openSabotaged(await buildExercisePage(exercise), spoilMessages('job?.given'));
    await tab.open('02');
    await tab.write('false');
    await tab.shows('#no-values', 'crashed');
  });
});
