import { describe, expect, test } from 'vitest';
import type { Outcome } from '../../../../teaching/guarantee/judge.ts';
import type { Route } from '../../../../engine/search/route.ts';
import type { WalkThrough } from '../../../../teaching/tour/walk-through.ts';
import type { PageExercise } from '../exercise.ts';
import { headlineOf } from './result/headline.ts';
import { ManualRun } from '../judge/play.ts';
import {
  initialState,
  linkOf,
  paneOf,
  playOf,
  shownEarlyScorecard,
  shownGreenBefore,
  shownOutcome,
  showsEvents,
  type State,
} from './state.ts';
import { type Effect, type PageEvent, updateState } from './update.ts';
import { countVerdicts } from './verdicts.ts';
import type { ThreadMessage } from '../worker.ts';
import type { FailureDiagnosis } from '../../../../engine/counterexample/failure-facts.ts';
import { classifyFailure } from '../../../../engine/checks/failure.ts';

const stub = `// TODO 1
todo('1', 'tick');
// TODO 2
todo('2', 'merge');`;
const clock: PageExercise = {
  id: '01-lamport-clock',
  title: 'Lamport Clock',
  question: 'What time is it?',
  file: 'clock.ts',
  stub,
  lesson: '',
  task: '',
  why: '',
  hints: {},
  steps: [],
  promises: ['ticks', 'merges'].map((id) => ({ id, promise: `It ${id}.` })),
  bets: [],
  tests: { code: '', path: '', names: [] },
  version: 'v1',
};
/** Its question is answered in the editor. */
const quorum: PageExercise = { ...clock, id: '00-majority-quorum' };
const outage: PageExercise = {
  ...clock,
  id: 'chatgpt',
  stub: 'send(user);',
  promises: [{ id: 'private', promise: 'Chats are private.' }],
  outage: {
    where: '',
    incident: '',
    model: '',
    task: '',
    teaser: '',
    difficulty: 'easy',
    pattern: '',
    lesson: '',
    answers: [['user', 'owner']],
  },
};

/** Opens an exercise and applies the events. Returns the state after all of them, and the effects of the last. */
function after(exercise: PageExercise, ...events: readonly PageEvent[]) {
  let state: State = initialState(exercise, exercise.stub);
  let effects: Effect[] = [];
  for (const event of events) [state, ...effects] = updateState(state, event);
  return { state, effects, kinds: effects.map(({ kind }) => kind) };
}

type Unnumbered<Message> = Message extends unknown ? Omit<Message, 'number'> : never;

function reported(report: Unnumbered<ThreadMessage>, word = ''): PageEvent {
  return { kind: 'reported', report: { ...report, number: 1 }, word };
}

function outcome(id: string, verdict: Outcome['verdict'], sentence = ''): Outcome {
  const points = verdict === 'holds' ? 10 : 0;
  return {
    id,
    verdict,
    points,
    of: 10,
    promise: `It ${id}.`,
    story: `${id}\n\n${sentence}`,
  } as Outcome;
}

const judged = (...about: Parameters<typeof outcome>) =>
  reported({ kind: 'judged', outcome: outcome(...about) });
const done = reported({ kind: 'done' });
const chose = (id: string): PageEvent => ({ kind: 'show guarantee', id });
const movedTo = (line: number, word: string): PageEvent => ({ kind: 'cursor moved', word, line });
const score = (points: number, isGreen: boolean): Effect => ({
  kind: 'keep score',
  score: { points, isGreen },
});
const edited = (text: string): PageEvent => ({ kind: 'edited', text });

test("a red last level shows its scorecard only beside verdicts on today's code", () => {
  const achieved = { sentence: 'Costs.', scorecard: { designs: ['yours'], rows: [] } };
  const last = reported({
    kind: 'judged',
    outcome: { ...outcome('merges', 'violated'), achieved },
  });
  const shown = (...events: PageEvent[]) => shownEarlyScorecard(after(clock, ...events).state);
  expect(shown(judged('ticks', 'holds'), last, done)).toBe(achieved);
  expect(shown(last)).toBeUndefined();
  expect(shown(judged('ticks', 'violated'), last, done, chose('merges'))).toBeUndefined();
  expect(shown(judged('ticks', 'holds'), last, done, edited('changed'))).toBeUndefined();
});

test('a guarantee that a later step has turned red says so, unless other code has come in', () => {
  const code = (merge: string) => `function tick(t) { return t; }\nfunction merge(t) { ${merge}; }`;
  const exercise = {
    ...clock,
    stub: code("todo('2', 'merge')"),
    steps: [['tick'], ['merge']],
    promises: clock.promises.map((each, i) => ({ ...each, steps: `${i + 1}` })),
  };
  const text = code('return t');
  const green = [judged('ticks', 'holds'), judged('merges', 'to do'), done];
  const said = (change: PageEvent) =>
    shownGreenBefore(after(exercise, ...green, change, judged('ticks', 'violated'), done).state);
  expect(said(edited(text))).toContain('green before you wrote step 2');
  expect(said({ kind: 'stored', text })).toBeUndefined();
});

