// The exports of '#harness' in release 811bf451, as the compiler declared them. released.test.ts holds today's against
// them. Never change or remove a line.
//
// A class with private fields only fits itself, and unions such as Fault may grow. So their names stand for today's
// types here, and what they had at the release is listed as their Members.
import type fc from 'fast-check';
import type * as now from '../index.ts';

type DiskLoss =
  | 'nothing'
  | 'unflushed'
  | 'last-character'
  | 'torn-tail'
  | 'garbage'
  | 'hole'
  | 'everything';
export declare class FlushFailed extends Error {
  readonly name = 'FlushFailed';
}
interface Disk {
  read<T>(key: string): T | undefined;
  write(key: string, value: unknown): void;
  append(key: string, text: string): void;
  flush(): void;
}
export declare class RuleBroken extends Error {
  readonly name = 'RuleBroken';
  readonly where: string | undefined;
  constructor(sentence: string, place?: 'here' | 'nowhere' | { readonly at: string });
}
type ProcessId = string;
interface Entry {
  readonly index: number;
  readonly at: number;
  readonly process: ProcessId;
  readonly cause: number | undefined;
}
interface Carried {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: unknown;
  readonly nth: number;
}
type Left = readonly (readonly [key: string, value: unknown])[];
type Links = readonly (readonly [from: ProcessId, to: ProcessId])[];
type Kind<K extends string, Data = unknown> = Entry & { readonly kind: K } & Data;
type TraceKind = TraceEvent['kind'];
export declare const NETWORK = 'network';
interface ExampleMessage {
  readonly type: string;
}
export declare class FieldMissing extends RuleBroken {}
export declare function hasLooped(): boolean;
export declare function effortFromNow(): () => number;
type Maker<P extends Process<never>> = (new () => P) | (() => P);
interface Fate {
  readonly lose?: true;
  readonly delayMs?: number;
  readonly copiesAfterMs?: readonly number[];
}
interface SimulationOptions<P extends Process<never>> {
  readonly processes: Readonly<Record<ProcessId, Maker<P>>>;
  readonly clients?: Readonly<Record<ProcessId, Maker<P>>>;
  readonly seed?: number;
  readonly latencyMs?: number | readonly [min: number, max: number];
  readonly maxEvents?: number;
  readonly messages?: readonly ExampleMessage[];
}
export declare class RunStopped extends Error {
  readonly name = 'RunStopped';
  readonly trace: Trace;
  readonly process: ProcessId;
  constructor(message: string, cause: unknown, trace: Trace, process: ProcessId);
}
type MessagePattern = string | Readonly<Record<string, unknown>> | ((message: never) => boolean);
export declare function show(value: unknown): string;
export declare function count(n: number): string;
type FaultPlan = readonly Fault[];
interface OnMessage<K> {
  readonly kind: K;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly nth: number;
}
interface At<K> {
  readonly kind: K;
  readonly process: ProcessId;
}
interface Span {
  readonly atMs: number;
  readonly forMs?: number;
}
declare const LOSSES: {
  readonly unflushed: 'what was not flushed';
  readonly 'torn-tail': 'half of the last append that was not flushed';
  readonly everything: 'everything';
};
export declare function within(ids: readonly ProcessId[], plan: FaultPlan): FaultPlan;
interface Draw {
  integer(min: number, max: number): number;
  pick<T>(choices: readonly T[]): T;
  chance(oneIn: number): boolean;
}
export declare function listOf<Item extends object>(
  maxLength: number,
  item: (draw: Draw) => Item,
  describe?: (item: Item) => string,
): Lists<Item>;
interface FaultPlanOptions {
  readonly processes: readonly ProcessId[];
  readonly kinds?: readonly FaultKind[];
  readonly untilMs?: number;
  readonly messagesPerLink?: number;
  readonly crashes?: number;
  readonly heals?: boolean;
}
export declare function faultPlans(options: FaultPlanOptions): Lists<Fault>;
type Ids = readonly ProcessId[];
export declare const scenarios: {
  readonly split: (ids: Ids, size: number, atMs?: number, forMs?: number) => FaultPlan;
  readonly alone: (id: ProcessId, ids: Ids, atMs?: number, forMs?: number) => FaultPlan;
  readonly chain: (ids: Ids, atMs?: number, forMs?: number) => FaultPlan;
  readonly hub: ([, ...spokes]: Ids, atMs?: number, forMs?: number) => FaultPlan;
  readonly quorumLoss: (
    { hub, leader }: { readonly hub: ProcessId; readonly leader: ProcessId },
    ids: Ids,
    atMs?: number,
    forMs?: number,
  ) => FaultPlan;
  readonly constrainedElection: (
    { hub, leader }: { readonly hub: ProcessId; readonly leader: ProcessId },
    ids: Ids,
    staleFromMs: number,
    atMs: number,
    forMs?: number,
  ) => FaultPlan;
  readonly deaf: (id: ProcessId, ids: Ids, atMs?: number, forMs?: number) => FaultPlan;
  readonly flapping: (
    a: ProcessId,
    b: ProcessId,
    { atMs, downMs, upMs, times }: { atMs: number; downMs: number; upMs: number; times: number },
  ) => FaultPlan;
};
export declare function simulate<P extends Process<never>>(
  options: SimulationOptions<P> & { readonly faults?: FaultPlan },
): Simulation<P>;
interface Exploration<
  P extends Process<never> = Process<never>,
  Seen = unknown,
  Kind extends UntimedEvent['kind'] = UntimedEvent['kind'],
