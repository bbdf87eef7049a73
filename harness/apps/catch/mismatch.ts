import type { Schedule, Row } from '../../engine/scripted/schedule.ts';
import { answersIn, EMPTY, isAnswering, moveIn, spellings } from '../../engine/contracts/game.ts';
import {
  firstToObject,
  type Mutants,
  type Deviation,
  deviationOf,
  SOLUTION,
  type GameAnswer,
} from './mutants.ts';

/** The row in which a right answer does something else than the schedule says. So the schedule is wrong. */
export interface Mismatch extends Deviation {
  /** The row as the solution plays it. Undefined if there's none, or if only another right answer differs. */
  readonly right: Row | undefined;
  /** Mutants that do what the row says. The sentence says why that's wrong. */
  readonly fans: readonly Deviation[];
}

/** Validates a schedule against the right answers, the solution first. */
export function findMismatch(schedule: Schedule, mutants: Mutants): Mismatch | undefined {
  const deviation = firstToObject(schedule, mutants.right);
  if (deviation === undefined) return undefined;
  const row = schedule.rows[deviation.row] as Row;
  const right =
    deviation.title === SOLUTION ? rightRow(schedule, deviation.row, mutants) : undefined;
  if (right === undefined || deviation.how === 'impossible') {
    // A row in which nothing happens any more isn't worth suggesting.
    const isEmptied = right?.answers.size === 0 && row.answers.size > 0;
    return { ...deviation, right: isEmptied ? undefined : right, fans: [] };
  }
  const accused = accusation(row, right);
  const fans = mutants.wrong.flatMap((each) => {
    const why = deviationOf(each, endingWith(schedule, deviation.row, right));
    if (why?.row !== deviation.row || why.how !== 'differs') return [];
    const own = deviationOf(each, endingWith(schedule, deviation.row, row));
    const isAccused =
      own?.how === 'differs' &&
      accused?.test(own.sentence) &&
      withoutNames(own) !== withoutNames(deviation);
    return own === undefined || isAccused ? [own ?? why] : [];
  });
  return { ...deviation, right, fans };
}

function endingWith(schedule: Schedule, at: number, last: Row): Schedule {
  return { ...schedule, rows: [...schedule.rows.slice(0, at), last] };
}

/**
 * A row with other answers or another prediction, so that the solution plays it. It keeps the answers that it can. Where
 * cells may stay empty, it's found one cell at a time: five acceptors have thousands of rows.
 */
export function rightRow(
  schedule: Schedule,
  at: number,
  { game, right }: Mutants,
): Row | undefined {
  const { columns } = schedule;
  const row = schedule.rows[at] as Row;
  const isRight = (other: Row) =>
    deviationOf(right[0] as GameAnswer, endingWith(schedule, at, other)) === undefined;
  const { parts = [] } = moveIn(row.deed, columns, game) ?? {};
  /** All that a cell may say, beginning with what it does. */
  const optionsIn = (id: string) => {
    const all = answersIn(id, row.deed, columns, game);
    const given = row.answers.get(id) ?? EMPTY;
    return [...new Set([given, ...all.filter((each) => each !== EMPTY), EMPTY])].filter((each) =>
      all.includes(each),
    );
  };
  const isOptional = (id: string) =>
    optionsIn(id).includes(EMPTY) && !row.deed.startsWith(`${id} `) && isAnswering(id, columns);
  const outcomes = columns.filter((id) => !isOptional(id) && optionsIn(id).length > 0);
  const actions = [...new Set([row.deed, ...spellings(parts, (part) => part.isPrediction)])];
  /** The predictions and the other cells say what comes of these answers. */
  const finished = ({ answers }: Row) =>
    actions
      .flatMap((deed) =>
        outcomes.reduce(
          (all, id) =>
            all
              .flatMap((each) => optionsIn(id).map((words) => saying(each, id, words)))
              .slice(0, MAX_TRIES),
          [{ deed, answers }],
        ),
      )
      .find(isRight);
  const given = [...row.answers].filter(([id]) => isOptional(id));
  const whole = finished({ ...row, answers: new Map(given) });
  if (whole !== undefined || given.length === 0) return whole;
  let begun: Row = { ...row, answers: new Map() };
  let found: Row | undefined;
  for (const id of columns.filter((each) => isOptional(each) && row.answers.has(each))) {
    for (const words of optionsIn(id).filter((each) => each !== EMPTY)) {
      const next = finished(saying(begun, id, words));
      if (next === undefined) continue;
      [begun, found] = [saying(begun, id, words), next];
      break;
    }
  }
  return found ?? finished(begun);
}

function saying({ deed, answers }: Row, id: string, words: string): Row {
  return { deed, answers: words === EMPTY ? answers : new Map(answers).set(id, words) };
}

/**
 * Matches the violation of a mutant that does what a wrong row says, by its process and value. Without a value, that
 * could be about anything, unless it's the outcome of the row's own action.
 */
function accusation(wrong: Row, right: Row): RegExp | undefined {
  const id = [...wrong.answers.keys(), ...right.answers.keys()].find(
    (each) => wrong.answers.get(each) !== right.answers.get(each),
  );
  const isAction = wrong.deed !== right.deed;
  const who = isAction ? wrong.deed.split(' ')[0] : id;
  const said = [wrong, right].map((row) => (isAction ? row.deed : row.answers.get(id ?? '')));
  const [value] = said.flatMap((words) => /(?<= )[xyz]$/.exec(words ?? '') ?? []);
  if (value !== undefined) return new RegExp(`^${who} .*'${value}'`);
  return !isAction && wrong.deed.startsWith(`${who} `) ? new RegExp(`^${who} `) : undefined;
}

/** The first sentence. Programs may number their ballots in their own way. */
function withoutNames({ sentence }: Deviation): string {
  return sentence
    .split(/(?<=\.) /, 1)
    .join()
    .replaceAll(/\S*\d\S*/g, '');
}

/** Combinations of the mandatory cells. More would keep a player waiting. */
const MAX_TRIES = 100;
