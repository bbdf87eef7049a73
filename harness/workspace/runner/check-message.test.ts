import { expect, test } from 'vitest';
import { checkedMessage } from './check-message.ts';

const STATED = {
  id: 'agreement',
  kind: 'safety',
  promise: 'All agree.',
  invariants: ['one'],
} as const;
const HONEST = { id: 'agreement', verdict: 'holds', points: 10, runs: 1, ms: 1, seed: 1 };

function believed(changes: object, marking = {}) {
  const outcome = { ...HONEST, story: '', covered: {}, ...changes };
  const said = checkedMessage({ kind: 'judged', outcome }, [{ ...STATED, points: 10, marking }]);
  return said?.kind === 'judged' ? said.outcome : undefined;
}

test('what the tests state comes from the tests', () => {
  const forged = {
    kind: 'example',
    promise: '',
    of: 900,
    invariants: [],
    restsOn: ['x'],
    shownBy: 'x',
  };
  const outcome = believed(forged);
  expect(outcome).toMatchObject({ ...STATED, of: 10, restsOn: undefined });
  expect(outcome).not.toHaveProperty('shownBy');
});

test.each([
  ['holds', 1_000, 10],
  ['to do', 1_000, 10],
  ['to do', 0, 0],
  ['to do', -5, 0],
  ['violated', 10, 0],
])('a guarantee that is %s, and claims %i points, gets %i', (verdict, points, given) => {
  expect(believed({ verdict, points })?.points).toBe(given);
});

test('a red guarantee gets no more partial credit than the tests state', () => {
  const marking = { partialCredit: true };
  const outcomes = [
    believed({ verdict: 'violated', points: 10 }, marking),
    believed({ verdict: 'to do', points: 5 }, marking),
    believed({ verdict: 'violated', points: 0 }, marking),
    believed({ verdict: 'violated', points: 5, marking }),
  ];
  expect(outcomes.map((each) => each?.points)).toEqual([5, 5, 0, 0]);
});

test('a chart arrives as it is, and only with numbers for its values', () => {
  const series = { label: 'queue', values: [0, 5], most: 5 };
  const chart = { title: 'Load', from: '0 s', to: '2 s', series: [series], events: [] };
  expect(believed({ chart })?.chart).toEqual(chart);
  expect(
    believed({ chart: { ...chart, series: [{ ...series, values: ['"/>'] }] } }),
  ).toBeUndefined();
});

const cycle: unknown[] = [];
cycle.push(cycle);
const trace = { processes: [], entries: [], marks: [] };

test.each(
  Object.entries({
    'another id': { id: 'validity' },
    'an unknown verdict': { verdict: 'wins' },
    'a text as its points': { points: '\u001b[2J' },
    'a text as its runs': { runs: '\u001b[2J' },
    'a text as its states': { explored: { states: '\u001b[2J', all: true } },
    'no story': { story: undefined },
    'a consequence without a story': { consequence: { id: 'agreement' } },
    'a run with a cycle': { failing: { values: [cycle], runSeed: 1, before: [] } },
    'a picture without entries': { picture: { sentence: '', trace: { ...trace, entries: [1] } } },
    'a picture that JSON refuses': { picture: { sentence: '', trace: { ...trace, legend: 1n } } },
  }),
)('an outcome with %s is refused', (_, changes) => expect(believed(changes)).toBeUndefined());

test.each([
  null,
  'judged',
  { kind: 'constructor' },
  { kind: 'loaded', systems: [] },
  { kind: 'loaded', systems: [2 ** 31] },
  { kind: 'judging', id: '\u001b[2J' },
  { kind: 'searched', id: 'agreement', system: 0, searched: {} },
  { kind: 'rejected', sentence: 5 },
])('the message %j is refused', (said) => {
  expect(checkedMessage(said, [{ ...STATED, points: 10 }])).toBeUndefined();
});

test('texts are safe to print, and have an end', () => {
  const [raw, spelled] = ['\u001b[2J', String.raw`\x1b[2J`];
  expect(believed({ story: raw, broke: raw, consequence: { id: '', story: raw } })).toMatchObject({
    story: spelled,
    broke: spelled,
    consequence: { story: spelled },
  });
  expect(believed({ story: 'x'.repeat(1e6) })?.story).toHaveLength(20_001);
});
