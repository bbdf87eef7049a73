// The script of the instructor's page. It polls the server for the state of the room (a `Desk`), draws it, and posts
// the buttons that are pressed. The instructor has about ten seconds for a look, so the page begins with what to do
// next, then lists who is waiting for help, and only then shows everybody.
import { closest, element, fill } from '../../../web/dom.ts';
import { clock, lasted } from './clock.ts';
import { follow } from './follow.ts';
import { type Html, html } from '../../../web/html.ts';
import type { Desk, Seat } from '../overview.ts';

const { pathname } = location;
/** The name of the person whose code is shown, or '' for nobody. */
let chosen = '';
/** Why the server didn't do what it was asked for last, such as a full disk. */
let refused = '';

function show(desk: Desk): void {
  if (element('exercise').innerHTML === '') fillIn(desk);
  const seat = desk.people.find(({ name }) => name === chosen);
  fill('page', page(desk));
  fill('code', seat?.shown === undefined ? html`` : code(seat.name, seat.shown));
  fill('collected', refused === '' ? collected(desk) : html`${refused}`);
  const seconds = desk.restSeconds ?? desk.seconds;
  element('left').textContent = seconds === undefined ? '' : clock(seconds);
  const { shown: now } = desk;
  const pressed = now.kind === 'deck' && now.name === 'between' ? 'between' : now.kind;
  for (const id of SHOWING) element(id).setAttribute('aria-pressed', String(id === pressed));
}

/** Fills in the controls that never change, such as the list of exercises, from the first answer. */
function fillIn({ exercises, exercise, screen, hasGames }: Desk): void {
  element('catch').hidden = !hasGames;
  element('screen').setAttribute('href', screen);
  element('exercise').innerHTML = exercises
    .map(({ id, minutes }) => html`<option value="${id}">${id}, ${minutes} min</option>`.text)
    .join('');
  element<HTMLSelectElement>('exercise').value = exercise.id;
}

function collected({ collected }: Desk): Html {
  if (collected === undefined) return html``;
  const { count, missing, next } = collected;
  return html`${count} of ${count + missing.length} handed in since you asked.
    ${missing.length === 0 ? '' : html`<b>Missing: ${missing.join(' · ')}.</b>`} Next:
    <code>${next}</code>`;
}

function page({ people, common, exercise, here, done }: Desk): Html {
  const present = people.filter(({ isAway }) => !isAway);
  const [most] = common;
  const isForAll = most !== undefined && most.stuck >= MANY;
  const others = isForAll ? common.slice(1) : common;
  // People who are stuck at the common problem get help from the front of the room, so they need no visit.
  const waiting = present.filter(
    ({ isStuck, waits, at }) =>
      waits !== undefined || (isStuck && !(isForAll && at?.id === most.id)),
  );
  const away = people.length - present.length;
  return html`<h1>
      ${isForAll ? `Stop the room: ${most.stuck} are stuck at ${most.id}` : goTo(waiting[0])}
    </h1>
    ${isForAll ? html`<p id="show"><code>${most.show}</code></p>` : ''}
    <div>
      <section>
        <h2>Who needs you</h2>
        <ol id="waiting">
          ${waiting.slice(0, MAX_WAITING).map(row)}
        </ol>
        <p>${waiting.length > MAX_WAITING ? `and ${waiting.length - MAX_WAITING} more` : ''}</p>
        <h2>${others.length === 0 ? '' : 'Stuck together'}</h2>
        ${others.slice(0, 2).map((each) => html`<p>${each.stuck} at ${each.id}<br /><code>${each.show}</code></p>`)}
      </section>
      <section>
        <h2>
          ${here} at ${exercise.id.slice(0, 2)}, ${done} done${away === 0 ? '' : `, ${away} away`}
        </h2>
        <ul id="everybody">
          ${present.map(tile)}
        </ul>
      </section>
    </div>`;
}

/** The page's headline: whom to help next. */
function goTo(seat: Seat | undefined): string {
  if (seat === undefined) return 'Nobody needs you now';
  if (!seat.isAnonymous) return `Go to ${seat.name}`;
  // The page of an anonymous person who asks for help tells them to raise their hand.
  if (seat.waits !== undefined) return 'Look for a raised hand';
  return `Somebody is stuck at ${seat.at?.id}: tell all`;
}

function row(seat: Seat): Html {
  const { name, at, waits } = seat;
  const why = waits === undefined ? '' : `asked ${lasted(waits)} ago, `;
  const what = at?.verdict === 'to do' ? 'at' : 'red at';
  const where = at === undefined ? 'all green' : `${what} ${at.id} for ${lasted(at.seconds)}`;
  return html`<li>
    <b>${name}</b> ${why}${where} ${codeButton(seat)}
    <button type="button" data-helped="${name}">Helped</button>
  </li>`;
}

function codeButton({ name, shown }: Seat): Html {
  return shown === undefined
    ? html``
    : html`<button type="button" data-name="${name}">Code</button>`;
}

function tile(seat: Seat): Html {
  const { name, exercise, verdicts, isStuck } = seat;
  const marks = verdicts.map((verdict) => html`<i class="${verdict.replace(' ', '-')}"></i>`);
  return html`<li class="${isStuck ? 'stuck' : ''}">
    <p><span>${name}</span> <small>${exercise.slice(0, 2)}</small> ${codeButton(seat)}</p>
    <div>${marks}</div>
  </li>`;
}

function code(name: string, { code, story }: NonNullable<Seat['shown']>): Html {
  return html`<dialog open>
    <button type="button" data-name="">Close</button>
    <h2>${name}</h2>
    <div>
      <pre tabindex="0">${code}</pre>
      <pre tabindex="0">${story}</pre>
    </div>
  </dialog>`;
}

/** Posts a button's command to the server, and then refreshes the page. */
async function ask(what: string, body: object): Promise<void> {
  const sent = { method: 'POST', body: JSON.stringify(body) };
  const response = await fetch(`${pathname}/${what}`, sent).catch(() => undefined);
  refused = response?.ok === false ? await response.text() : '';
  await refresh();
}

document.addEventListener('click', (event) => {
  const { name, helped } = closest(event, 'button')?.dataset ?? {};
  if (helped !== undefined) void ask('helped', { name: helped });
  if (name === undefined) return;
  chosen = name;
  void refresh();
});
document.addEventListener('keydown', ({ key }) => {
  if (key === 'Escape') chosen = '';
});
/** The ids of the buttons that choose what the projector shows. */
const SHOWING = ['deck', 'break', 'room', 'outages', 'between'];
for (const what of [...SHOWING, 'begin', 'catch', 'collect']) {
  element(what).addEventListener('click', () => {
    void ask(what, {
      exercise: element<HTMLSelectElement>('exercise').value,
      minutes: element<HTMLInputElement>('minutes').value,
    });
    // Five more minutes for an exercise aren't meant for the next break.
    element<HTMLInputElement>('minutes').value = '';
  });
}
// Without a connection the page is replaced, because stale data could say that nobody needs help.
const refresh = follow(`${pathname}/overview`, show, () => fill('page', GONE));
const GONE = html`<h1>The room doesn't answer</h1>
  <p>
    What was collected is safe. If it crashed, type the same command, and everybody comes back.
  </p>`;

/** The longest list that can be read at a glance. */
const MAX_WAITING = 5;
/** If this many people are stuck at one guarantee, visiting each takes too long, and the page says to stop the room. */
const MANY = 5;
