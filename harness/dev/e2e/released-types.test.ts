// Holds today's public exports against those of every release, whose types the compiler declares from git's history.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import ts from 'typescript-service';
import { beforeAll, expect, test } from 'vitest';
import { gitKnows } from '../../base/git.js';
import { ROOT } from '../../workspace/system/paths.js';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { findChangedExports } from './changed-exports.ts';
import { IN_HISTORY } from './released.ts';

const ENTRY_POINTS = [
  'harness/index',
  'harness/author',
  'harness/library/index',
  'exercises/shared/index',
];
/** The next release already had another type under each of these names, and that one has to stay. Never add to this list. */
const CHANGED_BY_THE_NEXT_RELEASE: Readonly<Record<string, readonly string[]>> = {
  '35043ce': [
    'shortOfMajority(kind) has another type',
    'DoorAnswer.outcome has another type',
    'DoorAnswer.value has gone',
  ],
  '811bf451': [
    'movesOf(cast).timesOut has gone',
    'Move.does has another type',
    'Cast.timesOut has gone',
    'QuorumWalk.world has gone',
    'QuorumWalk.timesOut has gone',
  ],
};
const folder = makeTemporaryFolder();

beforeAll(() => {
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  declareTypes(ROOT, 'today');
});

test.for(IN_HISTORY)(
  'each export of $commit is still there, and offers what it did',
  ({ commit }) => {
    const [file, cwd] = [join(folder, 'release.tar'), join(folder, `source-${commit}`)];
    gitKnows(ROOT, 'archive', '-o', file, commit, 'harness', 'exercises', 'package.json');
    mkdirSync(cwd);
    extract({ file, cwd, sync: true });
    declareTypes(cwd, commit);
    expect(changesSince(commit)).toEqual(CHANGED_BY_THE_NEXT_RELEASE[commit] ?? []);
  },
);

/** Writes the declarations of a checkout's entry points into the folder `version`. */
function declareTypes(rootDir: string, version: string): void {
  const outDir = join(folder, version);
  const config = join(folder, 'tsconfig.json');
  const compilerOptions = {
    noEmit: false,
    noCheck: true,
    declaration: true,
    emitDeclarationOnly: true,
    rootDir,
    outDir,
  };
  const files = ENTRY_POINTS.map((name) => join(rootDir, `${name}.ts`)).filter(existsSync);
  writeFileSync(
    config,
    JSON.stringify({
      extends: join(ROOT, 'harness/tsconfig.json'),
      compilerOptions,
      files,
      include: [],
    }),
  );
  const tsc = join(ROOT, 'node_modules/typescript/bin/tsc');
  expect(spawnSync(process.execPath, [tsc, '-p', config], { encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
}

function changesSince(version: string): readonly string[] {
  const pathOf = (each: string, name: string) => join(folder, each, `${name}.d.ts`);
  const names = ENTRY_POINTS.filter((name) => existsSync(pathOf(version, name)));
  expect(names).not.toEqual([]);
  const program = ts.createProgram(
    names.flatMap((name) => [pathOf(version, name), pathOf('today', name)]),
    { strict: true, module: ts.ModuleKind.NodeNext, lib: ['lib.es2023.d.ts'], types: [] },
  );
  return names.flatMap((name) =>
    findChangedExports(program, pathOf(version, name), pathOf('today', name)),
  );
}