> extends Budgets {
  readonly about?: string;
  readonly processes: Readonly<Record<ProcessId, Maker<P> | Maker<Process<never>>>>;
  readonly clients?: Exploration<P>['processes'];
  readonly calls?: Readonly<Record<ProcessId, readonly Call<P>[]>>;
  readonly firstStates?: number;
  readonly deepEnough?: number;
  readonly losses?: readonly DiskLoss[];
  readonly watch?: Watch<Seen, Kind>;
}
interface Budgets {
  readonly loses?: number;
  readonly copies?: number;
  readonly crashes?: number;
  readonly timeouts?: number;
}
interface Call<P> {
  readonly label: string;
  readonly act: (process: P) => void;
  readonly again?: boolean;
}
type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
type UntimedEvent = Without<TraceEvent, 'index' | 'at' | 'cause' | 'nth'> &
  Partial<Pick<TraceEvent, 'index' | 'at'>>;
interface Watch<Seen, Kind extends UntimedEvent['kind'] = UntimedEvent['kind']> {
  readonly kinds?: readonly Kind[];
  readonly start: Seen;
  readonly next: (seen: Seen, event: Extract<UntimedEvent, { kind: Kind }>, trace?: Trace) => Seen;
  readonly end?: (seen: Seen) => void;
}
interface Whiteboard<Message extends { readonly type: string }> {
  readonly says: {
    readonly [Type in Message['type']]: (message: Extract<Message, { type: Type }>) => string;
  };
  readonly timeouts?: (timer: string) => string | undefined;
  readonly stands?: (seen: Seen<Message>) => Standing | undefined;
  readonly legend?: string;
}
interface Seen<Message> {
  readonly fields: Readonly<Record<string, never>>;
  readonly sent: Message | undefined;
  readonly got: Message | undefined;
  readonly noted: Readonly<Record<string, unknown>>;
  readonly before: Standing;
}
interface Standing {
  readonly is: string;
  readonly also?: string;
  readonly leads?: boolean;
  readonly has?: readonly Token[];
}
interface Token {
  readonly value: string;
  readonly small?: string | number;
  readonly place?: number | string;
  readonly isSure?: boolean;
}
type Check =
  | { readonly kind: 'once'; readonly scripts: readonly (() => void)[] }
  | { readonly kind: 'explored'; readonly explorations: () => readonly Exploration<never>[] }
  | {
      readonly kind: 'given';
      readonly lists: readonly Lists<object>[];
      readonly values: fc.Arbitrary<readonly (readonly object[])[]>;
      readonly run: (values: readonly (readonly object[])[]) => void;
    };
type ValuesOf<L extends readonly Lists<object>[]> = {
  -readonly [Index in keyof L]: L[Index] extends Lists<infer Item> ? readonly Item[] : never;
};
export declare function given<const L extends readonly [Lists<object>, ...Lists<object>[]]>(
  ...args: [...lists: L, run: (...values: ValuesOf<L>) => void]
): Check;
interface GuaranteeOptions {
  readonly points?: number;
  readonly laws?: readonly string[];
  readonly runs?: number;
  readonly covers?: Readonly<Record<string, number>>;
}
export declare function drawnAs<Message extends { readonly type: string }>(
  board: Whiteboard<Message>,
): void;
export declare function example(
  id: string,
  promise: string,
  options: Pick<GuaranteeOptions, 'points' | 'laws'>,
  ...scripts: readonly (() => void)[]
): void;
export declare function safety(
  id: string,
  promise: string,
  options: GuaranteeOptions,
  check: Check,
): void;
export declare function liveness(
  id: string,
  promise: string,
  options: GuaranteeOptions,
  check: Check,
): void;
export declare function exhaustive<
  P extends Process<never>,
  Seen,
  Kind extends UntimedEvent['kind'],
>(
  id: string,
  promise: string,
  options: Pick<GuaranteeOptions, 'points' | 'laws'> & { readonly covers?: readonly string[] },
  systems: () => Exploration<P, Seen, Kind> | readonly Exploration<P, Seen, Kind>[],
): void;
type Edit = readonly [from: string, to: string];
interface Mistake {
  readonly edit: Edit | readonly Edit[];
  readonly breaks: string;
  readonly breaksNoOther?: true;
  readonly keeps?: readonly string[];
  readonly lesson: string;
  readonly classic?: true;
  readonly bet?: string;
  readonly needs?: string;
}
export declare function mistakes<const M extends Readonly<Record<string, Mistake>>>(all: M): M;
export declare function alsoRight(...all: readonly OtherAnswer[]): readonly OtherAnswer[];
type OtherAnswer = Readonly<Record<string, Edit | readonly Edit[]>>;
export declare function covered(name: string): void;
type Situations<Run> = Readonly<
  Record<string, readonly [percent: number, isIn: (run: Run) => boolean]>
