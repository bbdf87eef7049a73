// Says what has to be measured for a lab's tables, and fills them with the results.
import type { LabSettings } from './controls.ts';
import type { InteractiveLab, LabFacts } from './interactive-lab.ts';
import { changeSettings } from './judge-question.ts';

/** Why an attempt couldn't be run. */
export interface AttemptError {
  /** The number of the step that is still to do. */
  readonly step?: string | undefined;
  readonly sentence: string;
}

/** The runs of one job. */
export interface Result {
  /** The settings of a cell, as JSON, so that cells with the same settings share their runs. */
  readonly job: string;
  /** The facts of each run, in the order of the seeds. There are none if the job failed. */
  readonly samples: readonly LabFacts[];
  /** Why the job couldn't be measured: a step that's still to do, or an error. */
  readonly trouble?: AttemptError | undefined;
}

export interface FilledTable {
  readonly title: string;
  /** The first row has the headings, and the first cell of each other row has its label. */
  readonly rows: readonly (readonly string[])[];
  readonly remark?: string | undefined;
}

/** The different settings that the cells of a lab's tables have. */
export function listJobs(lab: InteractiveLab): readonly string[] {
  const jobs = lab.tables.flatMap(({ rows, columns }) =>
    Object.values(rows).flatMap((row) =>
      Object.values(columns).map((column) => nameJob(lab, row, column)),
    ),
  );
  return [...new Set(jobs)];
}

/** Runs a job with one seed, and returns its row of the CSV, in which `virtualMs` is the length of the run. */
export function takeSample(lab: InteractiveLab, job: string, seed: number): LabFacts {
  const { facts, picture } = lab.run(JSON.parse(job), seed);
  return { virtualMs: picture.untilMs, ...facts };
}

/** Fills in a lab's tables. A cell whose job has failed says why: `to do 3`, or `error`. */
export function fillTables(
  lab: InteractiveLab,
  results: readonly Result[],
): readonly FilledTable[] {
  return lab.tables.map((table) => {
    const { title, rows, columns, remark } = table;
    const cells = Object.entries(rows).map(([label, row]) => [
      label,
      ...Object.entries(columns).map(([heading, column]) => {
        const { samples, trouble } = results.find(({ job }) => job === nameJob(lab, row, column))!;
        if (trouble === undefined) return table.cell(samples, heading);
        return trouble.step === undefined ? 'error' : `to do ${trouble.step}`;
      }),
    ]);
    return { title, rows: [['', ...Object.keys(columns)], ...cells], remark };
  });
}

/** The number of characters in the longest cell of each column. */
export function measureColumns({ rows }: FilledTable): readonly number[] {
  return rows[0]!.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
}

function nameJob(lab: InteractiveLab, ...changes: readonly Partial<LabSettings>[]): string {
  return JSON.stringify(changeSettings(lab.start, ...changes));
}
