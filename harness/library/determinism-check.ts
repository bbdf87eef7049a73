// Checks that the runs of `fuzz` are deterministic. A few passing runs are kept as samples and played again, and the
// fingerprints of both executions are compared (see fingerprint.ts). A difference in behaviour fails the test,
// whereas an id that's new each time only gets a warning.
import type { RunFailure } from '../engine/checks/failure.ts';
import { refuse } from '../engine/system/system.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import { shorten, wrap } from '../engine/text/wrap.ts';
import {
  type Fingerprint,
  takeFingerprint,
  type Difference,
  findDifference,
  findBlockedProcess,
} from './fingerprint.ts';
import type { Player } from './player.ts';
import { warnings } from './warnings.ts';

/** Plays one particular run again, and resolves with its failure, if any. */
type Play = () => Promise<RunFailure | undefined>;

interface Sample {
  readonly first: Fingerprint;
  readonly play: Play;
}

/**
 * Plays a few passing runs again with the same seed, and compares what happens. A difference means that state outlives
 * a run, such as a variable in a module. That state also survives simulated crashes, so it can hide bugs.
 */
export class DeterminismCheck {
  readonly #player: Pick<Player, 'world' | 'timerSamples'>;
  readonly #samples: Sample[] = [];
  /** The kinds of things that processes do in the samples. */
  readonly #coveredActivities = new Set<string>();
  #candidatesSeen = 0;
  #difference: Difference | undefined;
  /** The process that no longer does its work in a sample. */
  #blockedProcess: string | undefined;
  /** How a sample failed when it was repeated, although it had passed at first. */
  #failure: RunFailure | undefined;

  constructor(player: Pick<Player, 'world' | 'timerSamples'>) {
    this.#player = player;
  }