>;
export declare function percentsOf(situations: Situations<never>): Readonly<Record<string, number>>;
export declare function cover<Run>(situations: Situations<Run>, run: Run): void;
export declare function todo(step: string, what: string): never;
export declare function isWritten(check: () => void): boolean;
export declare function violated(
  sentence: string,
  trace?: Trace,
  ...at: readonly (TraceEvent | undefined)[]
): never;
export declare function breaksLaw(
  law: string,
  sentence: string,
  trace?: Trace,
  ...at: readonly (TraceEvent | undefined)[]
): never;
export declare function stuck(
  sentence: string,
  trace: Trace,
  ...at: readonly (TraceEvent | undefined)[]
): never;
type World = Pick<Simulation, 'trace' | 'messages'>;
export declare function fails(world: World, id: ProcessId, sentence: string): never;
export declare function hangs(world: World, id: ProcessId, sentence: string): never;
export declare function neverReplied(
  world: World,
  asked: Extract<TraceEvent, { kind: 'deliver' }>,
): never;
interface Deed {
  readonly by: ProcessId;
  readonly at?: number | undefined;
  readonly index?: number | undefined;
}
interface Happened {
  readonly kind: string;
  readonly process: ProcessId;
  readonly to?: ProcessId;
  readonly from?: ProcessId;
  readonly label?: unknown;
  readonly message?: unknown;
  readonly text?: string;
  readonly about?: unknown;
  readonly key?: string;
  readonly value?: unknown;
  readonly left?: readonly (readonly [key: string, value: unknown])[];
  readonly at?: number;
  readonly index?: number;
}
type Breach<D extends Deed> = readonly [sentence: string, ...shownBy: D[]] | undefined;
type Law<D extends Deed, Past> = (deed: D, past: Past, now: Past, trace?: Trace) => Breach<Deed>;
interface Lawbook<D extends Deed, Past, Name extends string> {
  readonly nothing: Past;
  readonly deedsIn: (event: Happened) => readonly D[];
  readonly isRepeat?: (deed: D, past: Past) => boolean;
  readonly remember: (past: Past, deed: D) => Past;
  readonly laws: Readonly<Record<Name, Law<D, Past>>>;
  readonly showDisk?: (disk: DiskShown) => string;
}
type DiskShown = Readonly<Record<string, unknown>>;
export declare function diskAt(trace: Trace | undefined, { process, index }: TraceEvent): DiskShown;
interface ClientOperation extends Deed {
  readonly op: 'read' | 'write';
  readonly key?: string;
  readonly value?: unknown;
  readonly request?: number;
  readonly end?: Ending | undefined;
}
interface Ending extends Deed {
  readonly how: 'responded' | 'pending' | 'failed' | 'crashed';
  readonly value?: unknown;
}
export declare function beginningIn<More = object>(
  event: Happened,
): (ClientOperation & More) | undefined;
export declare function endingIn(event: Happened): Ending | undefined;
export declare function same(a: unknown, b: unknown): boolean;
export declare function list(names: readonly string[]): string;
export declare function newsFor(id: ProcessId, events: readonly TraceEvent[]): readonly string[];
export declare function when({ at }: { readonly at?: number | undefined }): string;
interface Operation {
  readonly client: string;
  readonly op: string;
  readonly key?: string;
  readonly argument?: unknown;
  readonly result?: unknown;
  readonly invokedAt: number;
  readonly respondedAt?: number | undefined;
}
export declare class BadHistory extends Error {
  readonly name = 'BadHistory';
}
interface Model<State = unknown> {
  readonly initial: State;
  apply(state: State, op: string, argument: unknown): readonly [state: State, result: unknown];
  readOnly(op: string, result: unknown): boolean;
  readonly overwrites?: boolean;
}
export declare const register: Model;
export declare const casRegister: Model;
interface LinearizabilityOptions {
  readonly patience?: number;
}
type Linearizability =
  | { readonly verdict: 'yes' }
  | {
      readonly verdict: 'no';
      readonly key: string | undefined;
      readonly blocked: Operation;
      readonly witness: readonly Operation[];
    }
  | { readonly verdict: 'not decided' };
export declare function linearizable(
  history: readonly Operation[],
  model: Model,
  { patience }?: LinearizabilityOptions,
): Linearizability;
type ClientEvent =
  | ({ readonly kind: 'invoked' } & Pick<Operation, 'client' | 'op' | 'key' | 'argument'>)
  | ({ readonly kind: 'responded' } & Pick<Operation, 'client' | 'result'>);
