import { closest, element, fill } from '../../../web/dom.ts';
import { clock, lasted } from './clock.ts';
import { follow } from './follow.ts';
import { type Html, html } from '../../../web/html.ts';
import type { Desk, Seat } from '../overview.ts';

// For somebody with ten seconds: first what to do now, then who waits, then everybody.

const { pathname } = location;
/** The person whose code is shown. */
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
  // Who's stuck where everybody is gets help from the stage.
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

function goTo(seat: Seat | undefined): string {
  if (seat === undefined) return 'Nobody needs you now';
  if (!seat.isAnonymous) return `Go to ${seat.name}`;
  // Their page told them to raise it.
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

async function ask(what: string, body: object): Promise<void> {
  const sent = { method: 'POST', body: JSON.stringify(body) };
  const response = await fetch(`${pathname}/${what}`, sent).catch(() => undefined);
  refused = response?.ok === false ? await response.text() : '';
  await look();
}

document.addEventListener('click', (event) => {
  const { name, helped } = closest(event, 'button')?.dataset ?? {};
  if (helped !== undefined) void ask('helped', { name: helped });
  if (name === undefined) return;
  chosen = name;
  void look();
});
document.addEventListener('keydown', ({ key }) => {
  if (key === 'Escape') chosen = '';
});
/** The buttons that say what's on the projector. */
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
// Old news would say that nobody needs you.
const look = follow(`${pathname}/overview`, show, () => fill('page', GONE));
const GONE = html`<h1>The room doesn't answer</h1>
  <p>
    What was collected is safe. If it crashed, type the same command, and everybody comes back.
  </p>`;

/** The longest list that can be read at a glance. */
const MAX_WAITING = 5;
/** If so many are stuck at the same place, going from one to the next takes too long. */
const MANY = 5;
