// The deprecated exports of `#harness`. Earlier releases had these names, so people's own exercises may import them,
// although ours don't. Most are aliases of something that was renamed, or that has moved to exercises/shared/.
import type { ProcessId } from '../engine/simulator/process.ts';
import type { Row } from '../teaching/scripted/schedule.ts';
import type { Quorum } from '../../exercises/shared/quorum-invariants.ts';

export {
  /** @deprecated Give `fuzzing` the `budget` that it should play. */
  firstRuns,
} from './first-runs.ts';
export {
  /** @deprecated Use `violates`. */
  violates as breaksLaw,
} from '../engine/checks/verdict.ts';
export {
  /** @deprecated Use `ViolationBy`. */
  type ViolationBy as Breach,
  /** @deprecated Use `Action`. */
  type Action as Deed,
  /** @deprecated Use `Invariant`. */
  type Invariant as Law,
} from '../teaching/scripted/invariants.ts';
export {
  /** @deprecated Use `BadSchedule`. */
  BadSchedule as BadFigure,
  /** @deprecated Use `Schedule`. */
  type Schedule as Figure,
  /** @deprecated Use `readSchedule`. */
  readSchedule as readFigure,
} from '../teaching/scripted/schedule.ts';
export {
  /** @deprecated Use `Variant`. */
  type Variant as Manner,
  /** @deprecated Use `VARIANTS`. */
  VARIANTS as MANNERS,
} from '../teaching/scripted/variants.ts';
export {
  /** @deprecated Use `Fixture`. */
  type Fixture as Stage,
} from './fixtures.ts';
export {
  /** @deprecated Use `StubPeer`. */
  StubPeer as Puppet,
} from '../teaching/scripted/stub-peer.ts';
export {
  /** @deprecated Use `Formatter`. */
  type Formatter as Whiteboard,
} from '../engine/counterexample/formatter.ts';
export {
  /** @deprecated Give a `Protocol` your invariants. */ Invariants,
  /** @deprecated Use `Rule`. */ type Invariant,
  /** @deprecated Use `Fact`. */ type Action,
  /** @deprecated */ type ViolationBy,
} from '../teaching/scripted/invariants.ts';
export {
  /** @deprecated Let a `Protocol` play the table. */ play,
  /** @deprecated Declare verbs with `verbsFor`. */ type Fixture,
  /** @deprecated Use `PlayedRow`. */ type Line,
} from './fixtures.ts';
export { Laws } from './laws.ts';

// Import these from their files in exercises/shared/.
export {
  /** @deprecated */ checkSettled,
  /** @deprecated */ type ElectionDeed,
  /** @deprecated */ type Elections,
  /** @deprecated */ hasOneLeader,
  /** @deprecated */ hasOneVote,
  /** @deprecated */ isCampaign,
  /** @deprecated */ keep,
  /** @deprecated */ leaderOf,
  /** @deprecated */ shortOfMajority,
  /** @deprecated */ voteOf,
} from './shared/election-laws.ts';
export {
  /** @deprecated */ checkHistory,
  /** @deprecated */ historyAfter,
  /** @deprecated */ historyOf,
} from '../../exercises/shared/linearizable-history.ts';
export {
  /** @deprecated */ anyTwo,
  /** @deprecated */ came,
  /** @deprecated */ did,
  /** @deprecated */ isDone,
  /** @deprecated */ lastOf,
  /** @deprecated */ named,
  /** @deprecated */ operations,
  /** @deprecated */ overlaps,
  /** @deprecated */ precedes,
} from '../../exercises/shared/client-operations.ts';
export {
  /** @deprecated */ checkEnds,
  /** @deprecated */ majorityOf,
  /** @deprecated */ type Quorum,
  /** @deprecated */ type QuorumLaw,
  /** @deprecated */ quorumLaws,
  /** @deprecated */ type QuorumPast,
} from './shared/quorum-laws.ts';
export {
  /** @deprecated */ Author,
  /** @deprecated */ playAgain,
  /** @deprecated */ Register,
  /** @deprecated */ type RegisterOptions,
  /** @deprecated */ type RegisterSetting,
  /** @deprecated */ SETTINGS,
} from './shared/register-fixture.ts';
export {
  /** @deprecated */ type ClientRequest,
  /** @deprecated */ clientRequests,
  /** @deprecated */ follow,
  /** @deprecated */ troubles,
} from '../../exercises/shared/client-requests.ts';
export {
  /** @deprecated */ isAbove,
  /** @deprecated */ nameOf,
  /** @deprecated */ type Version,
  /** @deprecated */ type Versioned,
  /** @deprecated */ versionOf,
  /** @deprecated */ withVersion,
} from '../../exercises/shared/versions.ts';

