// Lets the instructor's laptop stand in for the git host and the npm registry, in a room without internet. Git clones
// from a bare copy of the repository over its "dumb" HTTP protocol, which only needs static files. npm gets the
// packages of the lockfile from this machine's npm cache.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { commitNamed, distrustOf, gitKnows } from '../../base/git.js';
import { askGitHere } from '../../workspace/exercises/git.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { json, type HttpReply } from './http.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { findPrivateHistory } from '../../base/private-data.js';
import { visible } from '../../workspace/terminal/visible.ts';
import { UserError } from '../../base/user-error.js';

/** Answers a request from git or npm, such as `GET /kata.git/HEAD`. Returns undefined for any other request. */
export type KataFiles = (asked: string, host: string) => HttpReply | undefined;

/**
 * Serves everything that a laptop needs to install the kata, and nothing else. `/kata.git` has the commits of this
 * branch, including those that are made later, and `/npm/` has the packages, as far as npm's cache has them. `root` may
 * be a hand-out. Returns undefined if `root` is a shallow clone, or if git distrusts the folder.
 *
 * @throws UserError if its history has private guarantees, or the data of a class
 */
export function kataFiles(root = ROOT): KataFiles | undefined {
  const repository = distrustOf(root) ? undefined : bareRepository(root);
  if (repository === undefined) return undefined;
  const found = findPrivateHistory(root);
  if (found)
    throw new UserError(
      visible(`People could clone git's history, which has ${found}.`),
      'npm run update -- --hand-out ../a-new-folder, then npm run room',
    );
  const refresh = follow(repository, root);
  // npm passes the path of its cache to the scripts that it runs.
  const cache = join(process.env['npm_config_cache'] ?? '', '_cacache', 'content-v2');
  const locked = lockedPackages();
  return (asked, host) => {
    const [, path] = GIT_FILE.exec(asked) ?? [];
    // Each clone and each fetch begins with this file.
    if (path === 'info/refs') refresh();
    if (path !== undefined) return fileAt(join(repository, path));
    const [, name, version] = PACKAGE.exec(asked.replace(/%2f/i, '/')) ?? [];
    const found = locked.filter((each) => each.name === name);
    if (found.length === 0) return undefined;
    if (version === undefined) return json(aboutPackage(found, `http://${host}/npm/${name}`));
    const wanted = found.find((each) => each.version === version);
    return wanted && fileAt(join(cache, ...placeOf(wanted.integrity)));
  };
}

/**
 * Makes the bare copy that's served. Returns undefined if git fails, or if the copy is shallow, because git can't clone
 * a shallow repository from static files.
 */
function bareRepository(root: string): string | undefined {
  const folder = join(makeTemporaryFolder(), 'kata.git');
  // A local clone would copy all objects, also those of other branches and of stashes.
  const clone = ['clone', '--quiet', '--bare', '--single-branch', '--no-local', root, folder];
  for (const args of [clone, ['--git-dir', folder, 'update-server-info']]) {
    if (askGitHere(args, NEXT).exitCode !== 0) return undefined;
  }
  return existsSync(join(folder, 'shallow')) ? undefined : folder;
}

/**
 * Returns a function that brings the served copy up to date. The copy follows the branch that was checked out when the
 * room began, for as long as that branch exists.
 */
function follow(repository: string, root: string): () => void {
  const branch = gitKnows(root, 'symbolic-ref', '--quiet', 'HEAD');
  const name = branch ?? 'refs/heads/main';
  let handled: string | undefined;
  return () => {
    const commit = commitNamed(root, branch ?? 'HEAD') ?? commitNamed(root, 'HEAD');
    if (commit === handled) return;
    const found = findPrivateHistory(root, commit);
    if (found) {
      handled = commit;
      process.stderr.write(
        ` The room doesn't serve your new commits, since they have ${visible(found)}.\n`,
      );
      return;
    }
    const steps = [
      ['fetch', '--quiet', '--no-tags', root, `+${commit}:${name}`],
      ['symbolic-ref', 'HEAD', name],
      ['update-server-info'],
    ];
    if (steps.every((args) => askGitHere(['--git-dir', repository, ...args], NEXT).exitCode === 0))
      handled = commit;
  };
}

interface Locked {
  readonly name: string;
  readonly version: string;
  readonly integrity: string;
}

/** The project's own entry has no checksum. */
const Lockfile = v.object({
  packages: v.record(
    v.string(),
    v.looseObject({
      name: v.optional(v.string()),
      version: v.string(),
      integrity: v.optional(v.string(), ''),
    }),
  ),
});

function lockedPackages(): readonly Locked[] {
  const lock = readFileSync(join(ROOT, 'package-lock.json'), 'utf8');
  const { packages } = v.parse(Lockfile, JSON.parse(lock));
  const installed = Object.entries(packages).filter(([path]) => path !== '');
  return installed.map(([path, locked]) => ({
    ...locked,
    // The lockfile only has a name for a package that's installed under an alias.
    name: locked.name ?? (path.split('node_modules/').at(-1) as string),
  }));
}

/** A package's metadata as a registry would send it, with the versions in the lockfile. */
function aboutPackage(versions: readonly Locked[], address: string): object {
  const all = versions.map((each) => {
    const { version, integrity } = each;
    return [version, { ...each, dist: { tarball: `${address}/-/${version}.tgz`, integrity } }];
  });
  return { name: versions[0]?.name, versions: Object.fromEntries(all) };
}

/** The path of a package's tarball within npm's cache, which names each file by its digest. */
function placeOf(integrity: string): readonly string[] {
  const [algorithm = '', digest = ''] = integrity.split('-');
  const hex = Buffer.from(digest, 'base64').toString('hex');
  return [algorithm, hex.slice(0, 2), hex.slice(2, 4), hex.slice(4)];
}

function fileAt(path: string): HttpReply | undefined {
  return existsSync(path) ? { type: 'application/octet-stream', body: { path } } : undefined;
}

const NEXT = 'npm run room';
const GIT_FILE =
  /^GET \/kata\.git\/(HEAD|info\/refs|objects\/info\/packs|objects\/[\da-f]{2}\/[\da-f]{38}|objects\/pack\/pack-[\da-f]+\.(?:pack|idx))$/;
/** `/npm/name` and `/npm/name/-/1.2.3.tgz`, also for `@scope/name`. */
const PACKAGE = /^GET \/npm\/((?:@[\w.-]+\/)?[\w.-]+)(?:\/-\/([\w.+-]+)\.tgz)?$/;