export declare function unfold(
  history: readonly ClientEvent[],
  event: ClientEvent,
): readonly ClientEvent[];
export declare function operationsOf(history: readonly ClientEvent[]): readonly Operation[];
interface Crash {
  readonly does: 'crashes';
  readonly after: number;
  readonly loss: DiskLoss;
}
export declare const RESTART: Crash;
export declare function anyCrash(draw: Draw): Crash;
export declare function crashes<P extends Process<never>>(
  world: Simulation<P>,
  id: ProcessId,
  { after, loss }: Crash,
): void;
export declare function crashesInRareSteps(
  trace: Trace,
  id: ProcessId,
  begun: readonly number[],
): readonly { readonly nth: number; readonly crash?: Crash }[];
interface WalkMove<Name extends string> {
  readonly does: Name;
  readonly seed: number;
}
type Moves<Name extends string> = Readonly<Record<Name, (draw: Draw) => void>>;
interface Walks<Name extends string> {
  readonly count: number;
  readonly length: number;
  readonly mix: readonly Name[];
  readonly last?: Name;
  readonly begin: (draw: Draw) => Moves<Name>;
}
export declare function walksOfMoves<Name extends string>({
  count,
  length,
  mix,
  last,
  begin,
}: Walks<Name>): void;
export declare function walk<Name extends string>(
  world: Moves<Name>,
  moves: readonly WalkMove<Name>[],
): void;
export declare function listOfMoves<Name extends string>(
  maxLength: number,
  mix: readonly Name[],
): Lists<WalkMove<Name>>;
type Posted<Message> = Extract<TraceEvent, { kind: 'send' | 'deliver' }> & {
  readonly message: Message;
};
interface Step<Message> {
  readonly trigger: TraceEvent;
  readonly got: Posted<Message> | undefined;
  readonly sent: Posted<Message>[];
  readonly did: TraceEvent[];
}
export declare function stepsIn<Message>(
  trace: Trace,
  ids: readonly ProcessId[],
): () => readonly Step<Message>[];
export declare function drawFor(name: string, seed?: number): Draw;
export declare function walks<Move>(
  count: number,
  movesOf: (draw: Draw) => readonly Move[],
  play: (moves: readonly Move[], nth: number) => void,
): void;
export declare function checkSmallest(size: number, check: (size: number) => void): void;
export declare function shuffled<T>(items: readonly T[], draw: Draw): readonly T[];
export declare function checkShortest<T>(
  items: readonly T[],
  check: (items: readonly T[]) => void,
): void;
type Values = Readonly<Record<string, string | number | boolean | null>>;
export declare const PUNCTUATION = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~ \uD83E\uDD89';
export declare const VALUES: readonly Values[];
export declare function valuesFor(...words: readonly string[]): readonly Values[];
export declare function inValues(words: string, values: Values): string;
interface Manner {
  readonly values: Values;
  readonly isBackwards: boolean;
  readonly restartsTwice: boolean;
  readonly before: number;
}
export declare const MANNERS: readonly Manner[];
export declare const LARGE: {
  readonly many: 1100;
  readonly characters: 9000;
  readonly setbacks: 40;
  readonly quietMs: 100000;
  readonly clockMs: 1800000000000;
};
export declare function crashAnywhere(
  id: ProcessId,
  script: (prepared: <P extends Process<never>>(world: Simulation<P>) => Simulation<P>) => void,
  losses?: readonly DiskLoss[],
): void;
export declare function restarts<P extends Process<never>>(
  world: Simulation<P>,
  id: ProcessId,
  { restartsTwice }?: Partial<Manner>,
): void;
export declare function crashesAtOnce<P extends Process<never>>(
  world: Simulation<P>,
  id: ProcessId,
): void;
export declare function isHeld<P extends Process<never>>(
  world: Simulation<P>,
  from: ProcessId,
  to: ProcessId,
  pattern?: MessagePattern,
): boolean;
export declare function flow<P extends Process<never>>(
  world: Simulation<P>,
  from: readonly ProcessId[],
  to: readonly ProcessId[],
  pattern?: MessagePattern,
): void;
export declare function arrives<P extends Process<never>>(
  world: Simulation<P>,
  from: ProcessId,
  to: ProcessId,
  pattern?: MessagePattern,
): readonly SentEvent[] | undefined;
type SentEvent = Extract<TraceEvent, { kind: 'send' }>;
export declare function exchange<P extends Process<never>>(
  world: Simulation<P>,
  one: ProcessId,
  others: readonly ProcessId[],
  pattern?: MessagePattern,
): void;
interface Row {
  readonly deed: string;
  readonly answers: ReadonlyMap<ProcessId, string>;
}
interface Figure {
  readonly columns: readonly ProcessId[];
  readonly rows: readonly Row[];
}
export declare function readFigure(text: string): Figure;
export declare function backwards({ deed, answers }: Row): Row;
export declare class BadFigure extends Error {
  readonly name = 'BadFigure';
  readonly why: string;
  constructor(deed: string, why: string);
}
interface Line {
  readonly who: ProcessId;
  readonly what: string;
  readonly answers: Row['answers'];
}
interface Stage {
  readonly verbs: Readonly<Record<string, (line: Line) => boolean | void>>;
  readonly end?: () => void;
}
export declare function play(rows: readonly Row[], stages: readonly (() => Stage)[]): void;
export declare function says<P extends Process<never>>(
  world: Simulation<P>,
  from: ProcessId,
  to: ProcessId,
  message: { readonly type: string; readonly [field: string]: unknown },
): void;
export declare function tells<P extends Process<never>>(
  world: Simulation<P>,
  from: ProcessId,
  to: ProcessId,
  message: { readonly type: string; readonly [field: string]: unknown },
): void;
export declare function waitUntil<P extends Process<never>>(
  world: Simulation<P>,
  isTrue: () => boolean,
  atMostMs: number,
): boolean;
export declare function isRunning(trace: Trace, id: ProcessId, timer: string): boolean;
interface Live<P extends Process<never> = Process<never>> {
  readonly processes: Readonly<Record<ProcessId, Maker<P>>>;
  readonly clients?: Readonly<Record<ProcessId, Maker<P>>>;
  readonly messages?: readonly ExampleMessage[];
  readonly request?: (id: ProcessId, nth: number) => Pick<Call<P>, 'label' | 'act'>;
  readonly hasLeader?: boolean;
  readonly once?: boolean;
  readonly objectStore?: ObjectBridge<P>;
  readonly door?: Door;
  readonly judge: (trace: Trace) => void;
}
interface Door {
  readonly message: (id: number, command: string) => unknown;
  readonly answer: (message: unknown) => DoorAnswer | undefined;
  readonly applied: (about: unknown) => Applied | undefined;
  readonly emptyDisk: (term: number) => Readonly<Record<string, unknown>>;
  readonly electionTimer: string;
}
interface DoorAnswer {
  readonly id: number;
  readonly outcome: 'done' | 'unknown' | 'not leader';
  readonly leaderId: ProcessId | null;
}
interface Applied {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}
interface ObjectBridge<P extends Process<never>> {
  readonly id: ProcessId;
  readonly request: (message: unknown) => ObjectRequest;
  readonly answer: (
    bridge: P,
    answer: ObjectAnswer,
    asked: { readonly message: unknown; readonly from: ProcessId },
  ) => void;
}
interface ObjectRequest {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}
interface ObjectAnswer {
  readonly status: number;
  readonly etag: string;
  readonly body: string;
}
interface Game {
  readonly legend: string;
  readonly begin: string;
  readonly sizes?: readonly [least: number, most: number];
  readonly moves: readonly GameMove[];
}
interface GameMove {
  readonly deed: string;
  readonly means: string;
  readonly rule?: string;
  readonly answers?: readonly string[];
  readonly own?: readonly string[];
  readonly in?: Readonly<Record<string, readonly string[]>>;
  readonly isFirst?: true;
  readonly isUnanimous?: true;
}
export declare function yourRuns(drawing: (text: string) => void, pasted: string): void;
interface Lab {
  readonly title: string;
  readonly jobs: readonly string[];
  readonly runs: number;
  measure(job: string, seed: number): Sample;
  report(results: readonly Result[]): Report;
}
interface Sample {
  readonly virtualMs: number;
  readonly [column: string]: string | number;
}
interface Result {
  readonly job: string;
  readonly samples: readonly Sample[];
  readonly trouble?: Trouble | undefined;
}
interface Trouble {
  readonly step?: string | undefined;
  readonly sentence: string;
}
type Report = readonly Section[];
type Section = Table | Bars | Strips | Remark;
interface Table {
  readonly kind: 'table';
  readonly title: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}
