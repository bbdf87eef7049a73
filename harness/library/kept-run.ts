// Converts a failing run to JSON and back, for the option `replay`. The code may have changed since the run was saved,
// so a replay is refused if its calls or faults no longer apply.
import { isDeepStrictEqual } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import {
  describeFault,
  drawnKindOf,
  type Fault,
  isPermanentCrash,
  namedIn,
} from '../engine/faults/plan.ts';
import type { Tactic } from '../engine/fuzzing/tactics.ts';
import type { GeneratedLists } from '../engine/guarantee/searching/random-search.ts';
import {
  type AnySystem,
  faultKindsOf,
  type MethodCall,
  namesOf,
  refuse,
} from '../engine/guarantee/system.ts';
import type { TimedCall } from '../engine/guarantee/system/system-run.ts';
import { thawed } from '../engine/simulator/plain-data.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import type { Turn } from '../engine/turns/turn.ts';
import { TurnLists } from '../engine/turns/turn-runs.ts';
import type { KeptRun } from './fuzz-options.ts';

/**
 * A call in a saved run. An argument that JSON would change is stored in `serialized` instead, in V8's format as
 * base64. That string is empty if the argument can't be stored at all.
 */
type KeptCall = Omit<MethodCall, 'argument'> & {
  readonly argument?: unknown;
  readonly serialized?: string;
};
/** `hits` is what the fault struck in the run that failed, such as "a message 'vote'". */
type KeptFault = Fault & { readonly hits?: string };

/** Turns a failing run into plain data. `values` holds its calls and its faults, or the turns of a steered run. */
export function serializeRun(
  runSettings: Omit<KeptRun, 'isStorm' | 'calls' | 'faults'>,
  tactic: Tactic,
  values: GeneratedLists,
  world: Simulation | undefined,
): KeptRun {
  if (tactic === 'steered run') {
    const turns = (values[0] as Turn[]).map((turn) => ({
      ...turn,
      calls: turn.calls?.map(serializeCall),
    }));
    return {
      ...runSettings,
      isStorm: false,
      calls: [],
      faults: [],
      turns: JSON.parse(JSON.stringify(turns)),
    };
  }
  const [calls, plan] = values as [TimedCall[], Fault[]];
  const faults = plan.map((fault) => {
    const hits = describeTarget(fault, world);
    return hits === undefined ? fault : { ...fault, hits };
  });
  const pacing = {
    isStorm: tactic !== 'plain run',
    ...(tactic === 'run without faults' && { awaitsTimers: true }),
  };
  return { ...runSettings, ...pacing, calls: calls.map(serializeCall), faults };
}

/** Chooses the tactic (the kind of generated run) whose way of playing fits a saved run. */
export function tacticOf({ turns, awaitsTimers, isStorm, faults }: KeptRun): Tactic {
  if (turns) return 'steered run';
  if (awaitsTimers && faults.length === 0) return 'run without faults';
  return isStorm ? 'storm' : 'plain run';
}

/** The parts of the simulation that a run lacks if it was kept before they existed. */
export type SimulationFeatures = Pick<KeptRun, 'splitsResponses' | 'preciseSql'>;

/** Which optional parts of the simulation to use: all in a search, and in a replay those that the saved run names. */
export function featuresFor(replay: KeptRun | undefined): Required<SimulationFeatures> {
  const has = (part: keyof SimulationFeatures) => replay === undefined || replay?.[part] === true;
  return { splitsResponses: has('splitsResponses'), preciseSql: has('preciseSql') };
}

function serializeCall({ argument: given, ...call }: MethodCall): KeptCall {
  const argument = thawed(given);
  if (argument === undefined) return call;
  const survivesCopy = (copy: () => unknown) => {
    try {
      return isDeepStrictEqual(copy(), argument);
    } catch {
      return false;
    }
  };
  if (survivesCopy(() => JSON.parse(JSON.stringify(argument)))) return { ...call, argument };
  const canBeKept = survivesCopy(() => deserialize(serialize(argument)));
  return { ...call, serialized: canBeKept ? serialize(argument).toString('base64') : '' };
}

/**
 * Returns a saved run's calls and faults, or its turns.
 * @throws RuleBroken if the run is malformed, or names a call, process or kind of fault that the system lacks
 */
