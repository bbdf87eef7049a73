// Up to d500612b, a verb was a plain function under its word, which parsed the rest of its row itself.
import { BadSchedule } from '../engine/guarantee/verdict.ts';
import { LEAP_MS } from '../engine/scripted/leap.ts';
import type { Line } from './fixtures.ts';
import { COMMON_VERBS } from '../engine/scripted/protocol/common-verbs.ts';
import type { Grammar, ParsedRow } from '../engine/scripted/protocol/grammar.ts';
import type { Typed } from '../engine/scripted/protocol/history.ts';
import type { Run } from '../engine/scripted/protocol/run.ts';

/** @deprecated Declare verbs with `verbsFor`. */
export type Verbs<M extends Typed, S = unknown> = Record<
  string,
  (run: Run<M, S>, row: Line) => boolean | void
>;

/** @deprecated A row that no declared verb of a protocol fits gets to the common verbs by itself. */
export function commonVerbs<M extends Typed, S>(): Verbs<M, S> {
  const playing =
    (name: keyof typeof COMMON_VERBS, parse?: (line: Line) => object): Verbs<M, S>[string] =>
    (run, line) =>
      COMMON_VERBS[name].play(run as never, { ...line, ...parse?.(line) });
  const crashesLater = playing('crashesLater', ({ what }) => {
    const [, after, loss] = /(\d+).* (\S+)$/.exec(what) ?? [];
    return { after: Number(after), loss };
  });
  const later = (unit: string) => playing('later', ({ who }) => ({ count: Number(who), unit }));
  return {
    restarts: playing('restarts'),
    crashes: (run, line) =>
      (line.what === 'anywhere' ? playing('crashesAnywhere') : crashesLater)(run, line),
    waits: playing('waits', ({ what }) => ({ ms: parseInt(what) })),
    receives: playing('receives', ({ what }) => ({ nth: parseInt(what) })),
    ...Object.fromEntries(Object.keys(LEAP_MS).map((unit) => [unit, later(unit)])),
    year: playing('yearLater', ({ who }) => ({ count: Number(who) })),
    calm: playing('calm', ({ what }) => ({ ms: parseInt(what) })),
    lose: playing('loseAll'),
    is: playing('is', ({ who, what }) => ({ letter: who, json: what })),
  };
}

/** The verb is a row's first or second word, and any cell is allowed. */
export function undeclaredGrammar<M extends Typed, S>(own: Verbs<M, S>): Grammar<Run<M, S>> {
  const verbs = { ...commonVerbs<M, S>(), ...own };
  const known = new Map<string, ParsedRow<Run<M, S>>>();
  const parse = (row: string) => {
    const words = row.split(' ');
    const [who = '', verb = '', ...rest] = Object.hasOwn(verbs, words[0]!) ? ['', ...words] : words;
    if (verbs[verb] === undefined)
      throw new BadSchedule(
        row,
        `there's no verb '${verb}' here, only ${Object.keys(verbs).join(', ')}`,
      );
    const actors = /^\D/.test(who) ? ['who'] : [];
    const parsed = {
      verb,
      arguments: { who, what: rest.join(' ') },
      actors,
      play: verbs[verb] as never,
    };
    known.set(row, parsed);
    return parsed;
  };
  return {
    isStrict: false,
    columns: [],
    checkCell() {},
    isCell: () => false,
    parse: (row) => known.get(row) ?? parse(row),
  };
}
