import { spawnSync } from 'node:child_process';
import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { joinFiles } from '../../../teaching/attempt/own-files.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { outsideOfVitest } from '../command.ts';
import { copyCheckout } from '../copied-checkout.ts';

const stub = 'exercises/01-lamport-clock/lamport-clock.ts';
const solution = 'solutions/01-lamport-clock/lamport-clock.ts';
const firstCopy = '.kata/attempts/001/01-lamport-clock/lamport-clock.ts';
const mine = '// half an idea, written at 11:58\r\n';

type Files = Readonly<Record<string, string>>;
const MY_FILES: Files = {
  'lamport-clock.ts': "import './both.ts'; // mine",
  'both.ts': "import './deep.ts'; // mine\r\n",
  'deep.ts': '// only mine has this',
};
const OLDER_FILES: Files = {
  'lamport-clock.ts': "import './both.ts'; // older",
  'both.ts': "import './new.ts'; // older",
  'new.ts': '// only the older one has this',
};

const checkout = copyCheckout({ git: true });
const { write } = checkout;
const pristine = checkout.read(stub);
const git = (...args: readonly string[]) => spawnSync('git', args, { cwd: checkout.root });
git('tag', 'as-it-came');
afterAll(() => checkout.remove());

/** As if somebody had just cloned it. Only the compiled harness stays. */
afterEach(() => {
  for (const path of aside.splice(0)) {
    rmSync(path, { recursive: true, force: true });
    renameSync(`${path} aside`, path);
  }
  git('reset', '-q', '--hard', 'as-it-came');
  git('clean', '-qf', 'exercises');
  const memory = join(checkout.root, '.kata');
  for (const name of readdirSync(memory))
    if (name !== 'compiled') rmSync(join(memory, name), { recursive: true });
});

const aside: string[] = [];

/** Goes on as if this file or folder had never been there. */
function without(name: string): void {
  const path = join(checkout.root, name);
  renameSync(path, `${path} aside`);
  aside.push(path);
}

/** Runs a command in which something happens right after the attempt was put aside. */
function interrupted(args: readonly string[], code: string) {
  const script = `import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    const { renameSync } = fs;
    fs.renameSync = (from, to) => {
      renameSync(from, to);
      if (!from.endsWith('lamport-clock.ts')) return;
      fs.renameSync = renameSync;
      ${code};
      syncBuiltinESMExports();
    };
    syncBuiltinESMExports();`;
  const loader = `--import=data:text/javascript,${encodeURIComponent(script)}`;
  return checkout.spawned(args, { NODE_OPTIONS: loader });
}

