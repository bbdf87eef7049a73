// The files that a visitor downloads: one exercise for a clone, or all their code in a ZIP. A browser keeps its storage
// by host and port, so the second is how the work gets to a room that has another address tomorrow.
import {
  attemptEntries,
  DOWNLOAD,
  type DownloadedAttempt,
  parseJsonDownload,
} from '../../../../teaching/attempt/download.ts';
import { savedText } from '../../../../teaching/attempt/saved-text.ts';
import { type PageExercise, shortNameOf } from '../exercise.ts';
import { keepPoints, markMilestone, pointsOf } from '../site/progress.ts';
import { AttemptDraft } from './draft.ts';
import { readZip, writeZip, type ZipFile } from './zip.ts';

/** Downloads one exercise's file, and returns what to tell the visitor. */
export function downloadAttempt(exercise: PageExercise, text: string): string {
  saveAs(exercise.file, new Blob([text]));
  return `To continue on your laptop, put it into ${folderOf(exercise)} and run npm test ${shortNameOf(exercise)}.`;
}

/**
 * Downloads a ZIP with each exercise that the visitor has worked on, and returns what to tell them. The points come along,
 * or else each exercise would look unsolved until it's opened again. They're comments, so a clone only gets the attempts.
 */
export function downloadWork(exercises: readonly PageExercise[]): string {
  const files = exercises.flatMap((exercise): readonly ZipFile[] => {
    const { text, isUntouched } = new AttemptDraft(exercise);
    const name = `${folderOf(exercise)}/${exercise.file}`;
    return isUntouched ? [] : [{ name, text, comment: `${pointsOf(exercise.id)} points` }];
  });
  if (files.length === 0) return "You haven't written any code in this browser yet.";
  saveAs(DOWNLOAD, writeZip(files, new Date()));
  return `${DOWNLOAD} has all your code. Unpack it in a clone, or choose "Open" under "More" in any browser.`;
}

/** Stores the file's code, with a copy of any that it replaces, and returns what to tell the visitor. */
export async function restoreWorkFile(
  file: File,
  exercises: readonly PageExercise[],
): Promise<string> {
  const attempts = await attemptsIn(file, exercises);
  if (attempts === undefined)
    return `${file.name} isn't a file from "Download all", or it's damaged. Your code here is unchanged.`;
  if (attempts.length === 0) return `${file.name} has no code in it.`;
  const [restored, replaced, unknown]: [string[], string[], string[]] = [[], [], []];
  for (const { id, points, code } of attempts) {
    const exercise = exercises.find((each) => each.id === id);
    if (exercise === undefined) {
      unknown.push(id);
      continue;
    }
    const draft = new AttemptDraft(exercise);
    if (!draft.isUntouched && draft.text !== code) replaced.push(shortNameOf(exercise));
    // A ZIP that was packed again has no points.
    keepPoints(id, points ?? (draft.text === code ? pointsOf(id) : 0));
    draft.replace(code);
    if (points === 100) markMilestone(id, 'done');
    restored.push(shortNameOf(exercise));
  }
  const sentences = [
    restored.length > 0 && `Your code for ${restored.join(', ')} is back.`,
    replaced.length > 0 &&
      `To return to what you had here in ${replaced.join(', ')}, choose "Bring back" under "More".`,
    unknown.length > 0 && `This page doesn't have ${unknown.join(', ')}, so keep the file.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Where a clone has the exercise's file. */
function folderOf({ id, outage }: PageExercise): string {
  return `exercises/${outage ? 'outages/' : ''}${id}`;
}

function saveAs(name: string, content: Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
}

/** The attempts in a ZIP or a `my-kata.json`. Undefined if any of them is damaged, or they aren't one person's. */
async function attemptsIn(
  file: File,
  exercises: readonly PageExercise[],
): Promise<readonly DownloadedAttempt[] | undefined> {
  try {
    const bytes = await file.arrayBuffer();
    if (!/\.zip$/i.test(file.name)) return parseJsonDownload(new Uint8Array(bytes));
    const attempts = attemptEntries(readZip(bytes), exercises)?.map(async ({ id, entry }) => {
      const [, points] = /^(\d\d?(?:\.\d+)?|100) points$/.exec(entry.comment) ?? [];
      const code = savedText(await entry.read());
      return { id, code, points: points === undefined ? undefined : Number(points) };
    });
    return attempts && (await Promise.all(attempts));
  } catch {
    return undefined;
  }
}
