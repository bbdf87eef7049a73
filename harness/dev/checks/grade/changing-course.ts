// The model of an assignment whose circumstances change between two runs. It knows what the lecturer means, what the
// platform has, and where the lecturer's files have fallen behind, but nothing of how `grade` works.
export const CLASS = ['Ada', 'Bob', 'Cy', 'Di'] as const;
export const COLUMNS = ['week1', 'week2', 'week3', 'week4'] as const;
export const BOTH_EXERCISES = ['00', '01'] as const;

export type Classmate = (typeof CLASS)[number];
export type Team = 'Red' | 'Blue';
export type Teams = Readonly<Record<Classmate, Team>>;

/** All that decides everybody's marks. */
export interface MarkingRules {
  readonly exercises: readonly string[];
  readonly column: string;
  /** The course file's, in percent. */
  readonly cap: number;
  /** The course file's, for exercise 00. */
  readonly weight: number;
  /** The points of a private guarantee of exercise 00, which only flawless code passes. */
  readonly privatePoints: number;
}

/** One submission on the platform. A later one has a higher `serial`. */
export interface PlatformAttempt {
  readonly serial: number;
  readonly owner: Classmate | Team;
  readonly sender: Classmate;
  /** The points that the public tests give, by exercise. */
  readonly files: Readonly<Record<string, number>>;
}

/** What the lecturer may be asked about. */
export type Circumstance =
  | keyof MarkingRules
  | 'missing file'
  | 'stale list'
  | 'ownerless file'
  | 'stale groups'
  | 'former member'
  | 'two senders'
  | 'copied folder'
  | 'undecided version';

const FIRST_TEAMS: Teams = { Ada: 'Red', Bob: 'Red', Cy: 'Blue', Di: 'Blue' };
const FIRST_RULES: MarkingRules = {
  exercises: BOTH_EXERCISES,
  column: COLUMNS[0],
  cap: 100,
  weight: 1,
  privatePoints: 0,
};

/** What the platform and the lecturer know about one assignment. */
export class ModelAssignment {
  readonly attempts: PlatformAttempt[] = [];
  /** Of each exercise, the lecturer means the latest version among these. */
  readonly downloaded = new Set<PlatformAttempt>();
  /** By `versionOf`. The lecturer may also have decided to take what the tests give. */
  readonly decisions = new Map<string, number | 'tests'>();
  /** The rules of the last run, and whose work it showed for each student. */
  shown: { rules: MarkingRules; owners: ReadonlyMap<Classmate, string> } | undefined;
  meant: MarkingRules;
  /** Undefined if everybody works alone. */
  teams: Teams | undefined;

  constructor(meant: MarkingRules, teams: Teams | undefined) {
    this.meant = meant;
    this.teams = teams;
  }
}

/** What the lecturer's files say, which may not be what they mean. */
export interface Paperwork {
  rules: MarkingRules;
  teams: Teams | undefined;
  handIns: ReadonlySet<PlatformAttempt>;
  isListStale: boolean;
  /** Whether the folder still has another assignment's table and results. */
  isCopy: boolean;
}

export class ChangingCourse {
  readonly isMoodle: boolean;
  /** The changes that a run has met, in any course of this search. */
  readonly played: Set<string>;
  readonly enrolled = new Set<Classmate>(CLASS);
  readonly paperwork: Paperwork;
  assignment: ModelAssignment;
  /** How many assignments there were before this one. */
  nth = 0;
  serial = 0;
  readonly #gradebook = new Map<string, number>();

  constructor({ isMoodle = false, isGroup = false }, played: Set<string>) {
    this.played = played;
    const teams = isGroup ? FIRST_TEAMS : undefined;
    this.isMoodle = isMoodle;
    this.assignment = new ModelAssignment(FIRST_RULES, teams);
    this.paperwork = {
      rules: FIRST_RULES,
      teams,
      handIns: new Set(),
      isListStale: false,
      isCopy: false,
    };
  }

  cellOf(student: Classmate, column = this.assignment.meant.column): number | undefined {
    return this.#gradebook.get(`${column} ${student}`);
  }

  enter(student: Classmate, mark: number): void {
    this.#gradebook.set(`${this.assignment.meant.column} ${student}`, mark);
  }

  ownerOf(student: Classmate): Classmate | Team {
    return this.assignment.teams?.[student] ?? student;
  }

