import { describe, expect, test } from 'vitest';
import { RandomStream } from '../simulator/random.ts';
import { BadHistory, type Operation } from './history.ts';
import { linearizable } from './linearizability.ts';
import { casRegister, type Model, register } from './models.ts';
import { same } from '../simulator/same.ts';

/** `did('A', 'write', [1], 0, 10)`: A writes 1 from 0 to 10. Without an end it stays pending. */
const did = (
  client: string,
  op: string,
  [argument, result]: readonly [argument?: unknown, result?: unknown],
  invokedAt: number,
  respondedAt?: number,
): Operation => ({ client, op, argument, result, invokedAt, respondedAt });

const w = (client: string, value: unknown, from: number, to?: number) =>
  did(client, 'write', [value], from, to);
const r = (client: string, value: unknown, from: number, to?: number) =>
  did(client, 'read', [undefined, value], from, to);

function verdict(history: readonly Operation[], model: Model = register) {
  return linearizable(history, model).verdict;
}

describe('histories from the literature', () => {
  const queue: Model<readonly unknown[]> = {
    initial: [],
    readOnly: () => false,
    apply: (state, op, argument) =>
      op === 'enqueue' ? [[...state, argument], undefined] : [state.slice(1), state[0]],
  };
  const enq = (client: string, value: string, from: number, to: number) =>
    did(client, 'enqueue', [value], from, to);
  const deq = (client: string, value: string, from: number, to: number) =>
    did(client, 'dequeue', [undefined, value], from, to);

  // Herlihy and Wing 1990, figure 1.
  const [enqueuesX, enqueuesY] = [enq('A', 'x', 0, 20), enq('B', 'y', 10, 30)];
  const a = [enqueuesX, enqueuesY, deq('B', 'x', 40, 50), deq('A', 'y', 40, 70)];
  const b = [enq('A', 'x', 0, 10), enq('B', 'y', 20, 40), deq('A', 'y', 45, 60)];
  const c = [enqueuesX, deq('B', 'x', 10, 30)];
  const d = [enqueuesX, enqueuesY, deq('A', 'y', 40, 60), deq('C', 'y', 50, 70)];
  test.each([
    ['a', 'yes', [...a, enq('B', 'z', 60, 80)]],
    ['b', 'no', b],
    ['c', 'yes', c],
    ['d', 'no', d],
  ])('a queue, figure 1 (%s): %s', (_, answer, history) => {
    expect(verdict(history, queue as Model)).toBe(answer);
  });

  test('the football final: after Alice has seen the result, Bob must see it too', () => {
    const final = [w('referee', 'Germany won', 0, 100), r('alice', 'Germany won', 10, 20)];
    expect(verdict([...final, r('bob', null, 30, 40)])).toBe('no');
    expect(verdict([...final, r('bob', 'Germany won', 30, 40)])).toBe('yes');
    // If they look at the same time, either can see either.
    expect(verdict([...final, r('bob', null, 15, 40)])).toBe('yes');
  });
});

describe('a pending operation', () => {
  const pending = w('A', 1, 0);
  test.each([
    ['may have happened', 'yes', [pending, r('B', 1, 10, 20)]],
    ['or not', 'yes', [pending, r('B', null, 10, 20)]],
    ['but it can’t be undone', 'no', [pending, r('B', 1, 10, 20), r('B', null, 30, 40)]],
    ['nor happen before it was invoked', 'no', [r('B', 1, 10, 20), w('A', 1, 30)]],
  ])('%s', (_, answer, history) => {
    expect(verdict(history)).toBe(answer);
  });

  test('hardly makes the search slower, even if there are many', () => {
    const many = Array.from({ length: 20 }, (_, i) => w(`p${i}`, i, 0));
    const history = [...many, r('A', 3, 10, 20), r('A', 7, 30, 40), r('A', 3, 50, 60)];
    expect(linearizable(history, casRegister, { patience: 1_000 }).verdict).toBe('no');
  });
});

test('operations on different keys are judged separately', () => {
  const history = [
    { ...w('A', 1, 0, 1), key: 'x' },
    { ...r('A', null, 2, 3), key: 'y' },
    { ...r('A', 1, 4, 5), key: 'x' },
  ];
  expect(verdict(history)).toBe('yes');
  const wrong = { ...r('A', 1, 6, 7), key: 'y' };
  expect(linearizable([...history, wrong], register)).toMatchObject({ verdict: 'no', key: 'y' });
});

test.each([0, '', false, null])('%j is a value like any other', (value) => {
  expect(verdict([w('A', 1, 0, 1), w('A', value, 2, 3), r('A', value, 4, 5)])).toBe('yes');
  expect(verdict([w('A', value, 0, 1), r('A', 1, 2, 3)])).toBe('no');
});

