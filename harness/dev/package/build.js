// @ts-check
// Installs the packages, and then builds the library with library.ts. updater/pack.js runs this. It's plain JavaScript,
// because a fresh clone can be packed before it has the packages that run TypeScript.
import { install } from '../../base/packages.js';
import { reportError } from '../../base/user-error.js';
import { ROOT } from '../../workspace/system/paths.js';

try {
  install(ROOT, 'type it again');
  const { register } = await import('tsx/esm/api');
  register();
  const { buildLibrary } = await import('./library.ts');
  await buildLibrary();
} catch (error) {
  reportError(error);
}