  membersOf(owner: string): readonly Classmate[] {
    return CLASS.filter((it) => this.enrolled.has(it) && this.ownerOf(it) === owner);
  }

  /** A download only has the last attempt of each student or group that's still there. */
  lastAttempts(): readonly PlatformAttempt[] {
    const last = new Map(this.assignment.attempts.map((it) => [it.owner, it]));
    return [...last.values()].filter(({ owner }) => this.membersOf(owner).length > 0);
  }

  /** The attempt whose file the lecturer means. */
  attemptFor(
    student: Classmate,
    exercise: string,
    among: ReadonlySet<PlatformAttempt> = this.assignment.downloaded,
  ): PlatformAttempt | undefined {
    return this.assignment.attempts.findLast(
      (it) => among.has(it) && it.owner === this.ownerOf(student) && exercise in it.files,
    );
  }

  /** A version is known by its points. */
  pointsOf(
    student: Classmate,
    exercise: string,
    among?: ReadonlySet<PlatformAttempt>,
  ): number | undefined {
    return this.attemptFor(student, exercise, among)?.files[exercise];
  }

  versionOf(student: Classmate, exercise: string): string {
    return `${student} ${exercise} ${this.ownerOf(student)} ${this.pointsOf(student, exercise)}`;
  }

  /** The mark out of 100 that the lecturer means. Undefined without a hand-in. */
  markOf(student: Classmate): number | undefined {
    const { meant, decisions } = this.assignment;
    if (!this.enrolled.has(student)) return undefined;
    let earned = 0;
    let possible = 0;
    for (const exercise of meant.exercises) {
      const points = this.pointsOf(student, exercise);
      if (points === undefined) return undefined;
      const weight = exercise === '00' ? meant.weight : 1;
      const most = exercise === '00' ? 100 + meant.privatePoints : 100;
      const tested = points === 100 ? most : Math.min(points, (most * meant.cap) / 100);
      const decided = decisions.get(this.versionOf(student, exercise));
      earned += weight * (typeof decided === 'number' ? decided : tested);
      possible += weight * most;
    }
    return Number(((100 * earned) / possible).toFixed(2));
  }

  /** Whatever is unusual about the next run. Without any of it, that run is on the manual's own path. */
  circumstances(): readonly Circumstance[] {
    const { paperwork, assignment, enrolled } = this;
    const { shown, teams, meant } = assignment;
    const hasWorkThat = (is: (student: Classmate, exercise: string) => boolean) =>
      [...enrolled].some((student) => meant.exercises.some((exercise) => is(student, exercise)));
    const hasChanged = (rule: keyof MarkingRules) =>
      shown !== undefined && `${shown.rules[rule]}` !== `${paperwork.rules[rule]}`;
    const handIns = [...paperwork.handIns];
    const downloaded = [...assignment.downloaded];
    const holds: Record<Circumstance, boolean> = {
      exercises: hasChanged('exercises'),
      column: hasChanged('column'),
      cap: hasChanged('cap'),
      weight: hasChanged('weight'),
      privatePoints: hasChanged('privatePoints'),
      'missing file': hasWorkThat(
        (...work) => this.pointsOf(...work, paperwork.handIns) !== this.pointsOf(...work),
      ),
      'stale list': paperwork.isListStale,
      'ownerless file': handIns.some(({ sender }) => !enrolled.has(sender)),
      'stale groups': CLASS.some((it) => paperwork.teams?.[it] !== teams?.[it]),
      'former member': handIns.some(({ sender, owner }) => this.ownerOf(sender) !== owner),
      'two senders':
        !this.isMoodle &&
        downloaded.some((one) =>
          downloaded.some(({ owner, sender }) => owner === one.owner && sender !== one.sender),
        ),
      'copied folder': paperwork.isCopy,
      'undecided version': hasWorkThat((...work) => this.#isUndecided(...work)),
    };
    return (Object.keys(holds) as Circumstance[]).filter((it) => holds[it]);
  }

  /** Whether the lecturer has only decided about another version of this work, or only for a partner. */
  #isUndecided(student: Classmate, exercise: string): boolean {
    const { decisions } = this.assignment;
    const isDecided = (who: Classmate) => decisions.has(this.versionOf(who, exercise));
    return (
      !isDecided(student) &&
      ([...decisions.keys()].some((version) => version.startsWith(`${student} ${exercise}`)) ||
        this.membersOf(this.ownerOf(student)).some(isDecided))
    );
  }
}
