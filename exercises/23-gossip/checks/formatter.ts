// How failures are drawn: a small cluster as a diagram, and a run under load as a chart.
import { byFieldNames, type Chart, chart, count, type Formatter } from '#harness';
import { highlights, lastChance } from './highlights.ts';
import { type Load, SERVERS } from './load.ts';
import { inShort } from './watched.ts';

export const formatter: Formatter<{ type: string }> = {
  says: byFieldNames(),
  highlights,
  stuckRequest: lastChance,
  stands({ fields }) {
    const known: unknown = fields['known'];
    if (!(known instanceof Set)) return undefined;
    return {
      is: `knows ${inShort([...known]) || 'nothing'}`,
    };
  },
};

const CHART_MS = 2_000;
const COLUMNS = 50;
/** The curve is an average over so many of the latest numbers. */
const CHARTED_NUMBERS = 500;
const LABELS = { messages: 'msgs/number', bytes: 'bytes/number', written: 'disk/number' };

/** How many servers know a number as it gets older, and what each server pays for that. */
export function chartOf(load: Load, what: keyof typeof LABELS, most = 1): Chart {
  const latest = [...load.told.values()].slice(-CHARTED_NUMBERS);
  const spanMs = Math.min(CHART_MS, Math.floor(load.world.nowMs));
  const knowing = Array.from({ length: COLUMNS }, (_, column) => {
    const ageMs = (column * spanMs) / COLUMNS;
    const old = latest.filter(({ atMs }) => atMs + ageMs <= load.world.nowMs);
    const reached = old.reduce(
      (sum, { delaysMs }) => sum + delaysMs.findLastIndex((ms) => ms <= ageMs) + 1,
      0,
    );
    return reached / Math.max(1, old.length);
  });
  return chart(
    'How many servers know a number after some time, on average, and the load on each server',
    { from: 'a number is told', to: `${count(spanMs)} ms later` },
    [
      { label: 'servers know', values: knowing, most: SERVERS },
      {
        label: LABELS[what],
        values: load.perNumber(what),
        names: load.ids,
        most,
      },
    ],
  );
}
