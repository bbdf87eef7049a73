// The data of the game "Catch the bugs" that this page shows. ../case.ts collected it when the page was built.
import type { Case } from '../mutants.ts';
import { embeddedJson } from '../../../web/dom.ts';

/** All games of this page. */
export const cases = embeddedJson<readonly Case[]>('data');

/** The exercise that the address names, as in `catch.html?05`. Other sites may add parameters, which have a value. */
const [name] = [...new URLSearchParams(location.search)].find(([, value]) => value === '') ?? [];
const named =
  cases.find(({ number }) => number === name) ??
  cases.find(({ number }) => number.slice(0, 2) === name);

/** The game that the address names, or else the first one. */
export const exercise = named ?? (cases[0] as Case);

/** What the address names, if this page has no such game. */
export const unknownName = named ? undefined : name;

/** The bugs for which we know a run. */
export const catchable = exercise.bugs.filter(({ title }) => title in exercise.best.shortest);
