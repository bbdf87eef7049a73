// @ts-check
import { UserError } from './user-error.js';

/** @throws UserError if this is Bun, Deno, or a version of Node on which the kata's packages don't run */
export function checkNode(versions = process.versions) {
  const [major = 0, minor = 0] = versions.node.split('.').map(Number);
  const isOther = 'bun' in versions || 'deno' in versions;
  if (!isOther && (major === 20 ? minor >= 19 : major === 22 ? minor >= 12 : major > 22)) return;
  const found = 'bun' in versions ? 'Bun' : isOther ? 'Deno' : `Node ${versions.node}`;
  throw new UserError(
    `The kata needs Node 20.19+, 22.12+ or 24+, and this is ${found}.`,
    'install the newest one from https://nodejs.org, then npm start',
  );
}