/** The model checker's verdict on the outage. */
function checked(verdict: Outcome['verdict'], shortest?: Route): PageEvent {
  const explored = { states: 12 } as Outcome['explored'];
  return reported({
    kind: 'judged',
    outcome: { ...outcome('private', verdict), explored },
    run: shortest && runOf(shortest.path, 'Leak.'),
  });
}

/** A run in which each step was one of two choices. */
function runOf(path: readonly string[], sentence?: string): WalkThrough {
  const turns = [...path, 'next'].map((step, entry) => ({
    entry,
    choices: [step, 'other'],
    faults: [],
    timeouts: [],
  }));
  const trace = { processes: [], entries: [], marks: [] };
  return {
    system: 0,
    systems: 2,
    path,
    turns,
    trace,
    sentence,
    isBeyond: false,
    about: undefined,
  };
}

const walked = (path: readonly string[]) =>
  reported({ kind: 'walked', run: runOf(path), guarantee: 'private' });

describe('typing', () => {
  test('a change is saved, stops the tests, and makes each outcome stale until it is judged again', () => {
    const events = [judged('ticks', 'holds'), judged('merges', 'violated'), edited('new')];
    const { state, effects, kinds } = after(clock, ...events);
    expect(effects).toContainEqual({ kind: 'save', text: 'new', before: stub });
    expect(kinds).toContain('stop judging');
    expect([...state.stale]).toEqual(['ticks', 'merges']);
    expect([...after(clock, ...events, judged('ticks', 'holds')).state.stale]).toEqual(['merges']);
  });

  test('results are only shown once the typing has ended', () => {
    const failure = judged('ticks', 'violated');
    expect(after(clock, edited('new'), failure).kinds).not.toContain('show');
    expect(after(clock, edited('new'), { kind: 'typing ended' }, failure).kinds).toContain('show');
  });

  test('half a line is no failure, but other code that does not load is', () => {
    const unreadable = (sentence: string, diagnosis?: FailureDiagnosis) =>
      after(quorum, reported({ kind: 'unreadable', sentence, diagnosis, where: 'clock.ts:7:3' }))
        .state;
    const half = unreadable('It cannot be read.', { kind: 'syntax error' });
    expect([paneOf(half), half.trouble?.sentence]).toEqual(['waiting', "Line 7 isn't valid yet."]);
    expect(headlineOf(unreadable('No imports.'))).toEqual(['No imports.', '', 'bad']);
  });

  test("code that only this browser can't run isn't red, and keeps its score", () => {
    const diagnosis = { kind: 'unusable file', isHostsFault: true } as const;
    const sentence = 'It lacks two things.\n· One.\n· Two.';
    const { state, kinds } = after(
      quorum,
      reported({ kind: 'unreadable', sentence, diagnosis, where: '' }),
    );
    expect(headlineOf(state)).toEqual(['It lacks two things.', '· One.\n· Two.', 'open']);
    expect(kinds).not.toContain('keep score');
  });

  describe.each<FailureDiagnosis>([
    { kind: 'syntax error' },
    { kind: 'undefined name', name: 'tim' },
  ])('half-typed code: $kind', (diagnosis) => {
    const sentence = 'Any words.';
    const half = [
      edited('tim'),
      reported({ kind: 'unreadable', sentence, diagnosis, where: 'clock.ts:7:3' }, 'tim'),
    ];

    test('leaves the counterexample, and what the room knows', () => {
      const { state, kinds } = after(clock, judged('ticks', 'violated', 'It stood.'), ...half);
      expect(headlineOf(state)[0]).toBe('It stood.');
      expect(kinds).not.toContain('tell room');
    });

    test('is never green', () => {
      const { state } = after(clock, judged('ticks', 'holds'), judged('merges', 'holds'), ...half);
      expect([headlineOf(state)[2], countVerdicts(state)]).toEqual(['open', 'before your change']);
    });
  });

  test.each(['tim is not defined', "Can't find variable: tim"])(
    'half a word is no failure, until the cursor leaves it: %s',
    (message) => {
      const { diagnosis } = classifyFailure(new ReferenceError(message));
      const error = {
        ...outcome('ticks', 'error'),
        failure: { ...diagnosis!, promise: '', sentence: '' },
      };
      const half = reported({ kind: 'judged', outcome: error }, 'tim');
      expect(after(clock, half).state.outcomes.size).toBe(0);
      expect(after(clock, half, movedTo(1, 'tim')).kinds).not.toContain('judge');
      expect(after(clock, half, movedTo(1, '')).kinds).toContain('judge');
    },
  );

  test.each([
    [2, '2'],
    [4, '1'],
  ])('from line %i, the next step is %s', (line, step) => {
    const { effects } = after(clock, { kind: 'write next step', line });
    expect(effects).toContainEqual({ kind: 'go to step', step });
  });
});

