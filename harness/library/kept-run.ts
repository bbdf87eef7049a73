import { isDeepStrictEqual } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { describeFault, type Fault, isForGood, namedIn } from '../engine/faults/plan.ts';
import type { Values } from '../engine/guarantee/random-search.ts';
import { type AnySystem, kindsOf, namesOf, refuse } from '../engine/guarantee/system.ts';
import type { TimedCall } from '../engine/guarantee/system-run.ts';
import { thawed } from '../engine/simulator/plain-data.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import type { KeptRun } from './fuzz-options.ts';

/** An argument that JSON would change is `serialized` instead. */
type KeptCall = Omit<TimedCall, 'argument'> & {
  readonly argument?: unknown;
  readonly serialized?: string;
};
/** `hits` is what `targetOf` said in the run that failed. */
type KeptFault = Fault & { readonly hits?: string };

export function keptRun(
  how: Omit<KeptRun, 'calls' | 'faults'>,
  values: Values,
  world: Simulation | undefined,
): KeptRun {
  const [calls, plan] = values as [TimedCall[], Fault[]];
  const faults = plan.map((fault) => {
    const hits = targetOf(fault, world);
    return hits === undefined ? fault : { ...fault, hits };
  });
  return { ...how, calls: calls.map(keptCall), faults };
}

/** The parts of the simulation that a run lacks if it was kept before they existed. */
export type Fidelity = Pick<KeptRun, 'splitsResponses' | 'preciseSql'>;

/** A search has all parts of the simulation, and a kept run has those that it names. */
export function fidelityOf(replay: KeptRun | undefined): Required<Fidelity> {
  const has = (part: keyof Fidelity) => replay === undefined || replay?.[part] === true;
  return { splitsResponses: has('splitsResponses'), preciseSql: has('preciseSql') };
}

function keptCall({ argument: given, ...call }: TimedCall): KeptCall {
  const argument = thawed(given);
  if (argument === undefined) return call;
  const survives = (copy: () => unknown) => {
    try {
      return isDeepStrictEqual(copy(), argument);
    } catch {
      return false;
    }
  };
  if (survives(() => JSON.parse(JSON.stringify(argument)))) return { ...call, argument };
  const canBeKept = survives(() => deserialize(serialize(argument)));
  return { ...call, serialized: canBeKept ? serialize(argument).toString('base64') : '' };
}

/** @throws RuleBroken if it's no run, or has something that the system hasn't */
export function valuesOf(
  run: KeptRun,
  system: AnySystem,
): readonly [readonly TimedCall[], readonly KeptFault[]] {
  const isList = (list: unknown) =>
    Array.isArray(list) && list.every((each) => each === Object(each));
  if (
    !run ||
    ![run.seed, run.durationMs].every(Number.isInteger) ||
    ![run.calls, run.faults].every(isList)
  )
    refuse(
      "replay needs the run of a failure: its error's run, or the parsed JSON file that it names.",
    );
  const calls = (run.calls as KeptCall[]).map(({ argument, serialized, ...call }) => {
    const name = `${call.id}.${call.method}`;
    if (!(call.method in (system.calls?.[call.id] ?? {}))) unfit(`${name} isn't among the calls`);
    if (serialized === '')
      refuse(`The argument of ${name} was no plain data, so this run can't be replayed.`);
    return {
      ...call,
      argument: serialized ? deserialize(Buffer.from(serialized, 'base64')) : argument,
    };
  });
  const faults = run.faults as KeptFault[];
  for (const fault of faults) {
    if (!kindsOf(system).includes(fault.kind)) unfit(`faults doesn't allow its '${fault.kind}'`);
    for (const id of namedIn(fault))
      if (!namesOf(system).includes(id)) unfit(`there's no process ${id}`);
  }
  const down = [...new Set(faults.filter(isForGood).flatMap(namedIn))];
  const allows = (group: string | readonly string[]) =>
    down.every((id) => [group].flat().includes(id));
  // A replay that's written by hand may keep a process down without the option.
  if (down.length > 0 && system.mayStayDown?.some(allows) === false)
    unfit(`mayStayDown doesn't allow ${down.join(' with ')}`);
  return [calls, faults];
}

/** @throws RuleBroken if a fault has missed its target, so that the run's pass means nothing */
export function checkFit(faults: readonly KeptFault[], world: Simulation | undefined): void {
  for (const fault of faults) {
    const now = targetOf(fault, world) ?? 'nothing';
    if (fault.hits !== undefined && fault.hits !== now)
      unfit(`"${describeFault(fault)}" hit ${fault.hits}, and now it hits ${now}`);
  }
}

/** What a fault hit that counts messages or effects. Those with a time always hit. */
function targetOf(fault: Fault, world: Simulation | undefined): string | undefined {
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

function unfit(why: string): never {
  refuse(`This replay no longer fits the code (${why}), so run fuzz without it.`);
}