interface Bars {
  readonly kind: 'bars';
  readonly title: string;
  readonly most: number;
  readonly groups: readonly {
    readonly label: string;
    readonly bars: readonly {
      readonly label: string;
      readonly value?: number | undefined;
      readonly text: string;
    }[];
  }[];
}
interface Strips {
  readonly kind: 'strips';
  readonly title: string;
  readonly marks: Readonly<Record<string, string>>;
  readonly step: string;
  readonly groups: readonly {
    readonly label: string;
    readonly rows: readonly { readonly label: string; readonly marks: string }[];
  }[];
}
interface Remark {
  readonly kind: 'remark';
  readonly text: string;
}
export declare function table(
  title: string,
  head: readonly string[],
  rows: readonly (readonly string[])[],
): Table;
export declare function bars(title: string, most: number, groups: Bars['groups']): Bars;
export declare function strips(
  title: string,
  { marks, step }: Pick<Strips, 'marks' | 'step'>,
  groups: Strips['groups'],
): Strips;
export declare function remark(text: string): Remark;
export declare function jobNamed<Job extends { readonly name: string }>(
  name: string,
  jobs: readonly Job[],
): Job;
export declare function cellOf(
  { samples, trouble }: Result,
  cell: (samples: readonly Sample[]) => string,
): string;
export declare function measureAll(lab: Lab, runs?: number): readonly Result[];
export declare function quantile(numbers: readonly number[], part: number): number;
interface Version {
  readonly counter: number;
  readonly writer: ProcessId;
}
interface Versioned {
  readonly version: Version;
  readonly value: unknown;
}
export declare function isAbove(a: Version, b: Version): boolean;
export declare function nameOf(version: Version | undefined): string;
export declare function versionOf(name: string): Version;
export declare function withVersion({ version, value }: Versioned): string;
interface Quorum {
  readonly replicas: readonly ProcessId[];
  readonly R: number;
  readonly W: number;
}
export declare function majorityOf(replicas: readonly ProcessId[]): Quorum;
interface Copy extends Versioned {
  readonly key?: string;
  readonly request?: number;
}
type QuorumDeed =
  | ({ readonly does: 'begins' } & ClientOperation)
  | ({ readonly does: 'ends' } & Ending)
  | MessageDeed;
interface MessageDeed extends Deed, Copy {
  readonly does: 'asks' | 'hears' | 'sends' | 'gets';
  readonly peer: ProcessId;
}
interface Known extends ClientOperation {
  readonly after: Version;
  readonly heard: readonly MessageDeed[];
  readonly choice?: (Deed & { readonly replied: readonly ProcessId[] }) | undefined;
}
interface Sent extends MessageDeed {
  readonly reached: readonly ProcessId[];
}
interface QuorumPast {
  readonly operations: readonly Known[];
  readonly sent: readonly Sent[];
}
type QuorumLaw =
  | 'once'
  | 'asks'
  | 'waits'
  | 'newest'
  | 'compares'
  | 'reaches'
  | 'versions'
  | 'pending'
  | 'fresh';