describe('the tabs', () => {
  test('only the first all green switches them', () => {
    const green = [judged('ticks', 'holds'), judged('merges', 'holds'), done];
    expect(after(clock, judged('ticks', 'error'), done).state.tab).toBe('task');
    expect(after(clock, ...green).state.tab).toBe('result');
    expect(
      after(clock, ...green, { kind: 'show tab', tab: 'task' }, edited('new'), ...green).state.tab,
    ).toBe('task');
  });

  test("the cursor only turns Task's page at a todo", () => {
    const stepAt = (line: number) => after(clock, movedTo(line, '')).state.step;
    expect([stepAt(3), stepAt(4)]).toEqual(['1', '2']);
  });
});

describe('the opening question', () => {
  test.each([
    ['n / 2', 'edit'],
    ['mine', 'take answer'],
  ])('a choice in the place of %s has the effect "%s"', (value, kind) => {
    const code = (returned: string) => `function majority(n) { return ${returned}; } // Mine`;
    const { effects } = after(quorum, edited(code(value)), {
      kind: 'answered in code',
      answer: 'n',
    });
    expect(effects).toEqual([{ kind, text: code('n') }]);
  });

  test('a choice says so if the code has no place for it', () => {
    const { effects } = after(quorum, edited('mine'), { kind: 'answered in code', answer: 'n' });
    expect(effects).toEqual([
      { kind: 'note', sentence: expect.stringContaining('no function majority') },
    ]);
  });
});

describe('outcomes', () => {
  test('the first broken guarantee of the lesson is shown, and judged first next time', () => {
    const events = [judged('merges', 'violated'), judged('ticks', 'violated', 'It stood. Twice.')];
    const { state, effects } = after(clock, ...events, { kind: 'tests due' });
    expect(headlineOf(state)).toEqual(['It stood.', 'Twice.', 'bad']);
    expect(effects).toMatchObject([{ kind: 'judge', job: { first: 'ticks' } }]);
  });

  test("a guarantee that's still running isn't counted as to do", () => {
    const { state } = after(clock, { kind: 'tests due' }, judged('ticks', 'holds'));
    expect(countVerdicts(state)).toBe('1 green, 1 running');
  });

  test.each([
    ['property', 'send', true],
    ['example', 'send', false],
    ['example', 'restart', true],
  ])('a failed %s with a %s opens with its events: %s', (kind, event, expected) => {
    const picture = { trace: { entries: [{ kind: event }] } };
    const failed = { ...outcome('ticks', 'violated'), kind, picture } as unknown as Outcome;
    const red = reported({ kind: 'judged', outcome: failed });
    expect(showsEvents(after(clock, red).state)).toBe(expected);
    expect(showsEvents(after(clock, red, { kind: 'switch picture' }).state)).toBe(!expected);
  });

  test('a repaired guarantee stays on the page until the next change', () => {
    const events = [judged('ticks', 'violated'), edited('new'), judged('ticks', 'holds')];
    expect(headlineOf(after(clock, ...events).state)).toEqual([
      'It ticks.',
      'This guarantee holds.',
      'good',
    ]);
    expect(shownOutcome(after(clock, ...events, edited('newer')).state)).toBeUndefined();
  });

  test('a chosen guarantee outlasts a change only if it is broken', () => {
    const chosenAfter = (verdict: Outcome['verdict']) =>
      after(clock, judged('merges', verdict), chose('merges'), edited('new')).state.chosen;
    expect([chosenAfter('violated'), chosenAfter('holds')]).toEqual(['merges', undefined]);
  });

  test('an exercise is done when all of its guarantees hold', () => {
    const effects = (verdict: Outcome['verdict']) =>
      after(clock, judged('ticks', 'holds'), judged('merges', verdict), done).effects;
    expect(effects('holds')).toContainEqual(score(20, true));
    expect(effects('to do')).toContainEqual(score(10, false));
  });

  test("code that doesn't parse has no points, whatever the code before it had", () => {
    const green = [judged('ticks', 'holds'), judged('merges', 'holds'), done];
    const unreadable = reported({ kind: 'unreadable', sentence: 'It cannot be read.', where: '' });
    expect(after(clock, ...green, edited('('), unreadable).effects).toContainEqual(score(0, false));
  });

  test('the room hears about exercises and outages', () => {
    const attempt = { exercise: clock.id, verdicts: { ticks: 'holds' }, story: '', code: stub };
    expect(after(clock, judged('ticks', 'holds')).effects).toContainEqual({
      kind: 'tell room',
      attempt: { ...attempt, points: 10 },
    });
    expect(after(outage, checked('holds')).kinds).toContain('tell room');
  });

  test('another exercise begins without what was known about this one', () => {
    const opened: PageEvent = { kind: 'opened', exercise: quorum, text: 'stored' };
    const { state, effects } = after(clock, judged('ticks', 'violated'), opened);
    expect(state).toEqual({ ...initialState(quorum, 'stored'), judging: '' });
    expect(effects.find(({ kind }) => kind === 'judge')).toMatchObject({
      job: { attempt: { code: 'stored' }, ask: { name: 'majority' } },
    });
  });

  test('an update leaves the state before it as it was', () => {
    const { state } = after(clock, judged('ticks', 'violated'), edited('new'));
    const copy = structuredClone(state);
    updateState(state, judged('ticks', 'holds'));
    expect(state).toEqual(copy);
  });
});

