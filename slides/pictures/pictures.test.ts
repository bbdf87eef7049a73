import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import {
  type Exercise,
  exercises,
  findExercise,
} from '../../harness/workspace/exercises/catalog.ts';
import { isAsked, records } from '../../harness/dev/checks/asked.ts';
import { catcherOf, guaranteesOf, judge } from '../../harness/dev/checks/guarantees-of.ts';
import { type EntryData, traceData } from '../../harness/engine/story/trace-data.ts';
import { pictureFile } from './picture-file.ts';
import { stagedRuns } from './staged-runs.ts';
import { workingRuns } from './working-runs.ts';
import { RECOVERY, STORM_SERIES } from './storm-chart.ts';
import { mistakes } from './mistakes.ts';
import type { Still } from '../../harness/web/stage/still.ts';
import type { TimeLine } from '../../harness/web/stage/time-line.ts';
import { ROOT } from '../../harness/workspace/system/paths.js';
import { findMistake, knownMistakes } from '../../harness/workspace/exercises/known-mistakes.ts';

const deckStyle = readFileSync(join(ROOT, 'harness/web/colours.css'), 'utf8');
const documents = ['README.md', ...exercises().map(({ id }) => `exercises/${id}/README.md`)];
const shown = documents.flatMap((document) =>
  [...readFileSync(join(ROOT, document), 'utf8').matchAll(/!\[[^\]]+\]\(([^)]+\.svg)\)/g)].map(
    ([, file = '']) => [document, file] as const,
  ),
);

test.each(shown.filter(([document]) => isAsked(document)))(
  '%s shows %s as the slides draw it',
  (document, file) => {
    const path = join(ROOT, document, '..', file);
    const drawn = pictureFile(basename(file, '.svg'), deckStyle);
    if (records) writeFileSync(path, drawn);
    expect(existsSync(path) && readFileSync(path, 'utf8') === drawn, REFRESH).toBe(true);
  },
);

test('there are some', () => {
  expect(shown.length).toBeGreaterThan(0);
});

/** `<!-- story: exercise, mistake -->` above a picture. */
const MISTAKE = /<!-- story: ([\w-]+), ([^>]+?) -->\s*<still-picture name="(.+?)">/g;
const onSlides = readdirSync(join(ROOT, 'slides'))
  .filter((file) => file.endsWith('.md'))
  .flatMap((file) => [...readFileSync(join(ROOT, 'slides', file), 'utf8').matchAll(MISTAKE)])
  .map(([, id = '', title = '', name = '']) => ({ id, title, name }))
  // A chart has no events to compare, so it has a test of its own below.
  .filter(({ name }) => name !== 'storm-chart');

test('each picture of a mistake is on a slide that names the mistake', () => {
  expect(onSlides.map(({ name }) => name).toSorted()).toEqual(Object.keys(mistakes).toSorted());
});

test.for(onSlides.filter(({ id }) => isAsked(id)))(
  '$name shows what happens in $id: $title',
  async ({ id, title, name }) => {
    const exercise = exercises().find((each) => each.id === id) as Exercise;
    const mistake = (await knownMistakes(exercise)).find((each) => each.title === title)!;
    const { picture } = judge(await catcherOf(exercise, mistake), { trace: true });
    const entries = picture?.trace.entries ?? [];
    const drawn = mistakes[name] as Still | TimeLine;
    const [found, promised] =
      'rows' in drawn
        ? [missingIn(entries, drawn), []]
        : [endOf(entries, drawn), { has: drawn.has, heard: drawn.heard }];
    expect(found).toEqual(promised);
  },
);

test.runIf(isAsked('19'))('the chart of the retry storm has the figures of its run', async () => {
  const storm = exercises().find(({ id }) => id === '19-retry-storm') as Exercise;
  const { chart } = judge(
    await catcherOf(storm, await findMistake(storm, 'relies on backoff and jitter')),
  );
  expect(chart).toMatchObject({
    to: '66 s',
    series: STORM_SERIES.map(({ label, most }) => ({ label, most })),
  });
});

test.for(Object.entries(workingRuns).filter(([, { from }]) => isAsked(from?.[0] ?? '')))(
  '%s shows what the solution does',
  async ([name, { from, events, ...drawn }]) => {
    const { entries } = from
      ? judge(await solved(...from), { trace: true }).picture!.trace
      : traceData(stagedRuns[name]!(), []);
    const happened = entries.map(({ process, words }) => `${process} ${words}`);
    let last = -1;
    for (const event of events) {
      last = happened.findIndex((each, at) => at > last && each.startsWith(event));
      expect(last, `${event}, in: ${happened.join(' | ')}`).toBeGreaterThanOrEqual(0);
    }
    // The words of the spans are among the events.
    const [found, promised] =
      'rows' in drawn
        ? [missingIn(entries, { ...drawn, spans: [] }), []]
        : [endOf(entries, drawn), { has: drawn.has, heard: drawn.heard }];
    expect(found).toEqual(promised);
  },
);

test.runIf(isAsked('19'))('the chart of the recovery has the figures of its run', async () => {
  const { achieved } = judge(await solved('19-retry-storm', 'recovers'));
  expect(achieved?.chart).toMatchObject({ series: [{ values: RECOVERY }, {}] });
});

/** One guarantee of an exercise, for its solution. */
async function solved(name: string, guarantee: string) {
  const exercise = findExercise(name);
  return (await guaranteesOf(exercise, exercise.solution)).find(({ id }) => id === guarantee)!;
}

/** The arrows and operations of a time line that the run doesn't have, or not in this order. */
function missingIn(entries: readonly EntryData[], { letters = [], spans = [] }: TimeLine): unknown {
  const happened = entries.map((entry) => {
    const { process, cause = -1, words } = entry;
    if (entry.kind === 'send') return `${process} to ${entry.to}`;
    if (entry.kind === 'deliver') return `${entries[cause]?.process} to ${process}`;
    return `${process} ${words.replaceAll("'", '').replace('gets', 'reads')}`;
  });
  const claims = [
    ...letters.map(([from, , to, at]) => ({ at, claim: `${from} to ${to}` })),
    ...spans.map(([who, , at, what]) => ({ at, claim: `${who} ${what}` })),
  ];
  let next = 0;
  return claims
    .toSorted((a, b) => a.at - b.at)
    .filter(({ claim }) => {
      const found = happened.indexOf(claim, next);
      if (found >= 0) next = found + 1;
      return found < 0;
    });
}

/** What the servers of a picture have at the end of the run, and who heard from whom. */
function endOf(entries: readonly EntryData[], { has, heard, servers }: Still): unknown {
  const stored = servers.map((id) => {
    const { words } = entries.findLast((e) => e.kind === 'write' && e.process === id) ?? {};
    const value = has[id];
    return [id, words?.includes(`'${value?.split(' ')[0]}'`) === true ? value : words] as const;
  });
  const senders = (who: string) =>
    entries.flatMap(({ kind, process, cause = -1 }) =>
      kind === 'deliver' && process === who ? [entries[cause]?.process] : [],
    );
  const people = Object.keys(heard ?? {});
  return {
    has: { ...has, ...Object.fromEntries(stored) },
    heard: heard && Object.fromEntries(people.map((who) => [who, [...new Set(senders(who))]])),
  };
}

const REFRESH = 'The file is written from slides/pictures/. Next: npm run verify -- --fix';
