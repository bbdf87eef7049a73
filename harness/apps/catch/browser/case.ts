// The data of the game "Catch the bugs" that this page shows. ../case.ts collected it when the page was built.
import type { Case } from '../mutants.ts';
import { embeddedJson } from '../../../web/dom.ts';

/** All games of this page. */
const cases = embeddedJson<readonly Case[]>('data');

/** The game of the exercise that the address names, as in `catch.html?05`, or else the first one. */
export const exercise =
  cases.find(({ number }) => location.search === `?${number}`) ??
  cases.find(({ number }) => location.search === `?${number.slice(0, 2)}`) ??
  (cases[0] as Case);

/** The bugs for which we know a run. */
export const catchable = exercise.bugs.filter(({ title }) => title in exercise.best.shortest);