export declare function quorumLaws(
  quorumOf: (operation: ClientOperation) => Quorum,
): Laws<QuorumDeed, QuorumPast, QuorumLaw>;
export declare function checkEnds<More>(
  trace: Trace,
  quorumOf: (operation: ClientOperation & More) => Quorum,
  patienceMs?: number,
): void;
interface ElectionDeed extends Deed {
  readonly does: string;
  readonly term: number;
  readonly whom?: ProcessId;
}
type Elections<D extends ElectionDeed> = Readonly<Record<string, D>>;
export declare const voteOf: (id: ProcessId, term: number) => string;
export declare const leaderOf: (term: number) => string;
export declare function keep<D extends ElectionDeed>(
  past: Elections<D>,
  key: string,
  deed: D,
): Elections<D>;
export declare function hasOneVote<D extends ElectionDeed>(
  deed: D,
  past: Elections<D>,
  trace?: Trace,
): Breach<D>;
export declare function hasOneLeader<D extends ElectionDeed>(
  deed: D,
  past: Elections<D>,
  servers: readonly ProcessId[],
  trace?: Trace,
): Breach<D>;
export declare function shortOfMajority(
  deed: ElectionDeed,
  votes: readonly { readonly from: ProcessId; readonly term: number }[],
  servers: readonly ProcessId[],
  kind?: 'vote' | 'pre-vote',
  trace?: Trace,
): string | undefined;
export declare function isCampaign({ does, by, whom }: ElectionDeed): boolean;
export declare function checkSettled(
  trace: Trace,
  deeds: readonly ElectionDeed[],
  { calmMs, settledMs }: { readonly calmMs: number; readonly settledMs: number },
): void;
export declare function historyOf(all: readonly ClientOperation[]): readonly Operation[];
export declare function historyAfter(
  history: readonly ClientEvent[],
  event: Happened,
  trace?: Trace,
  replicas?: readonly ProcessId[],
): readonly ClientEvent[];
export declare function checkHistory(
  history: readonly Operation[],
  trace?: Trace,
  replicas?: readonly ProcessId[],
): void;
export declare function operations<More = object>(
  trace: Trace,
): readonly (ClientOperation & More)[];
export declare function lastOf({ events }: Trace, id: string): ClientOperation | undefined;
export declare function isDone({ op, end }: ClientOperation): boolean;
export declare function precedes(a: ClientOperation, b: ClientOperation): boolean;
export declare function overlaps(a: ClientOperation, b: ClientOperation): boolean;
export declare function anyTwo<Operation extends ClientOperation>(
  all: readonly Operation[],
  isTrue: (a: Operation, b: Operation) => boolean,
): boolean;
export declare function did(operation: ClientOperation): string;
export declare function named({ by, op, value }: ClientOperation): string;
export declare function came({ op, end }: ClientOperation): string;
interface RegisterSetting {
  readonly values: Values;
  readonly versions: Readonly<Record<string, Version>>;
  readonly repeats: boolean;
  readonly isReversed: boolean;
}
interface RegisterOptions<P extends Process<never>> extends RegisterSetting {
  readonly world: Simulation<P>;
  readonly keys?: readonly string[];
  readonly W: number;
  readonly patienceMs: number;
  readonly begins: (
    id: ProcessId,
    operation: Pick<ClientOperation, 'op' | 'key' | 'value'>,
    replicas: readonly ProcessId[],
  ) => void;
  readonly judge: () => void;
}
export declare const SETTINGS: readonly RegisterSetting[];
export declare function playAgain(
  rows: readonly Row[],
  build: (setting: RegisterSetting) => Stage,
  settings?: readonly RegisterSetting[],
): void;
interface ClientRequest {
  readonly atMs: number;
  readonly client: ProcessId;
  readonly op: 'read' | 'write';
  readonly key: string;
}
export declare function clientRequests(
  clients: readonly ProcessId[],
  ...keys: readonly [string, ...string[]]
): Lists<ClientRequest>;
export declare function troubles(
  clients: readonly ProcessId[],
  replicas: readonly ProcessId[],
): { network: Lists<Fault>; restarts: Lists<Fault>; crashes: Lists<Fault> };
export declare function follow<P extends Process<never>>(
  world: Simulation<P>,
  requests: readonly ClientRequest[],
  act: (process: P, request: ClientRequest, value: string | number | boolean | null) => void,
): void;
type Addressed = Readonly<Record<string, unknown>>;
export declare function combine<Parts extends Readonly<Record<string, Process<never>>>>(
  makers: { readonly [Name in keyof Parts]: Maker<Parts[Name]> },
  connect?: (parts: Parts) => void,
): new () => Process<Addressed> & Parts;
interface Thrown {
  readonly by: unknown;
  readonly mark: number;
}
interface ExploreOptions {
  readonly keepsIgnored?: boolean;
  readonly found?: (play: () => { readonly trace: Trace }) => void;
}
interface Covered {
  readonly states: number;
  readonly generated: number;
  readonly depth: number;
  readonly handlersRun: number;
  readonly bytes: number;
}
interface Violation extends Covered, Thrown {
  readonly verdict: 'violated';
  readonly steps: number;
  readonly trace: Trace;
}
type Explored =
  | ({ readonly verdict: 'holds'; readonly all: boolean } & Covered)
  | ({
      readonly verdict: 'not decided';
      readonly steps: number;
      readonly field: string | undefined;
    } & Covered)
  | Violation;
