// Tables show our solution's generations, but a right answer may take other numbers. This is the context that relates the two.
// east is the coordinator under test, and a campaign is one of its tries to become leader.
import { GRACE_MS, type ProcessId, type Run, simulate, StubPeer } from '#harness';
import type { Message } from '../generation-clock.ts';
import { calls, cluster } from './cluster.ts';
import type { State } from './state.ts';

export interface Numbering {
  /** A right answer may count 10, 20, 30. Then all numbers of the table are ten times as high. */
  readonly step: number;
  /** The generation of east's last campaign, as the table has it. */
  drawn: number;
  /** The generation that east really took in that campaign. */
  generation: number;
  /**
   * Whether the attempt has left the table in an allowed way: east skipped a number, or a replica promised a repeated
   * request again where ours rejects it. From then on, a row that doesn't fit ends the table without a failure.
   */
  hasOwnWay: boolean;
}

export type GenerationRun = Run<Message, State, Numbering>;

export const isStub = (run: Run<Message, State>, id: ProcessId) =>
  run.machine(id).instance instanceof StubPeer;

/** The numbering at the start of a run. Numbers are only scaled if the attempt plays both east and the replicas. */
export function firstNumbering(run: Run<Message, State>): Numbering {
  // A stub east takes the table's numbers as they are, and the rows of stub replicas name no generation.
  const step = isStub(run, 'east') || isStub(run, 'r1') ? 1 : firstGeneration();
  return { step, drawn: 0, generation: 0, hasOwnWay: false };
}

/** The generation that the attempt's coordinator asks for in its first campaign. */
function firstGeneration(): number {
  try {
    // In a spare cluster whose network holds all messages back, east campaigns. This is the first message that it sends.
    const [first] = simulate(cluster(3, ['east']))
      .hold()
      .call('east', 'runs', calls.runs)
      .runFor(GRACE_MS)
      .held('east');
    return Math.max(
      1,
      (first as Extract<Message, { type: 'prepare' }> | undefined)?.generation ?? 1,
    );
  } catch {
    return 1; // It will fail again when the table lets it run.
  }
}
