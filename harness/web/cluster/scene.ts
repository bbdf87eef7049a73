// What there is to see of a cluster at one moment of a run, as markup.
import { deliveryName } from '../../engine/guarantee/searching/step-names.ts';
import { isIgnoredMessage } from '../../engine/story/effects.ts';
import { processesIn } from '../../engine/story/naming.ts';
import type { EntryData, TraceData } from '../../engine/story/trace-data.ts';
import { plural } from '../../engine/text/plural.ts';
import { shorten } from '../../engine/text/wrap.ts';
import { Html, html } from '../html.ts';
import { StateTable, isNews } from '../space-time/state-table.ts';
import { colourOf } from '../space-time/draw.ts';
import { stepOf } from '../space-time/layout.ts';
import { type Moment, Moments, type ProcessNow } from '../space-time/moments.ts';
import { Intervals } from './intervals.ts';
import { Logs } from './logs.ts';
import { isCutOff, isSplitInTwo } from './partition.ts';

/** What a trace doesn't know. Steps go by their names (`step-names.ts`), and each becomes a button. */
export interface Extras {
  /** What the run broke. If it names processes, the damage is shown at them. */
  readonly sentence?: string | undefined;
  readonly choices?: readonly string[];
  readonly faults?: readonly string[];
  /** Those of both in which a timer runs out. */
  readonly timeouts?: readonly string[];
  /** Marks all that has changed or got lost from this entry on. Default: what the cursor's step has changed. */
  readonly since?: number;
  /** The processes of the upper row. Default: the first half. */
  readonly clients?: readonly string[];
  /** The timers whose remaining time is on the cards. */
  readonly timers?: readonly string[];
  /** The time from which that is counted. Default: the time of the cursor's entry. */
  readonly nowMs?: number | undefined;
  /** Hides the raw fields in a run that's too short for its formatter to have described a process. */
  readonly hasFormatter?: boolean;
  /** Only the processes that it names are highlighted. If none of them has acted, those are whose state has changed. */
  readonly caption?: string;
  /** All scenes of the run. The cards get one size that fits each of them. */
  readonly scenes?: readonly {
    readonly first: number;
    readonly last: number;
    readonly caption: string;
  }[];
}

type Send = EntryData & { readonly kind: 'send' };

export class Scenes {
  readonly trace: TraceData;
  readonly #moments: Moments;
  readonly #board: StateTable;
  readonly #logs: Logs;
  readonly #intervals: Intervals;
  /** A formatter says what matters, so fields are only for runs without one. */
  readonly #maxFields: number;
  /** Random runs have spare processes, which never do or get anything. */
  readonly #involved: ReadonlySet<string>;
  /** The smaller side of the run's first partition, if it has several processes. They sit together, behind one line. */
  readonly #minority: readonly string[];

