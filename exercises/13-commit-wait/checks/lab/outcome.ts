// What the lab shows of a run: its figures and its summary. picture.ts draws it.
import type { LabOutcome } from '#harness';
import { describeList, drawRun } from './picture.ts';
import type { Run, Settings, Stay } from './run.ts';

export interface Facts {
  readonly order: 'right' | 'a tie' | 'reversed';
  /** How far apart the two writes' timestamps are. */
  readonly gapMs: number;
  readonly writeWaitMs: number;
  readonly readWaitMs: number;
}

const ORDERS = {
  right: 'Every snapshot that has the photo also has the new list of friends.',
  'a tie': "The timestamps don't tell which came first.",
  reversed: 'A snapshot between the two has the photo and the old list, so the boss sees it.',
};

export function outcomeOf(run: Run, settings: Settings): LabOutcome<Facts> {
  const { x, y, reads } = run;
  const [first, second] = reads;
  const order = orderOf(run);
  const hasChanged = first?.value !== second?.value;
  const isClockWrong = settings.offMs > settings.saidMs;
  const timestamps = `The new list gets the timestamp ${x.timestamp}, and the photo ${y.timestamp}.`;
  return {
    facts: {
      order,
      gapMs: Math.abs(x.timestamp - y.timestamp),
      writeWaitMs: waitOf(x),
      readWaitMs: first ? waitOf(first) : 0,
    },
    figures: [
      { label: "The timestamps' order", value: order, isBad: order !== 'right' },
      { label: 'A write waits for', value: `${waitOf(x)} ms` },
      first
        ? { label: "Bob's snapshot", value: hasChanged ? 'changes' : 'stays', isBad: hasChanged }
        : { label: 'TrueTime is', value: isClockWrong ? 'wrong' : 'right', isBad: isClockWrong },
    ],
    summary:
      first && second
        ? `Bob asks twice for the same snapshot. First he gets ${describeList(first)}, and then ${describeList(second)}. ${timestamps}`
        : `${timestamps} ${ORDERS[order]}`,
    picture: drawRun(run, settings),
  };
}

function orderOf({ x, y }: Run): Facts['order'] {
  if (x.timestamp === y.timestamp) return 'a tie';
  return x.timestamp < y.timestamp ? 'right' : 'reversed';
}

const waitOf = ({ from, to }: Stay) => to - from;
