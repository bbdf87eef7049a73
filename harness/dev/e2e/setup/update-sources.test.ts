import { execFile } from 'node:child_process';
import { readFileSync, renameSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { listen, urlOf } from '../../../workspace/system/localhost.ts';
import { expectShown } from '../../checks/shown-output.ts';
import { Folder, npm12Defaults, smallKata } from './small-kata.ts';
import { copy as copyFolder } from '../../../base/platform/files.js';

const [clock, quorum] = ['exercises/01-clock/clock.ts', 'exercises/02-quorum/quorum.ts'];
const solution = 'solutions/01-clock/clock.ts';
const PACKAGES = { 'node_modules/.package-lock.json': '{}' };
const NEWEST = 'You have the newest kata.';

/** A kata with two commits, and the ways in which people get it. */
function workshop() {
  const ours = smallKata({
    [clock]: "todo('1')",
    [quorum]: 'stub',
    [solution]: '// TODO 1',
    'README.md': 'first',
  });
  ours.write({ 'README.md': 'second', 'gone.md': 'soon' }).commit();
  const around = new Folder(dirname(ours.root));
  onTestFinished(() => rmSync(around.root, { recursive: true }));
  const clone = (from = 'ours', ...options: readonly string[]) => {
    around.git(
      'clone',
      '--quiet',
      ...options,
      pathToFileURL(join(around.root, from)).href,
      'theirs',
    );
    return new Folder(join(around.root, 'theirs')).write(PACKAGES);
  };
  /** Our files, with a history of their own. */
  const template = (
    changes: Record<string, string | undefined> = {},
    subject = 'Initial commit',
  ) => {
    const copy = new Folder(join(around.root, 'copy'));
    copyFolder(ours.root, copy.root);
    rmSync(join(copy.root, '.git'), { recursive: true });
    copy.write(changes).git('init', '--quiet');
    copy.git('add', '--all');
    copy.git('commit', '--quiet', '--message', subject);
    return clone('copy');
  };
  const fix = (text = 'fixed') => ours.write({ 'README.md': text }).commit();
  return { ours, around, clone, template, fix };
}

describe('a repository made from a template', () => {
  test('hears what the manual shows', () => {
    const { ours, template, fix } = workshop();
    const theirs = template().write({ [clock]: 'mine' });
    theirs.git('remote', 'add', 'upstream', ours.root);
    fix();
    expectShown(
      'docs/upgrading.md',
      'update',
      theirs.printed(process.execPath, ['harness/cli/launch.js', 'update']),
    );
  });

  test.each(['its address', 'upstream'])('is updated from %s, and again later', (how) => {
    const { ours, template, fix } = workshop();
    const theirs = template({ 'course.yml': 'ours' })
      .write({ [clock]: 'mine', 'notes.md': 'mine' })
      .commit();
    ours.write({ [clock]: 'new', [quorum]: 'new', 'gone.md': undefined });
    fix();
    if (how === 'upstream') theirs.git('remote', 'add', 'upstream', ours.root);
    expect(theirs.kata(how === 'upstream' ? ['update'] : ['update', ours.root])).toMatch(
      /You have the new kata now\. Your code is as you wrote it: 01\. Next: npm start$/,
    );
    const paths = [clock, quorum, 'README.md', 'gone.md', 'notes.md', 'course.yml'];
    expect(paths.map((path) => theirs.read(path))).toEqual([
      'mine',
      'new',
      'fixed',
      undefined,
      'mine',
      'ours',
    ]);
    expect(theirs.git('status', '--short') + theirs.git('rev-list', 'HEAD..origin/HEAD')).toBe('');
    fix('again');
    theirs.kata(['update']);
    expect(theirs.read('README.md')).toBe('again');
    expect(theirs.kata(['update'])).toContain(NEWEST);
  });

  test("doesn't take its own remote's word for the newest kata", () => {
    const said = workshop().template().kata(['update']);
    expect(said).toMatch(/that's a copy of the kata.* the original's address/);
    expect(said).not.toContain('newest');
  });

  test('is updated from a history that begins after its version', () => {
    const { ours, template } = workshop();
    const theirs = template({}, 'Week 1').write({ [clock]: 'mine' });
    ours.write({ 'README.md': 'squashed', 'new.md': 'new' }).git('checkout', '--orphan', 'anew');
    ours.commit();
    theirs.kata(['update', ours.root]);
    expect([clock, 'README.md', 'new.md'].map((path) => theirs.read(path))).toEqual([
      'mine',
      'squashed',
      'new',
    ]);
    ours.write({ 'new.md': 'newer' }).commit();
    theirs.kata(['update']);
    expect(theirs.read('new.md')).toBe('newer');
  });

  test('gets no answer if it came without solutions, in neither its files nor its history', () => {
    const { ours, template, fix } = workshop();
    const theirs = template({ [solution]: undefined }).write({ [quorum]: 'mine' });
    ours.write({ [clock]: 'the answer' });
    for (const text of ['fixed', 'again']) {
      fix(text);
      expect(theirs.kata(['update', ours.root])).toContain('You have the new kata now.');
      expect([clock, quorum, solution, 'README.md'].map((path) => theirs.read(path))).toEqual([
        "todo('1')",
        'mine',
        undefined,
        text,
      ]);
    }
    expect(theirs.kata(['update'])).toContain(NEWEST);
    expect(theirs.git('log', '--all', '--patch', '--', 'solutions', clock)).not.toMatch(
      /solutions\/|the answer/,
    );
  });
});

describe('after a force push', () => {
  function mistaken(...options: readonly string[]) {
    const { ours, clone, fix } = workshop();
    ours.write({ [clock]: 'the answer', 'answers.md': 'oops' }).commit();
    const theirs = clone('ours', ...options);
    ours.git('reset', '--hard', 'HEAD~');
    const expectWithdrawn = () =>
      expect([theirs.read(clock), theirs.read('answers.md')]).toEqual(["todo('1')", undefined]);
    return { ours, theirs, fix, expectWithdrawn };
  }

  test.each([
    ['a clone', [], false],
    ['a clone that has fetched since', [], true],
    ['a shallow clone', ['--depth=1'], false],
  ])('%s loses what was withdrawn', (_, options, fetches) => {
    const { ours, theirs, fix, expectWithdrawn } = mistaken(...options);
    fix();
    if (fetches) theirs.git('fetch');
    const said = theirs.kata(['update']);
    expect(said).toContain('was withdrawn');
    expect(said).not.toMatch(/Your code|You had changed/);
    expectWithdrawn();
    expect(theirs.git('rev-parse', 'HEAD')).toBe(ours.git('rev-parse', 'HEAD'));
  });

  test('their commits and edits stay, also if there is no new commit', () => {
    const { theirs, fix, expectWithdrawn } = mistaken();
    const own = theirs
      .write({ [quorum]: 'mine' })
      .commit()
      .git('rev-parse', 'HEAD');
    theirs.write({ 'gone.md': 'edited' }).kata(['update']);
    expectWithdrawn();
    expect(theirs.kata(['update'])).toMatch(
      /newest kata\. Your code is as you wrote it: 02\. Next/,
    );
    fix();
    expect(theirs.kata(['update'])).not.toContain('withdrawn');
    expect([quorum, 'gone.md', 'README.md'].map((path) => theirs.read(path))).toEqual([
      'mine',
      'edited',
      'fixed',
    ]);
    expect(theirs.git('rev-list', `HEAD..${own}`)).toBe('');
  });

  test('a whole new history is followed', () => {
    const { ours, theirs, expectWithdrawn } = mistaken();
    const branch = ours.git('branch', '--show-current');
    ours.git('checkout', '--orphan', 'anew');
    ours.commit().git('branch', '-D', branch);
    theirs.kata(['update']);
    expectWithdrawn();
  });

  test('what they have pushed is theirs, even if the remote has lost it', () => {
    const { ours, clone } = workshop();
    ours.git('config', 'receive.denyCurrentBranch', 'updateInstead');
    const theirs = clone()
      .write({ [clock]: 'mine' })
      .commit();
    theirs.git('push');
    ours.git('reset', '--hard', 'HEAD~');
    expect(theirs.kata(['update'])).toContain('as you wrote it: 01');
    expect(theirs.read(clock)).toBe('mine');
  });
});

describe('a remote that has changed', () => {
  test.each([
    ['with its HEAD', false],
    ['and its HEAD names the old one', true],
  ])('is followed if its branch was renamed, %s', (_, isStale) => {
    const { ours, clone, fix } = workshop();
    const theirs = clone('ours', '--depth=1');
    const old = ours.git('symbolic-ref', 'HEAD');
    fix().git('branch', '--move', 'trunk');
    if (isStale) ours.git('symbolic-ref', 'HEAD', old);
    expect(theirs.kata(['update'])).toMatch(/You have the new kata now\. Next/);
    expect(theirs.read('README.md')).toBe('fixed');
  });

  test('has to be named only once if it has moved', () => {
    const { ours, clone } = workshop();
    const theirs = clone();
    const moved = new Folder(`${ours.root} moved`);
    renameSync(ours.root, moved.root);
    expect(theirs.kata(['update'])).toContain("Next: name the kata's address");
    theirs.kata(['update', moved.root]);
    moved.write({ 'README.md': 'fixed' }).commit();
    theirs.kata(['update']);
    expect(theirs.read('README.md')).toBe('fixed');
  });
});

test('in a folder that git distrusts, the advice is the command that helps', () => {
  const { around, clone } = workshop();
  const theirs = clone();
  const env = {
    GIT_TEST_ASSUME_DIFFERENT_OWNER: '1',
    GIT_CONFIG_GLOBAL: join(around.root, 'settings'),
  };
  // The first is their folder, the second the remote's.
  for (let i = 0; i < 2; i++) {
    const [, folder = ''] =
      /--add safe\.directory "(.*)"$/.exec(theirs.kata(['update'], env)) ?? [];
    expect(folder).not.toBe('');
    theirs.run('git', ['config', '--global', '--add', 'safe.directory', folder], env);
  }
  expect(theirs.kata(['update'], env)).toContain(NEWEST);
});

describe.skipIf(process.platform === 'win32')("with npm 12's defaults", () => {
  test('an update takes a tarball from the address that was typed', async () => {
    const { ours, around, clone, fix } = workshop();
    const theirs = clone();
    const packed = readFileSync(join(ours.root, fix().run('npm', ['pack', '--silent'])));
    const server = createServer(({ url }, response) =>
      response.writeHead(url === '/kata.tgz' ? 200 : 404).end(packed),
    );
    onTestFinished(() => void server.close());
    const origin = urlOf(await listen(server));
    const update = (name: string) =>
      promisify(execFile)(
        process.execPath,
        ['harness/cli/launch.js', 'update', `${origin}/${name}`],
        {
          cwd: theirs.root,
          env: { ...process.env, ...npm12Defaults(around), no_proxy: '127.0.0.1' },
        },
      );
    await expect(update('typo.tgz')).rejects.toThrow(/can't get a packed kata from .*E404/);
    await update('kata.tgz');
    expect(theirs.read('README.md')).toBe('fixed');
  });
});
