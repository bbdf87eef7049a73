// Checks that servers forget old requests. An attempt's state can have any shape, so the checks search what it saved for
// the names of clients, and for replies that can't be mistaken for other numbers.
import { same, type Trace, violated } from '#harness';
import { CROWD, isTick, type Saved } from './server.ts';
import type { Action, Past } from './state.ts';

/** The brief's limit: a request that's older than this has to be gone. */
export const FORGOTTEN_MS = 3_000;

/** No time and no request number is a multiple of this amount, so a reply can be recognised on disk. */
export const MARKED = 1_000_000;

/** Whether `expire` has had its three seconds to catch up: it's only called in a second with a request. */
export function hasCaughtUp(log: readonly { readonly at: number }[], nowMs: number): boolean {
  const isBusy = (ms: number) => log.some(({ at }) => !isTick(at, ms) && !isTick(ms, at));
  return [1_000, 2_000, FORGOTTEN_MS].every((agoMs) => isBusy(nowMs - agoMs));
}

/**
 * Fails if the last saved state has a name or a reply that only old requests have. Replies count from `marked` up. With
 * `blamesZero`, the sentence points out a request at 0 ms, which code may take for a missing time.
 */
export function checkForgotten(
  trace: Trace,
  past: Past,
  {
    server,
    marked = MARKED,
    blamesZero = true,
  }: { readonly server?: string; readonly marked?: number; readonly blamesZero?: boolean } = {},
): void {
  const write = savesIn(trace).findLast(({ process }) => process === (server ?? process));
  if (write === undefined) return;
  const { at: now, state } = write.value as Saved;
  const text = JSON.stringify(state);
  const numbers = new Set(text.match(/\d+/g)?.map(Number));
  const young = past.filter(({ request }) => now - request.at <= FORGOTTEN_MS);
  // A number that a young request explains is no evidence.
  for (const {
    reply,
    balance,
    request: { command, at },
  } of young) {
    for (const each of [reply, balance, command, balance - command, at])
      numbers.delete(Math.trunc(Math.abs(Number(each))));
  }
  for (const action of past.slice(0, -young.length).toReversed()) {
    const { by, request, reply, index = 0 } = action;
    const { client, seq, at } = request;
    const isSilent = !young.some((each) => each.request.client.includes(client));
    const hasName = isSilent && text.includes(client);
    if (!hasName && !(Number(reply) >= marked && numbers.has(Number(reply)))) continue;
    const what = hasName
      ? `${client}, whose last request`
      : `its reply to ${client}'s request ${seq}, which`;
    const zero = blamesZero && at === 0 ? ' 0 ms is a time like any other.' : '';
    const isRush = trace.all('step').some(({ label }) => label === CROWD.label);
    const why = isRush
      ? ' Thousands of requests had come at once.'
      : hasName
        ? forgottenInsteadHint(trace, action, past)
        : isSilent
          ? ''
          : ' So its state grows with every request, even if no new clients come.';
    violated(
      `${by} still remembers ${what} got into the log at ${at} ms. It should be gone after expire(${now}).${zero || why}`,
      trace,
      trace.at(index),
      write,
    );
  }
}

/** For a server that still has a silent client's name: what it did forget, as far as the names and numbers on disk show. */
function forgottenInsteadHint(trace: Trace, kept: Action, past: Past): string {
  const saves = savesIn(trace)
    .filter(({ process }) => process === kept.by)
    .map(({ value }) => value as Saved);
  const { at: now, state } = saves.at(-1) as Saved;
  const { at } = kept.request;
  const names = new Set(past.map(({ request }) => request.client));
  const { length } = [...names].filter((name) => !JSON.stringify(state).includes(name));
  const digits =
    String(at).length < String(now).length ? ` ${at} has fewer digits than ${now}.` : '';
  if (length > 1) return ` It has forgotten ${length} other clients.${digits}`;
  const has = (saved: Saved | undefined, reply: unknown) =>
    JSON.stringify({ ...saved?.state, balance: undefined })
      .match(/-?\d+/g)
      ?.includes(String(reply)) ?? false;
  const isGone = ({ n, reply }: Action) =>
    !has(saves.at(-1), reply) && saves.some((saved) => saved.n === n && has(saved, reply));
  if (isGone(kept)) return ' The reply is gone, but the name is still there.';
  const other = past.find((each) => each.n > kept.n && isGone(each))?.request;
  if (other === undefined) return ' So its state grows with every new client.';
  return ` It did forget a newer request of ${other.client}, who kept sending requests.`;
}

/** Under a steady load, the state stops growing. Its numbers may get longer. */
export function checkSteady(trace: Trace): void {
  const saves = savesIn(trace);
  const sizes = saves.map(({ value }) => JSON.stringify(value).replaceAll(/\d+/g, '0').length);
  const half = Math.floor(sizes.length / 2);
  if (Math.min(...sizes.slice(-half / 2)) <= Math.max(...sizes.slice(0, half))) return;
  const last = saves.at(-1);
  violated(
    `${last?.process}'s state keeps growing, although requests come at a steady rate. Something stays when a request is forgotten.`,
    trace,
    last,
  );
}

/** The entries after which two servers saved different states. */
export function whereStatesDiffer(trace: Trace): readonly number[] {
  const saves = savesIn(trace).map(({ value }) => value as Saved);
  const last = new Map(saves.map(({ n, state }) => [n, state]));
  return saves.filter(({ n, state }) => n > 0 && !same(state, last.get(n))).map(({ n }) => n);
}

function savesIn(trace: Trace) {
  return trace.all('write').filter(({ key }) => key === 'saved');
}
