// Collects what the language service needs from the checkout: the compiler's options, and all that an attempt can see.
import { join, relative, sep } from 'node:path';
import ts from 'typescript-service';
import { attemptConfig } from '../../../workspace/exercises/type-error.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { createLanguageService, type Project } from './language-service.ts';

export function collectProject(): Project {
  const config = ts.parseJsonConfigFileContent(attemptConfig(), ts.sys, ROOT);
  const declarations = new Map<string, string>();
  const program = ts.createProgram([join(ROOT, 'harness/author.ts')], {
    ...config.options,
    ...ONLY_DECLARATIONS,
  });
  program.emit(undefined, (path, text) => declarations.set(projectPath(path), text));

  const roots = config.fileNames.map(projectPath);
  // The page mustn't name the folders of the machine that built it.
  const options = {
    ...config.options,
    paths: { '#harness': ['/harness/author.d.ts'] },
    pathsBasePath: '/',
    rootDirs: [],
    typeRoots: ['/node_modules/@types'],
  };
  const files: Record<string, string> = {};
  // The page gets exactly the files that the service reads for an attempt.
  createLanguageService({ options, roots }, (path) => {
    const isOnDisk = path.startsWith('/node_modules/') || roots.includes(path);
    const text = files[path] ?? (isOnDisk ? readDeclarations(path) : declarations.get(path));
    if (text !== undefined) files[path] = text;
    return text;
  }).errors("import {} from '#harness';");

  return { options, roots, files };
}

/** Node's declarations have its whole manual as comments, and attempts can use hardly any of it. */
function readDeclarations(path: string): string | undefined {
  const text = ts.sys.readFile(join(ROOT, path));
  return path.includes('/@types/node/') ? text?.replaceAll(/^ *\/\*\*.*?\*\//gms, '') : text;
}

function projectPath(path: string): string {
  return `/${relative(ROOT, path).replaceAll(sep, '/')}`;
}

const ONLY_DECLARATIONS = {
  noEmit: false,
  noCheck: true,
  declaration: true,
  emitDeclarationOnly: true,
};
