// Compares a run with the last one. Work that has gone is a question in its row of `marks.csv`, and all changes of the
// rules are one question in a row of their own. The record keeps the old rules until that one is answered.
import { withoutGuessMarks } from '../hand-ins/guessed-names.ts';
import { attemptIn } from '../../../workspace/exercises/attempts-folder.ts';
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { readUntrustedAttempt } from '../../../workspace/runner/load-result.ts';
import { type ExerciseGrade, hasMark, isThere } from '../judging/grade-checkout.ts';
import type { Comparison, Decisions, JudgedClass } from '../marks/decisions.ts';
import { codePointsOf, testedPointsOf } from '../marks/scores.ts';
import { questionKey } from '../questions/answers.ts';
import { versionKey } from '../questions/choices.ts';
import { isSameColumn, type LastRun, type RecordedWork } from '../record/last-run.ts';
import type { GradeRecord, UploadedMark, UploadedPart } from '../record/uploads.ts';
import type { AssignmentFile } from './assignment-file.ts';
import type { MarksTable } from './marks-table.ts';
import { type CurrentVersion, filesKeyOf, listCurrentVersions } from './versions.ts';

/** What a comparison needs from an assignment's folder. */
export interface ComparedFolder {
  readonly record: GradeRecord;
  readonly table: MarksTable;
  readonly settings: AssignmentFile;
  /** Undefined without Canvas's gradebook. */
  readonly column: string | undefined;
  /** Undefined without Moodle's worksheet. */
  readonly participants: readonly string[] | undefined;
  readonly hasList: boolean;
  readonly hasGroups: boolean;
}

/** One student's exercise in this run. Without a hand-in, it has no `work`. */
interface JudgedVersion extends CurrentVersion {
  readonly student: string;
  readonly grade: ExerciseGrade;
  readonly work: RecordedWork | undefined;
}

export function withComparison(decisions: Decisions, folder: ComparedFolder): Decisions {
  const known = bySubject(folder.record.lastRun?.works ?? []);
  const decided = new Set(folder.table.rows.filter(({ isFilled }) => isFilled).map(filesKeyOf));
  return {
    ...decisions,
    // Work that has gone gets a new row, so that a 0 from before it arrived doesn't count again.
    keyOf(files) {
      const { student, exercise, counted, others } = files;
      const { code } = known.get(subjectOf({ student, id: exercise.id })) ?? {};
      const keyWith = (kept: typeof others) => {
        const key = versionKey({ ...files, kept });
        const hasGone = code && !counted && others.length === 0 && kept.length === 0;
        return hasGone ? questionKey([key, code]) : key;
      };
      // The keys of 0.16.0 don't cover kept copies, and the decisions under those keys still count.
      return files.kept.length > 0 && decided.has(keyWith([])) ? keyWith([]) : keyWith(files.kept);
    },
    compare: (judged) => compare(folder, decisions, judged),
  };
}