export declare function explore<P extends Process<never>, Seen, Kind extends UntimedEvent['kind']>(
  exploration: Exploration<P, Seen, Kind>,
  options?: ExploreOptions,
): Explored;
export declare function explainHistory({
  blocked,
  witness,
}: Extract<Linearizability, { verdict: 'no' }>): {
  readonly sentence: string;
  readonly picture: readonly string[];
};
interface DoorRequest {
  readonly id: number;
  readonly key: string;
  readonly value: string | undefined;
}
export declare function readOf({ replicas, R }: Quorum): readonly Row[];
export declare function writeOf({ replicas, R, W }: Quorum): readonly Row[];
type Process<Message = unknown> = now.Process<Message>;
export declare const Process: abstract new <Message = unknown>() => Process<Message>;
interface ProcessMembers<Message = unknown> {
  get id(): ProcessId;
  get everyone(): readonly ProcessId[];
  get peers(): readonly ProcessId[];
  start(): void;
  receive(message: Message, from: ProcessId): void;
  timeout(timer: string): void;
}
type Trace = now.Trace;
interface TraceMembers {
  readonly processes: readonly ProcessId[];
  get length(): number;
  get events(): readonly TraceEvent[];
  at(index: number): TraceEvent;
  all<K extends TraceKind>(kind: K): readonly Extract<TraceEvent, { kind: K }>[];
  toText(): string;
}
type Simulation<P extends Process<never> = Process<never>> = now.Simulation<P>;
interface SimulationMembers<P extends Process<never> = Process<never>> {
  readonly trace: Trace;
  readonly messages: readonly ExampleMessage[];
  get nowMs(): number;
  get ids(): readonly ProcessId[];
  boot(): this;
  run(): this;
  runFor(ms: number): this;
  call(id: ProcessId, label: string, act: (process: P) => void): this;
  callAt(ms: number, id: ProcessId, label: string, act: (process: P) => void): this;
  faultAt(ms: number, act: () => void): this;
  restart(id: ProcessId): this;
  setFate(from: ProcessId, to: ProcessId, nth: number, fate: Fate): this;
  cut(links: Links, text: string): this;
  heal(links: Links, text: string): this;
  slow(from: ProcessId, to: ProcessId, byMs: number): this;
  crash(id: ProcessId, downMs?: number): this;
  pause(id: ProcessId, forMs?: number): this;
  resume(id: ProcessId): this;
  stepClock(id: ProcessId, ms: number): this;
  driftClock(id: ProcessId, ppm: number): this;
  loseAtCrash(id: ProcessId, nth: number, loss: DiskLoss): this;
  failFlush(id: ProcessId, nth: number): this;
  crashAfterEffect(id: ProcessId, nth: number, downMs?: number): this;
  hold(from?: ProcessId, to?: ProcessId): this;
  release(from?: ProcessId, to?: ProcessId): this;
  deliver(from: ProcessId, to: ProcessId, pattern?: MessagePattern): this;
  deliverCopy(from: ProcessId, to: ProcessId, pattern?: MessagePattern): this;
  deliverAgain(sent: number): this;
  lose(from: ProcessId, to: ProcessId, pattern?: MessagePattern): this;
  fire(id: ProcessId, timer: string): this;
  held(from?: ProcessId, to?: ProcessId): readonly unknown[];
  holds(from: ProcessId, to: ProcessId, pattern?: MessagePattern): boolean;
}
type Laws<D extends Deed, Past, Name extends string> = now.Laws<D, Past, Name>;
export declare const Laws: new <D extends Deed, Past, Name extends string>(
  book: Lawbook<D, Past, Name>,
) => Laws<D, Past, Name>;
interface LawsMembers<Past, Name extends string> {
  readonly nothing: Past;
  check(trace: Trace, ...names: readonly Name[]): Past;
  following(trace: Trace, ...names: readonly Name[]): () => Past;
  after(past: Past, event: Happened, trace?: Trace, names?: readonly Name[]): Past;
}
type Lists<Item extends object> = ReturnType<typeof now.listOf<Item>>;
type Puppet<Message = unknown> = now.Puppet<Message>;
export declare const Puppet: new <Message = unknown>() => Puppet<Message>;
interface PuppetMembers<Message = unknown> {
  receive(): void;
  say(to: ProcessId, message: Message): void;
}
type Author = now.Author;
export declare const Author: new () => Author;
interface AuthorMembers {
  gives(value: unknown, copy: object, replicas: readonly ProcessId[]): void;
  isDone(): void;
}
type Register<P extends Process<never>> = now.Register<P>;
export declare const Register: new <P extends Process<never>>(
  options: RegisterOptions<P>,
) => Register<P>;
interface RegisterMembers {
  readonly verbs: Stage['verbs'];
  end(): void;
}
type HappensBefore = now.HappensBefore;
export declare const HappensBefore: new (trace: Trace) => HappensBefore;
interface HappensBeforeMembers {
  before(a: TraceEvent, b: TraceEvent): boolean;
  concurrent(a: TraceEvent, b: TraceEvent): boolean;
}
type Fault = now.Fault;
type FaultMembers =
  | OnMessage<'lose'>
  | (OnMessage<'delay'> & { readonly byMs: number })
  | (OnMessage<'duplicate'> & { readonly afterMs: number })
  | ({ readonly kind: 'partition'; readonly groups: readonly (readonly ProcessId[])[] } & Span)
  | ({ readonly kind: 'cut'; readonly from: ProcessId; readonly to: ProcessId } & Span)
  | ({ readonly kind: 'slow'; readonly from: ProcessId; readonly to: ProcessId } & Span & {
        readonly byMs: number;
      })
  | (At<'crash'> & { readonly atMs: number; readonly downMs?: number })
  | (At<'crash-mid-step'> & { readonly afterEffect: number; readonly downMs?: number })
  | (At<'pause'> & { readonly atMs: number; readonly forMs: number })
  | (At<'clock-offset'> & { readonly byMs: number })
  | (At<'clock-drift'> & { readonly ppm: number })
  | (At<'clock-step'> & { readonly atMs: number; readonly byMs: number })
  | (At<'disk-loss'> & { readonly crash: number; readonly loss: keyof typeof LOSSES })
  | (At<'garbage'> & { readonly crash: number })
  | (At<'flush-failure'> & { readonly nth: number });
