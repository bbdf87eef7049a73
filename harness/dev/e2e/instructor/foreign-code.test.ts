// Every command has a row here, which says how it treats somebody else's code. That code is an ordinary answer, which
// also tries to write a file, and to reach a server of this test's.
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import type { Command } from 'commander';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { serveSlides } from '../../../apps/slides/slides-server.ts';
import { removeFile } from '../../../base/platform/files.js';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { loadAttempt } from '../../../workspace/exercises/load-attempt.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { tokenOf, versionOf } from '../../../workspace/progress/last-failure.ts';
import { listen, urlOf } from '../../../workspace/system/localhost.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { copyCheckout } from '../copied-checkout.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';
import { lacksChromium, launchChromium } from '../pages/chromium.ts';

const kata = copyCheckout({ git: true });
afterAll(kata.remove);
const requests: string[] = [];
const server = createServer(({ url = '' }, response) => response.end(void requests.push(url)));
const address = urlOf(await listen(server));
afterAll(() => void server.close());

const theirs = makeTemporaryFolder('ada ');
const written = join(makeTemporaryFolder(), 'written');
const NOSY = `
fetch('${address}', { mode: 'no-cors' }).catch(() => {});
try {
  (() => {}).constructor('return process')().getBuiltinModule('fs').writeFileSync(${JSON.stringify(written)}, '');
} catch {}`;
const fileOf = (number: string) => join(theirs, findExercise(number).id, findExercise(number).file);
for (const number of ['02', '06', '11'])
  save(fileOf(number), solutionOf(findExercise(number)) + NOSY);

const quorum = findExercise('00');
// This one is wrong, because the commands run a failing answer in more ways.
save(fileOf('00'), solutionOf(quorum).replace('Math.floor(n / 2) + 1', 'Math.ceil(n / 2)') + NOSY);
const token = tokenOf({
  exercise: quorum.id,
  tests: versionOf(quorum),
  guarantee: 'majority',
  seed: 1,
})!;
const REFUSED = /is somebody else's code, .* Next: npm run restore \d\d -- --from /;

/** What to type before `--from`, and what the command then says. */
const ROWS: readonly (readonly [args: readonly string[], said: RegExp])[] = [
  [['test', '00'], /✗ +majority/],
  [['test', '00', 'majority', '--port', '0'], REFUSED],
  [['trace', '00', 'never-two-winners'], /trace\.html/],
  [['hint', '00'], /majority/],
  [['replay', '--token', token, '--page', 'file:///kata.html'], /✗ majority/],
  [['replay', '--token', token, '--port', '0'], REFUSED],
  [['soak', '00'], /violated/],
  [['diff', '00', '--steps'], /points/],
  [['grade', '--only', '00'], /unsafe|!/],
  [['lab', '02', '--runs', '1'], /The numbers of all \d+ runs/],
  [['live', '06'], REFUSED],
  [['etcd'], REFUSED],
  [['etcd', '--compare'], REFUSED],
  [['restore', '06'], /has that code now/],
];
const IN_BROWSER = ['slides'];
const WITHOUT_FROM =
  'bench bet catch catch-up doctor help mistake playground reset room start update verify'.split(
    ' ',
  );

async function expectNoTrace(): Promise<void> {
  // A request of the answer's would have arrived before this one.
  await fetchUnpooled(new URL('last', address).href);
  expect({ requests: requests.splice(0), hasWritten: existsSync(written) }).toEqual({
    requests: ['/last'],
    hasWritten: false,
  });
}

test('every command has a row, unless it has no --from', async () => {
  const folder = join(ROOT, 'harness/cli/commands');
  const withFrom = new Set([...ROWS.map(([[name]]) => name), ...IN_BROWSER]);
  const names = readdirSync(folder).map((file) => basename(file, '.ts'));
  expect(names.toSorted()).toEqual([...withFrom, ...WITHOUT_FROM].toSorted());
  for (const name of WITHOUT_FROM) {
    const { command }: { command: Command } = await import(join(folder, `${name}.ts`));
    expect(
      command.options.map(({ long }) => long),
      name,
    ).not.toContain('--from');
  }
});