describe('an outage', () => {
  const shortest = { system: 0, path: ['open', 'close'] };
  const play = new ManualRun(runOf(['a', 'b', 'c'], 'Leak.'));
  const broken = checked('violated', shortest);

  test("shows the run from its game until the code changes, and then the model checker's", () => {
    const won: PageEvent = { kind: 'show play', play };
    expect(playOf(after(outage, won, broken).state)?.route.path).toEqual(['a', 'b', 'c']);
    expect(playOf(after(outage, won, edited('new'), broken).state)?.route).toEqual(shortest);
  });

  test('is taken over at the cursor, but before the choice that breaks it', () => {
    expect([play.upTo(0).path, play.upTo(2).path]).toEqual([['a'], ['a', 'b']]);
  });

  test('a chosen run takes the place of the verdict until it is put away', () => {
    const events = [checked('holds'), walked([])];
    expect(paneOf(after(outage, ...events).state)).toBe('play');
    expect(paneOf(after(outage, ...events, chose('private')).state)).toBe('green');
  });

  test("an answer of the lesson changes the stub, whatever the user's code is", () => {
    const { effects } = after(outage, edited('mine'), { kind: 'try answer', index: 0 });
    expect(effects).toContainEqual({ kind: 'take answer', text: 'send(owner);' });
  });
});

describe('a link', () => {
  const route = { system: 1, path: ['open'] };
  const arrived: PageEvent = {
    kind: 'link arrived',
    link: { guarantee: 'private', route },
  };

  test('has the code and the run only if the user has changed them', () => {
    expect(linkOf(after(outage, checked('violated', route), walked([])).state)).toBeUndefined();
    expect(linkOf(after(outage, checked('violated', route), walked(['a'])).state)).toEqual({
      tests: 'v1',
      guarantee: 'private',
      route: { system: 0, path: ['a'] },
    });
    expect(linkOf(after(clock, edited('mine')).state)).toEqual({ tests: 'v1', code: 'mine' });
  });

  test('plays its run once, when its code is judged', () => {
    expect(after(outage, arrived).effects).toMatchObject([{ job: { chosen: route } }]);
    expect(
      after(outage, arrived, checked('violated'), { kind: 'tests due' }).effects,
    ).toMatchObject([{ job: { chosen: undefined } }]);
  });

  test('to an outage keeps code that does not run, and says what is wrong with it', () => {
    const { state } = after(outage, arrived, reported({ kind: 'stuck', id: 'private' }));
    expect(headlineOf(state)[0]).toContain('We stopped');
  });
});

describe("code that's only for looking at", () => {
  const viewing = { kind: 'link', link: {}, encoded: '' } as const;
  const opened: PageEvent = { kind: 'opened', exercise: clock, text: 'theirs', viewing };

  test("is judged, but earns nothing, and the room doesn't hear of it", () => {
    const green = [opened, judged('ticks', 'holds'), judged('merges', 'holds')];
    expect(after(clock, ...green).kinds).toEqual(['show']);
    const { state, kinds } = after(clock, ...green, done);
    expect([headlineOf(state)[0], kinds]).toEqual(['This code is green.', ['show']]);
  });

  test('stays while another tab changes the draft', () => {
    const { state, effects } = after(clock, opened, { kind: 'stored', text: 'mine' });
    expect([state.text, effects]).toEqual(['theirs', []]);
  });
});

test("the old number of a todo leads to today's step", () => {
  const given = "function tick() { return 1; }\nfunction merge() { todo('1', 'merge'); }";
  const text = "function tick() { todo('1', 'tick'); }\nfunction merge() { todo('2', 'merge'); }";
  const state = {
    ...initialState({ ...clock, stub: given, steps: [['merge']] }, text),
    step: 'puzzle',
  };
  const stepAt = (line: number) =>
    updateState(state, { kind: 'cursor moved', word: '', line })[0].step;
  expect([1, 2].map(stepAt)).toEqual(['puzzle', '1']);
});
