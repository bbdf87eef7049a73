// The questions that one answer settles for several students. Each is about something that only the platform knows, so
// it has a row of its own in `marks.csv`, and only the marks that depend on it wait for the answer.
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { type Graded, hasMark } from '../judging/grade-checkout.ts';
import type { ClassQuestion, Comparison, Decisions, JudgedClass } from '../marks/decisions.ts';
import { type ChosenCandidates, questionKey } from '../questions/answers.ts';
import type { UploadedMark } from '../record/uploads.ts';
import type { Gradebook } from '../reports/gradebook.ts';
import { DEADLINE_EXAMPLE, formatAttemptTime } from './deadline.ts';

/**
 * Asks about the exercises that hand-ins from a platform lack, because a download may only have each student's last
 * attempt. The answer lists what it covers, so a gap that appears later is asked about again.
 *
 * @param changes what has gone since the last run, which has its own questions
 */
export function askAboutGaps(
  { grades, checkouts, corrections }: JudgedClass,
  changes: Comparison,
  answers: ChosenCandidates,
): Pick<Comparison, 'questions' | 'accepted'> {
  const answered = [...answers].filter(([, { candidate }]) => candidate.startsWith(WITHOUT));
  const covered = new Set(
    answered.flatMap(([, { candidate }]) => candidate.slice(WITHOUT.length).split('; ')),
  );
  const handled = [
    ...changes.doubts,
    ...changes.givenUp,
    ...corrections.filter((it) => it.isConfirmed),
  ];
  const uploaders = new Set(checkouts.flatMap((it) => (it.isFromPlatform ? it.checkout : [])));
  const gaps = grades
    .filter(({ checkout }) => uploaders.has(checkout))
    .flatMap((person) => findGaps(person).map((id) => ({ person, id, label: labelOf(person, id) })))
    .filter(({ label }) => !covered.has(label))
    .filter(
      ({ person, id }) => !handled.some((it) => it.checkout === person.checkout && it.id === id),
    );
  const accepted = answered.map(([key]) => key);
  if (gaps.length === 0) return { questions: [], accepted };

  const lacks = [...Map.groupBy(gaps, numberOf)].map(
    ([number, same]) => `${number} is missing for ${same.map((it) => it.person.name).join('; ')}.`,
  );
  const labels = gaps.map(({ label }) => label);
  const question = {
    key: questionKey([WITHOUT, ...labels]),
    heading: 'Missing exercises',
    text: `${lacks.join(' ')} A download may only have a student's last attempt, so look at their earlier ones on the platform, and add what you find to hand-ins/. If an exercise is still missing then, answer A to give it no points.`,
    candidate: `A: ${WITHOUT}${labels.join('; ')}`,
    withholds: gaps.map(({ person }) => person.checkout),
  };
  return { questions: [question], accepted };
}

/** The ids of the exercises that count and aren't there, unless they have an answer or another question already. */
function findGaps({ exercises, settled = [], questions = [] }: Graded): readonly string[] {
  const isAsked = (id: string) =>
    questions.some(({ exercise = id, isAboutQuiz }) => exercise === id && !isAboutQuiz);
  return exercises
    .filter((grade) => !hasMark(grade) && grade.weight !== 0)
    .map(({ id }) => id)
    .filter((id) => !settled.includes(id) && !isAsked(id));
}

/** Such as `00 of 102`. A spreadsheet may damage a name, but not an id, and a separator would split the candidate. */
function labelOf({ id, name }: Graded, exercise: string): string {
  return `${numberOf({ id: exercise })} of ${(id || name).replaceAll(/[;|]/g, '')}`.trim();
}

/**
 * Asks for the deadline if later attempts replace earlier ones, and the platform doesn't say who was late. The answer A
 * names the last of them, so an attempt that comes later still is asked about again.
 */
