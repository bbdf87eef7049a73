// The script of the page that attendees open at a room's address. The page has the browser version of the kata in an
// iframe, and above it a bar for joining the room, asking for help and handing in code. The iframe posts its results to
// this script. Only the bar talks to the room's server, and only if somebody has joined or came for the game "Catch the
// bugs": the kata itself, and the code in it, can't reach any server.
import { closest, element, fill } from '../../../web/dom.ts';
import { clock } from './clock.ts';
import { type Html, html } from '../../../web/html.ts';
import { kataStore, PrefixedStorage } from '../../../web/storage.ts';
import { Member, post } from '../member.ts';
import {
  type RoomAnswer,
  type LatestRun,
  type Caught,
  FULL,
  gamePath,
  nameIn,
  newKey,
  type Taken,
  tooLongToHandIn,
} from '../report.ts';

const { origin, pathname, search } = location;
/** An address that ends like `?05` opens the game of that exercise. */
const isForGame = /^\?\d\d$/.test(search);
/** Keeps the attendee's name, key and raised hand, so that they stay the same person after a reload. */
const store = new PrefixedStorage('room:');
/** The latest result that the kata's iframe has posted. */
let attempt: LatestRun | undefined;
let member: Member | undefined;
/** What the room said last. Undefined if it doesn't answer. */
let answer: RoomAnswer | undefined = { collects: false };
/** When the break or the exercise's time ends, in ms of `Date.now()`. */
let endsAt = 0;
/** The status line that says whether the code or the run that the attendee sent has arrived. */
let sendStatus = '';

function join(name: string, key: string): void {
  member = new Member({ address: origin + pathname, name, key }, (heard) => {
    const wasCollecting = answer?.collects;
    answer = heard;
    if (heard?.collects && !wasCollecting) sendStatus = '';
    endsAt = Date.now() + (heard?.restSeconds || heard?.task?.seconds || 0) * 1000;
    show();
  });
  if (attempt !== undefined) member.tell(attempt);
}

/** Hands in the attendee's code for each exercise that this browser has stored, or at least the code on the screen. */
async function handIn(): Promise<void> {
  const now = attempt && { [attempt.exercise]: attempt.code };
  const ids = kataStore.names().filter((name) => /^\d\d-[\w-]+$/.test(name));
  const texts = ids.map((id) => [id, kataStore.get(id) ?? ''] as const);
  const tooLong = await member?.handIn({ ...now, ...Object.fromEntries(texts) });
  sendStatus =
    tooLong === undefined ? AGAIN : tooLong.length > 0 ? tooLongToHandIn(tooLong) : THANKS;
  if (sendStatus === THANKS) answer = { ...answer, collects: false };
  show();
}

/** The last run of the game that the room has accepted, so that it isn't sent twice. */
let sentRun = '';

/**
 * Sends the attendee's best run of the game to the room, if they came for the game or the room is playing it. A run is
 * anonymous, so nobody needs to join for this.
 */
async function send(caught: Caught): Promise<void> {
  if (caught.run === sentRun || !(isForGame || answer?.task?.isGame)) return;
  const said = (await post(`${origin}${pathname}/caught`, caught)) as Taken | undefined;
  if (said?.isTaken) sentRun = caught.run;
  sendStatus = said?.sentence ?? NOT_SENT;
  show();
}

// ── What's in the bar ────────────────────────────────────────────────────────────────────────────

function show(): void {
  fill('bar', member === undefined ? invitation() : membership(member));
  store.setJson(HAND, member?.wishes.needsHelp);
  tick();
}

function tick(): void {
  const left = clock((endsAt - Date.now()) / 1000);
  const text = answer?.restSeconds ? `Break ${left}` : answer?.task === undefined ? '' : left;
  element('left').textContent = member === undefined ? '' : text;
}

