// Finds the questions of a quiz in one attempt. It switches on one change after the other, until one breaks a guarantee
// that the attempt keeps. The inputs of one process in that counterexample are then shortened to a few rows.
import { dropChunks } from '../../engine/faults/delta-debugging.ts';
import type { Draw } from '../../engine/faults/lists.ts';
import type { Guarantee } from '../guarantee/guarantee.ts';
import { judge } from '../guarantee/judge.ts';
import { type FailingRun } from '../../engine/search/find-counterexample.ts';
import { show } from '../../engine/simulator/show.ts';
import { giveEachOtherAway } from './pairing.ts';
import { PlainValues } from './plain-values.ts';
import {
  type AnsweredTable,
  type LineChange,
  nameOfLine,
  type Quiz,
  type QuizHarms,
  type QuizQuestion,
  QUESTIONS_PER_QUIZ,
} from './quiz.ts';
import type { Switches } from './switches.ts';
import { type PlayedStep, playTape, recordTapes, type Tape, withPlainInputs } from './tape.ts';
import { describeForPrint, describeOutput, NOTHING, describeSteps } from './wording.ts';

/** An attempt whose changes can be switched on. */
export interface QuizSubject {
  readonly changes: readonly LineChange[];
  readonly switches: Switches;
  /** Guarantees that hold without a change, and the seed with which they were judged. */
  readonly guarantees: readonly Guarantee[];
  readonly seed: number | undefined;
  /** If the exercise has them, only their rules are asked about. */
  readonly harms: QuizHarms | undefined;
}

/** A question before the harm of each fitting change is known, which takes time to find. */
interface Draft extends Omit<QuizQuestion, 'fitting'> {
  /** The numbers of the changes. */
  readonly fitting: readonly number[];
  /** What the first of them does. */
  readonly harm: Harm;
  readonly plain: PlainValues;
  /** Drafts are compared by their exact wording, because the lesson's can differ between messages of the same kind. */
  readonly printed: AnsweredTable;
}

interface Harm {
  readonly guarantee: Guarantee;
  readonly run: FailingRun;
  readonly consequence: string | undefined;
}

/**
 * Questions that don't give each other away. There may be too few. An exercise without `harms` wasn't prepared for a
 * quiz, and can be so small that even its solution has too few, so there the last resort is questions that overlap.
 */
export function findQuestions(subject: QuizSubject, draw: Draw): Omit<Quiz, 'listing'> {
  const { changes } = subject;
  const untried = [...changes.keys()].filter((nth) => changes[nth]?.isOwn);
  const drafts: Draft[] = [];
  const linesOf = ({ fitting }: Draft) => fitting.map((it) => nameOfLine(changes[it]!));
  const shareNoLine = (a: Draft, b: Draft) => !linesOf(a).some((line) => linesOf(b).includes(line));
  const goTogether = (a: Draft, b: Draft) => shareNoLine(a, b) && !giveEachOtherAway(a, b);
  let chosen: readonly Draft[] = [];
  let tried = 0;
  let spares = 0;
  while (untried.length > 0 && tried < MAX_TRIED && spares < MAX_SPARE) {
    const [change = 0] = untried.splice(draw.integer(0, untried.length - 1), 1);
    tried++;
    const draft = questionAbout(subject, change);
    if (!draft) continue;
    drafts.push(draft);
    // "Nothing" is easy to guess, so we look for another kind of answer before we use it twice.
    chosen = fullestSheet(drafts, (a, b) => !(isNothing(a) && isNothing(b)) && goTogether(a, b));
    if (chosen.length === QUESTIONS_PER_QUIZ) break;
    chosen = fullestSheet(drafts, goTogether);
    if (chosen.length === QUESTIONS_PER_QUIZ) spares++;
  }
  if (chosen.length < QUESTIONS_PER_QUIZ && !subject.harms)
    chosen = fullestSheet(drafts, shareNoLine);
  return { questions: chosen.map((draft) => withHarms(subject, draft)), tried };
}

/** As many drafts as go together, up to `room`. Keeping the first one at all costs could rule out all the others. */
function fullestSheet(
  drafts: readonly Draft[],
  goTogether: (a: Draft, b: Draft) => boolean,
  room = QUESTIONS_PER_QUIZ,
): readonly Draft[] {
  let best: readonly Draft[] = [];
  for (const [nth, first] of drafts.entries()) {
    if (best.length === room) break;
    const partners = drafts.slice(nth + 1).filter((other) => goTogether(first, other));
    const sheet = [first, ...fullestSheet(partners, goTogether, room - 1)];
    if (sheet.length > best.length) best = sheet;
  }
  return best;
}

/** A change that gives the same rows may still be harmless. It only gets the guarantee that the first one breaks. */
function withHarms(
  subject: QuizSubject,
  { fitting, harm, plain, printed, ...rest }: Draft,
): QuizQuestion {
  const narrowed = { ...subject, guarantees: [harm.guarantee] };
  return {
    ...rest,
    ...printed,
    fitting: fitting.map((change, nth) => {
      const found = nth === 0 ? harm : harmOf(narrowed, change);
      const sentence = found?.run.sentence;
      return {
        ...(subject.changes[change] as LineChange),
        harm: sentence && plain.inSentence(sentence),
        consequence: found?.consequence,
      };
    }),
  };
}

function isNothing({ unchanged }: Draft): boolean {
  return unchanged === NOTHING;
}