describe('npm run reset', () => {
  test('restores the stub, keeps the attempt, and prints the command that brings it back', async () => {
    write(stub, mine);
    const { exitCode, stdout } = checkout.spawned(['reset', '01']);
    expect(exitCode).toBe(0);
    expect(checkout.read(stub)).toBe(pristine);
    expect(checkout.read(firstCopy)).toBe(mine);
    await bringBack(stdout);
    expect(checkout.read(stub)).toBe(mine);
  });

  test('loses nothing while an editor is still writing', async () => {
    write(stub, mine);
    const editor = openSync(join(checkout.root, stub), 'a');
    await checkout.told('reset', '01');
    writeSync(editor, '// and the other half');
    closeSync(editor);
    expect(checkout.read(stub)).toBe(pristine);
    expect(checkout.read(firstCopy)).toBe(`${mine}// and the other half`);
  });

  test("loses nothing that's saved at the same moment", () => {
    write(stub, mine);
    const { stdout } = interrupted(['reset', '01'], `fs.writeFileSync(from, '// one save more')`);
    expect(checkout.read(stub)).toBe(pristine);
    expect(stdout.match(/npm run restore/g)).toHaveLength(2);
    expect(checkout.read('.kata/attempts/002/01-lamport-clock/lamport-clock.ts')).toBe(
      '// one save more',
    );
  });

  test('works on a disk without links', () => {
    write(stub, mine);
    interrupted(['reset', '01'], `fs.linkSync = () => { throw new Error('EPERM'); }`);
    expect([checkout.read(stub), checkout.read(firstCopy)]).toEqual([pristine, mine]);
  });

  test('forgets the old run, so that hints begin with the first step', async () => {
    const failure = { exercise: '01-lamport-clock', tests: '', guarantee: 'clock-condition' };
    write('.kata/last-failure.json', JSON.stringify({ ...failure, seed: 1 }));
    write(stub, mine);
    await checkout.told('reset', '01');
    expect((await checkout.told('hint', '01')).said).toMatch(/^ (?!clock-condition).* hint 1 of/);
  });

  test('finds the stub even if an attempt was committed since', async () => {
    write(stub, mine);
    git('-c', 'user.name=ada', '-c', 'user.email=ada@example.com', 'commit', '-qam', 'mine');
    await checkout.told('reset', '01');
    expect(checkout.read(stub)).toBe(pristine);
  });

  test('leaves an untouched stub alone, and restores a missing one', async () => {
    expect((await checkout.told('reset', '01')).said).toMatch(
      /is the stub as it came: nothing to do/,
    );
    rmSync(join(checkout.root, stub));
    expect((await checkout.told('reset', '01')).said).toMatch(/is the stub again/);
    expect(checkout.read(stub)).toBe(pristine);
    expect(existsSync(join(checkout.root, '.kata/attempts'))).toBe(false);
  });

  test("overwrites nothing if it can't keep a copy", async () => {
    write(stub, mine);
    write('.kata/attempts', 'a file in the way');
    const { exitCode, said } = await checkout.told('reset', '01');
    expect(said).toMatch(/couldn't be put aside, so everything is as it was.*Next: make room/);
    expect([exitCode, checkout.read(stub)]).toEqual([2, mine]);
  });

  test.skipIf(process.platform === 'win32')('overwrites nothing on a full disk', async () => {
    await checkout.told('doctor');
    write(stub, mine);
    for (const args of [
      ['reset', '01'],
      ['catch-up', '01'],
    ]) {
      const { exitCode, said } = checkout.toldOnFullDisk(...args);
      expect(said).toMatch(/couldn't be put aside, so everything is as it was.*Next: make room/);
      expect([exitCode, checkout.read(stub)]).toEqual([2, mine]);
    }
    expect(readdirSync(join(checkout.root, '.kata'))).toEqual(['compiled']);
    expect(checkout.toldOnFullDisk('test', '01').said).toContain('of 100 points');
    without('.kata/compiled');
    expect(checkout.toldOnFullDisk('test', '01').said).toContain('The disk is full');
  });

  test("overwrites nothing if there's no git history", async () => {
    write(stub, mine);
    without('.git');
    const { exitCode, said } = await checkout.told('reset', '01');
    expect(said).toMatch(/git doesn't know the stub.*Next: /);
    expect([exitCode, checkout.read(stub)]).toEqual([2, mine]);
  });
});

describe('npm run catch-up', () => {
  test('puts the solutions in place up to an exercise, and keeps the attempts', async () => {
    write(stub, mine);
    const { exitCode, stdout } = checkout.spawned(['catch-up', '1']);
    expect(exitCode).toBe(0);
    expect(checkout.read(stub)).toBe(checkout.read(solution));
    // The other one was a pristine stub: nobody's work.
    expect(stdout.match(/npm run restore/g)).toHaveLength(1);
    const green = async (): Promise<readonly string[]> =>
      (await checkout.told('start', '01')).stdout.match(/✓ +\d\d/g) ?? [];
    expect(await green()).toEqual(['✓  00', '✓  01']);
    await bringBack(stdout);
    expect(checkout.read(stub)).toBe(mine);
    // The file has changed, and nobody has seen the new version green.
    expect(await green()).toEqual(['✓  00']);
    // npm start has just seen it fail. That doesn't count against the version that was green.
    write(stub, checkout.read(solution));
    expect(await green()).toEqual(['✓  00', '✓  01']);
  });

  test('puts the attempts back if it fails halfway', () => {
    write(stub, mine);
    const fails = `fs.linkSync = fs.renameSync = (from, to) => {
      if (from.includes('unfinished')) throw new Error('EIO');
      renameSync(from, to);
    }`;
    expect(interrupted(['catch-up', '01'], fails).said).toContain('everything is as it was');
    expect(git('diff', '--name-only').stdout.toString()).toBe(`${stub}\n`);
    expect(checkout.read(stub)).toBe(mine);
  });

  test('leaves later exercises alone', async () => {
    write(stub, mine);
    await checkout.told('catch-up', '00');
    expect(checkout.read(stub)).toBe(mine);
  });

  test("keeps every file if there's no git history", async () => {
    without('.git');
    expect((await checkout.told('catch-up', '01')).stdout.match(/npm run restore/g)).toHaveLength(
      2,
    );
    expect(checkout.read('.kata/attempts/002/01-lamport-clock/lamport-clock.ts')).toBe(pristine);
  });

  test('changes nothing if a solution is missing', async () => {
    without(solution);
    const { exitCode, said } = await checkout.told('catch-up', '01');
    expect(said).toMatch(/isn't there, so nothing was done. Next: git checkout/);
    expect([exitCode, checkout.read(stub)]).toEqual([2, pristine]);
  });

  test('asks for the number of an exercise', async () => {
    const { exitCode, said } = await checkout.told('catch-up');
    expect(said).toMatch(/missing required argument.*Next: npm run catch-up 01/);
    expect(exitCode).toBe(2);
  });
});

describe('npm run restore', () => {
  test('brings back the newest copy or the one with that number, byte for byte', async () => {
    // Read as UTF-8, these two are the same.
    const [older, newer] = ['ä', 'ö'].map((text) => Buffer.from(`\ufeff// ${text}`, 'utf16le'));
    write('.kata/attempts/999/01-lamport-clock/lamport-clock.ts', older as Buffer);
    write('.kata/attempts/1000/01-lamport-clock/lamport-clock.ts', newer as Buffer);
    write(stub, mine);
    expect(checkout.spawned(['restore', '01']).said).toContain('back: npm run restore 01 1001');
    expect(readFileSync(join(checkout.root, stub))).toEqual(newer);
    expect(checkout.read('.kata/attempts/1001/01-lamport-clock/lamport-clock.ts')).toBe(mine);
    await checkout.told('restore', '01', '999');
    expect(readFileSync(join(checkout.root, stub))).toEqual(older);
  });

  test('brings back their own code, and tells it from our solution', async () => {
    write(stub, mine);
    await checkout.told('catch-up', '01');
    expect((await checkout.told('reset', '01')).said).toMatch(
      /We kept a copy: .* That's our solution/,
    );
    expect((await checkout.told('restore')).said).toMatch(
      /(\d{3}) \S+ \S+ your code 01-lamport-clock .* our solution 01-lamport-clock .*restore 01 \1/,
    );
    await checkout.told('restore', '01');
    expect(checkout.read(stub)).toBe(mine);
  });

  test('brings back our solution only by its number', async () => {
    write(firstCopy, checkout.read(solution).replaceAll('\n', '\r\n'));
    const { said } = await checkout.told('restore', '01');
    expect(said).toContain('has your code: 001 is our solution.');
    expect(checkout.read(stub)).toBe(pristine);
    expect((await bringBack(said.trim())).said).toContain('is our solution (copy 001) again');
  });

  test('lists all copies, and only restores attempts', async () => {
    write(firstCopy, mine);
    write('.kata/attempts/002/exercises/01-lamport-clock/README.md', 'my notes');
    expect((await checkout.told('restore')).said).toMatch(
      /001 .* your code 01-lamport-clock 002 .*README.md \* .*npm run restore 01 001/,
    );
    expect((await checkout.told('restore', '01', '002')).said).toContain(
      "There's no copy '002' of 01-",
    );
    expect((await checkout.told('restore', '001')).said).toContain('Next: npm run restore 01 001');
    expect(checkout.read(stub)).toBe(pristine);
  });
});

describe('a command that is killed', () => {
  test('is noticed by the next one, which offers the copy once', async () => {
    write(stub, mine);
    interrupted(['reset', '01'], `process.kill(process.pid, 'SIGKILL')`);
    expect(existsSync(join(checkout.root, stub))).toBe(false);
    const { stdout, stderr } = await checkout.told('test', '01', '--json');
    expect(JSON.parse(stdout).exercises[0].verdict).toBe('to do');
    expect(stderr).toContain('npm run reset 01 was stopped halfway');
    expect(stderr).toContain(join(firstCopy));
    expect((await bringBack(stderr)).stderr).toBe('');
    expect(checkout.read(stub)).toBe(mine);
  });

  test.for([
    { args: ['reset', '01'], replacement: pristine },
    { args: ['catch-up', '01'], replacement: checkout.read(solution) },
    { args: ['restore', '01'], replacement: '// older' },
  ])('loses nothing after any file operation: $args', ({ args, replacement }) => {
    write(stub, mine);
    write(firstCopy, '// older');
    write('.kata/green.txt', '05-paxos 0123456789abcdef\n');
    const first = 'exercises/00-majority-quorum/majority-quorum.ts';
    const wholeFirst = [first, first.replace('exercises', 'solutions')].map((path) =>
      checkout.read(path),
    );
    const ends = killAtEveryStep([first, stub], args);
    expect(new Set(ends.map(({ files }) => files[stub]))).toEqual(new Set([mine, replacement]));
    for (const { files, said } of ends) {
      expect(wholeFirst).toContain(files[first]);
      expect(files[firstCopy]).toBe('// older');
      expect(files['.kata/green.txt']).toMatch(/^05-paxos \w{16}\n(\S+ \w{16}\n)*$/);
      expect(Object.keys(files).join()).not.toContain('unfinished');
      if (files[stub] === mine) continue;
      const [, number] = /npm run restore 01 (?!001)(\d+)/.exec(said) ?? [];
      expect(files[`.kata/attempts/${number}/01-lamport-clock/lamport-clock.ts`], said).toBe(mine);
    }
  });

  test.for([
    { args: ['reset', '01'], replacement: { 'lamport-clock.ts': pristine } },
    { args: ['restore', '01'], replacement: OLDER_FILES },
  ])(
    'leaves one whole answer of several files, and a whole copy: $args',
    ({ args, replacement }) => {
      writeFiles(dirname(stub), MY_FILES);
      writeFiles(dirname(firstCopy), OLDER_FILES);
      const names = Object.keys({ ...MY_FILES, ...OLDER_FILES });
      const ends = killAtEveryStep(
        names.map((name) => `${dirname(stub)}/${name}`),
        args,
      );
      const inFolder = (files: Files, folder: string) =>
        Object.fromEntries(names.map((name) => [name, files[`${folder}/${name}`]]));
      expect(new Set(ends.map(({ files }) => files[stub])).size).toBe(2);
      for (const { files, said } of ends) {
        const isMine = files[stub] === MY_FILES['lamport-clock.ts'];
        expect(inFolder(files, dirname(stub))).toEqual(isMine ? MY_FILES : replacement);
        expect(inFolder(files, dirname(firstCopy))).toEqual(OLDER_FILES);
        if (isMine) continue;
        const [, number] = /npm run restore 01 (?!001)(\d+)/.exec(said) ?? [];
        expect(inFolder(files, `.kata/attempts/${number}/01-lamport-clock`), said).toEqual(
          MY_FILES,
        );
      }
    },
  );
});

/** The states in which these files and `.kata` can end, and what was printed until then. */
function killAtEveryStep(watched: readonly string[], args: readonly string[]) {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['harness/dev/e2e/attendee/every-kill.ts', watched.join(), ...args],
    { cwd: checkout.root, encoding: 'utf8', env: outsideOfVitest(), maxBuffer: Infinity },
  );
  expect(stderr).toBe('');
  return JSON.parse(stdout) as { files: Files; said: string }[];
}

describe('an answer in several files', () => {
  const folder = dirname(stub);
  /** The files in the exercise's folder that either answer has. */
  const present = () =>
    Object.fromEntries(
      Object.keys({ ...MY_FILES, ...OLDER_FILES })
        .filter((name) => existsSync(join(checkout.root, folder, name)))
        .map((name) => [name, checkout.read(folder, name)]),
    );

  test('goes into one copy, and comes back from it', async () => {
    writeFiles(folder, { ...MY_FILES, 'new.ts': '// nothing imports this' });
    const { said } = await checkout.told('reset', '01');
    expect(said).toMatch(/a copy of yours: \S+lamport-clock.ts \S+both.ts \S+deep.ts To bring/);
    expect(present()).toEqual({
      'lamport-clock.ts': pristine,
      'new.ts': '// nothing imports this',
    });
    expect((await checkout.told('restore')).said).not.toContain('both.ts');
    await bringBack(said.replace(/ Next.*/, ''));
    expect(present()).toMatchObject(MY_FILES);
  });

  test('replaces no file of the same name without a copy', async () => {
    write(`${folder}/new.ts`, mine);
    writeFiles(dirname(firstCopy), OLDER_FILES);
    const { said } = await checkout.told('restore', '01');
    expect(present()).toEqual(OLDER_FILES);
    expect(said).toMatch(/002.01-lamport-clock.new.ts A new file has taken its name/);
    expect(checkout.read('.kata/attempts/002/01-lamport-clock/new.ts')).toBe(mine);
  });

  test("finds the files that an update's copy lacks", async () => {
    write(firstCopy, "import './both.ts'; // before the update");
    writeFiles(folder, MY_FILES);
    await checkout.told('reset', '01');
    await checkout.told('restore', '01', '001');
    expect(present()).toEqual({ ...MY_FILES, 'lamport-clock.ts': checkout.read(firstCopy) });
  });

  test('is as it was if a new file cannot be put in place', () => {
    writeFiles(folder, MY_FILES);
    writeFiles(dirname(firstCopy), OLDER_FILES);
    const fails = `fs.linkSync = fs.renameSync = (from, to) => {
      if (from.includes('unfinished') && to.endsWith('lamport-clock.ts')) throw new Error('EIO');
      renameSync(from, to);
    }`;
    expect(interrupted(['restore', '01'], fails).said).toContain('everything is as it was');
    expect(present()).toEqual(MY_FILES);
  });

  test.for(['a folder', 'a joined text'])('is taken from %s as its files', async (form) => {
    const from = makeTemporaryFolder();
    const older = Object.entries(OLDER_FILES).map(([name, code]) => ({ name, code }));
    const files = form === 'a folder' ? older : [{ ...older[0]!, code: joinFiles(older) }];
    for (const { name, code } of files) save(join(from, name), code);
    writeFiles(folder, MY_FILES);
    await checkout.told('restore', '01', '--from', from);
    expect(present()).toEqual(OLDER_FILES);
    expect((await checkout.told('restore', '01')).said).toContain("That's code from elsewhere");
    expect(present()).toEqual(MY_FILES);
  });
});

function writeFiles(folder: string, files: Files): void {
  for (const [name, code] of Object.entries(files)) write(`${folder}/${name}`, code);
}

/** Types the command that was printed. */
function bringBack(said: string) {
  const [, typed = ''] = /npm run (restore .*)/.exec(said) ?? [];
  return checkout.told(...typed.split(' '));
}

describe('restore --from', () => {
  const quorum = 'exercises/00-majority-quorum/majority-quorum.ts';
  const riak = 'exercises/outages/riak/riak.ts';

  /** Another checkout with these files. */
  function elsewhere(files: Readonly<Record<string, string>>): string {
    const folder = makeTemporaryFolder();
    for (const [path, text] of Object.entries(files)) save(join(folder, path), text);
    return folder;
  }

  test.each([stub, dirname(stub)])("doesn't replace 00 if it names %s", async (path) => {
    const ada = elsewhere({ [quorum]: '// Ada\n', [stub]: '// Ada\n' });
    write(quorum, mine);
    const { said } = await checkout.told('restore', '00', '--from', join(ada, path));
    expect(said).toMatch(/has no answer to 00, only to 01\. Next: npm run restore 01 -- --from /);
    expect([checkout.read(quorum), checkout.read(stub)]).toEqual([mine, pristine]);
  });

  test('without an exercise takes all answers, but no stub', async () => {
    const laptop = elsewhere({ [quorum]: '// 00\n', [stub]: pristine, [riak]: '// riak\n' });
    write(stub, mine);
    const { said } = await checkout.told('restore', '--from', laptop);
    expect(said).toContain('00-majority-quorum, riak have that code now.');
    expect([quorum, stub, riak].map((path) => checkout.read(path))).toEqual([
      '// 00\n',
      mine,
      '// riak\n',
    ]);
  });
});
