// The part of an address after `#07/lab/`, such as `stall/cut:s1-s2,s3-s4/run-2/mine`. It has the question, the settings
// that differ from its start, the seed, and whose code runs.
import { type LabSettings, parseControlValue } from '../../../../teaching/lab/controls.ts';
import { changeSettings } from '../../../../teaching/lab/judge-question.ts';
import { MY_CODE } from '../../address.ts';
import type { PageLab, PageLabQuestion } from './page-lab.ts';

export interface LabPlace {
  /** Undefined in free play. */
  readonly question: PageLabQuestion | undefined;
  readonly settings: LabSettings;
  readonly seed: number;
  readonly isMine: boolean;
}

const FREE_PLAY = 'free';

export function startLabAt(
  lab: PageLab,
  question: PageLabQuestion | undefined,
  isMine: boolean,
): LabPlace {
  return { question, settings: changeSettings(lab.start, question?.start ?? {}), seed: 1, isMine };
}

export function formatLabPath(
  lab: PageLab,
  { question, settings, seed, isMine }: LabPlace,
): string {
  const start = startLabAt(lab, question, isMine);
  const changes = Object.entries(settings)
    .filter(([name, value]) => `${value}` !== `${start.settings[name]}`)
    .map(([name, value]) => `${encode(name)}:${encode(`${value}`)}`);
  return [
    encode(question?.id ?? FREE_PLAY),
    ...changes,
    seed !== start.seed && `run-${seed}`,
    isMine && MY_CODE,
  ]
    .filter(Boolean)
    .join('/');
}

/** The path of a question's settings, which is the same for every seed and all code. */
export function formatLabSettings(
  lab: PageLab,
  { question, settings }: Pick<LabPlace, 'question' | 'settings'>,
): string {
  return formatLabPath(lab, { ...startLabAt(lab, question, false), settings });
}

/** Takes from a path whatever fits the lab. `notice` is a sentence about the rest, or ''. */
export function parseLabPath(lab: PageLab, path: string): { place: LabPlace; notice: string } {
  const [id, ...parts] = path.split('/').filter(Boolean).map(decode);
  const question = lab.questions.find((each) => each.id === id);
  const refused = question || id === FREE_PLAY ? [] : [id];
  let place = startLabAt(lab, question, false);
  for (const part of parts) {
    const change = parsePart(lab, place, part);
    if (change === undefined) refused.push(part);
    place = { ...place, ...change };
  }
  const notice = `We left out "${refused.join('" and "')}" from that link, because it can't be chosen here.`;
  return { place, notice: refused.length > 0 ? notice : '' };
}

function parsePart(
  lab: PageLab,
  { question, settings }: LabPlace,
  part: string,
): Partial<LabPlace> | undefined {
  if (part === MY_CODE) return { isMine: true };
  const seed = lab.seeds.find((each) => part === `run-${each}`);
  if (seed !== undefined) return { seed };
  // A link may be from a release in which this lab had several runs.
  if (lab.seeds.length === 1 && /^run-[2-5]$/.test(part)) return {};
  const [, name = '', text = ''] = /^(.*?):(.*)$/.exec(part) ?? [];
  // Changing a fixed control would win a question without answering it.
  if (!(question?.free ?? Object.keys(lab.controls)).includes(name)) return undefined;
  const value = parseControlValue(lab.controls[name]!, text);
  return value === undefined ? undefined : { settings: { ...settings, [name]: value } };
}

function encode(text: string): string {
  return encodeURIComponent(text).replaceAll('%2C', ',');
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // The link was cut off inside an escape, so this part will be refused.
    return text;
  }
}