/** Undefined if the change breaks nothing, or if no process shows it in a few rows that few lines could explain. */
function questionAbout(subject: QuizSubject, change: number): Draft | undefined {
  const { changes, switches } = subject;
  const harm = harmOf(subject, change);
  if (harm === undefined) return undefined;
  const play = (tape: Tape, on?: number) => {
    switches.on = on;
    return playTape(tape);
  };
  const [shortest] = recordTapes(harm.run.play)
    .flatMap((whole) => shortened(whole, (it) => play(it, change), play) ?? [])
    .toSorted((a, b) => a.steps.length - b.steps.length);
  if (shortest === undefined) return undefined;
  const plain = new PlainValues();
  const tape = withPlainInputs(shortest, plain);
  const changed = play(tape, change);
  // A change that only shows with an odd value makes no question.
  if (firstDifference(changed, play(tape)) !== tape.steps.length - 1) return undefined;
  const reached = (switches.reached = new Set());
  const unchanged = play(tape).at(-1) as PlayedStep;
  switches.reached = undefined;
  const others = [...reached].filter(
    (it) => it !== change && firstDifference(changed, play(tape, it)) < 0,
  );
  const fitting = [change, ...others.toSorted((a, b) => a - b)];
  const rows = describeSteps(tape, changed);
  const height = rows.reduce(
    (sum, row) => sum + Math.ceil(Math.max(row.gets.length, row.does.length) / CELL_WIDTH),
    0,
  );
  if (rows.length < MIN_ROWS || height > MAX_HEIGHT) return undefined;
  const lines = new Set(fitting.map((it) => nameOfLine(changes[it]!)));
  if (unchanged.isImpossible || lines.size > MAX_FITTING_LINES) return undefined;
  const { id: process, everyone: cluster } = tape.host;
  const printed = describeForPrint(tape, changed, unchanged, harm.guarantee.formatter?.says);
  return {
    process,
    cluster,
    rows,
    unchanged: describeOutput(unchanged),
    fitting,
    harm,
    plain,
    printed,
  };
}

/** A quick look is enough, because a change that survives it is only dropped, and never called harmless. */
function harmOf(
  { guarantees, switches, seed, harms }: QuizSubject,
  change: number,
): Harm | undefined {
  switches.on = change;
  for (const guarantee of guarantees) {
    let run: FailingRun | undefined;
    const options = {
      seed,
      quick: true,
      maxWalks: 2,
      // They'd be too long for a question, and take seconds if a change keeps the processes talking.
      skipsLongLives: true,
      onFailure: (found: FailingRun) => (run = found),
    };
    const { verdict } = judge({ ...guarantee, proof: undefined }, options);
    if (verdict === 'holds') continue;
    if (verdict !== 'violated' || run === undefined) return undefined;
    const broken = run.invariant ?? run.rule ?? `${run.how} in ${guarantee.id}`;
    const consequence = harms?.[broken];
    const isWorthAsking = harms ? consequence !== undefined : run.how === 'violated';
    return isWorthAsking ? { guarantee, run, consequence } : undefined;
  }
  return undefined;
}

type Play = (tape: Tape) => readonly PlayedStep[];

/**
 * Cuts a tape at the first step in which the change shows. Then it drops inputs, as if they had been lost, as long as the
 * others have the same effects. Undefined if the change doesn't show in this process.
 */
function shortened(whole: Tape, playChanged: Play, playUnchanged: Play): Tape | undefined {
  const changed = playChanged(whole);
  if (show(changed.flatMap(({ sends }) => sends)) !== show(whole.sent)) return undefined;
  const last = firstDifference(changed, playUnchanged(whole));
  if (last < 0 || last > MAX_STEPS || changed.slice(0, last + 1).some((it) => it.isImpossible))
    return undefined;
  const effects = new Map(whole.steps.map((step, nth) => [step, visibleIn(changed[nth])]));
  const isAlike = (tape: Tape) => {
    const { steps } = tape;
    // A reply mustn't come without the step that asked for it, nor a crash without its restart.
    const hasCauses = steps.every(
      ({ answers, crashesAfter }, nth) =>
        (answers === undefined || steps.some(({ index }) => index === answers)) &&
        (crashesAfter === undefined || (steps[nth + 1]?.input.kind ?? 'start') === 'start'),
    );
    if (!hasCauses) return false;
    const played = playChanged(tape);
    return (
      steps.every((step, nth) => visibleIn(played[nth]) === effects.get(step)) &&
      firstDifference(played, playUnchanged(tape)) === steps.length - 1
    );
  };
  const cut = whole.steps.slice(0, last + 1);
  let middle: Tape['steps'] = cut.slice(1, -1);
  const tapeWith = (some: Tape['steps']) => ({
    ...whole,
    steps: cut.toSpliced(1, last - 1, ...some),
  });
  for (const size of [64, 16, 4, 2, 1, 1])
    middle = dropChunks(middle, size, (rest) => isAlike(tapeWith(rest)));
  return tapeWith(middle);
}

/** The index of the first step in which two plays of a tape would look different on a sheet, or -1. */
function firstDifference(some: readonly PlayedStep[], others: readonly PlayedStep[]): number {
  return some.findIndex((step, nth) => visibleIn(step) !== visibleIn(others[nth]));
}

function visibleIn(step: PlayedStep | undefined): string {
  return step ? describeOutput(step) : '';
}

/** Most attempts have their questions after a tenth of this many changes. */
const MAX_TRIED = 100;
/** After so many full sheets that repeat the answer "nothing", a longer search isn't worth its time. */
const MAX_SPARE = 2;
/** Shortening takes quadratic time, so longer tapes aren't used. */
const MAX_STEPS = 200;
/** With only the start and one input, the answer can be read off the handler's first line. */
const MIN_ROWS = 3;
/** A table of so many lines, with so many characters in a cell, takes about half a page with the room to write. */
const MAX_HEIGHT = 10;
const CELL_WIDTH = 62;
/** If more lines fit, a guess scores too often. */
const MAX_FITTING_LINES = 4;
