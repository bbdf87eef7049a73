// Matches hand-ins with the students of a class list (--roster), for checkouts.ts. Where a hand-in fits nobody or
// several students, or it's unclear whether one counts, the instructor gets a question instead of a guess.
import { resolve } from 'node:path';
import { UserError } from '../../../base/user-error.js';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import type { ChosenCandidates } from '../questions/answers.ts';
import type { ReturnAddress } from '../feedback/return-address.ts';
import { type LeftOut, joinWay, type GradingQuestion } from '../hand-ins/left-out.ts';
import { hasGuess, UNKNOWN_CODE_PAGE } from '../hand-ins/guessed-names.ts';
import { uploadOn } from '../hand-ins/platforms.ts';
import { likelyOwners, type OwnerQuestion, ownerQuestion } from '../questions/owners.ts';
import { GroupSources } from './group-sources.ts';
import type { Roster, Student } from './roster.ts';
import { isSameName, RosterIndex } from './roster-index.ts';
import { mergeHandIns, type Work } from '../hand-ins/work.ts';

/** What a course platform or the class list says about somebody. */
export interface Enrolment {
  readonly id?: string | undefined;
  readonly isLate?: boolean | undefined;
  /** The group that handed the work in. */
  readonly group?: string | undefined;
  readonly returnTo?: ReturnAddress | undefined;
  readonly questions?: readonly GradingQuestion[] | undefined;
  /** The ids of the exercises for which the instructor has chosen a candidate. */
  readonly settled?: readonly string[] | undefined;
}

/** A row of the table of grades, before its attempts are gathered. */
export interface EnrolledRow extends Work, Enrolment {
  readonly taught?: readonly string[] | undefined;
  readonly trouble?: UserError;
  readonly student?: Student;
  /** The hand-ins that were merged into this row, because they belong to the same student. */
  readonly handIns?: readonly Work[];
}

/** The `trouble` of somebody who was in the room or is on the class list, but has no hand-in. */
export const NOT_HANDED_IN = 'not handed in';

/** The `trouble` of somebody who has probably submitted after the hand-ins were downloaded. */
export const NOT_DOWNLOADED = "submitted, but isn't in the download";