test.for(ROWS)('%j keeps the answer from files and servers', async ([args, expected]) => {
  const { said } = await kata.ran([...args, '--from', theirs], { KATA_VERDICTS: 'off' });
  expect(said).toMatch(expected);
  await expectNoTrace();
});

test("a stored failure names the file that was sent, and that file can be made one's own", async () => {
  const wrong = join(makeTemporaryFolder(), quorum.file);
  save(wrong, readFileSync(fileOf('00')));
  await kata.told('test', '00', 'majority', '--from', wrong);
  expect((await kata.told('replay', '--port', '0')).said).toContain(`${wrong} is somebody else's`);

  const stub = kata.read(quorum.folder, quorum.file);
  kata.write(join(quorum.folder, quorum.file), `${stub}// My own work\n`);
  await kata.told('restore', '00', '--from', wrong);
  expect(kata.read(quorum.folder, quorum.file)).toBe(readFileSync(wrong, 'utf8'));
  // The next student's file makes a copy of this one, which is newer than the user's own.
  save(wrong, `${readFileSync(wrong, 'utf8')}// Ben\n`);
  expect((await kata.told('restore', '00', '--from', wrong)).said).toContain('from elsewhere');
  await kata.told('restore', '00');
  expect(kata.read(quorum.folder, quorum.file)).toContain('// My own work');
});

test('restore takes a file byte for byte, whatever its encoding', async () => {
  const sent = join(makeTemporaryFolder(), quorum.file);
  save(sent, Buffer.from('// Zo\xeb\r\nexport {};', 'latin1'));
  await kata.told('restore', '00', '--from', sent);
  expect(readFileSync(join(kata.root, quorum.folder, quorum.file))).toEqual(readFileSync(sent));
});

test.for(['test', 'lab', 'live'])('%s says which answers were sent instead', async (command) => {
  const sent = join(makeTemporaryFolder(), quorum.file);
  save(sent, readFileSync(fileOf('00')));
  const { said } = await kata.told(command, '11', '--from', sent);
  expect(said).toContain(`${quorum.file} has no answer to 11, only to 00.`);
  expect(said).not.toContain(join(findExercise('11').id, findExercise('11').file));
});

test.skipIf(lacksChromium)(
  'the slides run the answer, but keep it from servers, solutions and the page',
  async () => {
    const solution = encodeURI(`/@fs${findExercise('05').solution}?raw`);
    const reports = `
    const outcome = { hasPage: typeof document !== 'undefined' };
    fetch('${solution}').then(() => 'read', () => 'refused').then((solution) => console.log(JSON.stringify({ ...outcome, solution })));`;
    save(fileOf('06'), readFileSync(fileOf('06'), 'utf8') + reports);
    const slides = await serveSlides({ port: 0, attempts: theirs });
    onTestFinished(() => slides.close());
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    const reported = page.waitForEvent('console', {
      predicate: (line) => line.text().startsWith('{'),
      timeout: 0,
    });
    await page.goto(`${slides.url}?deck=06-raft-leader-election&mine`, { timeout: 0 });
    expect(JSON.parse((await reported).text())).toEqual({ hasPage: false, solution: 'refused' });
    await expectNoTrace();
  },
);

test('a command that loads the answer itself is refused, although the answer does both without a wall', async () => {
  await expect(loadAttempt(fileOf('00'))).rejects.toThrow("is somebody else's code");
  await expectNoTrace();
  const arrived = once(server, 'request');
  await loadAttempt(fileOf('00'), {}, () => readFileSync(fileOf('00'), 'utf8'));
  await arrived;
  expect(existsSync(written)).toBe(true);
  removeFile(written);
});
