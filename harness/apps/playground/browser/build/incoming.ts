// Checks code that comes into the editor from outside, in a shared link or in an opened file. `fromLink` and `fromFile`
// return the code if it's meant for an exercise of this page, and otherwise a `Refusal`. Broken code comes in like any
// other, because that's what people send when they ask for help.
import { flawOfFormat } from '../../../../teaching/attempt/flaws.ts';
import { type Link, decodeLink } from '../../link.ts';
import { savedText } from '../../../../teaching/attempt/saved-text.ts';
import type { PageExercise } from '../exercise.ts';
import { nameBeforeSaving } from './chosen-files.ts';
import { formatBytes, LIMITS } from '../../../../teaching/attempt/limits.ts';

interface Refusal {
  readonly kind: 'refused';
  /** Tells the user why the code was left out. */
  readonly sentence: string;
}

interface AcceptedFile {
  readonly kind: 'accepted';
  readonly exercise: PageExercise;
  readonly code: string;
}

interface AcceptedLink {
  readonly kind: 'accepted';
  readonly code: string;
  readonly link: Link;
  /** A warning about the link's run, or ''. */
  readonly sentence: string;
}

/** The code and the run in a link. */
export async function fromLink(
  hash: string,
  exercise: PageExercise,
): Promise<AcceptedLink | Refusal> {
  const [name = '', part = ''] = hash.slice(1).split('=');
  const link = await decodeLink(part);
  if (link === 'cut off') return refuse(CUT_OFF);
  if (link === 'too large') return refuse(TOO_LARGE);
  if (link === 'other version' || !exercise.id.startsWith(name)) return refuse(OTHER_LINK);
  const { code: sent = exercise.stub, tests = exercise.version } = link;
  const code = sent.replaceAll(/\r\n?/g, '\n');
  if (tests === exercise.version) return { kind: 'accepted', code, link, sentence: '' };
  const replay = link.replay && { ...link.replay, isOfOtherTests: true };
  return { kind: 'accepted', code, link: { ...link, replay }, sentence: CHANGED };
}

/**
 * The address of a link whose code belongs to another exercise than the open one. A link has only a number, and an
 * instructor's exercise may share that with a newer one of the kata, or have got another since.
 */
export async function redirectLink(
  hash: string,
  open: PageExercise,
  all: readonly PageExercise[],
): Promise<string | undefined> {
  const [, part = ''] = hash.split('=');
  const link = await decodeLink(part);
  if (typeof link === 'string' || open.outage) return undefined;
  const { code, tests } = link;
  const candidates = [open, ...all.filter(({ id }) => id.startsWith(open.id.slice(0, 2))), ...all];
  const owner =
    candidates.find(({ version }) => version === tests) ??
    findOwner(
      code ?? open.stub,
      open,
      candidates.filter(({ outage }) => !outage),
    );
  return owner === open ? undefined : `#${owner.id}=${part}`;
}

export async function fromFile(
  file: Pick<File, 'name' | 'size' | 'arrayBuffer'>,
  all: readonly PageExercise[],
  open: PageExercise,
): Promise<AcceptedFile | Refusal> {
  const name = nameBeforeSaving(file.name);
  const exercise = all.find((each) => each.file === name);
  if (exercise === undefined)
    return refuse(
      `${file.name} doesn't belong to any exercise. Open a file like ${open.file}. Choose the files that it imports together with it.`,
    );
  if (file.size > LIMITS.attemptBytes)
    return refuse(
      `${file.name} has more than ${formatBytes(LIMITS.attemptBytes)}, which is too long for an answer. Your code here is unchanged.`,
    );
  const code = savedText(new Uint8Array(await file.arrayBuffer()));
  // An empty editor can be downloaded too.
  const flaw = code.trim() === '' ? undefined : flawOfFormat(code, file.name);
  if (flaw !== undefined) return refuse(`${flaw.sentence} ${flaw.remedy}`);
  const owner = findOwner(code, exercise, all);
  if (owner === exercise) return { kind: 'accepted', exercise, code };
  return refuse(
    `${file.name} has the code of another exercise, "${owner.title}", so it hasn't replaced your code for "${exercise.title}". Rename it to ${owner.file}, and open it again.`,
  );
}

function refuse(sentence: string): Refusal {
  return { kind: 'refused', sentence };
}

/**
 * The exercise that some code was written for. That's the `named` one, unless the code lacks a name that its tests
 * need, and is clearly more like another. A missing name alone may just be a typo. Code with all the names always
 * stays, because people begin a project with a copy of their earlier answer.
 */
function findOwner(code: string, named: PageExercise, all: readonly PageExercise[]): PageExercise {
  const declared = new Set(code.match(/(?<=\b(?:class|function|const|let)\s)\w+/g));
  const lines = linesIn(code);
  const compare = (exercise: PageExercise) => {
    const { names } = exercise.tests;
    const found = names.filter((name) => declared.has(name)).length;
    const { stub, carried = '' } = exercise;
    const kept = linesIn(`${stub}\n${carried}`).intersection(lines).size;
    // A later exercise's stub may contain an earlier one's answer, so the lines that the code lacks count against it.
    const byLines = Math.max(0, kept - linesIn(stub).difference(lines).size);
    const hasAllNames = found === names.length;
    return {
      exercise,
      hasAllNames,
      isAlike: hasAllNames || byLines > 0,
      likeness: found + byLines,
    };
  };
  const own = compare(named);
  if (own.hasAllNames) return named;
  const rivals = all.map(compare).filter((it) => it.isAlike && it.likeness > own.likeness);
  return rivals.toSorted((a, b) => b.likeness - a.likeness)[0]?.exercise ?? named;
}

/** The different lines of some code, without their spaces, and without those that only have brackets. */
function linesIn(code: string): ReadonlySet<string> {
  const lines = code.split('\n').map((line) => line.replaceAll(/\s/g, ''));
  return new Set(lines.filter((line) => /\w/.test(line)));
}

const CUT_OFF =
  'A part of that link is missing, so it brought no code and no run. Some chat programs cut long links, so ask for the file instead.';
const TOO_LARGE = `That link unpacks to more than ${formatBytes(LIMITS.linkBytes)}, so we left its code and its run out. Ask for the file instead.`;
const OTHER_LINK =
  'That link is from another version of this page, so we left its code and its run out.';
const CHANGED = 'That link is from another version of the tests, so its run may differ.';