type FaultKind = now.FaultKind;
type FaultKindMembers = FaultMembers['kind'];
type TraceEvent = now.TraceEvent;
type TraceEventMembers =
  | Kind<'start'>
  | Kind<'send', Carried>
  | Kind<'deliver', Carried>
  | Kind<'lose', Carried & { readonly why: string }>
  | Kind<'duplicate', Carried>
  | Kind<'timer-set', { readonly timer: string; readonly ms: number }>
  | Kind<'timer-cancel', { readonly timer: string }>
  | Kind<'timeout', { readonly timer: string }>
  | Kind<'step', { readonly label: string }>
  | Kind<'missed', { readonly label: string }>
  | Kind<'note', { readonly text: string; readonly about: unknown }>
  | Kind<'log', { readonly text: string }>
  | Kind<'write', { readonly key: string; readonly value: unknown }>
  | Kind<'append', { readonly key: string; readonly text: string }>
  | Kind<'flush'>
  | Kind<'flush-failed'>
  | Kind<'forgot', { readonly keys: readonly string[]; readonly left: Left }>
  | Kind<'crash'>
  | Kind<'restart'>
  | Kind<'pause'>
  | Kind<'resume'>
  | Kind<'clock-step', { readonly ms: number }>
  | Kind<'cut', { readonly text: string; readonly links: Links }>
  | Kind<'heal', { readonly text: string; readonly links: Links }>
  | Kind<'throw', { readonly text: string }>;
type Node = Process<never>;
export interface Types {
  Breach: Same<Breach<Deed>, now.Breach<Deed>>;
  Call: Same<Call<Node>, now.Call<Node>>;
  ClientEvent: Same<ClientEvent, now.ClientEvent>;
  ClientOperation: Same<ClientOperation, now.ClientOperation>;
  ClientRequest: Same<ClientRequest, now.ClientRequest>;
  Crash: Same<Crash, now.Crash>;
  Deed: Same<Deed, now.Deed>;
  Disk: Same<Disk, now.Disk>;
  DiskLoss: Same<DiskLoss, now.DiskLoss>;
  DoorAnswer: Same<DoorAnswer, now.DoorAnswer>;
  DoorRequest: Same<DoorRequest, now.DoorRequest>;
  Draw: Same<Draw, now.Draw>;
  ElectionDeed: Same<ElectionDeed, now.ElectionDeed>;
  Elections: Same<Elections<now.ElectionDeed>, now.Elections<now.ElectionDeed>>;
  Exploration: Same<Exploration, now.Exploration>;
  Explored: Same<Explored, now.Explored>;
  Fault: Fits<FaultMembers, now.Fault>;
  FaultKind: Fits<FaultKindMembers, now.FaultKind>;
  FaultPlan: Same<FaultPlan, now.FaultPlan>;
  Figure: Same<Figure, now.Figure>;
  Game: Same<Game, now.Game>;
  Happened: Same<Happened, now.Happened>;
  Happening: Same<UntimedEvent, now.Happening>;
  Lab: Same<Lab, now.Lab>;
  Law: Same<Law<Deed, 'past'>, now.Law<Deed, 'past'>>;
  Line: Same<Line, now.Line>;
  Linearizability: Same<Linearizability, now.Linearizability>;
  // People write these, and it also takes the door of 35043ce.
  Live: Fits<Live, now.Live>;
  Manner: Same<Manner, now.Manner>;
  Model: Same<Model, now.Model>;
  Operation: Same<Operation, now.Operation>;
  Posted: Same<Posted<'message'>, now.Posted<'message'>>;
  ProcessId: Same<ProcessId, now.ProcessId>;
  Quorum: Same<Quorum, now.Quorum>;
  QuorumLaw: Same<QuorumLaw, now.QuorumLaw>;
  QuorumPast: Same<QuorumPast, now.QuorumPast>;
  RegisterOptions: Same<RegisterOptions<Node>, now.RegisterOptions<Node>>;
  RegisterSetting: Same<RegisterSetting, now.RegisterSetting>;
  Report: Same<Report, now.Report>;
  Result: Same<Result, now.Result>;
  Row: Same<Row, now.Row>;
  Sample: Same<Sample, now.Sample>;
  Situations: Same<Situations<'run'>, now.Situations<'run'>>;
  Stage: Same<Stage, now.Stage>;
  Step: Same<Step<'message'>, now.Step<'message'>>;
  TraceEvent: Fits<TraceEventMembers, now.TraceEvent>;
  Values: Same<Values, now.Values>;
  Version: Same<Version, now.Version>;
  Versioned: Same<Versioned, now.Versioned>;
  Watch: Same<Watch<'seen'>, now.Watch<'seen'>>;
  Whiteboard: Same<Whiteboard<{ type: 'message' }>, now.Whiteboard<{ type: 'message' }>>;
  Process: Fits<now.Process, ProcessMembers>;
  Trace: Fits<now.Trace, TraceMembers>;
  Simulation: Fits<now.Simulation, SimulationMembers>;
  Laws: Fits<now.Laws<Deed, 'past', 'name'>, LawsMembers<'past', 'name'>>;
  Puppet: Fits<now.Puppet, PuppetMembers>;
  Author: Fits<now.Author, AuthorMembers>;
  Register: Fits<now.Register<Node>, RegisterMembers>;
  HappensBefore: Fits<now.HappensBefore, HappensBeforeMembers>;
}
type Fits<A, B> = [A] extends [B] ? true : false;
type Same<A, B> = Fits<A, B> extends true ? Fits<B, A> : false;