function invitation(): Html {
  return html`<label for="name">${INVITATION}</label>
    <input id="name" maxlength="30" placeholder="Name or seat, if you like" autocomplete="off" />
    <button type="button" id="join" class="main">Join</button>
    <strong role="status">${sendStatus}</strong>`;
}

function membership({ name, wishes: { needsHelp, showsCode } }: Member): Html {
  const toggle = (id: string, isOn: boolean, words: string) =>
    html`<button type="button" id="${id}" aria-pressed="${String(isOn)}">${words}</button> `;
  return html`<span>${name === '' ? "You're in the room, without a name." : name}</span>
    ${toggle('help', needsHelp, needsHelp ? 'You asked for help' : 'I need help')}
    ${toggle('open', showsCode, showsCode ? 'Your instructor sees your code' : 'Show my code')}
    ${answer?.collects === true ? HAND_IN : ''}
    <button type="button" id="leave">Leave</button> <small>Code isn't encrypted on its way.</small>
    <strong role="status"
      >${answer === undefined ? NO_ROOM : answer.isFull ? FULL : needsHelp && name === '' ? RAISE : sendStatus}</strong
    >
    ${answer?.task === undefined ? '' : linkTo(answer.task)}`;
}

function linkTo({ exercise, isGame }: NonNullable<RoomAnswer['task']>): Html {
  const number = exercise.slice(0, 2);
  return isGame
    ? html`<a href="/catch.html${gamePath(exercise)}" target="kata">Now: catch the bugs</a>`
    : html`<a href="/playground.html#${exercise}" target="kata">Now: ${number}</a>`;
}

// ── What people do ───────────────────────────────────────────────────────────────────────────────

/** What each button of the bar does, by the button's id. */
const acts: Readonly<Record<string, () => void>> = {
  join() {
    // The key outlasts leaving, so somebody who comes back with another name hands in to the same folder.
    const key = store.getJson<string>(KEY) ?? newKey();
    const me = [nameIn(element<HTMLInputElement>('name').value), key] as const;
    store.setJson(ME, me);
    store.setJson(KEY, key);
    join(...me);
  },
  help: () => void member?.toggle('needsHelp'),
  open: () => void member?.toggle('showsCode'),
  'hand-in': () => void handIn(),
  leave() {
    void member?.leave();
    member = undefined;
    store.setJson(ME, undefined);
  },
};

function act(id: string): void {
  acts[id]?.();
  show();
  // Redrawing the bar may have replaced the button, which then loses the focus.
  document.getElementById(id)?.focus();
}

element('bar').addEventListener('click', (event) => {
  const id = closest(event, 'button')?.id;
  if (id) act(id);
});
element('bar').addEventListener('keydown', (event) => {
  if (event.key === 'Enter' && closest(event, '#name')) act('join');
});
window.addEventListener('message', ({ origin: from, data }) => {
  if (from !== origin) return;
  if ('run' in (data as object)) return void send(data as Caught);
  attempt = data as LatestRun;
  member?.tell(attempt);
});
setInterval(tick, 1000);

/** The names under which `store` keeps the membership, the key, and whether the hand is raised. */
const [ME, KEY, HAND] = [pathname, `${pathname}:key`, `${pathname}:hand`];
const INVITATION =
  "Join the room? Your instructor sees where you are and what's green, but not your code.";
const HAND_IN = html`<button type="button" id="hand-in" class="main">Hand in my code</button>`;
const THANKS = 'Your instructor has your code.';
const AGAIN = "Your code didn't arrive. Try again.";
const NOT_SENT = "Your run didn't reach the room. Your next click tries again.";
const RAISE = "Raise your hand, too. Your instructor doesn't know where you sit.";
const NO_ROOM = "No connection to the room. Just go on, but don't reload this page.";

const me = store.getJson<[name: string, key: string]>(ME);
if (me !== undefined) join(...me);
if (store.getJson(HAND) === true) acts['help']?.();
if (isForGame) element('kata').setAttribute('src', `/catch.html${search}`);
show();
