import type { ProcessId } from '../../simulator/process.ts';
import type { Row } from '../schedule.ts';
import { type ArgumentsOf, Pattern, type Vocabulary } from './pattern.ts';

/** What every verb gets from its row, besides the arguments that its pattern names. */
export interface PlayedRow {
  /** The process that acts. Empty if the pattern has no `{who}`. */
  readonly who: ProcessId;
  /** The cells that aren't empty, by their column. */
  readonly answers: Row['answers'];
}

/** The patterns of a verb's cells. Any cell may be empty, and a verb that has cells also allows `any answer`. */
export interface Cells<Each = string> {
  /** For the columns that neither `own` nor `in` is about. */
  readonly cells?: readonly Each[];
  /** For the column of the process that acts. */
  readonly own?: readonly Each[];
  /** For single columns, by name. Such a column needn't be a process. */
  readonly in?: Readonly<Record<string, readonly Each[]>>;
}

/** Plays a row. Returns false if the attempt has taken another way that's allowed. A table ends there. */
export type Play<R, P extends string = ''> = (
  run: R,
  row: PlayedRow & ArgumentsOf<P>,
) => boolean | void;

/** One kind of row: its words, its cells, and what it does to a run of type `R`. */
export interface Verb<R> extends Required<Cells<Pattern>> {
  readonly pattern: Pattern;
  readonly play: Play<R>;
}

interface DeclareVerb<R> {
  <P extends string>(pattern: P, play: Play<R, P>): Verb<R>;
  <P extends string>(pattern: P, cells: Cells, play: Play<R, P>): Verb<R>;
}

/**
 * Returns the function that declares a protocol's verbs. `Pattern` has the syntax of rows and cells.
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
    const declared = (rest.length > 1 ? rest[0] : {}) as Cells;
    const named = Object.entries(declared.in ?? {}).map(([id, texts]) => [id, compile(texts)]);
    return {
      pattern: new Pattern(text, vocabulary),
      cells: compile(declared.cells),
      own: compile(declared.own),
      in: Object.fromEntries(named),
      play: rest.at(-1) as Play<R>,
    };
  };
}

/** Ends a row that can't happen now. `why` says what the attempt did instead. A generated schedule skips the row. */
export function impossible(why: string): never {
  throw new Impossible(why);
}

/** Not an Error: thousands of rows are skipped, and a stack takes long to record. */
export class Impossible {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}
