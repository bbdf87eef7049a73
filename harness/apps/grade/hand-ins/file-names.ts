import { basename } from 'node:path';
import { oncePerCommand } from '../../../base/invocation.js';
import { type Exercise, exercises } from '../../../workspace/exercises/catalog.ts';
import { ARCHIVE } from './archive.ts';
import { uploadNamed } from './platforms.ts';

// Reads the names that students give to their files, such as `01_Lamport-Clock_Ada (2).ts`: which exercise a name
// mentions, and which words are left over that may name a person. Grading sorts hand-ins by both.

/** The exercises that a name mentions, however it's spelled: `LamportClock`, `lamport_clock`. */
export function exercisesNamed(name: string, all = knownExercises()): readonly Exercise[] {
  const letters = (text: string) => text.toLowerCase().replaceAll(/[^a-z]/g, '');
  const own = letters(uploadNamed(name)?.file ?? name);
  return all.filter(({ file }) => own.includes(letters(basename(file, '.ts'))));
}

/** Whether it may be an attempt. Editors and mail programs add `.txt`. */
export function isTypeScript(name: string): boolean {
  return /(?<!\.(?:test|config|d))\.(?:[mc]?ts|tsx)(?:[ (\d)]*\.txt)?$/i.test(name);
}

/**
 * What's left of a name without exercises and words like "final": `Ada` for `01_Lamport-Clock_Ada (2).ts`. A number, or a
 * word like `clock`, may be a student's, so it goes only if the work `isOnlyAbout` that exercise.
 */
export function ownerIn(name: string, isOnlyAbout = (_word: string) => false): string {
  let rest = name.replace(ARCHIVE, '').replace(ENDING, '');
  // "Download all" gives everybody this name, and My may also be a student's.
  rest = rest.replace(/(?<!\p{L})my-kata(?:-\d+$)?/iu, 'kata');
  for (const { id, file } of exercisesNamed(name)) {
    const words = basename(file, '.ts').replaceAll('-', '[\\W_]*');
    rest = rest.replace(new RegExp(`(?:^${id.slice(0, 3)})?${words}(?:-\\d$)?`, 'i'), ' ');
  }
  return rest
    .replaceAll(/\(\d+\)/g, ' ')
    .split(/[^\p{L}\p{M}\p{N}\p{So}]+/u)
    .filter((word) => !VERSION.test(word.toLowerCase()) && !isOnlyAbout(word.toLowerCase()))
    .join(' ');
}

/** The words that may name a person: `Ada` for `Ada-report.pdf`, and none for `kata-main` or `README.md`. */
export function personIn(name: string): string {
  return ownerIn(name)
    .split(' ')
    .filter((word) => !THING.test(word))
    .join(' ');
}

export function peopleAmong(names: readonly string[]): ReadonlySet<string> {
  return new Set(names.map(personIn).filter((person) => person !== ''));
}

/** The exercises are read only once, because an archive may have 100,000 names. */
function knownExercises(): readonly Exercise[] {
  return oncePerCommand('exercises to look for in names', exercises);
}

const ENDING = /(?:\.(?:[mc]?ts|tsx|txt|json|md|pdf|docx?|xlsx?|od[st]|html|png|jpe?g|db|ini))+$/i;
const THING =
  /^(?:patterns|of|distributed|systems|kata|main|src|code|solution|submission|essay|docs|part\d*|readme|notes|report|index|feedback|grades|roster|thumbs|desktop)$/i;
const VERSION =
  /^(?:|copy|kopie|copie|final|fixed|new|old|backup|exercise|(?:v|version|attempt)\d+)$/;
