// The simulation gets more realistic from version to version, but a kept run names its messages by their positions. So
// each such change is a feature, and a replay only has those that its run names.
import type { AnySystem } from '../engine/guarantee/system.ts';
import type { KeptRun } from './fuzz-options.ts';

/** The parts of the simulation that not every run has, for example because it was kept before they existed. */
export type SimulationFeatures = Pick<
  KeptRun,
  | 'splitsResponses'
  | 'preciseSql'
  | 'startsUpSlowly'
  | 'changesSchema'
  | 'retransmits'
  | 'reusesConnections'
  | 'variesChunks'
  | 'pagesScans'
>;

/** Which optional parts of the simulation to use: in a replay those that the saved run names. */
export function featuresFor({ faults = [] }: AnySystem, replay?: KeptRun): SimulationFeatures {
  if (replay !== undefined) return replay ?? {};
  // Tests without this fault were written for a database that only refuses connections while it's down.
  const startsUpSlowly = faults.includes('database-restart');
  return {
    splitsResponses: true,
    preciseSql: true,
    startsUpSlowly,
    retransmits: true,
    reusesConnections: true,
    variesChunks: true,
    pagesScans: true,
  };
}

/** The features of one run. */
export class RunFeatures {
  /** Those that have made a difference so far, and that a replay therefore needs. */
  readonly used: { -readonly [Name in keyof SimulationFeatures]?: true } = {};
  readonly given: SimulationFeatures;

  constructor(given: SimulationFeatures) {
    this.given = given;
  }

  /** Whether the run has a feature. Only ask where it makes a difference, because this saves it with the run. */
  uses(feature: keyof SimulationFeatures): boolean {
    return this.given[feature] === true && (this.used[feature] = true);
  }
}
