// Reloads a window once the room has been updated, because its old script would misread what the new server says. Each
// page has the stamp of its build (see build-stamp.ts), and the server repeats its own in every answer that's polled.
import { fill } from '../../../web/dom.ts';
import type { PrefixedStorage } from '../../../web/storage.ts';

let typedAt = -Infinity;
let isReloading = false;

/**
 * Compares this page's stamp with the server's, and reloads if they differ and nothing would be lost. Returns whether
 * a reload is on its way. If there won't be one, the page says so.
 *
 * @param prepare Keeps whatever only this window knows
 */
export function followUpdate(build: string | undefined, prepare: () => unknown): boolean {
  if (build === undefined || isReloading) return isReloading;
  const isCurrent = build === document.body.dataset['build'];
  const obstacle = isCurrent ? '' : findObstacle(build);
  fill('outdated', obstacle ?? '');
  if (isCurrent && history.state?.reloadedFor) noteReload(undefined);
  if (obstacle !== undefined) return false;
  // The next answer comes back here.
  if (isTyping()) return true;
  isReloading = true;
  void Promise.resolve(prepare()).then(() => {
    noteReload(build);
    location.reload();
  });
  return true;
}

function findObstacle(build: string): string | undefined {
  // Something between the browser and the room has kept the old page, and would do so again.
  if (history.state?.reloadedFor === build) return STILL_OLD;
  const stores = [...document.querySelectorAll('iframe')].map(
    (frame) => (frame.contentDocument?.defaultView as { kataStore?: PrefixedStorage })?.kataStore,
  );
  return stores.some((store) => store?.hasUnsaved) ? UNSAVED : undefined;
}

function noteReload(reloadedFor: string | undefined): void {
  history.replaceState({ ...history.state, reloadedFor }, '');
}

/** A name in a field isn't stored yet, and keys that are pressed during a reload go nowhere. */
function isTyping(): boolean {
  const field = document.querySelector<HTMLInputElement>('input#name');
  return field?.value !== field?.defaultValue || Date.now() - typedAt < TYPING_PAUSE_MS;
}

// A frame's `load` doesn't bubble, and each page in it has a new window.
document.addEventListener(
  'load',
  ({ target }) =>
    (target as HTMLIFrameElement).contentDocument?.addEventListener(
      'keydown',
      () => (typedAt = Date.now()),
      { capture: true },
    ),
  { capture: true },
);

const TYPING_PAUSE_MS = 3_000;
const UNSAVED =
  "The room has been updated, but this browser hasn't saved your code. Choose Download all under More, and then reload this page.";
const STILL_OLD =
  'The room has been updated, but your browser still gets the old page. Reload it while you hold Shift.';