function compare(folder: ComparedFolder, { answers }: Decisions, judged: JudgedClass): Comparison {
  const { record, table, hasList } = folder;
  const versions = judgedVersions(judged);
  const now = describeRun(folder, judged, versions);
  const last = record.lastRun ?? recoverLastRun(record.marks, versions, table) ?? now;
  const current = new Map(versions.map((it) => [subjectOf({ ...it, id: it.exercise.id }), it]));
  const marked = new Set(table.rows.filter(({ mark }) => mark).map(filesKeyOf));
  const gone = last.works.filter((work) => {
    const version = current.get(subjectOf(work));
    const counts = now.exercises.some(({ id, weight }) => id === work.id && weight !== 0);
    // Whoever is no longer on the class list has left the course.
    const isMissed = version ? !version.work && !marked.has(version.filesKey) : !hasList;
    return counts && isMissed && !work.isGivenUp;
  });

  // Few students sit a resit, so with another column, the missing work is a part of that one question.
  const isCopy = !isSameColumn(last.column, now.column);
  const changes = [
    ...compareRules(last, now),
    ...compareTests(last, now),
    ...(record.lastRun ? [] : compareCaps(record.marks, versions)),
  ];
  const names = new Set(gone.map((it) => current.get(subjectOf(it))?.person.name ?? it.student));
  if (isCopy && names.size > 0)
    changes.push(
      `work of ${names.size > MAX_NAMES ? `${names.size} students` : [...names].join('; ')} has gone`,
    );
  const aboutRules = changes.length > 0 && {
    // With the earlier answers in its key, a change that comes a second time is asked about again.
    // An example in brackets stays out of the key, since that student may hand in again meanwhile.
    key: questionKey([...last.accepted, ...changes.map((it) => it.replace(/\(.*\)$/, ''))]),
    heading: 'Everybody',
    text: `Since the last run, ${changes.join(', and ')}. ${ABOUT_RULES}`,
    candidate: 'A: grade everybody by the new rules',
    covers: isCopy ? gone : [],
  };
  // Without a class list, somebody whose whole hand-in has gone has no row of their own any more.
  const rowless = isCopy ? [] : gone.filter((work) => !current.has(subjectOf(work)));
  const aboutPeople = [...Map.groupBy(rowless, ({ student }) => student)].map(
    ([student, works]) => ({
      key: questionKey([...last.accepted, JSON.stringify(works)]),
      heading: student,
      text: 'This hand-in was there in an earlier run, and has gone. Put it back, or answer A to go on without it.',
      candidate: 'A: go on without it',
      covers: works,
    }),
  );
  const asked = [...(aboutRules ? [aboutRules] : []), ...aboutPeople];
  const answered = asked.filter(({ key }) => answers.has(key));
  const open = asked.filter(({ key }) => !answers.has(key));
  const areRulesOpen = aboutRules && open.includes(aboutRules);

  const ifRegrouped = folder.hasGroups ? ', and check groups.csv' : '';
  const doubts = (isCopy ? [] : gone).flatMap((work) => {
    const { checkout } = current.get(subjectOf(work))?.person ?? {};
    const text = `${numberOf(work)} was handed in before, and has gone. Put the earlier download back beside the new one${ifRegrouped}. Or fill in 'mark' in its row of ${table.file}, with your own mark (the tests gave ${work.tested}), or with A to go on without it.`;
    return checkout === undefined ? [] : { checkout, id: work.id, text };
  });
  const givenUp = answered.flatMap(({ covers }) => covers);
  const works = bySubject([
    ...last.works,
    ...givenUp.map((work) => ({ ...work, isGivenUp: true }) as const),
    ...now.works,
  ]);
  // The keys of open questions mustn't change, so an answer only enters the record with the last one.
  const accepted = [...last.accepted, ...answered.map(({ key }) => key)];
  const settled = open.length === 0 ? { works: [...works.values()], accepted } : undefined;
  return {
    doubts,
    givenUp: [
      ...(areRulesOpen ? aboutRules.covers : []),
      ...[...works.values()].filter((it) => it.isGivenUp),
    ].flatMap((work) => {
      const { checkout } = current.get(subjectOf(work))?.person ?? {};
      return checkout === undefined ? [] : { checkout, id: work.id };
    }),
    questions: open.map(({ key, heading, text, candidate }) => ({
      key,
      heading,
      text,
      candidate,
      withholds: areRulesOpen && key === aboutRules.key ? everybodyWithMark(judged) : [],
    })),
    accepted,
    lastRun: settled && { ...now, column: now.column ?? last.column, ...settled },
  };
}

function everybodyWithMark({ grades }: JudgedClass): readonly string[] {
  return grades.filter(({ exercises }) => exercises.some(hasMark)).map(({ checkout }) => checkout);
}

function judgedVersions({ found, grades, checkouts }: JudgedClass): readonly JudgedVersion[] {
  return listCurrentVersions(found).map((version) => {
    const { person, exercise } = version;
    const isTheirs = ({ checkout }: { checkout: string }) => checkout === person.checkout;
    const grade = grades.find(isTheirs)!.exercises.find(({ id }) => id === exercise.id)!;
    const { folder } = checkouts.find(isTheirs) ?? {};
    const student = person.id || withoutGuessMarks(person.name);
    if (!isThere(grade) || typeof folder !== 'string')
      return { ...version, student, grade, work: undefined };
    const code = questionKey([JSON.stringify(readUntrustedAttempt(attemptIn(folder, exercise)))]);
    const tested = testedPointsOf(grade);
    const work = { student, id: exercise.id, code, tested, seed: grade.seed };
    return { ...version, student, grade, work };
  });
}

function describeRun(
  { settings, column, participants }: ComparedFolder,
  { grades: [first], cap = 100 }: JudgedClass,
  versions: readonly JudgedVersion[],
): LastRun {
  const exercises = (first?.exercises ?? []).map(({ id, of, weight = 1 }) => {
    const { scale } = settings.exercises.find(({ exercise }) => exercise.id === id) ?? {};
    return { id, of, weight, scale: scale && `${scale.weight}% for a score of ${scale.of}` };
  });
  const works = versions.flatMap(({ work }) => work ?? []);
  return { exercises, cap, column, participants, works, accepted: [] };
}

