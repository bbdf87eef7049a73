// Starts the machine's Chromium through Playwright, for the tests that need a browser. Without one, they're skipped.
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll } from 'vitest';
import { findChromium } from '../../../workspace/system/find-chromium.ts';

/**
 * Debian's package chromium-headless-shell is the same engine without a window's tabs and menus, which Chromium keeps up
 * to date even if it's headless. That makes a test about a seventh cheaper.
 */
const HEADLESS_SHELL = '/usr/bin/chromium-headless-shell';
const prefersShell = !process.env['KATA_CHROMIUM'] && existsSync(HEADLESS_SHELL);
const executablePath = prefersShell ? HEADLESS_SHELL : findChromium();
export const lacksChromium = executablePath === undefined;
/** A suffix for a test's title, which says why it's skipped. */
export const ifSkipped = lacksChromium ? ' (skipped: no Chromium on this machine)' : '';

/** For each new context, Chromium would render the popups of its address bar. That costs more than our largest page. */
const POPUPS = 'WebUIOmniboxPopup WebUIOmniboxAimPopup';
/** Only the last list of features counts, so this repeats Playwright's. It keeps the browser steady, and off the network. */
const PLAYWRIGHTS = `AvoidUnnecessaryBeforeUnloadCheckSync DestroyProfileOnBrowserClose HttpsUpgrades LensOverlay
  HttpsFirstBalancedModeAutoEnable MediaRouter PaintHolding ThirdPartyStoragePartitioning OptimizationHints AimEnabled
  AvoidCorsURLLoaderRestartOnRedirect TcpPortRandomizationWin NetworkTimeServiceQuerying PreconnectToSearch
  msForceBrowserSignIn msEdgeUpdateLaunchServicesPreferredVersion`;

export function launchChromium(): Promise<Browser> {
  const args = [`--disable-features=${`${POPUPS} ${PLAYWRIGHTS}`.split(/\s+/).join()}`];
  return chromium.launch({ executablePath: executablePath as string, args });
}

/** A working page never takes this long. On a busy machine, it can take more than Playwright's default of 30 s. */
const TIMEOUT_MS = 180_000;

/** One Chromium for the tests of a file or a `describe`. Call this before any `beforeAll` that opens a page. */
export function shareChromium(): Pick<Browser, 'newPage' | 'newContext'> {
  let browser: Browser | undefined;
  beforeAll(async () => {
    if (!lacksChromium) browser = await launchChromium();
  });
  afterAll(() => browser?.close());
  return {
    async newPage(options) {
      const page = await browser!.newPage(options);
      page.context().setDefaultTimeout(TIMEOUT_MS);
      return page;
    },
    async newContext(options) {
      const context = await browser!.newContext(options);
      context.setDefaultTimeout(TIMEOUT_MS);
      return context;
    },
  };
}