/** One row for each student, in the order of the list. Then the hand-ins that fit nobody, or several people. */
export function matchRoster(
  all: readonly EnrolledRow[],
  roster: Roster,
  leftOut: LeftOut,
  answers: ChosenCandidates,
): { readonly rows: readonly EnrolledRow[]; readonly ownerQuestions: readonly OwnerQuestion[] } {
  const index = new RosterIndex(roster);
  const own = new Map(roster.students.map((student): [Student, EnrolledRow[]] => [student, []]));
  const asked = new Map(
    roster.students.map((student): [Student, GradingQuestion[]] => [student, []]),
  );
  const others: EnrolledRow[] = [];
  const ownerQuestions: OwnerQuestion[] = [];
  const ask = (
    question: GradingQuestion,
    rows: readonly EnrolledRow[],
    students: readonly Student[],
  ) => {
    leftOut.sentences.push(question.text);
    others.push(...rows.map((row) => ({ ...row, questions: [question] })));
    for (const student of students) asked.get(student)?.push(question);
  };
  const isList = ({ way }: EnrolledRow) =>
    resolve(workingDirectory(), joinWay(way)) === resolve(workingDirectory(), roster.file);
  const sources = new GroupSources(roster, index);
  const trials = all.filter(
    ({ way }) => roster.testStudentId && uploadOn(way)?.id === roster.testStudentId,
  );
  for (const { way } of trials) leftOut.note(way, "it's from Canvas's test student");
  const works = all
    .filter((row) => !isList(row) && !trials.includes(row))
    .flatMap((row) => sources.splitByGroup(row));
  const handIns = works.flatMap((row) => {
    const claims = sources.rivalClaims(row);
    if (claims.length === 0) return { row, owners: index.ownersOf(row) };
    const candidates = claims.map(
      ({ students, source }) => `${students.map(called).join(' and ')} by ${source}`,
    );
    const text = `${joinWay(row.way)} belongs to ${candidates.join(', but to ')}. Mend ${roster.teams?.file ?? roster.file} if its groups are wrong.`;
    // The key has the members, so that an answer doesn't outlast a change of the groups.
    const members = claims.map(({ students }) => students.map(called)).join('/');
    const question = ownerQuestion({ ...row, name: members }, text, candidates, answers);
    ownerQuestions.push(question);
    const chosen = claims[answers.get(question.key)?.index ?? -1];
    if (chosen) return { row, owners: [chosen] };
    const doubted = new Set(claims.flatMap(({ students }) => students));
    if (question.isOpen) ask({ text, isOfOwner: true }, [row], [...doubted]);
    else leftOut.note(row.way, FROM_NOBODY);
    return [];
  });
  const apart = sources.groupsWorkingApart(works);
  if (roster.teams && apart.length > 0) {
    const { file } = roster.teams;
    const members = roster.students.filter(({ group }) => group);
    const text = `Is ${file} left over from another assignment? In ${apart.join(', ')}, several members have handed in code of their own. If so, delete it.`;
    const groups = members.map((it) => `${it.id || it.name} ${it.group}`).join();
    const subject = { way: [file, 'groups'], attempts: [], name: groups } as const;
    const question = ownerQuestion(subject, text, [], answers);
    ownerQuestions.push({ ...question, path: file, candidates: ['these groups count'] });
    if (question.isOpen) ask({ text, isOfOwner: true }, [], members);
  }
  const present = new Set(
    handIns.flatMap(({ owners }) => (owners[1] ? [] : (owners[0]?.students ?? []))),
  );
  for (const { row, owners } of handIns) {
    const students = owners.flatMap((owner) => owner.students);
    if (owners.length === 1) {
      for (const student of students)
        own.get(student)?.push({ ...row, group: owners[0]?.group ?? row.group });
      continue;
    }
    if (owners.length === 0 && roster.formerIds?.has(uploadOn(row.way)?.id ?? '')) {
      leftOut.note(row.way, `its student is no longer in ${roster.file}`);
      continue;
    }
    const subject = `${row.submitter ? `${row.submitter.name} of ` : ''}${joinWay(row.way)}`;
    const cause = hasGuess(subject) ? `, perhaps because ${UNKNOWN_CODE_PAGE}` : '';
    const text = `${subject} fits ${students.map(called).join(' and ') || `nobody in ${roster.file}`}${cause}.`;
    const likely = students[0]
      ? students
      : likelyOwners(row, roster.students, (it) => present.has(it));
    const candidates = likely.map(
      (it) => `${called(it)}${present.has(it) ? ', who has another hand-in' : ''}`,
    );
    const question = ownerQuestion(row, text, candidates, answers);
    ownerQuestions.push(question);
    const owner = roster.students.find((student) => isCalled(student, question.answer));
    if (owner) own.get(owner)?.push({ ...row, upload: undefined });
    else if (question.isOpen) ask({ text, isOfOwner: true }, [row], students);
    else leftOut.note(row.way, FROM_NOBODY);
  }
  // Unless some group has handed in together, the groups may only be tutorials. Those of groups.csv share anyway.
  const hasTeams = !roster.teams && handIns.some(({ owners }) => owners[0]?.group);
  for (const [student, rows] of hasTeams ? own : []) {
    const { group } = student;
    const partner = [...present].find((other) => group && other.group === group);
    const shared = (partner && own.get(partner)) ?? [];
    if (rows.length > 0 || !partner || shared.length === 0) continue;
    const text = `${called(student)} has no hand-in. Does that of ${called(partner)} count for them? Both are in ${group}.`;
    const question = ownerQuestion(
      { ...mergeHandIns(shared), name: called(student) },
      text,
      [called(student)],
      answers,
    );
    ownerQuestions.push(question);
    if (isCalled(student, question.answer)) rows.push(...shared.map((row) => ({ ...row, group })));
    else if (question.isOpen) ask({ text, isOfOwner: true }, [], [student]);
  }
  const listed = [...own].map(([student, rows]): EnrolledRow => {
    const { name, id, isLate, line } = student;
    const questions = asked.get(student);
    const group = rows.find((row) => row.group)?.group;
    const uploads = rows.flatMap((row) => (row.group ? [] : (row.upload ?? [])));
    // Something that was typed by itself comes as a folder, without attempts that could be joined.
    const isApart = rows.length > 1 && rows.some((it) => it.folder && it.attempts.length === 0);
    if (uploads.length > 1 || isApart) {
      const paths = rows.map(({ way }) => joinWay(way)).join(' or ');
      ask(
        {
          text: `Which is from ${called(student)}, ${paths}? Remove one, or list both with their ids.`,
        },
        rows,
        [student],
      );
    } else if (rows.length > 0) {
      if (uploads[0]?.platform === 'Canvas' && !isSameName(name, uploads[0].name))
        leftOut.sentences.push(
          `${uploads[0].name} counts only for ${called(student)}. If it's a group, give ${roster.file} a column 'group', with that name for each member, or give the assignment a groups.csv.`,
        );
      if (student.isDraft)
        ask(
          { text: `Does the draft of ${called(student)} count? It wasn't submitted.` },
          [],
          [student],
        );
      return {
        ...mergeHandIns(rows),
        upload: undefined,
        student,
        handIns: rows,
        questions,
        name,
        id: id || rows.find((row) => row.submitter)?.submitter?.id,
        isLate,
        group,
      };
    }
    const isMissed = student.awaitsMark && questions?.length === 0;
    const trouble = new UserError(
      questions?.[0]?.text ?? (isMissed ? NOT_DOWNLOADED : NOT_HANDED_IN),
      NEXT,
    );
    const text = `${roster.file} says that ${called(student)} has submitted, but the download has nothing of theirs. Download the submissions again.`;
    if (isMissed) questions.push({ text });
    // The table then shows a group's name that was mistyped.
    const team = roster.teams && student.group ? { group: student.group } : {};
    const way = [`${roster.file}:${line}`] as const;
    return { way, attempts: [], name, id, trouble, student, questions, ...team };
  });
  return { rows: [...listed, ...others], ownerQuestions };
}

function called({ name, id }: Student): string {
  return id ? `${name} (${id})` : name;
}

/** Whether a candidate's text names this student. A spreadsheet may have damaged the name, but not the id. */
function isCalled({ name, id }: Student, candidate = ''): boolean {
  return id ? candidate.includes(`(${id})`) : candidate.replace(/, who has .*/, '') === name;
}

const FROM_NOBODY = "you've said that it's from nobody on the list";
export const NEXT = 'npm run grade -- --help';