  constructor(trace: TraceData) {
    this.trace = trace;
    this.#moments = new Moments(trace);
    this.#board = new StateTable(trace);
    this.#logs = new Logs(trace, this.#board);
    this.#intervals = new Intervals(trace, this.#board);
    this.#maxFields = trace.entries.some(({ stands }) => stands) ? 0 : MAX_FIELDS;
    const split = this.#moments.after(trace.entries.findIndex(({ kind }) => kind === 'cut'));
    const minority = trace.processes.filter((id) => isCutOff(split, id));
    this.#minority = minority.length > 1 ? minority : [];
    const events = trace.entries.filter(
      ({ kind, index }) => kind !== 'start' || trace.marks.includes(index),
    );
    this.#involved = new Set(
      events.flatMap((it) => (it.kind === 'send' ? [it.process, it.to] : it.process)),
    );
  }

  /**
   * Two rows of cards. Between them, each message waits in front of its receiver, so nothing can overlap. Logs and
   * intervals are below, where they can be compared.
   */
  at(cursor: number, extras: Extras): Html {
    const { processes, entries, marks, legend } = this.trace;
    const entry = entries[cursor];
    if (entry === undefined) return html``;
    const { since, clients = [], timers = [], nowMs = entry.at } = extras;
    const first = since ?? stepOf(entry);
    const recent = since === undefined ? [] : entries.slice(since, cursor + 1);
    const lost = recent.flatMap(({ kind, cause = -1 }) =>
      kind === 'lose' ? ((entries[cause] as Send | undefined) ?? []) : [],
    );
    const [now, before] = [this.#moments.after(cursor), this.#moments.after(first - 1)];
    const step = entries[stepOf(entry)] as EntryData;
    const isOver = cursor >= (marks.at(-1) ?? Infinity);
    const where = isOver ? marks.map((it) => entries[it]?.process) : [];
    const named = isOver ? accusedIn(extras.sentence ?? '', processes) : [];
    // A run that's judged at its end is marked at its last event, which may be anybody's.
    const isMarkedRight = named.length === 0 || named.some((id) => where.includes(id));
    // The last mark is the violation. The earlier ones are its evidence, often at processes that did nothing wrong.
    const blamed = isMarkedRight ? where.slice(-1) : named;
    const witnesses = isMarkedRight ? where : [];
    const sends = [...now.onTheWay.keys()].map((it) => entries[it] as Send);
    // Once it's broken, a crowd of other messages only hides where.
    const room = extras.choices?.length
      ? Infinity
      : isOver && sends.length > MAX_WAITING
        ? 0
        : since === undefined
          ? MAX_WAITING
          : MAX_WAITING_IN_SCENE;
    const shown = [...now.processes]
      .filter(([id]) => extras.choices || this.#involved.has(id) || named.includes(id))
      .toSorted(
        ([a], [b]) => Number(this.#minority.includes(b)) - Number(this.#minority.includes(a)),
      );
    const acted = new Set(recent.flatMap((it) => (BACKDROP.has(it.kind) ? [] : it.process)));
    if (since === undefined && step.kind !== 'start') acted.add(entry.process);
    const highlighted = subjectsOf(extras.caption, [...acted], before, now);
    /** What a process is compared with, to mark its changes. */
    const oldOf = (id: string) =>
      (highlighted.includes(id) ? before : now).processes.get(id) as ProcessNow;
    const isLineEnough = isSplitInTwo(now, clients);
    const isCut = ({ process, to }: Send) => now.processes.get(process)?.cutFrom.has(to);
    const seats = shown.map(([id, process]) => {
      const isBroken = blamed.includes(id);
      const isWitness = !isBroken && witnesses.includes(id);
      const isActive = since === undefined && id === entry.process;
      const cause = isBroken && isActive && step.kind === 'deliver' && entries[step.cause ?? -1];
      const fatal = cause && cause.kind === 'send' ? [this.#envelope(cause, 1, {}, 'broken')] : [];
      const look = isBroken ? 'broken' : highlighted.includes(id) ? 'changed' : '';
      const said = entries[process.notes.at(-1) ?? -1];
      const isBack =
        process.life !== 'down' &&
        (isActive ? [step] : recent).some((it) => it.process === id && it.kind === 'restart');
      const isTold = look !== '' && isActive && extras.choices === undefined && !cause;
      const lines = [
        isBack ? 'crashed, and is back' : isTold && process.life === 'up' && step.words,
        recent.find((it) => it.process === id) === entry && this.#ignored(entry),
        said &&
          said.words !== process.stands?.is &&
          (!process.stands || said.index >= first || isBroken || isWitness) &&
          said.words,
      ].flatMap((it) => (it ? html`<p class="says">${shorten(it, LONGEST)}</p>` : []));
      const waits = [...process.timers]
        .filter(([name]) => timers.includes(name))
        .map(([name, { dueMs }]) => {
          const leftMs = Math.max(0, Math.round(dueMs - nowMs));
          return html`<p><small>${CLOCK} ${name} in ${leftMs} ms</small></p>`;
        });
      // What a partition has stopped stays on its sender's side of the line.
      const stopped = lost.filter((it) => it.process === id && isCut(it));
      const missed = lost.filter((it) => it.to === id && !isCut(it));
      const unreachable = [...process.cutFrom.keys()];
      const cuts =
        unreachable.length === 0
          ? ''
          : html`<p class="${isLineEnough ? 'heard' : 'trouble'}">
              can't reach ${unreachable.join(', ')}
            </p>`;
      const inbox = sends.filter(({ to }) => to === id);
      return html`<div
        class="seat ${isCutOff(now, id) ? 'cut-off' : ''}"
        data-seat="${id}"
        data-cuts="${JSON.stringify(unreachable)}"
      >
        <section
          class="card ${colourOf(this.trace, id)} ${look} ${acted.has(id) ? 'acted' : ''} ${isWitness ? 'witness' : ''} ${process.life}"
          data-id="${id}"
        >
          <h3>${isBroken ? '✗ ' : ''}${id}</h3>
          ${cuts}${this.#state(id, process, oldOf(id), extras)}${lines}${waits}${this.#actions(id, extras)}
        </section>
        <div class="inbox">
          ${fatal}${this.#inbox(inbox, extras, room)}${losses(missed, 'from')}${losses(stopped, 'to')}
        </div>
      </div>`;
    });
    const isUpper = shown.map(([id], i) =>
      clients.length > 0 ? clients.includes(id) : i < shown.length / 2,
    );
    return html`<div class="row upper">${seats.filter((_, i) => isUpper[i])}</div>
      <div class="row lower">${seats.filter((_, i) => !isUpper[i])}</div>
      ${this.#logs.at(now, oldOf)}${this.#intervals.at(now, nowMs)}
      ${legend ? html`<p id="legend">${this.#logs.owners.length > 0 ? 'Logs' : 'On the cards'}: ${legend}</p>` : ''}`;
  }

  /** The words for a message that has arrived without any effect. Otherwise it would just vanish. */
  #ignored({ index, cause = -1, fields }: EntryData): string | undefined {
    const { entries } = this.trace;
    if (!isIgnoredMessage(entries, index, fields !== undefined)) return undefined;
    // A run without any fields may hide an effect.
    const sent = entries.some((it) => it.fields) ? entries[cause] : undefined;
    return sent?.kind === 'send' ? `ignores “${sent.label}”` : undefined;
  }

  #state(id: string, { life, stands, fields }: ProcessNow, old: ProcessNow, extras: Extras): Html {
    const troubles =
      life === 'up' ? '' : html`<p class="trouble">${life === 'down' ? 'crashed' : 'paused'}</p>`;
    if (stands) {
      const withoutLog = this.#logs.owners.includes(id) && { has: [] };
      const view = { ...stands, ...withoutLog, ...(life === 'down' && { leads: false }) };
      return html`${troubles}${new Html(this.#board.card(view, { is: '', ...old.stands, ...withoutLog }))}`;
    }
    const values = [...fields]
      .slice(0, extras.hasFormatter ? 0 : this.#maxFields)
      .map(([name, { value }]) => {
        const [text, isNew] = [shorten(value, LONGEST), value !== old.fields.get(name)?.value];
        return html`<p><small>${name}</small> ${isNew ? html`<ins>${text}</ins>` : text}</p>`;
      });
    return html`${troubles}${values}`;
  }

  /** Calls, timeouts and crashes: the steps that begin with the process's name, and aren't messages. */
  #actions(id: string, { choices = [], faults = [], timeouts = [] }: Extras): readonly Html[] {
    return [...choices, ...faults].flatMap((step) => {
      const [, words] = (step.startsWith(id) && /^:? (?!→)(.*)/.exec(step.slice(id.length))) || [];
      if (words === undefined) return [];
      if (timeouts.includes(step)) return button(step, 'deed', html`${CLOCK}${words}`);
      if (choices.includes(step)) return button(step, 'deed', html`${PLAY}${words}`);
      if (words === 'crashes') return button(step, 'fault crash', 'crash', `crash ${id}`);
      const face = words.replace('crashes, and', 'crash:');
      return button(step, 'fault', face, `${id} ${face}`);
    });
  }

  /** Messages that read the same share an envelope. */
  #envelopes(sends: readonly Send[], extras: Extras): readonly Html[] {
    const names = sends.map(deliveryName);
    return sends
      .filter((it, i) => names.indexOf(deliveryName(it)) === i)
      .map((it) => this.#envelope(it, names.filter((n) => n === deliveryName(it)).length, extras));
  }

  #inbox(sends: readonly Send[], extras: Extras, room: number): readonly Html[] {
    const all = this.#envelopes(sends, extras);
    if (all.length <= room) return all;
    return [
      ...all.slice(0, room),
      html`<small>${MAIL} ${room > 0 ? '+' : ''}${all.length - room} under way</small>`,
    ];
  }

  #envelope(sent: Send, count: number, { choices = [], faults = [] }: Extras, look = ''): Html {
    const { process: from, to, label } = sent;
    const name = deliveryName(sent);
    // A trace has only the beginning of a very long message.
    const isIt = (it: string) =>
      name.endsWith('…') ? it.startsWith(name.slice(0, -1)) : it === name;
    const step = choices.find(isIt);
    const times = count > 1 ? ` (${count}×)` : '';
    const words = `${shorten(label, LONGEST)}${times}`;
    const face = html`<b>${MAIL}${from}</b> <span>${words}</span>`;
    const mishaps = Object.entries({ lose: `lose ${step}`, copy: `a copy of ${step}` })
      .filter(([, it]) => faults.includes(it))
      .map(([word, it]) => button(it, 'fault', word));
    return html`<div
      class="mail ${colourOf(this.trace, from)} ${look}"
      data-id="${name}${look}"
      data-from="${from}"
      data-to="${to}"
    >
      ${step ? button(step, 'face', face, `${from}: ${words}, to ${to}`) : html`<p class="face" role="img" aria-label="${name}">${face}</p>`}
      <span class="faults">${mishaps}</span>
    </div>`;
  }
}

