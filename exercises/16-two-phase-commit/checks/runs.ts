// Runs of whole clusters with faults: those that the test file's properties generate, and those with a crash at each point.
// For the coordinator alone, there are also runs with a message at each moment near its deadline.
import {
  type AnyRow,
  checkClearest,
  cover,
  crashAnywhere,
  type FaultPlan,
  GRACE_MS,
  percentsOf,
  type ProcessId,
  row,
  simulate,
  type Simulation,
  type Situations,
  stuck,
  within,
} from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import {
  agency,
  begins,
  cluster,
  messages,
  participants,
  setsRoom,
  type Server,
} from './cluster.ts';
import { allCommit, allFinish, type FinishedRun, inDoubt } from './liveness.ts';
import { allActions, type CommitProtocol } from './state.ts';
import { CALM_MS, LINGER_MS, waitPatiently } from './time.ts';

export interface Generated {
  readonly faults?: FaultPlan;
  /** When the coordinator begins a transaction, which books a trip. */
  readonly trips: readonly { readonly atMs: number }[];
  /** When a participant fills up, or gets room again. A full one votes no. */
  readonly rooms?: readonly { atMs: number; participant: ProcessId; hasRoom: boolean }[];
  /** Whether the run goes on for a while after all have finished. */
  readonly lingers?: boolean;
}

const CRASH_TEST_PARTICIPANTS = 2;

/** So many crashes of each server lose its unflushed writes. That's more crashes than any fault plan has. */
const MAX_CRASHES = 4;

/** Plays trips and faults until no participant is in doubt, or time is up. `planCrash` may plan a further crash. */
export function inCluster(
  protocol: CommitProtocol,
  { faults = [], trips, rooms = [], lingers = false }: Generated,
  size: number,
  planCrash = (world: Simulation<Server>) => world,
): FinishedRun {
  const ids = participants.slice(0, size);
  const all = [agency, ...ids];
  const world = simulate<Server>({ ...cluster(ids), messages, faults: within(all, faults) });
  for (const id of all)
    for (let nth = 1; nth <= MAX_CRASHES; nth++) world.loseAtCrash(id, nth, 'unflushed');
  planCrash(world);
  const calls = [
    ...rooms.map(({ atMs, participant: id, hasRoom }) => ({ atMs, id, ...setsRoom(hasRoom) })),
    ...trips
      .toSorted((a, b) => a.atMs - b.atMs)
      .map(({ atMs }, i) => ({ atMs, id: agency, ...begins(`T${i + 1}`) })),
  ];
  for (const { atMs, id, label, act } of calls.toSorted((a, b) => a.atMs - b.atMs))
    if (all.includes(id)) world.runFor(Math.max(0, atMs - world.nowMs)).call(id, label, act);

  const { trace } = world.runFor(CALM_MS);
  // No invariant judges yet, because each guarantee chooses its own.
  const history = protocol.following(trace, ids, []);
  const haveAllFinished = () => !inDoubt(allActions(history()));
  waitPatiently(world, haveAllFinished);
  if (lingers && haveAllFinished()) waitPatiently(world.runFor(LINGER_MS), haveAllFinished);
  return { trace, ids, actions: allActions(history()) };
}

/** What has to happen in so many of 100 runs, for the guarantees to mean anything. */
const SITUATIONS: Situations<FinishedRun> = {
  'a transaction committed': [20, ({ actions }) => actions.some(({ what }) => what === 'commit')],
  'a transaction aborted': [10, ({ actions }) => actions.some(({ what }) => what === 'abort')],
  'a server restarted': [20, ({ trace }) => trace.all('restart').length > 0],
};
export const covers = percentsOf(SITUATIONS);

/** The `invariant` for a `property`: some of the invariants, or all. */
export function holding(protocol: CommitProtocol, only?: readonly string[]) {
  return (run: FinishedRun): void => {
    cover(SITUATIONS, run);
    // The first invariant that broke is the cause: a participant may only have obeyed the coordinator.
    checkClearest(
      () => protocol.check(run.trace, run.ids, only),
      () => protocol.check(run.trace, run.ids),
    );
  };
}

/** Crash-point testing: plays one run again and again, with a crash after each send, write and flush of a server. */
export function crashing(
  protocol: CommitProtocol,
  id: ProcessId,
  generated: Generated,
): () => void {
  return () => {
    // Code that does nothing would survive every crash.
    judge(
      protocol,
      allCommit,
      inCluster(protocol, { trips: generated.trips }, CRASH_TEST_PARTICIPANTS),
    );
    crashAnywhere(id, (planCrash) =>
      judge(
        protocol,
        allFinish,
        inCluster(protocol, generated, CRASH_TEST_PARTICIPANTS, planCrash),
      ),
    );
  };
}

/** The longest wait for votes that the lesson allows. */
const MAX_VOTE_MS = 1_000;

/**
 * Finds out when the coordinator gives up if nothing follows the `opening` rows. Then it plays them again and again, and
 * the `late` rows begin at each millisecond shortly before that. Each design has a deadline of its own, which random
 * delays hardly ever hit, and which may take more timeouts than model checking has.
 */
export function nearDeadline(
  protocol: CommitProtocol,
  opening: readonly AnyRow[],
  late: readonly AnyRow[],
): () => void {
  return () => {
    // A coordinator that does everything at once leaves no moment between a decision and its announcement.
    const timers = protocol.play([...opening, ...late], participants.length).trace.all('timer-set');
    if (!timers.some(({ timer, ms }) => deferredWork.isDeferred(timer, ms))) return;
    const silent = protocol.play(opening, participants.length);
    const openedMs = silent.nowMs;
    const abort = silent.until(() => silent.history.last('decision'), MAX_VOTE_MS + GRACE_MS);
    // Waiting forever is a mistake too, but one for the guarantee `decide`.
    if (abort === undefined) return;
    const deadlineMs = Math.floor(abort.at - openedMs);
    // Both the abort and the reaction to a late message may have been left to a timer.
    for (let ms = Math.max(0, deadlineMs - 2 * GRACE_MS); ms <= deadlineMs; ms++)
      protocol.play([...opening, row(`${ms} ms later`), ...late], participants.length);
  };
}

/** @throws Broken if a run violates an invariant, or lacks what has to happen eventually */
function judge(protocol: CommitProtocol, eventually: typeof allFinish, run: FinishedRun): void {
  protocol.check(run.trace, run.ids);
  const [sentence, ...marks] = eventually(run) ?? [];
  if (sentence !== undefined) stuck(sentence, run.trace, ...marks);
}
