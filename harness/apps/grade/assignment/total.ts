// Adds up several assignments. Each is graded afresh from its folder, and nothing in those folders is written.
import { basename, join, resolve } from 'node:path';
import { oncePerCommand, print } from '../../../base/invocation.js';
import { UserError } from '../../../base/user-error.js';
import { spreadsheet } from '../../../workspace/system/csv.ts';
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { formatPath, workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { save } from '../../../workspace/system/save.ts';
import { columns } from '../../../workspace/terminal/columns.ts';
import { visible } from '../../../workspace/terminal/visible.ts';
import { gradeClass } from '../grade-class.ts';
import { findHandIns } from '../hand-ins/hand-ins.ts';
import { type GradeOptions, separatorFor } from '../job.ts';
import { type Graded, hasMark, sumOf } from '../judging/grade-checkout.ts';
import { checkOutputs, liesIn, realPathOf } from '../reports/outputs.ts';
import { REMARKS } from '../run-job.ts';
import { allowOptions, openAssignment, type OpenAssignment } from './folder.ts';
import { useSavedVerdicts } from './saved-verdicts.ts';
import { findStoredFiles } from './take-over/stored-files.ts';

interface GradedAssignment {
  readonly assignment: OpenAssignment;
  /** By what identifies a student in every assignment. */
  readonly grades: ReadonlyMap<string, Graded>;
  readonly isIncomplete: boolean;
}

/** Returns whether every mark is settled. @throws UserError if a file of an assignment is wrong */
export async function gradeTotal(
  typed: readonly string[],
  options: GradeOptions,
): Promise<boolean> {
  allowOptions(options, ['csv', 'semicolons'], typed);
  const { csv } = options;
  const assignments = typed.map(openAssignment);
  if (csv && assignments.some(({ paths }) => liesIn(csv, paths.folder)))
    throw new UserError(
      `${csv} lies in an assignment's folder.`,
      'give --csv a file outside of those',
    );
  checkOutputs([], options);
  for (const { paths } of assignments) {
    const [stored] = findStoredFiles(paths.folder);
    if (stored)
      throw new UserError(
        `The decisions in ${join(paths.folder, stored)} only count once you've graded that assignment alone.`,
        `npm run grade ${formatPath(paths.settings)}`,
      );
  }
  const all: GradedAssignment[] = [];
  for (const assignment of assignments) all.push(await gradeOne(assignment));

  const ids = assignments.flatMap(({ job }) => job.options.only ?? []);
  const shared = ids.find((id, nth) => ids.indexOf(id) < nth);
  const namesakes = findNamesakes(all);
  const rows = tabulate(all, shared === undefined, namesakes);
  print(`\n${drawTable(rows)}\n\n`);
  if (csv) save(resolve(workingDirectory(), csv), spreadsheet(rows, separatorFor(options)));
  if (shared)
    REMARKS.say(
      `There's no sum, because ${numberOf({ id: shared })} is in two of these assignments. Where a resit should count, enter its result as the mark in the first assignment, and leave the resit out here.`,
    );
  const doubted = shared === undefined ? [...new Set(namesakes.values())] : [];
  for (const name of doubted)
    REMARKS.say(
      `Several rows are called ${name}, and nothing says which belong to one student, so their totals are withheld. Give each assignment a list.csv with the students' email addresses, or add those rows up yourself.`,
    );
  const open = all
    .filter(({ isIncomplete }) => isIncomplete)
    .map(({ assignment }) => assignment.paths.settings);
  REMARKS.list(open.map((file) => `For its open questions: npm run grade ${formatPath(file)}`));
  return open.length === 0 && doubted.length === 0;
}

async function gradeOne(assignment: OpenAssignment): Promise<GradedAssignment> {
  // Most remarks would be the same for each assignment.
  const say = (sentences: string) => oncePerCommand(sentences, () => REMARKS.say(sentences));
  const job = { ...assignment.job, say };
  useSavedVerdicts(assignment);
  const { grades, results } = await gradeClass(job, await findHandIns(job));
  // Moodle gives a student another id in each assignment, but its list may have their email address.
  const identify = ({ id, name, returnTo }: Graded) =>
    (job.roster?.platform ?? returnTo?.platform) === 'Moodle'
      ? (job.roster?.students.find((student) => student.id === id)?.aliases[1] ?? name)
      : (id ?? name);
  return {
    assignment,
    grades: new Map(grades.map((each) => [identify(each), each])),
    isIncomplete: results.isIncomplete === true,
  };
}

/** By what identifies them, the plain names of those who can't be followed from one assignment to the next. */
function findNamesakes(all: readonly GradedAssignment[]): ReadonlyMap<string, string> {
  const rows = all.flatMap(({ grades }) =>
    [...grades].map(([student, { name, id, checkout }]) => ({
      student,
      hasOnlyName: student === name,
      // Within one assignment, namesakes have their id or their path after their name.
      name: name.replace(` (${id ?? checkout})`, ''),
    })),
  );
  const doubted = [...Map.groupBy(rows, ({ name }) => name).values()].filter(
    (same) => same.some((it) => it.hasOnlyName) && new Set(same.map((it) => it.student)).size > 1,
  );
  return new Map(doubted.flat().map(({ student, name }) => [student, name]));
}

/** A header, and a row for each student. A cell is empty if they've handed nothing in. */
function tabulate(
  all: readonly GradedAssignment[],
  hasSum: boolean,
  namesakes: ReadonlyMap<string, string>,
): readonly (readonly (string | number)[])[] {
  const maximums = all.map(({ grades: [first] }) => ({ points: 0, of: first?.[1].of ?? 0 }));
  const titles = all.map(
    ({ assignment }, nth) =>
      `${basename(realPathOf(assignment.paths.folder))} /${maximums[nth]?.of}`,
  );
  const rows = [...new Map(all.flatMap(({ grades }) => [...grades]))].map(([student, { name }]) => {
    const own = all.map(({ grades }) => grades.get(student));
    const cells = own.map((it) =>
      it?.questions?.length ? WITHHELD : it?.exercises.some(hasMark) ? it.points : '',
    );
    const isWithheld = cells.includes(WITHHELD) || namesakes.has(student);
    const total = isWithheld ? WITHHELD : sumOf(own.flatMap((it) => it ?? [])).points;
    return [name, student === name ? '' : student, ...cells, ...(hasSum ? [total] : [])];
  });
  return [['name', 'id', ...titles, ...(hasSum ? [`total /${sumOf(maximums).of}`] : [])], ...rows];
}

/** Without the ids, and in blocks that fit a screen. */
function drawTable(rows: ReturnType<typeof tabulate>): string {
  const blocks: string[] = [];
  for (let at = 2; at < (rows[0]?.length ?? 0); at += MARKS_PER_BLOCK) {
    const cells = rows.map((row) =>
      [row[0], ...row.slice(at, at + MARKS_PER_BLOCK)].map((it) => visible(`${it}` || '–')),
    );
    blocks.push(columns(cells, 1));
  }
  return blocks.join('\n\n');
}

const MARKS_PER_BLOCK = 4;
const WITHHELD = 'withheld';