function compareRules(last: LastRun, now: LastRun): readonly string[] {
  const change = (name: string, from: string | number | undefined, to: typeof from) =>
    from === undefined || to === undefined || from === to
      ? []
      : [`${name} went from ${from} to ${to}`];
  const numbersIn = ({ exercises }: LastRun) => exercises.map(numberOf).toSorted().join(' ');
  const capIn = ({ cap }: LastRun) => (cap === 100 ? 'none' : cap?.toString().concat('%'));
  return [
    ...change('the exercises', numbersIn(last), numbersIn(now)),
    ...(isSameColumn(last.column, now.column)
      ? []
      : change('the column', `'${last.column}'`, `'${now.column}'`)),
    ...(isOtherWorksheet(last, now) ? ["list.csv has become another assignment's worksheet"] : []),
    ...change('the cap', capIn(last), capIn(now)),
    ...now.exercises.flatMap((rules) => {
      const old = last.exercises.find(({ id }) => id === rules.id);
      return [
        ...change(`the maximum of ${numberOf(rules)}`, old?.of, rules.of),
        ...change(`the weight of ${numberOf(rules)}`, old?.weight, rules.weight),
        // A new score isn't asked about, because each mark waits for it anyway.
        ...change(`the share in ${numberOf(rules)}`, old?.scale, rules.scale ?? 'none'),
      ];
    }),
  ];
}

/** Tests are compared by what they give, so an update that changes nobody's points goes unnoticed. */
function compareTests(last: LastRun, now: LastRun): readonly string[] {
  const known = bySubject(last.works);
  const differing = now.works.flatMap((work) => {
    const old = known.get(subjectOf(work));
    return old && old.code === work.code && old.tested !== work.tested ? { old, work } : [];
  });
  return now.exercises.flatMap((exercise) => {
    const { old, work } = differing.find((it) => it.work.id === exercise.id) ?? {};
    if (!old || !work) return [];
    const cause = old.seed === work.seed ? '' : ' with another seed';
    return `the tests of ${numberOf(exercise)} give the same code other points${cause} (such as ${work.tested} instead of ${old.tested})`;
  });
}

function isOtherWorksheet({ participants: before }: LastRun, { participants }: LastRun): boolean {
  return Boolean(before?.length) && participants?.some((id) => before?.includes(id)) === false;
}

/** A record of 0.14.0 only has marks, whose parts tell all but the cap and the column. */
function recoverLastRun(
  marks: readonly UploadedMark[],
  versions: readonly JudgedVersion[],
  { rows }: MarksTable,
): LastRun | undefined {
  const latest = marks.at(-1);
  if (latest === undefined) return undefined;
  const works = [...latestParts(marks).values()].map(({ student, id, tested, seed, digest }) => {
    const now = versions.find((it) => it.student === student && it.exercise.id === id);
    // A digest ignores names and layout, so the table has to confirm that the files are the same.
    const isSame = now?.grade.digest === digest && rows.some(({ key }) => key === now?.key);
    return { student, id, tested, seed, code: isSame ? now?.work?.code : undefined };
  });
  const exercises = latest.parts.map(({ id, of, weight }) => ({ id, of, weight }));
  return { exercises, works, accepted: [] };
}

/** In a record of 0.14.0, another cap only shows in the marks that it changes. */
function compareCaps(
  marks: readonly UploadedMark[],
  versions: readonly JudgedVersion[],
): readonly string[] {
  const parts = latestParts(marks);
  const differs = versions.some(({ work, grade }) => {
    const old = work && parts.get(subjectOf(work));
    if (!old || old.digest !== grade.digest || old.tested !== work.tested) return false;
    if (old.corrected !== undefined || grade.changed?.how === 'corrected') return false;
    return old.of === grade.of && (old.capped ?? old.tested) !== codePointsOf(grade);
  });
  return differs ? ['the cap has changed'] : [];
}

function latestParts(
  marks: readonly UploadedMark[],
): ReadonlyMap<string, UploadedPart & RecordedWork> {
  return bySubject(
    marks.flatMap(({ student, parts }) =>
      parts.flatMap(({ tested, ...part }) =>
        tested === undefined ? [] : { ...part, student, tested },
      ),
    ),
  );
}

/** Of several entries about one student's exercise, the last one stays. */
function bySubject<Work extends RecordedWork>(works: readonly Work[]): ReadonlyMap<string, Work> {
  return new Map(works.map((work) => [subjectOf(work), work]));
}

function subjectOf({ student, id }: Pick<RecordedWork, 'student' | 'id'>): string {
  return `${id} ${student}`;
}

/** More would bury the rest of the question. */
const MAX_NAMES = 5;
const ABOUT_RULES =
  "Undo that, or answer A to grade everybody by the new rules, with your decisions as they stand. If you've copied this folder for another week or a resit, delete marks.csv and results/ in the copy instead.";
