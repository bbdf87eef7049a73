// What people's copies of the labs 02 and 08 of 0.14.0 show of a history: a lane for each client, three figures and a summary.
import type { Operation } from '../../../engine/linearizability/history.ts';
import type { ProcessId } from '../../../engine/simulator/process.ts';
import type { LabOutcome } from '../../../teaching/lab/interactive-lab.ts';
import type { LabMark, LabTimeline } from '../../../teaching/lab/lab-timeline.ts';
import { quantile } from '../../../teaching/lab/quantile.ts';
import { CUT, RUN_MS, type TwoSites } from '../../../../exercises/shared/register-lab/network.ts';
import {
  endOf,
  type findStaleReads,
  valueIn,
} from '../../../../exercises/shared/register-lab/stale-reads.ts';

type StaleReads = ReturnType<typeof findStaleReads>;

/** The outcome of a run, in which each process of `sites` gets a lane. */
export function showRegisterRun(
  history: readonly Operation[],
  sites: TwoSites,
  stale: StaleReads,
): LabOutcome<{ readonly unanswered: number; readonly stale: number }> {
  const unanswered = history.filter((each) => endOf(each) === Infinity);
  const readTimes = [sites.west, sites.east].map((side) =>
    side.length === 0 ? '–' : `${medianReadMs(history, side)}`.replace('Infinity', '∞'),
  );
  return {
    facts: { unanswered: unanswered.length, stale: stale.size },
    figures: [
      { label: 'Unanswered requests', value: `${unanswered.length}`, isBad: unanswered.length > 0 },
      { label: 'Stale reads', value: `${stale.size}`, isBad: stale.size > 0 },
      { label: 'A read without a cut, west / east', value: `${readTimes.join(' / ')} ms` },
    ],
    summary: `${describeUnanswered(unanswered, history.length)} ${describeStale(stale)}`,
    picture: drawHistory(history, sites, stale),
  };
}

/** The median time of these clients' reads before the cut. A read without an answer took forever. */
export function medianReadMs(history: readonly Operation[], clients: readonly ProcessId[]): number {
  const times = history
    .filter((each) => each.op === 'read' && each.invokedAt < CUT.from)
    .filter((each) => clients.includes(each.client))
    .map((each) => endOf(each) - each.invokedAt);
  return times.length === 0 ? Infinity : quantile(times, 0.5);
}

/** The clients count from 1, so the initial null is shown as 0. */
function showValue(operation: Operation): string {
  const value = valueIn(operation);
  return value === null ? '0' : `${value ?? '?'}`;
}

function describeUnanswered(unanswered: readonly Operation[], asked: number): string {
  if (unanswered.length === 0) return `All ${asked} requests got an answer.`;
  const clients = [...new Set(unanswered.map(({ client }) => client))].toSorted();
  return `${unanswered.length} of ${asked} requests got no answer (${clients.join(', ')}).`;
}

function describeStale(stale: StaleReads): string {
  const [first] = stale;
  if (!first) return 'No read was stale.';
  const count = stale.size === 1 ? 'One read was stale:' : `${stale.size} reads were stale. First,`;
  return `${count} ${describeOperation(...first)}`;
}

function describeOperation(operation: Operation, witness: Operation | undefined): string {
  const { client, op, invokedAt, respondedAt } = operation;
  if (respondedAt === undefined) return `${client} gave up on this ${op}.`;
  const did = `${client} ${op === 'write' ? 'wrote' : 'read'} ${showValue(operation)}`;
  if (!witness) return `${did}, which took ${respondedAt - invokedAt} ms.`;
  const had = `${witness.op === 'write' ? 'written' : 'read'} ${showValue(witness)}`;
  return `${did}, although ${witness.client} had already ${had}.`;
}

function drawHistory(
  history: readonly Operation[],
  { west, east, isCut }: TwoSites,
  stale: StaleReads,
): LabTimeline {
  const isSpread = west.length > 0 && east.length > 0;
  return {
    untilMs: RUN_MS,
    fault: isCut && isSpread ? { ...CUT, label: 'the line is cut' } : undefined,
    lanes: [...west, ...east].map((label) => ({
      label,
      detail: west.includes(label) ? 'west' : 'east',
      above: isSpread && label === east[0] ? 'cut' : undefined,
      marks: history
        .filter(({ client }) => client === label)
        .map((each) => drawOperation(each, stale.get(each))),
    })),
    legend: [
      ['leads', 'write', 'square'],
      ['good', 'read', 'round'],
      ['bad', 'stale read', 'round'],
      ['dashed', 'no answer', 'round'],
    ],
  };
}

/** A write stands where it begins and a read where it ends, so no value seems to be read before it's written. */
function drawOperation(operation: Operation, witness: Operation | undefined): LabMark {
  const { op, invokedAt: from, respondedAt } = operation;
  const isAnswered = respondedAt !== undefined;
  const text = showValue(operation);
  const to = Math.min(respondedAt ?? from, RUN_MS);
  const mark = { from, to, says: describeOperation(operation, witness) };
  if (op === 'write')
    return { ...mark, shape: 'square', look: isAnswered ? 'leads' : 'dashed', text };
  if (!isAnswered) return { ...mark, shape: 'round', look: 'dashed' };
  return { ...mark, shape: 'round', look: witness ? 'bad' : 'good', text, isTokenAtEnd: true };
}
