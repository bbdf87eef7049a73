// The visitor's code in the browser: its versions, and how it comes and goes in files, in links, and between exercises.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { sampleOf } from '../../../../dev/checks/sample.ts';
import { command } from '../../../../dev/e2e/command.ts';
import { ifSkipped, lacksChromium, shareChromium } from '../../../../dev/e2e/pages/chromium.ts';
import { openTab, sharePlayground } from '../../../../dev/e2e/pages/playground-tab.ts';
import { PAXOS_LINK } from '../../../../dev/e2e/stored-data/earlier-releases.ts';
import { findExercise } from '../../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../../workspace/exercises/solution.ts';
import { tokenOf, versionOf } from '../../../../workspace/progress/last-failure.ts';
import { save } from '../../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../../workspace/system/temporary-folder.ts';
import { unzip } from '../../../grade/sample-files.ts';
import { questions } from '../questions.ts';

const clock = findExercise('01');
const quorum = findExercise('00');

/** What the page says to the answer of an exercise's question, or the question itself. */
const replyTo = (number: string, answer?: string) => questions[number]!.reply(answer).say;

describe.skipIf(lacksChromium)(`in Chromium${ifSkipped}`, () => {
  const browser = shareChromium();
  const tab = sharePlayground(browser);

  async function startOver(): Promise<void> {
    await tab.fromMenu('Start over');
    await tab.locator('#reset[hidden]').waitFor({ state: 'attached' });
  }

  describe('versions', () => {
    test('whatever replaces a text, it can be looked at and restored, even tomorrow', async () => {
      await tab.open('00');
      for (const answer of ['2', '4']) {
        await tab.write(answer);
        await tab.says(replyTo('00', answer));
        await startOver();
        await tab.says(replyTo('00'));
      }
      await tab.page.reload();
      await tab.waitForEditor('00');
      await tab.fromVersions('Look', 0);
      await tab.shows('.cm-line', 'return 4;');
      expect(await tab.readStored(quorum.id)).toContain("todo('1'");
      await tab.button('Back to my code').click();
      await tab.shows('.cm-line', "return todo('1'");
      await tab.fromVersions('Restore', 1);
      await tab.shows('.cm-line', 'return 2;');
    });

    test('a key over everything raises no alarm, and the code is a version after a reload', async () => {
      await tab.open('00');
      await tab.write('2');
      await tab.page.keyboard.press('ControlOrMeta+a');
      await tab.write('x');
      await tab.page.waitForFunction(`kataStore.getSaved('${quorum.id}') === 'x'`);
      expect(await tab.locator('#note').textContent()).toBe('');
      await tab.page.reload();
      await tab.waitForEditor('00');
      await tab.fromVersions('Restore', 0);
      await tab.shows('.cm-line', 'return 2;');
    });

    test('the key after "Bring back" deletes nothing, and Undo goes back across the restoring', async () => {
      const own = solutionOf(clock).replace('export class', '// Mine\n$&');
      await tab.open('01', own);
      await startOver();
      await tab.button('Bring back').click();
      await tab.locator('#reset:not([hidden])').waitFor({ state: 'attached' });
      await tab.write('§');
      expect((await tab.readStored(clock.id))?.replace('§', '')).toBe(own);
      const undone: unknown[] = [];
      for (let times = 0; times < 3; times++) {
        await tab.page.keyboard.press('ControlOrMeta+z');
        undone.push(await tab.readStored(clock.id));
      }
      expect(undone).toEqual([own, readFileSync(clock.stub, 'utf8'), own]);
    });

    test('two tabs with the same exercise show the same text, and neither can undo what the other wrote', async () => {
      const other = await openTab({ newPage: () => tab.page.context().newPage() }, tab.file);
      await tab.open('00');
      await other.open('00');
      await tab.write('2');
      await other.says(replyTo('00', '2'));
      await other.locator('.cm-content').press('End');
      await other.page.keyboard.press('ArrowLeft');
      await other.write(' + 1');
      await tab.fails('majority(1) is 3.');
      await tab.locator('.cm-content').press('ControlOrMeta+z');
      expect(await tab.readStored(quorum.id)).toContain('return 2 + 1;');
      await other.page.close();
    });

    test('what a tab of 0.15.0 saves is a version until it is deleted, and the focus stays in the list', async () => {
      await tab.open('01', '// New');
      await tab.page.evaluate(`localStorage['kata:${clock.id}'] = '// Old'`);
      await tab.page.evaluate(`localStorage['kata:${clock.id}:copies'] = '["// Older"]'`);
      tab.page.once('dialog', (dialog) => void dialog.accept());
      await tab.fromVersions('Delete', 1);
      await tab.shows('#versions li:only-child :focus', 'Look');
      await tab.page.keyboard.press('Enter');
      await tab.shows('.cm-line', /Old$/);
    });
  });

  describe('files', () => {
    test('a file comes from the repository, and goes back there', async () => {
      const solution = solutionOf(clock);
      await tab.openFile('notes.txt', 'hello');
      await tab.states("notes.txt doesn't belong to any exercise.");
      await tab.openFile(clock.file, solution.replace('this.time += 1', 'this.time += ‘1’'));
      await tab.fails('has a curly quote (U+2018) at line 20, column 18');
      await tab.openFile(
        'lamport-clock (1).ts',
        Buffer.from(`\ufeff${solution.replaceAll('\n', '\r\n')}`, 'utf16le'),
      );
      await tab.says(/^You built/);
      const [download] = await Promise.all([
        tab.page.waitForEvent('download'),
        tab.fromMenu('Download'),
      ]);
      expect(download.suggestedFilename()).toBe(clock.file);
      expect(readFileSync(await download.path(), 'utf8')).toBe(solution);
      await tab.states(`put it into exercises/${clock.id}`);
    });

    test('"Download all" takes code, ticks and versions to the home page of an empty browser', async () => {
      await tab.judgeBriefly('00');
      await tab.open('00', solutionOf(quorum));
      await tab.says(/^You built/);
      await tab.open('01', solutionOf(clock));
      await startOver();
      await tab.states('Your earlier code is kept');
      const [download] = await Promise.all([
        tab.page.waitForEvent('download'),
        tab.fromMenu('Download all'),
      ]);
      expect(download.suggestedFilename()).toBe('my-kata.zip');
      const work = readFileSync(await download.path());
      expect(String((await unzip(work))[`${quorum.folder}/${quorum.file}`])).toBe(
        solutionOf(quorum),
      );

      await tab.forgetAll();
      await tab.load('');
      const choose = async (name: string, buffer: Buffer) => {
        const choosing = tab.page.waitForEvent('filechooser');
        await tab.page.getByRole('button', { name: 'Open' }).click();
        await (await choosing).setFiles({ name, mimeType: '', buffer });
      };
      await choose('cut.zip', work.subarray(0, -9));
      await tab.states(/cut\.zip .* so your code here is unchanged: it's damaged or cut off\./);
      await choose('my-kata (1).zip', work);
      await tab.states(/for 00 is back\. For 01, there's only earlier code/);
      await tab.page.getByText(/^1 of \d+ done$/).waitFor();
      await tab.open('01');
      await tab.fromVersions('Restore', 0);
      await tab.says(/^You built/);
    });

    test('code from an earlier release gets the points that it earns, whatever its download claims', async () => {
      const attempts = [
        { id: quorum.id, points: 100, code: `${solutionOf(quorum)}(` },
        { id: clock.id, points: 0, code: solutionOf(clock) },
        { id: '99-gone', code: '' },
      ];
      await tab.openFile('my-kata.json', JSON.stringify({ attempts }));
      await tab.states(/for 00, 01 is back\..* This page doesn't have 99/);
      await tab.waitForScore(clock.id);
      await tab.visit('');
      await tab.page.getByText(/^1 of \d+ done$/).waitFor();
      expect(JSON.parse((await tab.readStored(`${quorum.id}:score`))!)).toMatchObject({
        points: 0,
      });
    });
  });

  describe('links', () => {
    test("a friend's green code runs, but is neither saved nor ticked, also after a reload", async () => {
      await tab.followLink('01', { code: solutionOf(clock) });
      await tab.says('This code is green.');
      await tab.page.reload();
      await tab.says('This code is green.');
      await tab.locator('.cm-content').pressSequentially('x');
      await tab.button('Back to my code').click();
      await tab.shows('.cm-line', "todo('1'");
      expect(await tab.storedNames()).toEqual([]);
    });

    test("a link's code that lacks an export shows its failure, and its version gets its points", async () => {
      await tab.followLink('01', { code: solutionOf(clock).replaceAll('compare', 'comapre') });
      await tab.says(/doesn't export compare/);
      await tab.button('Make it mine').click();
      await tab.waitForScore(clock.id);
      await tab.fromMenu('Versions');
      expect(await tab.locator('#versions li').innerText()).toMatch(/From a link.* of 100 points/s);
    });

    test('a link whose number now means another exercise opens the one that its code is for', async () => {
      await tab.followLink('19', { code: solutionOf(clock), tests: 'older' });
      await tab.says('This code is green.');
      expect(tab.page.url()).toContain(`#${clock.id}=`);
    });

    test('a link of release 811bf451 brings its code and its counterexample', async () => {
      await tab.visit(PAXOS_LINK.slice(1));
      await tab.states('This code came with the link.');
      await tab.page.getByText('another version of the tests').waitFor();
      await tab.says(/but only .* was safe/);
    });

    test('the link that replay prints after a search shows the same warning', async () => {
      const folder = makeTemporaryFolder();
      save(
        join(folder, clock.id, clock.file),
        solutionOf(clock).replace('remote.time) + 1', 'remote.time)'),
      );
      const seedOnly = {
        exercise: clock.id,
        tests: versionOf(clock),
        guarantee: 'clock-condition',
        seed: 7,
      };
      const options = ['--from', folder, '--page', pathToFileURL(tab.file).href];
      const { stdout } = await command(['replay', '--token', tokenOf(seedOnly)!, ...options]);
      const [warning = ''] = stdout.trim().split('\n\n');
      expect(warning).toContain('stored without its run');
      await tab.page.goto(stdout.slice(stdout.lastIndexOf('file:')).trim());
      await tab.shows('#linked', warning);
    });
  });

  describe('after a green exercise', () => {
    test.each(sampleOf(['02', '05', '06'], (number) => number === '06'))(
      'the end of the core offers 12, and %s from a blank class, which has no steps and keeps the draft',
      async (number) => {
        const { id, title } = findExercise(number);
        for (const each of ['00', '02', '05', '06'])
          await tab.page.evaluate(`localStorage['kata:${findExercise(each).id}:done'] = 'yes'`);
        await tab.page.evaluate(`localStorage['kata:${id}'] = '// my draft'`);
        await tab.open('01', solutionOf(clock));
        await tab.page.getByText("You've finished the core.").waitFor();
        await tab.link('Next exercise: Idempotent receiver').waitFor();
        await tab.page.getByRole('button', { name: `Blank class: ${title}` }).click();
        await tab.page.waitForURL(new RegExp(`#${number}/build`));
        await tab.page.reload();
        await tab
          .locator('#task')
          .getByText(/^Begin with/)
          .waitFor();
        await tab.shows('#board[aria-busy=false]');
        const first = await tab.page.innerText('#topic code');
        await tab.page.waitForFunction(`String(getSelection()).includes('${first}')`);
        expect(await tab.page.innerText('#tally')).toBe('0 of 100 points');
        expect(await tab.locator('#meter :not([data-colour="to do"])').count()).toBe(0);
        expect(await tab.locator('main').innerText()).not.toMatch(/[sS]teps? \d|\bon[A-Z]|seeTerm/);
        await tab.fromVersions('Restore', 0);
        await tab.page.getByText('// my draft').waitFor();
      },
    );

    test('a later exercise offers its blank class as soon as it is green', async () => {
      await tab.judgeBriefly('16');
      await tab.open('16', solutionOf(findExercise('16')));
      await tab.page.getByRole('button', { name: 'Blank class: Two-phase commit' }).click();
      await tab
        .locator('#task')
        .getByText(/^Begin with/)
        .waitFor();
    });

    test("an election that fails with the log's given code is refused, and changes nothing", async () => {
      const election = findExercise('06');
      const own = solutionOf(election).replace(
        'lastLogTerm: this.lastLogTerm',
        'lastLogTerm: Number(this.log.at(-1)?.toFixed() ?? 0)',
      );
      await tab.judgeBriefly('06', '11');
      await tab.store(election.id, own);
      await tab.open('11');
      const before = await tab.readStored('11-replicated-log');
      const testing = tab.page.waitForFunction(
        `note.textContent.includes("Testing your 06 before it's carried")`,
      );
      await Promise.all([testing, tab.fromMenu('Carry my election')]);
      await tab.page.getByText(/would fail 06's guarantee campaign: .* threw TypeError/).waitFor();
      expect(await tab.readStored('11-replicated-log')).toBe(before);
    });

    test('a green election is carried into the log, and that log into the store', async () => {
      const [election, log] = [findExercise('06'), findExercise('11')];
      await tab.judgeBriefly('06', '11', '22');
      await tab.store(
        election.id,
        solutionOf(election).replaceAll(/(?<=private |this\.)votes\b/g, 'backers'),
      );
      await tab.open('11', solutionOf(log));
      await tab.fromMenu('Carry my election');
      await tab.page.getByText('Your earlier code is kept').waitFor();
      await tab.page.getByRole('button', { name: 'Make it a store' }).click();
      await tab.page.waitForURL(/#22\/build/);
      expect(await tab.readStored('22-key-value-store')).toMatch(
        /this\.backers\.add.*class Server extends RaftServer/s,
      );
    });
  });

  // This one leaves the shared page unable to save, so it's the last to use it.
  test('a full browser says so, judges all the same, and replaces nothing', async () => {
    await tab.open('00');
    await tab.page.evaluate(
      `void (Storage.prototype.setItem = () => { throw new Error('full'); })`,
    );
    await tab.write('2');
    await tab.says(replyTo('00', '2'));
    await tab.states(/This browser can't keep your code, so download it/);
    await tab.fromMenu('Start over');
    await tab.states("your code wasn't replaced");
    await tab.locator('#note').getByRole('button', { name: 'Download all' }).waitFor();
    await tab.says(replyTo('00', '2'));
  });

  test("the page's policy lets nothing be fetched", async () => {
    // In a tab of its own, because the refusal is an error in the console.
    const other = await openTab(browser, tab.file);
    await other.visit('');
    // Only the policy refuses this address. A server's could also fail for lack of a network, or of CORS.
    expect(await other.page.evaluate(`fetch('data:,').catch(() => 'refused')`)).toBe('refused');
  });
});