export function parseRun(run: KeptRun, system: AnySystem): GeneratedLists {
  const isList = (list: unknown) =>
    Array.isArray(list) && list.every((each) => each === Object(each));
  if (
    !run ||
    ![run.seed, run.durationMs].every(Number.isInteger) ||
    ![run.calls, run.faults, run.turns ?? []].every(isList) ||
    !areTurns(run.turns)
  )
    refuse(
      "replay needs the run of a failure: its error's run, or the parsed JSON file that it names.",
    );
  if (run.turns) return [(run.turns as Turn[]).map((turn) => parseTurn(turn, system))];
  const calls = (run.calls as KeptCall[]).map((call) => parseCall(call, system));
  const faults = run.faults as KeptFault[];
  for (const fault of faults) {
    if (!faultKindsOf(system).includes(drawnKindOf(fault)))
      refuseOutdatedReplay(`faults doesn't allow its '${drawnKindOf(fault)}'`);
    for (const id of namedIn(fault))
      if (!namesOf(system).includes(id)) refuseOutdatedReplay(`there's no process ${id}`);
  }
  const down = [...new Set(faults.filter(isPermanentCrash).flatMap(namedIn))];
  const allows = (group: string | readonly string[]) =>
    down.every((id) => [group].flat().includes(id));
  // A replay that's written by hand may keep a process down without the option.
  if (down.length > 0 && system.mayStayDown?.some(allows) === false)
    refuseOutdatedReplay(`mayStayDown doesn't allow ${down.join(' with ')}`);
  return [calls, faults];
}

function areTurns(turns: readonly Partial<Turn>[] | undefined): boolean {
  const isTurn = ({ who, act, others, next = [], calls = [] }: Partial<Turn>) =>
    who && act && [others, next, calls].every(Array.isArray);
  return turns === undefined || (turns.length > 0 && turns.every(isTurn));
}

function parseCall({ argument, serialized, ...call }: KeptCall, system: AnySystem): MethodCall {
  const name = `${call.id}.${call.method}`;
  if (!(call.method in (system.calls?.[call.id] ?? {})))
    refuseOutdatedReplay(`${name} isn't among the calls`);
  if (serialized === '')
    refuse(`The argument of ${name} was no plain data, so this run can't be replayed.`);
  return {
    ...call,
    argument: serialized ? deserialize(Buffer.from(serialized, 'base64')) : argument,
  };
}

function parseTurn(turn: Turn, system: AnySystem): Turn {
  const why = new TurnLists(namesOf(system)).whyImpossible(turn, []);
  if (why) refuseOutdatedReplay(why);
  const crashes = turn.act === 'restart' || turn.interruption?.loss !== undefined;
  for (const name of ['delay', crashes && 'crash', turn.doubles && 'duplicate'] as const)
    if (name && !system.faults?.includes(name))
      refuseOutdatedReplay(`faults doesn't allow its '${name}'`);
  return { ...turn, calls: turn.calls?.map((call) => parseCall(call, system)) };
}

/** @throws RuleBroken if a fault has missed its target, so that the run's pass means nothing */
export function checkFaultsHitTargets({ faults }: KeptRun, world: Simulation | undefined): void {
  for (const fault of faults as KeptFault[]) {
    const now = describeTarget(fault, world) ?? 'nothing';
    if (fault.hits !== undefined && fault.hits !== now)
      refuseOutdatedReplay(`"${describeFault(fault)}" hit ${fault.hits}, and now it hits ${now}`);
  }
}

/**
 * What a fault such as "lose the 3rd message" struck in this run. It's undefined if the fault missed, and for faults at
 * a fixed time, which can't miss.
 */
function describeTarget(fault: Fault, world: Simulation | undefined): string | undefined {
  if (world === undefined) return undefined;
  if (fault.kind === 'crash-mid-step')
    return world.machine(fault.process).effects >= fault.afterEffect ? 'a step' : undefined;
  if (!('to' in fault && 'nth' in fault)) return undefined;
  const sent = world.trace
    .all('send')
    .filter(({ from, to }) => from === fault.from && to === fault.to);
  if (sent.length < fault.nth) return undefined;
  const { type } = Object(sent[fault.nth - 1]?.message);
  return typeof type === 'string' ? `a message '${type}'` : 'a message';
}

function refuseOutdatedReplay(why: string): never {
  refuse(`This replay no longer fits the code (${why}), so run fuzz without it.`);
}
