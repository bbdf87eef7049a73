import { createInterface, emitKeypressEvents } from 'node:readline';
import { invocation } from '../../base/invocation.js';
import { interrupt } from '../../base/platform/signals.js';

/** The keyboard, read key by key. */
export interface KeyReader {
  /** Leaves the keyboard to another program while `act` runs. */
  during(act: () => void): void;
  end(): void;
}

/** Whether somebody can press a key, and see what it does. */
export function isTerminal(): boolean {
  return invocation().stdin.isTTY === true && invocation().stdout.isTTY === true;
}

/** The line that somebody types. Undefined after Ctrl-D, and after Ctrl-C unless that is `interrupted`'s job. */
export function answerTo(question: string, interrupted?: () => void): Promise<string | undefined> {
  const asking = createInterface({ input: invocation().stdin, output: invocation().stdout });
  if (interrupted !== undefined) asking.once('SIGINT', interrupted);
  return new Promise<string | undefined>((resolve) => {
    asking.once('close', () => resolve(undefined)).question(question, resolve);
  }).finally(() => asking.close());
}

/** Names keys with what they do, such as `h hint, r replay`. */
export function keyList(keys: Readonly<Record<string, string>>): string {
  return Object.entries(keys)
    .map(([key, act]) => `${key} ${act}`)
    .join(', ');
}

/** Calls back for each of these keys, small or capital. Ctrl-C works as usual, and Ctrl-D is `q`. */
export function readKeys<Key extends string>(
  known: readonly Key[],
  pressed: (key: Key) => void,
): KeyReader {
  const { stdin } = invocation();
  const listen = (
    typed: string | undefined,
    // Punctuation has no name.
    {
      name = typed ?? '',
      ctrl = false,
      meta = false,
    }: { name?: string; ctrl?: boolean; meta?: boolean },
  ) => {
    if (ctrl && name === 'c') {
      stdin.setRawMode(false);
      return interrupt();
    }
    // Node reports Escape with `meta`.
    const isChord = ctrl || (meta && name !== 'escape');
    const meant = ctrl && name === 'd' ? 'q' : isChord ? '' : name.toLowerCase();
    const key = known.find((each) => each === meant);
    if (key !== undefined) pressed(key);
  };
  emitKeypressEvents(stdin);
  stdin.setRawMode(true);
  stdin.on('keypress', listen);
  stdin.resume();
  return {
    during(act) {
      stdin.setRawMode(false);
      act();
      stdin.setRawMode(true);
    },
    end() {
      stdin.off('keypress', listen);
      stdin.setRawMode(false);
      stdin.pause();
    },
  };
}
