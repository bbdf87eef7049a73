// Plays scenarios: lists of rows such as `calm for 5 s` and `pause for 1000 ms`, with one client and one server.
import { type Draw, listOf, Protocol, row, type Trace } from '#harness';
import { CarelessClient, CarelessServer, cluster, YourClient, YourServer } from './cluster.ts';
import { Load, type Second } from './load.ts';
import { type VerbName, verbs } from './verbs.ts';

/** Whose code the attendee wrote. The other side is careless: it retries or queues whatever it can. */
export type Side = 'client' | 'server' | 'neither';

/** A row that has been played. */
export interface Phase {
  readonly verb: VerbName;
  readonly text: string;
  /** Its first second, and the length of the trace before it. */
  readonly from: number;
  readonly firstEvent: number;
}

/** A run up to the end of a row. */
export interface Scenario {
  readonly side: Side;
  readonly trace: Trace;
  readonly seconds: readonly Second[];
  readonly phases: readonly Phase[];
  /** The row that has just ended. */
  readonly phase: Phase;
}

/** Judges a run after each row. @throws Broken */
export type Invariant = (run: Scenario) => void;

function clusterWith(side: Side, load: Load) {
  const client = side === 'client' ? YourClient : CarelessClient;
  const server = side === 'server' ? YourServer : CarelessServer;
  return cluster(load, client, server);
}

/** All messages arrive, and all timers run. The protocol has no invariants, because no single event shows an overload. */
const protocol = new Protocol({
  cluster: () => clusterWith('neither', new Load()),
  sizes: [2],
  messages: [],
  setUp: (run) => void run.release(),
  scriptedTimers: [],
  observes: [],
  invariants: {},
  obligations: [],
  verbs,
  context: (run) => YourServer.loadIn(run),
});

/** Plays the rows, and lets the invariants judge after each. */
export function playScenario(
  side: Side,
  rows: readonly string[],
  invariants: readonly Invariant[],
): Scenario {
  const load = new Load();
  const run = protocol.start(clusterWith(side, load));
  const { trace } = run;
  const { seconds } = load;
  const phases: Phase[] = [];
  const runSoFar = () => ({ side, trace, seconds, phases, phase: phases.at(-1)! });
  for (const text of rows) {
    const verb = text.split(' ')[0] as VerbName;
    phases.push({ verb, text, from: seconds.length, firstEvent: trace.length });
    protocol.playRow(run, row(text));
    for (const invariant of invariants) invariant(runSoFar());
  }
  return runSoFar();
}

/** For an `example`: a table with one row in each line. What follows two spaces is a comment. */
export function scenario(side: Side, invariants: readonly Invariant[], table: string): () => void {
  const rows = table.trim().split('\n');
  return () =>
    void playScenario(
      side,
      rows.map((line) => line.trim().split('  ')[0]!),
      invariants,
    );
}

/** Generates up to three rows, each with a fault or an overload. `drawRow` makes the text of one. */
export function faultRows(drawRow: (draw: Draw) => string) {
  return listOf(
    3,
    (it) => ({ row: drawRow(it) }),
    (fault) => fault.row,
  );
}
