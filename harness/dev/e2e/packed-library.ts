import { execSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realPath } from '../../base/platform/real-path.js';
import { copyCheckout } from './copied-checkout.ts';
import { Folder } from './small-kata.ts';

export const NAME = 'patterns-of-distributed-systems-kata';

/** For tests: a project outside the checkout that has installed the packed kata, and these packages from the registry. */
export function projectWithLibrary(...packages: readonly string[]): Folder {
  const project = new Folder(realPath(mkdtempSync(join(tmpdir(), 'my project '))));
  project.write({ 'package.json': '{ "type": "module" }' });
  if (packages.length > 0)
    execSync(`npm install --prefer-offline --no-audit --ignore-scripts ${packages.join(' ')}`, {
      cwd: project.root,
    });
  const checkout = copyCheckout({ git: true });
  const kata = new Folder(checkout.root);
  project.write({ 'kata.tgz': kata.read(kata.run('npm', ['pack', '--silent'])) });
  checkout.remove();
  project.run('npm', ['install', '--save-dev', './kata.tgz', '--cache=cache']);
  return project;
}
