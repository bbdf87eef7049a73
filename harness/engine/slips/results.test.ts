import { expect, test } from 'vitest';
import {
  example,
  exhaustive,
  faultPlans,
  given,
  property,
  Protocol,
  safety,
  simulate,
  StubPeer,
  verbsFor,
} from '../../index.ts';
import { slipWarnings } from '../../workspace/runner/slip-warnings.ts';
import { collect } from '../guarantee/guarantee.ts';
import { judge } from '../guarantee/judge.ts';

/** Registers a guarantee with a function in one place. The types refuse most of these, but `npm test` reads none. */
type Place = (check: never) => void;

const processes = { a: StubPeer, b: StubPeer };
const faults = faultPlans({ processes: ['a', 'b'] });
const run = () => simulate({ processes }).run();
const inProperty = (parts: object) =>
  safety('it', '', { runs: 2 }, property({ generate: { faults }, run, invariant() {}, ...parts }));
const inWatch = (parts: object) =>
  exhaustive('it', '', {}, () => ({
    processes,
    calls: { a: [{ label: 'acts', act() {} }] },
    watch: { start: 0, next: () => 0, ...parts },
  }));
const inProtocol = (parts: object, row = 'a restarts') => {
  const empty = { sizes: [2], messages: [], invariants: {}, obligations: [], verbs: [] };
  const protocol = new Protocol({ cluster: () => ({ processes }), ...empty, ...parts });
  example('it', '', {}, protocol.schedule(`              b\n${row}`));
};

const THROWING = Object.entries<Place>({
  'a second script': (check) => example('it', '', {}, run, check),
  given: (check) => safety('it', '', { runs: 2 }, given(faults, check)),
  "a watch's end": (end) => inWatch({ end }),
  "a watch's state": (state) => inWatch({ state }),
  onSettle: (onSettle) => inProtocol({ onSettle }),
});
const RETURNING = Object.entries<Place>({
  "a property's invariant": (invariant) => inProperty({ invariant }),
  eventually: (eventually) => inProperty({ eventually }),
  "a protocol's invariant": (check) => inProtocol({ invariants: { check } }),
  'a rule': (check) => inProtocol({ rules: [check] }),
  'an obligation': (check) => inProtocol({ obligations: [check] }),
});
const OTHERS = Object.entries<Place>({
  "a property's run": (check) => inProperty({ run: check }),
  "a watch's next": (next) => inWatch({ next }),
  'a verb': (check) => inProtocol({ verbs: [verbsFor()('acts', check)] }, 'acts'),
  'a list of systems': (check) => exhaustive('it', '', {}, check),
});

async function judged(place: Place, check?: () => unknown) {
  const [guarantee] = await collect(async () => place(check as never));
  const outcome = judge(guarantee!);
  return [outcome.verdict, outcome.story.replaceAll(/\s+/g, ' ') || slipWarnings([outcome]).join()];
}

const says = (verdict: string, words: string) => [verdict, expect.stringContaining(words)];

test.for([...THROWING, ...RETURNING, ...OTHERS])("%s can't be async", async ([, place]) => {
  expect(await judged(place, () => Promise.reject(new Error('late')))).toEqual(
    says('error', 'returned a promise'),
  );
});

test.for([...THROWING, ...RETURNING])('%s may return an assertion', async ([, place]) => {
  expect(await judged(place, () => expect(1).toBe(1))).toEqual(['holds', '']);
});

test.for(THROWING)('%s gets a warning for a result that nobody reads', async ([, place]) => {
  for (const result of [false, 'It broke.', ['It broke.'], () => {}])
    expect(await judged(place, () => result)).toEqual(says('holds', 'Warning: the test of it'));
});

test.for(RETURNING)('%s objects with a sentence, and with nothing else', async ([, place]) => {
  for (const result of ['It broke.', ['It broke.']])
    expect(await judged(place, () => result)).toEqual(says('violated', 'It broke.'));
  for (const result of [true, [], () => {}])
    expect(await judged(place, () => result)).toEqual(says('error', 'has to return a sentence'));
});

test.for([
  ['sizes are empty', () => inProperty({ sizes: [] })],
  ['has no run', () => example('it', '', {})],
  ['no system', () => exhaustive('it', '', {}, () => [])],
] as const)('a check that plays nothing is an error: %s', async ([words, place]) => {
  expect(await judged(place)).toEqual(says('error', words));
});

test.each([...THROWING, ...RETURNING])(
  'a failed assertion in %s is a violation',
  async (where, place) => {
    const [guarantee] = await collect(async () => place((() => expect(1).toBe(2)) as never));
    const { verdict, story, broke } = judge(guarantee!);
    expect(verdict).toBe('violated');
    expect(story).toContain('expected 1 to be 2');
    expect(broke).toBe(where === "a protocol's invariant" ? 'check' : undefined);
  },
);
