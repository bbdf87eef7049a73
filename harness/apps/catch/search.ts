// Searches for the best runs of "Catch the bugs": for each limit on the number of rows, the run that kills most mutants
// (a record), and for each mutant a shortest run. It's a randomised local search. Each try changes one of the good runs
// so far, repairs its rows until the solution agrees with them, and keeps the result if it's at least as good.
import type { Schedule, Row } from '../../teaching/scripted/schedule.ts';
import { RandomStream } from '../../engine/simulator/random.ts';
import type { BestRuns } from './best-runs.ts';
import {
  listColumns,
  completeRow,
  formatSchedule,
  isOpen,
  LEVELS,
  MAX_ROWS,
  moveIn,
  runIn,
  sizesOf,
} from '../../teaching/catch/game.ts';
import { confessionOf, firstToObject, type Mutants, type Deviation } from './mutants.ts';
import { rightRow } from './mismatch.ts';
import { anyOf, anyRow } from './random-rows.ts';

/** A run that the solution plays, and the mutants that it kills. */
interface Tried {
  readonly figure: Schedule;
  readonly deviations: readonly Deviation[];
}

/**
 * Begins with the known runs, and varies a good run `tries` times. A run that it finds proves that its mutants can be
 * killed. If it finds none for a mutant, that's only a strong hint that there is none.
 */
export function findKillingRuns(
  mutants: Mutants,
  { shortest, all: known }: Pick<BestRuns, 'shortest'> & { readonly all: readonly string[] },
  tries: number,
  onTry?: (done: number) => void,
): BestRuns {
  const found = new BestSoFar(mutants);
  // The known shortest runs come first, so that a run which is only as short doesn't replace them.
  for (const [title, text] of Object.entries(shortest)) {
    const schedule = runIn(text, mutants.game);
    if (schedule !== undefined) found.shorten(title, schedule);
  }
  for (const text of new Set([mutants.game.begin, ...known])) {
    const schedule = runIn(text, mutants.game);
    if (schedule !== undefined) found.consider(repaired(schedule, mutants));
  }
  // The seed depends on the known runs, so that a search from better runs doesn't repeat the one before.
  const random = new RandomStream(tries, known.join());
  for (let i = 0; i < tries; i++) {
    onTry?.(i);
    const parent = found.anyGood(random);
    const other = found.anyGood(random).figure;
    found.consider(repaired(changed(parent.figure, other, mutants, random), mutants), parent);
  }
  return found.best;
}

class BestSoFar {
  readonly #mutants: Mutants;
  /** The run that kills most mutants, for each limit on the number of rows in `LEVELS`. */
  readonly #records = new Map<number, Tried>();
  /** The shortest run that kills each mutant, by the mutant's title. */
  readonly #shortest = new Map<string, Schedule>();
  readonly #seen = new Set<string>();

  constructor(mutants: Mutants) {
    this.#mutants = mutants;
  }

