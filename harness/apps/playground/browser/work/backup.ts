// A backup is all that a visitor has in one course: their code, its versions and scores, and their other progress. This
// file takes one from the storage, and merges one into it. backup-file.ts turns it into a ZIP and back.
import { type EarnedScore, earnedScoreOf, keepScore } from '../site/points.ts';
import { type DraftExercise, type Drafts, isOwnWork } from './drafts.ts';
import { ORIGINS, type CodeVersion } from './versions.ts';

export interface Backup {
  readonly exercises: readonly BackedUpExercise[];
  /** The stored values about lessons, games and labs, by their names. */
  readonly progress: Readonly<Record<string, string>>;
}

export interface BackedUpExercise {
  readonly id: string;
  /** Undefined if the visitor has only versions, as after starting over. */
  readonly code?: string | undefined;
  readonly score?: EarnedScore | undefined;
  readonly versions: readonly CodeVersion[];
}

/** `lacksVersions` says that the browser refused to read them. */
export async function takeBackup(
  drafts: Drafts,
  known: readonly DraftExercise[],
): Promise<Backup & { readonly lacksVersions: boolean }> {
  const { store } = drafts;
  const names = store.names();
  const ids = new Set([...known.map(({ id }) => id), ...names.filter((it) => !it.includes(':'))]);
  const all: BackedUpExercise[] = [];
  let lacksVersions = false;
  for (const id of ids) {
    const exercise = known.find((each) => each.id === id);
    const listed = await (exercise ? drafts.listVersions(exercise) : drafts.versions.list(id));
    lacksVersions ||= listed === undefined;
    const text = store.get(id);
    // A page may lack an exercise. It can't tell that exercise's stub from an answer, so its code goes along as a version.
    const isAnswer = exercise !== undefined && text !== undefined && isOwnWork(exercise, text);
    const stray = exercise || text === undefined ? [] : [{ text, origin: ORIGINS.otherPage }];
    const answer = isAnswer ? { code: text, score: earnedScoreOf(id, store) } : {};
    all.push({ id, ...answer, versions: [...(listed ?? []), ...stray] });
  }
  const progress = names.filter(isProgress).map((name) => [name, store.get(name) ?? '']);
  return {
    exercises: all.filter(({ code, versions }) => code !== undefined || versions.length > 0),
    progress: Object.fromEntries(progress),
    lacksVersions,
  };
}

/** What has become of one exercise in a backup. With `replaced`, the visitor's other code is now a version. */
export type Merged =
  | 'taken'
  | 'replaced'
  | 'only versions'
  | 'without versions'
  | 'no space'
  | 'unknown';

/** Merges a backup into the storage, and tells for each of its exercises how that went. It removes nothing. */
export async function mergeBackup(
  drafts: Drafts,
  known: readonly DraftExercise[],
  { exercises, progress }: Backup,
  origin: string,
): Promise<ReadonlyMap<string, Merged>> {
  const results = new Map<string, Merged>();
  for (const backedUp of exercises) {
    const exercise = known.find(({ id }) => id === backedUp.id);
    const result = exercise ? await mergeExercise(drafts, exercise, backedUp, origin) : 'unknown';
    if (result !== undefined) results.set(backedUp.id, result);
  }
  for (const [name, value] of Object.entries(progress))
    if (isProgress(name) && drafts.store.get(name) === undefined) drafts.store.set(name, value);
  return results;
}

async function mergeExercise(
  drafts: Drafts,
  exercise: DraftExercise,
  { id, code, score, versions }: BackedUpExercise,
  origin: string,
): Promise<Merged | undefined> {
  const before = drafts.textOf(exercise);
  const hasVersions = versions.length === 0 || (await drafts.versions.add(id, versions));
  const hadWork = isOwnWork(exercise, before) && before !== code;
  // A ZIP of a whole clone has the stubs too, and those shouldn't replace anything.
  if (code === undefined || !isOwnWork(exercise, code)) {
    if (versions.length === 0) return undefined;
    return hasVersions ? 'only versions' : 'no space';
  }
  if ((hadWork && !hasVersions) || !(await drafts.replace(exercise, code, origin)))
    return 'no space';
  if (score) keepScore(id, score, drafts.store);
  if (!hasVersions) return 'without versions';
  return hadWork ? 'replaced' : 'taken';
}

function isProgress(name: string): boolean {
  return /:(?:read|caused|wins|answered:.*)$|^catch:/.test(name);
}
