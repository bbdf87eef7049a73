// Copies of this checkout in which pages and hand-outs are quick to make, because there's little in them.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { typesScript } from '../../../apps/playground/types/types-script.ts';
import { git } from '../../../base/git.js';
import { remove } from '../../../base/platform/files.js';
import { bundleScript } from '../../../workspace/build/page-script.ts';
import { commitFiles, type CopiedCheckout, copyCheckout } from '../copied-checkout.ts';

/**
 * Copies this checkout with only some exercises and outages, and with only their solutions and decks. Git has what's
 * in `exercises/`.
 *
 * @param kept the numbers of the exercises, and the names of the outages
 */
export function copySmallCheckout(
  kept: readonly string[],
  options: { readonly name?: string } = {},
): CopiedCheckout {
  const checkout = copyCheckout(options);
  for (const folder of ['exercises', 'solutions', 'slides']) keepOnly(checkout.root, folder, kept);
  keepOnly(checkout.root, 'exercises/outages', kept);
  git(checkout.root, ['init', '--quiet']);
  commitFiles(checkout.root, 'exercises');
  return checkout;
}

/** Removes what belongs to other exercises from a folder of a checkout, or the other outages from theirs. */
export function keepOnly(root: string, folder: string, kept: readonly string[]): void {
  for (const name of readdirSync(join(root, folder))) {
    const owner = folder.endsWith('outages') ? name : /^\d\d(?=-)/.exec(name)?.[0];
    if (owner !== undefined && !kept.includes(owner)) remove(join(root, folder, name));
  }
}

/** Puts the playground's scripts into this checkout's cache, so that the copies made afterwards needn't each build them. */
export async function cachePlaygroundScripts(): Promise<void> {
  await typesScript();
  for (const app of ['playground', 'catch'])
    for (const script of ['worker', 'main', 'start'])
      await bundleScript(`apps/${app}/browser/${script}.ts`);
}
