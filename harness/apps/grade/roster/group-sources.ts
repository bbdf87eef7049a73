// Up to three sources say which group a hand-in belongs to: its name, the id of the member who sent it, and the class
// list's own column beside groups.csv. This file compares them, so that match-roster.ts can ask where they disagree.
import { uploadOn } from '../hand-ins/platforms.ts';
import { haveRivalCode, type Work } from '../hand-ins/work.ts';
import { type Owner, RosterIndex } from './roster-index.ts';
import type { Roster } from './roster.ts';

/** Whose a hand-in is, according to one source. */
export interface GroupClaim extends Owner {
  /** Completes "It belongs to these students by …". */
  readonly source: string;
}

export class GroupSources {
  readonly #roster: Roster;
  readonly #index: RosterIndex;
  /** Reads the class list as if there were no groups.csv. */
  readonly #listIndex: RosterIndex | undefined;

  constructor(roster: Roster, index: RosterIndex) {
    this.#roster = roster;
    this.#index = index;
    this.#listIndex = roster.teams && new RosterIndex(roster.teams.list);
  }

  /** Somebody who has changed groups may have sent files for both under one id. Those are one hand-in for each group. */
  splitByGroup<Row extends Work>(work: Row): readonly Row[] {
    const byGroup = Map.groupBy(
      work.attempts,
      ({ way }) => this.#index.groupCalled(uploadOn(way)?.name)?.group ?? '',
    );
    if ([...byGroup.keys()].filter(Boolean).length < 2) return [work];
    return [...byGroup.values()].map((attempts) => {
      const { way } = attempts[0]!;
      return { ...work, way, attempts, upload: uploadOn(way) };
    });
  }

  /** A claim for each set of students whom some source gives the hand-in to. Empty if the sources agree. */
  rivalClaims(work: Work): readonly GroupClaim[] {
    const { file, teams } = this.#roster;
    const [usual, another] = this.#index.ownersOf(work);
    if (usual === undefined || another) return [];
    const claims = [
      { ...usual, source: teams?.file ?? file },
      ...this.#bySender(work, usual),
      ...this.#byList(work),
    ];
    const membersOf = ({ students }: Owner) => students.map(({ line }) => line).join();
    const distinct = claims.filter(
      (claim) => claim === claims.find((it) => membersOf(it) === membersOf(claim)),
    );
    return distinct.length > 1 ? distinct : [];
  }

  /**
   * The groups in which two members have each handed in code of their own for the same exercise, if that's at least
   * half of the groups with a hand-in. Then groups.csv may be left over from another assignment.
   */
  groupsWorkingApart(works: readonly Work[]): readonly string[] {
    const handIns = works.flatMap((work) => {
      const group = this.#index.ownersOf(work)[0]?.group;
      const [sender] = this.#listIndex?.ownersOf(work) ?? [];
      if (!group) return [];
      // A file with the group's name was sent for the group, whichever member's id it has.
      const isForGroup = sender?.group || this.#index.groupCalled(work.upload?.name);
      return { work, group, sender: isForGroup ? undefined : sender?.students[0] };
    });
    const personal = handIns.filter(({ sender }) => sender);
    const apart = personal.filter(({ work, group, sender }) =>
      personal.some(
        (it) => it.group === group && it.sender !== sender && haveRivalCode(work, it.work),
      ),
    );
    const groupsIn = (all: typeof handIns) => [...new Set(all.map(({ group }) => group))];
    return 2 * groupsIn(apart).length >= groupsIn(handIns).length ? groupsIn(apart) : [];
  }

  /** Canvas names a group's file after the group and one member. Moodle's id is the group's own. */
  #bySender({ upload }: Work, usual: Owner): readonly GroupClaim[] {
    const { platform, students } = this.#roster;
    if (platform !== 'Canvas' || upload?.platform !== 'Canvas') return [];
    const sender = students.find(({ id }) => id === upload.id);
    if (!sender || usual.students.includes(sender)) return [];
    return [
      { ...(this.#index.groupOf(sender) ?? { students: [sender] }), source: "its sender's id" },
    ];
  }

  /** Moodle's groups hand in together. Those of other lists may be tutorials, unless the hand-in is named after one. */
  #byList(work: Work): readonly GroupClaim[] {
    const [owner, another] = this.#listIndex?.ownersOf(work) ?? [];
    const { file, students, platform } = this.#roster;
    const team = this.#listIndex?.groupOf(owner?.students[0]);
    const isTeam = owner?.group || (platform === 'Moodle' && team?.group !== MOODLE_NO_GROUP);
    if (!team || !isTeam || another) return [];
    const members = students.filter(({ line }) => team.students.some((it) => it.line === line));
    return [{ students: members, group: team.group, source: `the groups in ${file}` }];
  }
}

const MOODLE_NO_GROUP = 'Default group';
