// Decides where a lab opens and with whose code, and keeps the page's address up to date.
import { formatAddress, MY_CODE, type StagePlace } from '../../address.ts';
import { fromLink } from '../build/incoming.ts';
import { readVisitorFile } from '../build/workbench.ts';
import type { PageExercise } from '../exercise.ts';
import { isAnswered } from '../site/progress.ts';
import { formatLabPath, type LabPlace, parseLabPath, startLabAt } from './lab-path.ts';
import { LabStage } from './lab-stage.ts';
import type { PageLab, PageLabQuestion } from './page-lab.ts';

/** What has become of the code in a link. */
export interface LabArrival {
  readonly notice: string;
  readonly isMine: boolean;
}

/** Where each lab was left during this visit, so that a trip to the editor loses no settings. */
const lastPaths = new Map<PageLab, string>();
/** How each question was left, because a later step of the task may need the network that won it. */
const lastPlaces = new Map<PageLabQuestion | undefined, LabPlace>();

/** Shows the stage Lab, and returns the function that ends it. */
export function openLabStage(
  screen: HTMLElement,
  exercise: PageExercise,
  { entry, path }: StagePlace,
  arrival: LabArrival | undefined,
): () => void {
  const lab = exercise.lab!;
  const { place, notice } = findPlace(exercise.id, lab, path);
  const isMine = exercise.solution === undefined || (arrival ?? place).isMine;
  const myCode = readVisitorFile(exercise).code;
  const hasTried = !isAtStart(lab, place) || place.question?.free.length === 0;
  const state = { ...place, isMine, hasTried, exercise, lab, myCode, reply: 'none' } as const;
  const stage = new LabStage(screen, state, arrival?.notice || notice, (moved) => {
    const movedPath = formatLabPath(lab, moved);
    lastPaths.set(lab, movedPath);
    if (moved.question) lastPlaces.set(moved.question, moved);
    history.replaceState(history.state, '', formatAddress(entry.name, 'lab', movedPath));
  });
  return () => stage.close();
}

function isAtStart(lab: PageLab, place: LabPlace): boolean {
  return (
    formatLabPath(lab, place) === formatLabPath(lab, startLabAt(lab, place.question, place.isMine))
  );
}

/** Without a question in the path, a lab opens as it was left. The first time, Build leads to free play, and all else to the next question. */
function findPlace(id: string, lab: PageLab, path: string): { place: LabPlace; notice: string } {
  if (path !== '' && path !== MY_CODE) {
    const { place, notice } = parseLabPath(lab, path);
    const namesOnlyQuestion =
      path === formatLabPath(lab, startLabAt(lab, place.question, place.isMine));
    const { settings, seed } = (namesOnlyQuestion && lastPlaces.get(place.question)) || place;
    return { place: { ...place, settings, seed }, notice };
  }
  if (lastPaths.has(lab)) return parseLabPath(lab, `${lastPaths.get(lab)}/${path}`);
  const isMine = path === MY_CODE;
  const next = lab.questions.find((question) => !isAnswered(id, question.id));
  return { place: startLabAt(lab, isMine ? undefined : next, isMine), notice: '' };
}

/** Makes the code of a link "My code". An untouched stub could show nothing, so then the lab begins with ours. */
export async function takeCodeToLab(exercise: PageExercise, link: string): Promise<LabArrival> {
  const came = await fromLink(`#${exercise.id}=${link}`, exercise);
  return { notice: typeof came === 'string' ? came : KEPT, isMine: false };
}

const KEPT =
  '"My code" came with this link. Your earlier code is kept: in Build, choose "Bring back" under "More".';
