// How an exercise declares the language of its schedules. A schedule is a table, with a column for each process:
//
//                   a1          a2
//   p1 prepares     promises    rejects
//
// A verb is one kind of row. It has a pattern for the row's words (`{who} prepares`), patterns for its cells
// (`promises`, `rejects`), and a `play` function that makes the row happen in a run. grammar.ts finds the verb that
// matches a row, and interpreter.ts calls its `play`.
//
// In the types below, `R` is the run that verbs act on, and `P` the text of a pattern. The types of `play`'s arguments
// are inferred from that text.
import type { ProcessId } from '../../../engine/simulator/process.ts';
import type { Row } from '../schedule.ts';
import { type ArgumentsOf, Pattern, type Vocabulary } from './pattern.ts';

/**
 * What every `play` function gets from its row. The placeholders of its pattern, such as `{timer}`, add more fields.
 */
export interface PlayedRow {
  /** The process that acts. Empty if the pattern has no `{who}`. */
  readonly who: ProcessId;
  /** The text of each cell that isn't empty, by the name of its column. */
  readonly answers: Row['answers'];
}

/**
 * The patterns that a verb allows in its cells: as text where it's declared, and compiled in a `Verb`. For a column,
 * `in` counts first, then `own`, then `cells`. Any cell may be empty, and a verb that has cells also allows
 * `any answer`.
 */
export interface AllowedCells<CellPattern = string> {
  /** For every column that has no patterns in `own` or `in`. */
  readonly cells?: readonly CellPattern[];
  /** For the column of the process that acts: the row's `{who}`. */
  readonly own?: readonly CellPattern[];
  /** For single columns, by name. Such a column needn't be a process. */
  readonly in?: Readonly<Record<string, readonly CellPattern[]>>;
}

/**
 * Makes a row happen in a run, and usually returns nothing. It returns false to end a table early without a failure:
 * the attendee's code has made another choice than the table, the lesson allows that choice, and so the later rows don't
 * apply.
 */
export type PlayRow<R, P extends string = ''> = (
  run: R,
  row: PlayedRow & ArgumentsOf<P>,
) => boolean | void;

/** One kind of row: the pattern of its words, the patterns of its cells, and what it does to a run. */
export interface Verb<R> extends Required<AllowedCells<Pattern>> {
  readonly pattern: Pattern;
  readonly play: PlayRow<R>;
}

/** Declares a verb whose rows have no cells, or one with the patterns of its cells. */
interface DeclareVerb<R> {
  <P extends string>(pattern: P, play: PlayRow<R, P>): Verb<R>;
  <P extends string>(pattern: P, cells: AllowedCells, play: PlayRow<R, P>): Verb<R>;
}

/**
 * Returns the function that declares a protocol's verbs. `vocabulary` says which words each placeholder matches, and
 * `Pattern` describes the syntax of patterns.
 *
 * ```ts
 * const verb = verbsFor<Run<{ type: 'ping' }>>({ timer: ['election', 'heartbeat'] });
 * const fires = verb('{who} fires {timer}', (run, { who, timer }) => void run.fire(who, timer));
 * fires.pattern.match('s1 fires election'); // → { who: 's1', timer: 'election' }
 * ```
 */
export function verbsFor<R>(vocabulary: Vocabulary = {}): DeclareVerb<R> {
  const compile = (texts: readonly string[] = []) =>
    texts.map((text) => new Pattern(text, vocabulary));
  return (text: string, ...rest: readonly unknown[]) => {
    const [declared, play] = (rest.length > 1 ? rest : [{}, ...rest]) as [AllowedCells, PlayRow<R>];
    const byColumn = Object.entries(declared.in ?? {}).map(([column, texts]) => [
      column,
      compile(texts),
    ]);
    return {
      pattern: new Pattern(text, vocabulary),
      cells: compile(declared.cells),
      own: compile(declared.own),
      in: Object.fromEntries(byColumn),
      play,
    };
  };
}

/**
 * Aborts a `play` function whose row can't happen now, such as the delivery of a message that was never sent. `why`
 * says what the attendee's code did instead. A generated schedule skips the row. A drawn table fails with
 * `BadSchedule`, unless the protocol's `isExcused` says otherwise.
 */
export function impossible(why: string): never {
  throw new Impossible(why);
}

/**
 * What `impossible` throws. It's no `Error`, because thousands of rows are skipped, and stack traces are slow to
 * record.
 */
export class Impossible {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}

/** Thrown if a stub peer would send a message whose cause never happened. Even a drawn table skips such a row. */
export class Uncaused extends Impossible {}
