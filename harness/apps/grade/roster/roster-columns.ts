// Recognises the column titles of a class list (see roster.ts), as platforms and instructors write them in several
// languages. Titles are compared in lower case, without accents, spaces and punctuation.
/** What a column of a class list says about a student. */
export type ColumnRole = keyof typeof TITLES;

/** Undefined for a title that isn't known. */
export function roleOf(title: string): ColumnRole | undefined {
  const letters = bare(title);
  return (Object.keys(TITLES) as ColumnRole[]).find((role) => TITLES[role].test(letters));
}

/** Where a title is, whatever its capitals, accents, spaces and punctuation. -1 if it's missing. */
export function indexOfTitle(titles: readonly string[], title: string): number {
  return titles.findIndex((it) => bare(it) === bare(title));
}

function bare(title: string): string {
  return title
    .normalize('NFKD')
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
    .toLowerCase();
}

const TITLES = {
  name: /^(?:(?:full|student)?names?|students?|person|vollstandigername|nom|nombre)$/,
  'first name': /^(?:(?:first|given|fore)names?|vornamen?|prenom)$/,
  'last name': /^(?:(?:last|family|sur|nach|familien)name|nomdefamille|apellidos?)$/,
  id: /^(?:id|canvasuserid)$/,
  identifier: /^(?:roster)?identifier$/,
  'GitHub login': /^githubusername$/,
  'number or login':
    /^(?:sid|sis(?:user|login)id|(?:id|student|matriculation|matrikel|matr)(?:id|number|nummer|no|nr)|username|login|email(?:address|adresse)?)$/,
  group: /^(?:groups?|groupname|team|gruppe)$/,
  status: /^status$/,
};
