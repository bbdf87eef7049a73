// "Watch it work": the page of `npm run trace -- --good`, in a dialog.
import type { TraceData } from '../../../engine/story/trace-data.ts';
import { element } from '../../../web/dom.ts';
import { isRecorded, tourPage } from '../../trace/tour-page.ts';
import { goodRunPage } from '../../trace/trace-page.ts';
import { isAllGreen, type State } from './state.ts';
import { Tests } from './tests.ts';

export function hasGoodRun(state: State): boolean {
  const { goodRun } = state.exercise;
  return goodRun !== undefined && (isRecorded(goodRun) || isGreen(state));
}

/** Shows the attempt at work if it's green, or else the solution. `player` is the script of the trace page. */
export async function watchGoodRun(state: State, player: string): Promise<void> {
  const page = await pageToWatch(state, player);
  const dialog = element<HTMLDialogElement>('watching');
  // Loading another page into the same frame would add to the browser's history.
  const frame = document.createElement('iframe');
  frame.title = 'A run that works';
  // The frame inherits this page's content security policy, so its script needs the nonce.
  frame.srcdoc = page?.replace('<script>', `<script nonce="${element('page').nonce}">`) ?? '';
  frame.addEventListener('load', () => {
    frame.contentWindow?.focus();
    frame.contentWindow?.addEventListener(
      'keydown',
      ({ key }) => key === 'Escape' && dialog.close(),
    );
  });
  element('player').replaceChildren(page ? frame : 'Your code has no short run to watch.');
  dialog.showModal();
}

async function pageToWatch(state: State, player: string): Promise<string | undefined> {
  const { goodRun, title: heading, file: path } = state.exercise;
  if (goodRun === undefined) return undefined;
  if ('script' in goodRun) {
    const attendee = { heading, path, own: state.text, isGreen: isGreen(state) };
    return tourPage(goodRun, attendee, { page: player, thread: element('thread').textContent });
  }
  const own = isGreen(state) ? await ownRun(state, goodRun.id) : undefined;
  const trace = own ?? goodRun.trace;
  const about = { heading, promise: goodRun.promise, isOwn: own !== undefined };
  return trace && goodRunPage(trace, about, player);
}

function isGreen(state: State): boolean {
  return isAllGreen(state) && state.stale.size === 0;
}

/** Plays it in a thread of its own, so that the verdicts on the page stay as they are. */
function ownRun({ exercise, text }: State, id: string): Promise<TraceData | undefined> {
  return new Promise((resolve) => {
    const thread = new Tests((report) => {
      if (report.kind === 'judging') return;
      thread.close();
      resolve(report.kind === 'judged' ? report.outcome.picture?.trace : undefined);
    });
    const attempt = { code: text, path: exercise.file };
    const again = { [id]: { onlyGoodRun: true } };
    thread.run({ tests: exercise.tests, attempt, first: id, ask: undefined, again }, TIMEOUT_MS);
  });
}

const TIMEOUT_MS = 10_000;
