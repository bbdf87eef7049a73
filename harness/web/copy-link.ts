/** Copies the address of this page with another hash. Resolves to a sentence that tells the user how that went. */
export async function copyLink(hash: string): Promise<string> {
  const { href, protocol } = new URL(hash, location.href);
  const limit = protocol === 'file:' ? ` ${ONLY_HERE}` : '';
  try {
    await navigator.clipboard.writeText(href);
    return `The link is copied.${limit}`;
  } catch {
    // Browsers withhold the clipboard from pages without HTTPS.
    if (window.parent !== window) {
      // In the room's frame, the address bar shows the room's address instead of ours.
      prompt('Copy this link:', href);
      return '';
    }
    history.replaceState(history.state, '', href);
    return `Copy the address of this page.${limit}`;
  }
}

const ONLY_HERE = 'This page is on your disk, so the link only works here.';
