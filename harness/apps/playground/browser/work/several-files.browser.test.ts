// An answer in several files on the page, from its link to its download.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { splitSolution } from '../../../../dev/checks/split-solutions.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../../dev/e2e/pages/chromium.ts';
import { sharePlayground } from '../../../../dev/e2e/pages/playground-tab.ts';
import { joinFiles } from '../../../../teaching/attempt/own-files.ts';
import { findExercise } from '../../../../workspace/exercises/catalog.ts';
import { unzip } from '../../../grade/sample-files.ts';

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const tab = sharePlayground(shareChromium());

  test("a link's bug is shown in its file, and the download gives the files back", async () => {
    const files = new Map(splitSolution('05'));
    const acceptor = files
      .get('acceptor.ts')!
      .replace(/^ {2}\w* ?onPrepare\(.*\n/m, "$&    JSON.parse('{');\n");
    files.set('acceptor.ts', acceptor);
    const line = acceptor.split('\n').findIndex((it) => it.includes('JSON.parse')) + 1;
    const code = joinFiles([...files].map(([name, text]) => ({ name, code: text })));
    await tab.followLink('05', { code });
    await tab.shows('.cm-line.ran', 'JSON.parse');
    await tab.button('Make it mine').click();
    await tab.shows('#build:not([data-viewing])');
    await tab.shows('.cm-line.ran', 'JSON.parse');
    await tab.button(`Go to line ${line} of acceptor.ts`).click();
    await tab.shows('.file-heading', 'acceptor.ts');
    const cursorLine = 'getSelection().anchorNode.parentElement.closest(".cm-line").textContent';
    expect(await tab.page.evaluate(cursorLine)).toContain('JSON.parse');

    const [download] = await Promise.all([
      tab.page.waitForEvent('download'),
      tab.fromMenu('Download'),
    ]);
    const unzipped = await unzip(readFileSync(await download.path()));
    for (const [name, text] of files)
      expect(String(unzipped[`${findExercise('05').folder}/${name}`])).toBe(text);
  });

  test.for(['05', '22'] as const)('a link to %s in three files gets all points', async (number) => {
    const files = [...splitSolution(number)].map(([name, code]) => ({ name, code }));
    await tab.followLink(number, { code: joinFiles(files) });
    await tab.shows('#build', '100 of 100');
  });

  test("an import of a file that isn't there says how to add it", async () => {
    await tab.followLink('05', { code: "import './tally.ts';\n" });
    await tab.shows('#told', 'type the line "// ==== Imported file: tally.ts"');
  });
});
