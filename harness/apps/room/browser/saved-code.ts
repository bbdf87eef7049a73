// The attendee's code, as the kata's frame keeps it in this browser.
import { openCourseStore, type PrefixedStorage } from '../../../web/storage.ts';
import type { CodeFiles } from '../hand-in.ts';

/** A room serves its kata at the top, whatever the address of the page around the frame is. */
const kataStore = openCourseStore('/');

/** The frame's own store comes first, because only that one has the code that the browser has refused to save. */
export function readSavedCode(frame: HTMLIFrameElement): CodeFiles {
  const inside = frame.contentDocument?.defaultView as { kataStore?: PrefixedStorage } | undefined;
  const store = inside?.kataStore ?? kataStore;
  const ids = store.names().filter((name) => /^\d\d-[\w-]+$/.test(name));
  return Object.fromEntries(ids.map((id) => [id, store.get(id) ?? '']));
}

/** Calls `saved` whenever the kata has saved something, in this tab's frame or in another tab's. */
export function onCodeSaved(saved: () => void): void {
  kataStore.onOtherTab(saved);
}
