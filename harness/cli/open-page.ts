import { invocation } from '../base/invocation.js';

/** Opens a page in the browser, unless the output goes to a pipe. Commands print its path too, so it's fine if there's no browser. */
export async function openInBrowser(path: string): Promise<void> {
  if (!invocation().stdout.isTTY) return;
  const { default: open } = await import('open');
  await open(path).catch(() => {});
}
