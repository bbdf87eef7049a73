// @ts-check
import { UserError } from './user-error.js';

/** @throws UserError if this is Bun, Deno, or a Node that's too old for the kata */
export function checkNode(versions = process.versions) {
  const major = Number.parseInt(versions.node, 10);
  const isOther = 'bun' in versions || 'deno' in versions;
  if (!isOther && major >= 26) return;
  const found = 'bun' in versions ? 'Bun' : isOther ? 'Deno' : `Node ${versions.node}`;
  throw new UserError(
    `The kata needs Node 26 or newer, and this is ${found}.`,
    'install the newest one from https://nodejs.org, then npm start',
  );
}