// No exercise of ours uses these.
export { /** @deprecated */ combine } from './combine.ts';
export { /** @deprecated */ RunStopped } from '../engine/simulator/event-loop.ts';
export { /** @deprecated */ NETWORK } from '../engine/simulator/trace.ts';
export {
  /** @deprecated */ arrives,
  /** @deprecated */ exchange,
  /** @deprecated */ isHeld,
} from '../teaching/scripted/exchange.ts';
export { /** @deprecated */ inValues } from '../teaching/scripted/values.ts';
export {
  /** @deprecated */ type Posted,
  /** @deprecated */ stepsIn,
} from '../teaching/scripted/walks/steps.ts';
export { /** @deprecated */ beginningIn } from '../teaching/scripted/client-notes.ts';
export {
  /** @deprecated */ type UntimedEvent as Happening,
  /** @deprecated */ type StateMonitor as Watch,
} from '../engine/model-checker/exploration.ts';
export {
  /** @deprecated */ explore,
  /** @deprecated */ type Explored,
} from '../engine/model-checker/explore.ts';
export { /** @deprecated */ explainHistory } from '../engine/linearizability/explanation.ts';
export { /** @deprecated */ BadHistory } from '../engine/linearizability/history.ts';
export {
  /** @deprecated */ type Linearizability,
} from '../engine/linearizability/linearizability.ts';
export {
  /** @deprecated */ casRegister,
  /** @deprecated */ type Model,
} from '../engine/linearizability/models.ts';
export {
  /** @deprecated */ operationsOf,
  /** @deprecated */ unfold,
} from '../engine/linearizability/unfolding.ts';
export { /** @deprecated */ measureAll } from '../teaching/lab/lab.ts';

export type { /** @deprecated */ DoorRequest } from '../teaching/live/live.ts';

/** @deprecated A read from R replicas. Only the last of them has the newest value. */
export function readOf({ replicas, R }: Quorum): readonly Row[] {
  const word = (at: number) => (at + 1 === R ? 'new' : 'old');
  return [row('at first', replicas, word), row('bob reads new', replicas.slice(0, R), word)];
}

/** @deprecated A write that first reaches W − 1 replicas, then another one that the client hasn't heard from. */
export function writeOf({ replicas, R, W }: Quorum): readonly Row[] {
  const asked = replicas.slice(0, Math.max(R, W - 1));
  return [
    row('at first', replicas, (at) => (at + 1 === R ? 'new' : 'old')),
    row('alice writes newer', asked, (at) => (at + 1 < W ? 'stored' : 'replies')),
    row('alice is done', replicas.slice(-1), () => 'stored'),
    row('bob reads newer', replicas.slice(-R), () => 'replies'),
  ];
}

function row(deed: string, ids: readonly ProcessId[], word: (at: number) => string): Row {
  return { deed, answers: new Map(ids.map((id, at) => [id, word(at)])) };
}

declare module '../teaching/guarantee/guarantee.ts' {
  interface GuaranteeOptions {
    /** @deprecated Use `invariants`. */
    readonly laws?: readonly string[];
  }
}

declare module '../engine/simulator/trace.ts' {
  interface Trace {
    /** @deprecated Nothing records it. */
    places: Map<number, string> | undefined;
  }
}

export { asRule, type Definition } from './protocol.ts';
export { commonVerbs, type Verbs } from './undeclared-verbs.ts';