/** The processes that a failure's sentence may blame. An owner ("alice's request") or a quoted value ('p2') is no culprit. */
function accusedIn(sentence: string, processes: readonly string[]): readonly string[] {
  return processesIn(sentence.replaceAll(/[\w-]*'[\w'-]*/g, ' '), processes);
}

/** The processes to highlight, out of those that have acted. */
function subjectsOf(
  caption: string | undefined,
  acted: readonly string[],
  before: Moment,
  now: Moment,
): readonly string[] {
  if (caption === undefined) return acted;
  // A caption may write `anna` as "Anna".
  const inLowerCase = processesIn(
    caption.toLowerCase(),
    acted.map((id) => id.toLowerCase()),
  );
  const named = acted.filter((id) => inLowerCase.includes(id.toLowerCase()));
  if (named.length > 0) return named;
  return acted.filter((id) =>
    isNews(before.processes.get(id)?.stands, now.processes.get(id)?.stands),
  );
}

/** One small line for lost messages. It has their words if those are short and all the same. */
function losses(sends: readonly Send[], side: 'from' | 'to'): Html {
  const [label, ...others] = new Set(sends.map((it) => it.label));
  if (label === undefined) return html``;
  const peers = new Set(sends.map((it) => (side === 'to' ? it.to : it.process)));
  const what =
    others.length === 0 && label.length <= LONGEST_LOST
      ? html`<s>${label}</s>`
      : plural(sends.length, 'message');
  return html`<small class="lost"
    ><b>✗ lost:</b> ${what} ${side} ${[...peers].toSorted().join(', ')}</small
  >`;
}

/** `name` has to contain the words of `face` in a row, because people with voice control say what they see. */
function button(step: string, look: string, face: Html | string, name = step): Html {
  return html`<button class="${look}" value="${step}" aria-label="${name}">${face}</button>`;
}

const icon = (path: string) =>
  html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="${path}" /></svg>`;
const MAIL = icon('M2 5h20v14H2zM3 7l9 7l9 -7');
const CLOCK = icon('M12 2a10 10 0 1 0 .01 0M12 6v6l4 2');
const PLAY = icon('M7 5l12 7l-12 7z');
/** In characters. The history has the whole text. */
const LONGEST = 120;
const LONGEST_LOST = 32;
/** Events that are recorded at a process, although it does nothing worth a highlight. */
const BACKDROP = new Set<EntryData['kind']>(['start', 'cut', 'heal', 'lose']);
const MAX_FIELDS = 6;
/** In front of one process, if none of them can be delivered. */
const MAX_WAITING = 2;
/** A tour's scene often shows the answers of three servers. */
const MAX_WAITING_IN_SCENE = 3;
