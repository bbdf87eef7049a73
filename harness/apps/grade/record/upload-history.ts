// Nothing tells `grade` whether an upload was imported, except a class list that shows its marks. If the list doesn't,
// uploading them again could undo what was changed on the platform since, and dropping them could lose them. This file
// decides which marks are in that doubt, from the contents of the list and the hand-ins alone.
//
// A run either continues the latest upload, whose marks it may then repeat, or begins a new one. It continues an upload
// if it adds nothing to it, or if that upload's run had open questions, and nobody else's work has arrived since.
import { type Graded, isThere } from '../judging/grade-checkout.ts';
import { isSameColumn } from './last-run.ts';
import type { GradeRecord, SentMark, UploadHistory } from './uploads.ts';

/** What a run would upload if the class list were known to be up to date. */
export interface PlannedUpload {
  readonly marks: readonly SentMark[];
  readonly column: string | undefined;
  /** By the id of each student on the class list, their mark there. */
  readonly listed: ReadonlyMap<string, number | undefined>;
  /** Whether the lecturer has named these students with --overwrite, which leaves no doubt. */
  readonly isNamed: boolean;
  readonly grades: readonly Graded[];
}

export interface ComparedUpload {
  /** By student, the mark of an earlier upload that the class list doesn't show. */
  readonly unseen: ReadonlyMap<string, number>;
  /** Whether the other marks take the place of any in the last run's upload. */
  readonly repeatsLatest: boolean;
  /** What the record has to keep, once this upload is written. */
  readonly history: UploadHistory;
}

export function compareWithHistory(record: GradeRecord, planned: PlannedUpload): ComparedUpload {
  const { marks, column, listed, isNamed, grades } = planned;
  const { earlier, latest, isDraft, awaited } = record.uploads ?? recoverHistory(record, planned);
  const isAbout = (now: SentMark) => (sent: SentMark) =>
    sent.student === now.student && isSameColumn(sent.column, column);
  const findUnseen = (now: SentMark, among: readonly SentMark[]) =>
    among
      .filter(isAbout(now))
      .findLast(({ replaced }) => !isNamed && [undefined, replaced].includes(now.replaced));

  const isImported = latest.some(
    (it) => listed.has(it.student) && listed.get(it.student) !== it.replaced,
  );
  const hasNews = record.uploads !== undefined && hasNewWork(grades, awaited, record);
  const addsNothing = marks.every(
    (now) =>
      findUnseen(now, earlier) ?? latest.filter(isAbout(now)).some(({ mark }) => mark === now.mark),
  );
  const continues =
    latest.length > 0 && !isImported && !hasNews && !isNamed && (isDraft || addsNothing);

  const closed = continues ? earlier : [...earlier, ...latest];
  const unseen = marks.flatMap((now) => findUnseen(now, closed) ?? []);
  const fresh = marks.filter((now) => !unseen.some(isAbout(now)));
  const carried = continues ? latest : [];
  const waiting = grades.filter(({ questions }) => questions?.length);
  return {
    unseen: new Map(unseen.map(({ student, mark }) => [student, mark])),
    repeatsLatest: fresh.some((now) => carried.some(isAbout(now))),
    history: {
      earlier: closed,
      latest: [...carried.filter((sent) => !fresh.some((now) => isAbout(now)(sent))), ...fresh],
      isDraft: waiting.length > 0 && (isDraft || !continues),
      awaited: waiting.flatMap(({ id, exercises }) =>
        id && listed.has(id) ? id : exercises.flatMap(({ digest }) => digest ?? []),
      ),
    },
  };
}

/** Whether there's code that no earlier run has marked, and that isn't the answer to an open question either. */
function hasNewWork(
  grades: readonly Graded[],
  awaited: readonly string[],
  { marks }: GradeRecord,
): boolean {
  const marked = Map.groupBy(marks, ({ student }) => student);
  return grades.some(({ id = '', exercises }) => {
    const known = (marked.get(id) ?? []).flatMap(({ parts }) => parts.map(({ digest }) => digest));
    const isNew = (digest = '') => !known.includes(digest) && !awaited.includes(digest);
    return !awaited.includes(id) && exercises.some((it) => isThere(it) && isNew(it.digest));
  });
}

/** A record of 0.16.0 doesn't say which upload had which marks, so the first run continues all that the list lacks. */
function recoverHistory({ marks, lastRun }: GradeRecord, { listed }: PlannedUpload): UploadHistory {
  const uploaded = marks.filter(({ output }) => output === 'gradebook');
  const sent = [...new Map(uploaded.map(({ student, mark }) => [student, mark]))].map(
    ([student, mark]) => ({ student, mark, column: lastRun?.column }),
  );
  const isShown = ({ student }: SentMark) => listed.get(student) !== undefined;
  return {
    earlier: sent.filter(isShown),
    latest: sent.filter((it) => !isShown(it)),
    isDraft: true,
    awaited: [],
  };
}
