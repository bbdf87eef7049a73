import { expect, test } from 'vitest';
import { CASES, probeOf } from '../../../teaching/attempt/portable-cases.ts';
import { bundleScript } from '../../../workspace/build/page-script.ts';
import { lacksChromium, shareChromium } from '../../../dev/e2e/pages/chromium.ts';
import type { PageJob, ThreadMessage } from './worker.ts';

const browser = shareChromium();

/** The worker's first report on an attempt, in a Danish browser. `prelude` runs before the worker's own script. */
async function firstReport(code: string, prelude = ''): Promise<ThreadMessage> {
  const page = await browser.newPage({ locale: 'da-DK' });
  const job: PageJob = {
    number: 1,
    tests: { code: '', path: 'a.test.ts', names: [] },
    attempt: { code, path: 'a.ts' },
    first: undefined,
    ask: { name: 'probe', with: 0 },
  };
  return page.evaluate(
    ([script, message]) =>
      new Promise<ThreadMessage>((resolve, reject) => {
        const worker = new Worker(URL.createObjectURL(new Blob([script])));
        worker.addEventListener('message', ({ data }) => resolve(data));
        worker.addEventListener('error', reject);
        worker.postMessage(message, []);
      }),
    [prelude + (await bundleScript('apps/playground/browser/worker.ts')), job] as const,
  );
}

test.skipIf(lacksChromium)('an attempt has the same built-ins as in Node', async () => {
  const { answer } = (await firstReport(probeOf())) as { answer: readonly string[] };
  expect(CASES.map(([expression], i) => [expression, answer[i]])).toEqual(CASES);
});

test.skipIf(lacksChromium)(
  'a browser that lacks something says so, and names npm test',
  async () => {
    const olderBrowser = `delete self.Temporal;
    const fail = () => { throw new SyntaxError(); };
    self.Function = new Proxy(Function, { apply: fail, construct: fail });`;
    expect(
      await firstReport('{ using a = null; }\nTemporal.Duration;', olderBrowser),
    ).toMatchObject({
      sentence: expect.stringMatching(
        /\(line 1\) and Temporal \(line 2\), which this browser lacks.*npm test/,
      ),
      diagnosis: { isHostsFault: true },
    });
  },
);
