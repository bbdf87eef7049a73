// Finds the student or the group in a class list that a hand-in belongs to, by a platform's id, or by a name, login or
// student number in its path. Names are indexed without capitals, accents and spaces, and in each rotation of their
// words, so that `lee_ada.zip` finds Ada Lee.
import { basename } from 'node:path';
import { hasDownloadName } from '../../../teaching/attempt/download.ts';
import { ARCHIVE } from '../hand-ins/archive.ts';
import type { Submitter } from '../hand-ins/gradescope-export.ts';
import { uploadOn } from '../hand-ins/platforms.ts';
import type { Roster, Student } from './roster.ts';
import type { Work } from '../hand-ins/work.ts';

/** Who may have handed something in: one student, or the members of a group. */
export interface Owner {
  readonly students: readonly Student[];
  readonly group?: string | undefined;
}

/** Looks hand-ins up in a class list. */
export class RosterIndex {
  readonly #platform: Roster['platform'];
  readonly #students: readonly Student[];
  readonly #handsInAsGroups: boolean;
  readonly #byId = new Map<string, Student>();
  readonly #byName = new Map<string, Set<Owner>>();
  readonly #groups = new Map<string, { students: Student[]; group: string }>();
  /** A file's name may lack the signs that tell the groups `C` and `C++` apart. */
  readonly #groupsByLetters: ReadonlyMap<string, readonly Owner[]>;

  constructor({ platform, students, teams }: Roster) {
    this.#handsInAsGroups = teams !== undefined;
    this.#platform = platform;
    this.#students = students;
    for (const student of students) {
      const { id, name, aliases } = student;
      if (id) this.#byId.set(id, student);
      const owner = { students: [student] };
      // One or two digits in a file's name are more likely an exercise's.
      const logins = aliases
        .map((it) => plainSpellingOf(it.replace(/@.*/, '')))
        .filter((it) => !/^\d{0,2}$/.test(it));
      for (const key of [...spellingsOf(name), ...logins]) this.#add(key, owner);
    }
    for (const [key, members] of Map.groupBy(students, ({ group }) => groupKeyOf(group)))
      if (key !== '') this.#groups.set(key, { students: members, group: members[0]!.group });
    this.#groupsByLetters = Map.groupBy(this.#groups.values(), (it) => plainSpellingOf(it.group));
  }

  /**
   * Everybody whom a hand-in fits. The platform's id decides, and without one, the outermost name that fits anybody.
   */
  ownersOf(work: Work): readonly Owner[] {
    const owners = this.#findOwners(work);
    if (!this.#handsInAsGroups) return owners;
    return [...new Set(owners.map((owner) => this.groupOf(owner.students[0]) ?? owner))];
  }

  groupOf(student: Student | undefined): Owner | undefined {
    return this.groupCalled(student?.group);
  }

  groupCalled(name = ''): Owner | undefined {
    const letters = plainSpellingOf(name);
    const [alike, another] = (letters && this.#groupsByLetters.get(letters)) || [];
    return this.#groups.get(groupKeyOf(name)) ?? (another ? undefined : alike);
  }

  #findOwners({ way, name, upload, submitter }: Work): readonly Owner[] {
    if (submitter) return this.#studentsLike(submitter).map((it) => ({ students: [it] }));
    // A group's upload has the id of one member, or of the group.
    const team = this.groupCalled(upload?.name);
    if (team) return [team];
    const named = uploadOn(way);
    const student = this.#byId.get(named?.id ?? '');
    if (named?.id && named.platform === this.#platform) {
      const isTeam = student?.group && named.name.startsWith(`${student.group}-`);
      if (student) return [{ students: [student], group: isTeam ? student.group : undefined }];
      if (upload) return [];
    }
    const parts = upload ? [upload.name] : [name ?? '', ...way.slice(1), basename(way[0])];
    const owners = parts.map((part) => this.#namedIn(part)).find((it) => it.length > 0) ?? [];
    const withId = owners.filter(({ students }) => students[0] === student);
    return withId.length > 0 ? withId : owners;
  }

  /** The student number or the email address decides, and if neither is listed, the whole name. */
  #studentsLike({ name, id, email }: Submitter): readonly Student[] {
    const keys = new Set([id, email].filter(Boolean).map((it) => it.toLowerCase()));
    // In a platform's list, the first alias is its own id, which may equal somebody else's student number.
    const known = this.#students.filter(({ aliases }) =>
      aliases.slice(this.#platform ? 1 : 0).some((it) => keys.has(it.toLowerCase())),
    );
    return known.length > 0 ? known : this.#students.filter((it) => isSameName(it.name, name));
  }

  #namedIn(text: string): readonly Owner[] {
    // Somebody's login may be `my` or `kata`.
    if (hasDownloadName(text)) return [];
    const words = wordsIn(text.replace(ARCHIVE, ''));
    const hits: (readonly Owner[])[] = [];
    // GitHub Classroom's repositories end in the login or the team.
    let covered = this.#platform === 'GitHub' ? words.length - 1 : 0;
    // The longest name counts: "Ada Lee Kim" doesn't name Ada Lee as well.
    for (const start of words.keys())
      for (let end = words.length; end > Math.max(start, covered); end--) {
        const key = words.slice(start, end).join('');
        const teams = /\D/.test(key) ? this.#groupsByLetters.get(key) : undefined;
        const owners = [...(this.#byName.get(key) ?? teams ?? [])];
        if (owners.length === 0) continue;
        hits.push(owners);
        covered = end;
      }
    // A student number beside a name tells namesakes apart.
    const all = [...new Set(hits.flat())];
    const common = all.filter((owner) => hits.every((hit) => hit.includes(owner)));
    return common.length > 0 ? common : all;
  }

  #add(key: string, owner: Owner): void {
    this.#byName.set(key, (this.#byName.get(key) ?? new Set<Owner>()).add(owner));
  }
}

/** Whether two names differ only in capitals, accents, punctuation, or in whether the family name comes first. */
export function isSameName(one: string, other: string): boolean {
  return spellingsOf(one).includes(plainSpellingOf(other));
}

function spellingsOf(name: string): readonly string[] {
  const words = wordsIn(name);
  return words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
}

/** `RED` and `Red.` are one group, but `1.1` and `11` are two, and so are `C` and `C++`. */
export function groupKeyOf(group: string): string {
  const signs = group.match(/[\p{So}+*]|#(?! ?\d)/gu) ?? [];
  const numbers = group.match(/\d+/g) ?? [];
  return [plainSpellingOf(group), ...numbers, ...signs].join(' ').trim();
}

function plainSpellingOf(name: string): string {
  return wordsIn(name).join('');
}

function wordsIn(text: string): readonly string[] {
  const bare = text
    .normalize('NFD')
    .replaceAll(/[\u0300-\u036F]/g, '')
    .toLowerCase();
  return bare.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}