  /**
   * Keeps the run that has just passed as a sample, if a process did something that no earlier sample has. The first
   * run to reach some code is the one that would fill a cache there. It's repeated at once, before a bounded cache
   * forgets it.
   */
  async sampleIfNovel(play: Play): Promise<void> {
    const { world } = this.#player;
    if (!world || this.#candidatesSeen++ >= MAX_CANDIDATES || this.#samples.length >= MAX_SAMPLES)
      return;
    const { size } = this.#coveredActivities;
    for (const kind of activitiesIn(world)) this.#coveredActivities.add(kind);
    if (this.#coveredActivities.size === size) return;
    const sample = { first: takeFingerprint(world), play };
    this.#samples.push(sample);
    await this.#repeat(sample);
  }

  /** Repeats all samples. @throws RuleBroken if one fails now, or no longer does its work */
  async recheck(): Promise<void> {
    await this.#repeatAll();
    if (this.#blockedProcess === undefined) return;
    const opening = `A run went differently when we repeated it: ${this.#blockedProcess} now rejects calls without sending anything.`;
    refuse(this.#explain(opening, this.#difference));
  }

  /**
   * Called when all runs have passed.
   * @throws RuleBroken if a repeat went differently. That may be harmless, but a memoized token looks just like a cache
   * that hides a bug.
   */
  refuseDifference(): void {
    const difference = this.#difference;
    if (difference?.isOnlyFreshId)
      warnings.add([NEW_VALUE, ...formatDifference(difference)].join('\n'));
    else if (difference) refuse(this.#explain(DIFFERED, difference));
  }

  /**
   * Repeats all samples, and warns if the counterexample may depend on earlier runs.
   * @throws RuleBroken if a sample fails now, too
   */
  async recheckBeforeCounterexample(first: RunFailure): Promise<void> {
    await this.#repeatAll(first);
    if (this.#difference?.isOnlyFreshId === false)
      warnings.add(this.#explain(DOUBTFUL, this.#difference));
  }

  /**
   * Fails the test because a run that failed (in the simulation `failed`) has just passed when it was repeated.
   * @throws RuleBroken always
   */
  refuseUnrepeatableFailure(failed: Simulation | undefined, first: RunFailure): never {
    const difference = findDifference(takeFingerprint(failed), takeFingerprint(this.#player.world));
    refuse(this.#explain(NOT_AGAIN, difference, first));
  }

  /** `first` is the test's first failure, which often names the real cause. */
  #explain(opening: string, difference: Difference | undefined, first?: RunFailure): string {
    const lines = [
      ...(first ? [...describeFirstFailure(first), ''] : []),
      ...(difference ? [...formatDifference(difference), ''] : []),
    ];
    const suspects = new Set(
      difference?.timers?.flatMap(
        (timer) => (timer && this.#player.timerSamples.packageOf(timer)) ?? [],
      ),
    );
    const remedy = `${REMEDY} ${adviseOnPackages([...suspects])}`;
    return [...wrap(`${opening} ${CAUSE}`, 80), '', ...lines, ...wrap(remedy, 80)].join('\n');
  }

  async #repeatAll(first?: RunFailure): Promise<void> {
    for (const sample of this.#samples) await this.#repeat(sample);
    if (this.#failure === undefined) return;
    const { sentence, where, ranAway } = this.#failure;
    if (ranAway) refuse(where ? `${sentence}\n at ${where}` : sentence);
    const opening = `A run passed, but failed when we repeated it (${sentence}).`;
    refuse(
      this.#explain(opening, this.#difference, first?.sentence === sentence ? undefined : first),
    );
  }

  /** Plays a sample again, and records how it differs. A third execution tells a fresh id from changed behaviour. */
  async #repeat({ first, play }: Sample): Promise<void> {
    if (this.#failure) return;
    const again = await this.#replayForFingerprint(play);
    const blocked = findBlockedProcess(first, again);
    if (blocked !== undefined) {
      this.#blockedProcess = blocked;
      this.#difference = findDifference(first, again);
    }
    if (this.#difference?.isOnlyFreshId === false || !findDifference(first, again)) return;
    const third = this.#failure ? again : await this.#replayForFingerprint(play);
    const difference = findDifference(first, again, third);
    if (!this.#difference || difference?.isOnlyFreshId === false) this.#difference = difference;
  }

  async #replayForFingerprint(play: Play): Promise<Fingerprint> {
    const { world } = this.#player;
    this.#failure = await play();
    const fingerprint = takeFingerprint(this.#player.world);
    // The faults of a replay have to fit its first play. A repeat may lack a login, which shifts them.
    this.#player.world = world;
    return fingerprint;
  }
}

/**
 * Lists the kinds of things that each process did in a run: starting, writing to its disk, being called with a method,
 * and sending or receiving a type of message. Ids and arguments are left out, so that runs can be compared.
 */
function* activitiesIn({ trace }: Simulation): Iterable<string> {
  for (const event of trace.events) {
    const { kind, process } = event;
    if (kind === 'start' || kind === 'write') yield `${process} ${kind}`;
    if (kind === 'step') yield `${process} ${/^\w+\(/.exec(event.label) ?? 'start'}`;
    if (kind === 'send' || kind === 'deliver')
      yield `${process} ${kind} ${/^[a-z /]*/i.exec(String(Object(event.message).type))}`;
  }
}

/** The lines that tell of a test's first failure, for a report that doesn't show its run. */
export function describeFirstFailure({ sentence, where }: RunFailure): readonly string[] {
  return [...wrap(`The first failure was: ${sentence}`, 80), ...(where ? [`at ${where}`] : [])];
}

/** `suspects` are the packages whose timers differ. That's no proof, since the user's state may decide whether they run. */
function adviseOnPackages(suspects: readonly string[]): string {
  const opening =
    suspects.length > 0
      ? `But the runs differ in a timer of ${suspects.join(' or ')}, so the state may be in that package. Then`
      : 'If the state is in a package,';
  return `${opening} isolate() alone won't help, because it shares node_modules. Copy the package's folder into your project, and import that copy from a module that isolate() loads.`;
}

/** Shows what the two executions did. Of a long text, it keeps the beginning and the place where the two differ. */
function formatDifference({ first, again }: Difference): readonly string[] {
  let same = 0;
  while (same < first.length && first[same] === again[same]) same++;
  const cut = (text: string) =>
    same > 2 * CONTEXT_LETTERS
      ? `${text.slice(0, CONTEXT_LETTERS)}…${text.slice(same - CONTEXT_LETTERS)}`
      : text;
  return [`First: ${cut(first)}`, `Again: ${cut(again)}`].flatMap((line) =>
    wrap(shorten(line, 3 * CONTEXT_LETTERS), 80),
  );
}

const CONTEXT_LETTERS = 75;
/**
 * Only the first runs are considered as samples, because later ones seldom reach other code, and looking takes time.
 */
const MAX_CANDIDATES = 50;
/** Samples are limited because each is repeated once at first, and again every few hundred runs. */
const MAX_SAMPLES = 8;
const DIFFERED = 'A run went differently when we repeated it, which can hide a bug.';
const NOT_AGAIN = 'A run failed, but not when we repeated it.';
const DOUBTFUL =
  'Warning: this counterexample may need earlier runs, because one of those went differently when we repeated it.';
const CAUSE =
  'So something outlives a run, such as a variable outside your classes, or it depends on real time or randomness.';
const REMEDY =
  'Keep state such as a cache or a circuit breaker in a field of its process, or load its module with isolate().';
const NEW_VALUE =
  "Warning: a value is new each time a run is repeated, so it can't be replayed. It comes from a counter that no crash resets, or from real time or randomness.";