export function askAboutDeadline(
  { grades, checkouts, corrections }: JudgedClass,
  answers: ChosenCandidates,
): Pick<Comparison, 'questions' | 'accepted'> {
  const answered = [...answers].filter(([, { candidate }]) => candidate.startsWith(ON_TIME));
  const isOnTime = (time: string) =>
    answered.some(([, { candidate }]) => time <= candidate.slice(ON_TIME.length));
  // A mark or a penalty in an attempt's row says what the lecturer wants for it.
  const decided = corrections.filter(
    (it) => it.isConfirmed || (it.points ?? it.penalty) !== undefined,
  );
  const counted = grades[0]?.exercises.filter(({ weight }) => weight !== 0) ?? [];
  const doubted = checkouts.flatMap(({ checkout, name, timingOf }) =>
    counted
      .filter(({ id }) => !decided.some((it) => it.checkout === checkout && it.id === id))
      .flatMap(({ id }) => timingOf?.(id).doubtedTime ?? [])
      .map((time) => ({ checkout, name, time: formatAttemptTime(time) }))
      .filter(({ time }) => !isOnTime(time)),
  );
  const accepted = answered.map(([key]) => key);
  const last = doubted
    .map(({ time }) => time)
    .toSorted()
    .at(-1);
  if (last === undefined) return { questions: [], accepted };

  const people = new Set(doubted.map(({ name, time }) => `${name} (${time})`));
  const question = {
    key: questionKey([ON_TIME, last]),
    heading: 'Deadline',
    text: `A later attempt replaces an earlier one for ${[...people].join('; ')}, and Blackboard's download doesn't say who was late. Add a line such as '${DEADLINE_EXAMPLE}' to assignment.txt, or answer A if all these attempts count.`,
    candidate: `A: ${ON_TIME}${last}`,
    withholds: doubted.map(({ checkout }) => checkout),
  };
  return { questions: [question], accepted };
}

/**
 * Asks about those of the platform's settings that would change a mark during the import. No export shows them, and
 * they belong to the assignment, so each is asked about once.
 *
 * @param upload the upload as it would be without these questions. A total makes none
 * @param earlier the marks of earlier uploads. A student whose penalty was in one of those isn't held back again
 */
export function askAboutSettings(
  upload: ReturnType<Gradebook> | undefined,
  earlier: readonly UploadedMark[],
  { answers, hasLatePenalty }: Decisions,
): Pick<Comparison, 'questions' | 'accepted'> {
  const { people = [], inUnevenGroups = [] } = upload ?? {};
  const uploadedPenalties = earlier.filter(
    ({ output, parts }) => output === 'gradebook' && parts.some(({ penalty }) => penalty),
  );
  // Whoever gives all late work a penalty in assignment.txt has said where their late policy is.
  const penalised = (hasLatePenalty ? [] : people)
    .filter(({ isLate, exercises }) => isLate && exercises.some(({ penalty }) => penalty))
    .filter(({ id }) => !uploadedPenalties.some(({ student }) => student === id));
  const groups = new Set(inUnevenGroups.map(({ group }) => group));
  const members = people.filter(({ id }) => inUnevenGroups.some((it) => it.id === id));
  const all: readonly ClassQuestion[] = [
    {
      key: questionKey(['late policy']),
      heading: 'Late policy',
      text: `If your platform has a late policy for this assignment, it deducts its own penalty on top of yours. In that case, empty the column 'penalty' for ${penalised.map(({ name }) => name).join('; ')}. Otherwise, answer A.`,
      candidate: 'A: upload the marks with my penalties',
      withholds: penalised.map(({ checkout }) => checkout),
    },
    {
      key: questionKey(['group marks']),
      heading: 'Group marks',
      text: `Marks differ within ${[...groups].join(', ')}, but in a group assignment Canvas gives each imported mark to the whole group. Turn on "Assign Grades to Each Student Individually" in the assignment's settings, and answer A.`,
      candidate: 'A: Canvas gives each student their own mark',
      withholds: members.map(({ checkout }) => checkout),
    },
  ];
  return {
    questions: all.filter(({ key, withholds }) => withholds.length > 0 && !answers.has(key)),
    accepted: all.map(({ key }) => key).filter((key) => answers.has(key)),
  };
}

/** Answers in `marks.csv` are recognised by these words, so they're part of that file's format. */
const WITHOUT = 'no points for ';
const ON_TIME = 'count all attempts up to ';
