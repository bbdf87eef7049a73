// What the rows of the examples mean. A cell shows what TrueTime says in a store, and a row waits until it does.
import { type PlayedRow, type ProcessId, type Row, VALUES, verbsFor } from '#harness';
import type { Store } from '../commit-wait.ts';
import { USUAL_UNCERTAINTY_MS } from './cluster.ts';
import {
  aheadMsOf,
  expectRepliesPatiently,
  read,
  sendRequest,
  setClock,
  startClock,
  wait,
  write,
} from './moves.ts';
import type { StoreRun } from './state.ts';

const verb = verbsFor<StoreRun>();

const TRUE_TIME = { cells: ['{earliest:number} to {latest:number}'] };
/** Longer than any example takes. */
const AFTERWARDS_MS = 60;

export const verbs = [
  verb('{who} commits {value}[ in {store:process}]', TRUE_TIME, (run, row) => {
    const { who, value, store = 'paris' } = row;
    awaitClocks(run, row);
    sendRequest(run, who, store, { type: 'commit', value: run.values[value] });
  }),
  verb('{who} reads {at:number}', TRUE_TIME, (run, row) => {
    awaitClocks(run, row);
    read(run, row.who, 'paris', row.at);
  }),
  verb('{who} waits', TRUE_TIME, awaitClocks),

  // Right stores differ in their timestamps, and in when they reply. So the invariants judge a reply, and no cell does.
  verb('{who} gets a reply', (run, { who }) => expectRepliesPatiently(run, who)),

  // Ends the table if the clock would be off by more than TrueTime allows. That depends on the variant's true time.
  verb("{who}'s clock jumps by {ms:number}", (run, { who, ms }) => {
    setClock(run, who, aheadMsOf(run, who) + ms);
    return isTrueTimeRight(run, who);
  }),

  // The remaining rows aren't drawn. variants.ts puts them around each example.
  verb("{who}'s clock starts {ms:number} ms ahead", (run, { who, ms }) => {
    startClock(run, who, ms);
    return isTrueTimeRight(run, who);
  }),
  verb('x, y and z have the values of set {nth:number}', (run, { nth }) => {
    Object.assign(run.values, VALUES[nth]);
  }),

  // By that true time, there's an old version, and each store has a read that waits until the example is over.
  verb('the stores are in use at {ms:number}', (run, { ms }) => {
    write(run, 'dave', 'paris', 'old');
    // The reads come 4 ms apart, so that the stores don't look at their clocks at the same time.
    for (const [i, store] of [...run.history.members.entries()].toReversed()) {
      wait(run, ms - 4 * i - run.nowMs);
      read(run, 'dave', store, ms + AFTERWARDS_MS);
    }
  }),
  verb('{who} reads the oldest version', (run, { who }) => {
    const [oldest] = run.history.state.writes;
    if (oldest?.replied) read(run, who, oldest.store, oldest.timestamp);
  }),
  verb('all get their replies', (run) => expectRepliesPatiently(run)),
];

/** Lets time pass until the clocks show what a row's cells say. After a slow reply, that time may be over already. */
function awaitClocks(run: StoreRun, { answers }: PlayedRow): void {
  const trueTimes = [...answers].map(([store, cell]) => clockIn(cell) - aheadMsOf(run, store));
  wait(run, Math.max(run.nowMs, ...trueTimes) - run.nowMs);
}

function isTrueTimeRight(run: StoreRun, store: ProcessId): boolean {
  return Math.abs(aheadMsOf(run, store)) <= (run.machine(store).instance as Store).uncertaintyMs;
}

/** The uncertainty of a table's clocks, as its first cell shows it. For `100 to 108`, it's 4. */
export function uncertaintyIn(rows: readonly Row[]): number {
  const [cell] = rows.flatMap(({ answers }) => [...answers.values()]);
  return cell === undefined ? USUAL_UNCERTAINTY_MS : clockIn(cell) - Number.parseInt(cell);
}

/** The clock behind the cell `100 to 108` shows 104. */
export function clockIn(cell: string): number {
  const [earliest = 0, latest = 0] = cell.split(' to ').map(Number);
  return (earliest + latest) / 2;
}