describe('the answer', () => {
  test("no, with the first response that nothing explains, and a small part that's already wrong", () => {
    const history = [
      w('A', 1, 0, 1),
      w('B', 2, 2, 3),
      r('C', 2, 4, 5),
      w('A', 3, 6, 7),
      r('B', 3, 8, 9),
      r('C', 2, 10, 11),
      w('A', 4, 12, 13),
    ];
    expect(linearizable(history, register)).toEqual({
      verdict: 'no',
      key: undefined,
      blocked: history[5],
      witness: [history[1], history[3], history[5]],
    });
  });

  test('not decided if it takes too long', () => {
    const writers = Array.from({ length: 14 }, (_, i) => w(`w${i}`, i, 0, 100));
    const hard = [...writers, r('r', 'never written', 200, 210)];
    expect(linearizable(hard, register, { patience: 5_000 }).verdict).toBe('not decided');
  });
});

describe('rejects histories that no run can produce', () => {
  test.each([
    [
      'a response before its invocation',
      [w('A', 1, 10, 5)],
      "the response of A's write 1 (10–5) comes before it",
    ],
    [
      'two operations of one client at once',
      [w('A', 1, 0, 10), r('A', 1, 5, 20)],
      'A does two things at once',
    ],
    ['an operation without a time', [w('A', 1, NaN, 5)], 'has no time of invocation'],
  ])('%s', (_, history, sentence) => {
    expect(() => verdict(history)).toThrow(BadHistory);
    expect(() => verdict(history)).toThrow(sentence);
  });
});

describe('gives the same answer as trying all permutations', () => {
  const HISTORIES = 30_000;

  test.each([
    ['a register', register, 2],
    ['a register with compare-and-set', casRegister, 3],
  ])(`${HISTORIES.toLocaleString('en')} random histories of %s`, (_, model, kinds) => {
    const random = new RandomStream(1, 'histories');
    const found = { yes: 0, no: 0 };
    const disagreements: unknown[] = [];
    for (let i = 0; i < HISTORIES; i++) {
      const history = randomHistory(random, kinds);
      const answer = linearizable(history, model);
      const truth = bruteForce(history, model) ? 'yes' : 'no';
      found[truth]++;
      const isWitnessRight = answer.verdict === 'no' && bruteForce(answer.witness, model);
      if (answer.verdict !== truth || isWitnessRight) disagreements.push(history);
    }
    expect(disagreements).toEqual([]);
    // Both answers have to come up often, or the agreement would say little.
    expect(Math.min(found.yes, found.no)).toBeGreaterThan(HISTORIES / 5);
  });
});

test('judges a hundred thousand operations', () => {
  // Five clients take turns; each operation overlaps with the one before and the one after it.
  const history = Array.from({ length: 100_000 }, (_, i) => {
    const [client, at] = [`c${i % 5}`, i * 10];
    return i % 2 === 0 ? w(client, i, at, at + 12) : r(client, i - 1, at, at + 12);
  });
  expect(verdict(history)).toBe('yes');
  const stale = r('late', 0, 2_000_000, 2_000_001);
  // The last few operations show what's wrong: nobody has to try all the others in every order.
  expect(linearizable([...history, stale], register, { patience: 10_000 })).toMatchObject({
    verdict: 'no',
    blocked: stale,
  });
});

/** Up to three clients and six operations, some of them pending. Values may be written twice. */
function randomHistory(random: RandomStream, kinds: number): readonly Operation[] {
  const free = [0, 0, 0];
  const value = () => random.integer(0, 3) || null;
  return Array.from({ length: random.integer(2, 6) }, () => {
    const client = random.integer(0, 2);
    const invokedAt = (free[client] as number) + random.integer(1, 3);
    const respondedAt = invokedAt + random.integer(0, 6);
    free[client] = respondedAt + 1;
    const end = random.integer(0, 5) === 0 ? undefined : respondedAt;
    const asked = (
      [
        ['read', [undefined, value()]],
        ['write', [value()]],
        ['cas', [[value(), value()], random.integer(0, 1) === 0]],
      ] as const
    )[random.integer(0, kinds - 1)] as readonly [string, readonly [unknown, unknown?]];
    return did(`c${client}`, ...asked, invokedAt, end);
  });
}

/** The definition, word for word: some order of all, or of all but some pending ones, is legal. */
function bruteForce(left: readonly Operation[], model: Model, state = model.initial): boolean {
  if (left.every(({ respondedAt }) => respondedAt === undefined)) return true;
  const first = Math.min(...left.map(({ respondedAt = Infinity }) => respondedAt));
  return left.some((each) => {
    if (each.invokedAt > first) return false;
    const [next, answer] = model.apply(state, each.op, each.argument);
    const fits =
      each.respondedAt === undefined || answer === undefined || same(answer, each.result);
    const rest = left.filter((other) => other !== each);
    return fits && bruteForce(rest, model, next);
  });
}
