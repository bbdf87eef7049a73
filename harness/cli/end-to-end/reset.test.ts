import { spawnSync } from 'node:child_process';
import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { copiedCheckout } from './copied-checkout.ts';

const stub = 'exercises/01-lamport-clock/lamport-clock.ts';
const solution = 'solutions/01-lamport-clock/lamport-clock.ts';
const mine = '// half an idea, written at 11:58\r\n';

const checkout = copiedCheckout({ git: true });
const pristine = checkout.read(stub);
const git = (...args: readonly string[]) => spawnSync('git', args, { cwd: checkout.root });
git('tag', 'as-it-came');
afterAll(() => checkout.remove());

/** As if somebody had just cloned it. Only the compiled harness stays. */
afterEach(() => {
  for (const path of aside.splice(0)) renameSync(`${path} aside`, path);
  git('reset', '-q', '--hard', 'as-it-came');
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

function write(path: string, text: string): void {
  writeFileSync(join(checkout.root, path), text);
}

test('a page for others has the stub, and not what somebody wrote into it', () => {
  write(stub, checkout.read(solution));
  expect(checkout.told('playground').exitCode).toBe(0);
  const page = checkout.read('.kata', 'playground', 'playground.html');
  const [, packed = ''] = /id="packed">([^<]+)</.exec(page) ?? [];
  const { data } = JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString());
  expect(JSON.parse(data).stub[1]).toBe(pristine);
});

describe('npm run reset', () => {
  test('restores the stub, keeps the attempt, and prints the command that brings it back', () => {
    write(stub, mine);
    const { exitCode, stdout } = checkout.told('reset', '01');
    expect(exitCode).toBe(0);
    expect(checkout.read(stub)).toBe(pristine);
    expect(checkout.read('.kata/attempts/001/01-lamport-clock/lamport-clock.ts')).toBe(mine);
    bringBack(stdout);
    expect(checkout.read(stub)).toBe(mine);
  });

  test('keeps every attempt, each in a folder of its own', () => {
    for (const text of ['// one', '// two']) {
      write(stub, text);
      checkout.told('reset', '01');
    }
    expect(checkout.read('.kata/attempts/001/01-lamport-clock/lamport-clock.ts')).toBe('// one');
    expect(checkout.read('.kata/attempts/002/01-lamport-clock/lamport-clock.ts')).toBe('// two');
  });

  test('loses nothing while an editor is still writing', () => {
    write(stub, mine);
    const editor = openSync(join(checkout.root, stub), 'a');
    const { stdout } = checkout.told('reset', '01');
    writeSync(editor, '// and the other half');
    closeSync(editor);
    expect(checkout.read(stub)).toBe(pristine);
    bringBack(stdout);
    expect(checkout.read(stub)).toBe(`${mine}// and the other half`);
  });

  test("loses nothing that's saved at the same moment", () => {
    write(stub, mine);
    // As if an editor saved right after the file was put aside.
    const saves = `import fs from 'node:fs';
      import { syncBuiltinESMExports } from 'node:module';
      const { renameSync } = fs;
      fs.renameSync = (from, to) => {
        renameSync(from, to);
        if (!from.endsWith('lamport-clock.ts')) return;
        fs.writeFileSync(from, '// one save more');
        fs.renameSync = renameSync;
        syncBuiltinESMExports();
      };
      syncBuiltinESMExports();`;
    const loader = `--import=data:text/javascript,${encodeURIComponent(saves)}`;
    const { stdout } = checkout.ran(['reset', '01'], { NODE_OPTIONS: loader });
    expect(checkout.read(stub)).toBe(pristine);
    expect(stdout.match(/^ +cp .*/gm)).toHaveLength(2);
    expect(checkout.read('.kata/attempts/002/01-lamport-clock/lamport-clock.ts')).toBe(
      '// one save more',
    );
  });

  test('finds the stub even if an attempt was committed since', () => {
    write(stub, mine);
    git('-c', 'user.name=ada', '-c', 'user.email=ada@example.com', 'commit', '-qam', 'mine');
    checkout.told('reset', '01');
    expect(checkout.read(stub)).toBe(pristine);
  });

  test('leaves an untouched stub alone, and restores a missing one', () => {
    expect(checkout.told('reset', '01').said).toMatch(/is the stub as it came: nothing to do/);
    rmSync(join(checkout.root, stub));
    expect(checkout.told('reset', '01').said).toMatch(/is the stub again/);
    expect(checkout.read(stub)).toBe(pristine);
    expect(existsSync(join(checkout.root, '.kata/attempts'))).toBe(false);
  });

  test("overwrites nothing if it can't keep a copy", () => {
    write(stub, mine);
    write('.kata/attempts', 'a file in the way');
    const { exitCode, said } = checkout.told('reset', '01');
    expect(said).toMatch(/couldn't be put aside, so everything is as it was.*Next: make room/);
    expect([exitCode, checkout.read(stub)]).toEqual([2, mine]);
  });

  test.skipIf(process.platform === 'win32')('overwrites nothing on a full disk', () => {
    checkout.told('doctor');
    write(stub, mine);
    for (const args of [
      ['reset', '01'],
      ['catch-up', '01'],
    ]) {
      const { exitCode, said } = checkout.toldOnFullDisk(...args);
      expect(said).toMatch(/couldn't be put aside, so everything is as it was.*Next: make room/);
      expect([exitCode, checkout.read(stub)]).toEqual([2, mine]);
    }
    expect(readdirSync(join(checkout.root, '.kata/attempts'))).toEqual([]);
    expect(checkout.toldOnFullDisk('test', '01').said).toContain('of 100 points');
    rmSync(join(checkout.root, '.kata/compiled'), { recursive: true });
    expect(checkout.toldOnFullDisk('test', '01').said).toContain('The disk is full');
  });

  test("overwrites nothing if there's no git history", () => {
    write(stub, mine);
    without('.git');
    const { exitCode, said } = checkout.told('reset', '01');
    expect(said).toMatch(/git doesn't know the stub.*Next: /);
    expect([exitCode, checkout.read(stub)]).toEqual([2, mine]);
  });
});

describe('npm run catch-up', () => {
  test('puts the solutions in place up to an exercise, and keeps the attempts', () => {
    write(stub, mine);
    const { exitCode, stdout } = checkout.told('catch-up', '1');
    expect(exitCode).toBe(0);
    expect(checkout.read(stub)).toBe(checkout.read(solution));
    // The other one was a pristine stub: nobody's work.
    expect(stdout.match(/^ +cp /gm)).toHaveLength(1);
    const green = (): readonly string[] => checkout.told('start').stdout.match(/✓ +\d\d/g) ?? [];
    expect(green()).toEqual(['✓  00', '✓  01']);
    bringBack(stdout);
    expect(checkout.read(stub)).toBe(mine);
    // The file has changed, and nobody has seen the new version green.
    expect(green()).toEqual(['✓  00']);
  });

  test('leaves later exercises alone', () => {
    write(stub, mine);
    checkout.told('catch-up', '00');
    expect(checkout.read(stub)).toBe(mine);
  });

  test("keeps every file if there's no git history", () => {
    without('.git');
    expect(checkout.told('catch-up', '01').stdout.match(/^ +cp /gm)).toHaveLength(2);
    expect(checkout.read('.kata/attempts/002/01-lamport-clock/lamport-clock.ts')).toBe(pristine);
  });

  test('changes nothing if a solution is missing', () => {
    without(solution);
    const { exitCode, said } = checkout.told('catch-up', '01');
    expect(said).toMatch(/isn't there, so nothing was done. Next: git checkout/);
    expect([exitCode, checkout.read(stub)]).toEqual([2, pristine]);
  });

  test('asks for the number of an exercise', () => {
    const { exitCode, said } = checkout.told('catch-up');
    expect(said).toMatch(/missing required argument.*Next: npm run catch-up 01/);
    expect(exitCode).toBe(2);
  });
});

/** Types the command that was printed. */
function bringBack(said: string): void {
  if (process.platform === 'win32') return;
  const command = /^ +(cp .*)$/m.exec(said)?.[1] ?? '';
  expect(spawnSync('sh', ['-c', command], { cwd: checkout.root }).status).toBe(0);
}