  get best(): BestRuns {
    let best: Tried | undefined;
    const records = LEVELS.map((rows) => {
      const own = this.#trimmed(this.#records.get(rows) as Tried);
      // The checks at the end of a short run may catch more than a longer one does.
      if (best === undefined || own.deviations.length > best.deviations.length) best = own;
      const { figure: schedule, deviations } = best;
      return { rows, bugs: deviations.length, run: formatSchedule(schedule) };
    });
    const shortest = this.#mutants.wrong.flatMap(({ title }) => {
      const schedule = this.#shortest.get(title);
      return schedule === undefined ? [] : [[title, formatSchedule(schedule)] as const];
    });
    return { records, shortest: Object.fromEntries(shortest) };
  }

  /** A random run to vary next: a record, or the shortest run for some mutant. */
  anyGood(random: RandomStream): Tried {
    return random.fraction() < RECORD_SHARE || this.#shortest.size === 0
      ? anyOf([...this.#records.values()], random)
      : { figure: anyOf([...this.#shortest.values()], random), deviations: [] };
  }

  /** Plays a schedule on the mutants, and keeps its first rows wherever they make a record or a shorter run. */
  consider(schedule: Schedule, parent?: Tried): void {
    const text = formatSchedule(schedule);
    if (this.#seen.has(text)) return;
    this.#seen.add(text);
    const deviations = this.#deviationsIn(schedule, parent);
    const upTo = (rows: number) => ({ ...schedule, rows: schedule.rows.slice(0, rows) });
    for (const level of LEVELS) {
      const most = this.#records.get(level)?.deviations.length ?? -1;
      if (deviations.filter(({ row }) => row < level).length < most) continue;
      const begun = upTo(level);
      const own =
        schedule.rows.length > level
          ? this.#deviationsIn(begun, { figure: schedule, deviations })
          : deviations;
      // A variation that's only as good may lead to a better one. But a starting run must not push out a proven record.
      const isBetter = own.length > most || (own.length === most && parent !== undefined);
      if (isBetter && this.#isRight(begun))
        this.#records.set(level, { figure: begun, deviations: own });
    }
    for (const { title, row } of deviations) {
      const isShorter = row + 1 < (this.#shortest.get(title)?.rows.length ?? Infinity);
      if (isShorter) this.shorten(title, upTo(row + 1));
    }
  }

  /** The mutants that a schedule kills. Those that its parent killed before the two diverge needn't play again. */
  #deviationsIn(schedule: Schedule, parent: Tried | undefined): readonly Deviation[] {
    const lines = (of: Schedule) => of.rows.map((row) => formatSchedule({ ...of, rows: [row] }));
    const [own, others] = [lines(schedule), parent ? lines(parent.figure).slice(0, -1) : []];
    const same = [...own, ''].findIndex((line, i) => line !== others[i]);
    return this.#mutants.wrong.flatMap(
      (mutant) =>
        parent?.deviations.find(({ title, row }) => title === mutant.title && row < same) ??
        confessionOf(mutant, schedule) ??
        [],
    );
  }

  /** The run without the rows that it doesn't need in order to kill as many mutants. */
  #trimmed(tried: Tried): Tried {
    for (const at of [...tried.figure.rows.keys()].toReversed()) {
      const schedule = { ...tried.figure, rows: tried.figure.rows.toSpliced(at, 1) };
      const deviations = this.#isRight(schedule) ? this.#deviationsIn(schedule, tried) : [];
      if (deviations.length >= tried.deviations.length)
        return this.#trimmed({ figure: schedule, deviations });
    }
    return tried;
  }

  /** Shrinks a run that kills a mutant, and keeps it. */
  shorten(title: string, schedule: Schedule): void {
    const mutant = this.#mutants.wrong.find((each) => each.title === title);
    const works = (each: Schedule) => mutant && confessionOf(mutant, each) && this.#isRight(each);
    let shortest: Schedule | undefined = works(schedule) ? schedule : undefined;
    while (shortest !== undefined) {
      this.#shortest.set(title, shortest);
      shortest = smaller(shortest, this.#mutants).find(works);
    }
  }

  #isRight(schedule: Schedule): boolean {
    return firstToObject(schedule, this.#mutants.right) === undefined;
  }
}

/** The candidates for shrinking: each is the schedule without one of its rows, or without one of its answers. */
function smaller({ columns, rows }: Schedule, { game }: Mutants): readonly Schedule[] {
  const emptier = rows.flatMap(({ deed, answers }, at) =>
    [...answers.keys()].flatMap((id) => {
      const others = new Map([...answers].filter(([each]) => each !== id));
      const row = completeRow({ deed, answers: others }, columns, game);
      return isOpen(row) ? [] : [rows.with(at, row)];
    }),
  );
  const fewer = rows.map((_, at) => rows.toSpliced(at, 1));
  return [...fewer, ...emptier].map((each) => ({ columns, rows: each }));
}

/** A random variation of a schedule: new rows, fewer rows, rows of the `other` run, or another number of columns. */
function changed(
  schedule: Schedule,
  other: Schedule,
  { game }: Mutants,
  random: RandomStream,
): Schedule {
  const resized = () => listColumns(game, random.integer(...sizesOf(game)));
  const columns = random.fraction() < RESIZED ? resized() : schedule.columns;
  const at = random.integer(0, schedule.rows.length);
  const fresh = (most: number) =>
    Array.from({ length: random.integer(1, most) }, () => anyRow(columns, game, random));
  const ways: readonly (() => readonly Row[])[] = [
    () => schedule.rows.toSpliced(at, 0, ...fresh(2)),
    () => schedule.rows.toSpliced(at, 1, ...fresh(1)),
    () => [...schedule.rows.toSpliced(at, 1), ...fresh(MAX_ROWS)],
    () => schedule.rows.toSpliced(at, random.integer(0, 3), ...other.rows.slice(-3)),
    () => [...schedule.rows.slice(0, at), ...other.rows],
  ];
  const rows = anyOf(ways, random)().filter(({ deed }) => moveIn(deed, columns, game));
  return { columns, rows: rows.map((row) => completeRow(row, columns, game)) };
}

/** The schedule with each wrong row corrected to what the solution does, or dropped if it can't be corrected. */
function repaired(schedule: Schedule, mutants: Mutants): Schedule {
  let rows = schedule.rows.filter((row) => !isOpen(row));
  for (let last = -1; ;) {
    const now = { ...schedule, rows: rows.slice(0, MAX_ROWS) };
    const deviation = firstToObject(now, mutants.right.slice(0, 1));
    if (deviation === undefined) return now;
    const right = deviation.row > last ? rightRow(now, deviation.row, mutants) : undefined;
    rows = right === undefined ? rows.toSpliced(deviation.row, 1) : rows.with(deviation.row, right);
    last = right === undefined ? deviation.row - 1 : deviation.row;
  }
}

/** The share of tries that begin with a record, and not with the run for one bug. */
const RECORD_SHARE = 0.6;
/** The share of tries that draw a new number of columns. */
const RESIZED = 0.1;
