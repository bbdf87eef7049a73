// Decides where a lab opens and with whose code, and keeps the page's address up to date.
import { Credit } from '../../../tour/browser/credit.ts';
import { formatAddress, MY_CODE, type StagePlace } from '../../address.ts';
import { fromLink } from '../build/incoming.ts';
import { readVisitorFile } from '../build/workbench.ts';
import type { PageExercise } from '../exercise.ts';
import { isAnswered } from '../site/progress.ts';
import {
  formatLabPath,
  formatLabSettings,
  type LabPlace,
  parseLabPath,
  startLabAt,
} from './lab-path.ts';
import type { WhoseCode } from './lab-result.ts';
import { LabStage } from './lab-stage.ts';
import type { LinkedCode } from './lab-view.ts';
import type { PageLab, PageLabQuestion } from './page-lab.ts';

/** What a link has brought. */
export interface LabArrival {
  /** A sentence about a link that can't be used, or ''. */
  readonly notice: string;
  readonly linked?: LinkedCode;
}

/** How a lab was left. A copy goes into the browser's history, so that it outlasts a reload. */
interface LabVisit {
  readonly path: string;
  readonly hasTried: boolean;
  readonly whose: WhoseCode;
  readonly linked: LinkedCode | undefined;
}

/** How each lab was left since the page was loaded, so that a trip to the editor loses no settings. */
const lastVisits = new Map<PageLab, LabVisit>();
/** How each question was left, because a later step of the task may need the network that won it. */
const lastTries = new Map<PageLabQuestion | undefined, LabVisit>();

/** Shows the stage Lab, and returns the function that ends it. */
export function openLabStage(
  screen: HTMLElement,
  exercise: PageExercise,
  { entry, path }: StagePlace,
  arrival: LabArrival | undefined,
): () => void {
  const lab = exercise.lab!;
  const inHistory: LabVisit | undefined = history.state?.labVisit;
  const { place, notice } = findPlace(exercise.id, lab, path);
  const myCode = readVisitorFile(exercise).code;
  const code = chooseCode(exercise, myCode, place, arrival, inHistory ?? lastVisits.get(lab));
  const { question, settings, seed } = place;
  const run = formatLabSettings(lab, place);
  const hasTried = [lastTries.get(question), inHistory].some(
    (visit) =>
      visit?.hasTried && formatLabSettings(lab, parseLabPath(lab, visit.path).place) === run,
  );
  const credit = new Credit(`${exercise.id}:lab/${question?.id ?? ''}`);
  credit.arrive(run, { isStart: run === formatLabSettings(lab, startLabAt(lab, question, false)) });
  const stage = new LabStage(
    screen,
    {
      exercise,
      lab,
      question,
      settings,
      seed,
      myCode,
      ...code,
      hasTried,
      gift: credit.gift,
      reply: 'none',
    },
    credit,
    arrival?.notice || notice,
    (moved) => {
      const labVisit: LabVisit = {
        path: formatLabPath(lab, { ...moved, isMine: moved.whose === 'mine' }),
        hasTried: moved.hasTried,
        whose: moved.whose,
        linked: moved.linked,
      };
      lastVisits.set(lab, labVisit);
      if (moved.question) lastTries.set(moved.question, labVisit);
      const address = formatAddress(entry.name, 'lab', labVisit.path);
      const noted = credit.noteRun(formatLabSettings(lab, moved));
      history.replaceState({ ...noted, labVisit }, '', address);
    },
  );
  return () => stage.close();
}

/** Without a question in the path, a lab opens as it was left. The first time, Build leads to free play, and all else to the next question. */
function findPlace(id: string, lab: PageLab, path: string): { place: LabPlace; notice: string } {
  if (path !== '' && path !== MY_CODE) {
    const { place, notice } = parseLabPath(lab, path);
    const namesOnlyQuestion =
      path === formatLabPath(lab, startLabAt(lab, place.question, place.isMine));
    const last = namesOnlyQuestion && lastTries.get(place.question);
    const { settings, seed } = last ? parseLabPath(lab, last.path).place : place;
    return { place: { ...place, settings, seed }, notice };
  }
  const last = lastVisits.get(lab);
  if (last) return parseLabPath(lab, `${last.path}/${path}`);
  const isMine = path === MY_CODE;
  const next = lab.questions.find((question) => !isAnswered(id, question.id));
  return { place: startLabAt(lab, isMine ? undefined : next, isMine), notice: '' };
}

/** A link's code goes on running until the visitor chooses other code. If the editor has the same text, it's their own. */
function chooseCode(
  { solution }: PageExercise,
  myCode: string,
  { isMine }: LabPlace,
  arrival: LabArrival | undefined,
  before: LabVisit | undefined,
): Pick<LabVisit, 'whose' | 'linked'> {
  const linked = arrival?.linked ?? before?.linked;
  const runsLinked = arrival?.linked !== undefined || (before?.whose === 'link' && !isMine);
  const isOwn = linked?.code === myCode;
  const otherwise = isMine || solution === undefined ? 'mine' : 'ours';
  if (isOwn) return { whose: runsLinked ? 'mine' : otherwise, linked: undefined };
  return { whose: runsLinked ? 'link' : otherwise, linked };
}

/** Reads the code of a link. An untouched stub could show nothing, so then the lab opens as if there were no link. */
export async function takeCodeToLab(exercise: PageExercise, part: string): Promise<LabArrival> {
  const came = await fromLink(`#${exercise.id}=${part}`, exercise);
  if (came.kind === 'refused') return { notice: came.sentence };
  const isUntouched = [exercise.stub, exercise.blank].includes(came.code);
  return isUntouched ? { notice: '' } : { notice: '', linked: { code: came.code, part } };
}
