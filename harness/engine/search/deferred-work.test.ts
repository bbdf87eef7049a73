import { expect, test } from 'vitest';
import { collect, exhaustive } from '../../teaching/guarantee/guarantee.ts';
import { judge } from '../../teaching/guarantee/judge.ts';
import { violated } from '../checks/verdict.ts';
import type { Exploration } from '../model-checker/exploration.ts';
import { Process } from '../simulator/process.ts';

/** Saves its first value in the background, and its second one at once. So the older one can overwrite the newer. */
class Store extends Process<never> {
  receive(): void {}
  saveLater = () => this.setTimer('save', 5);
  save = (value: number) => this.disk.write('value', value);

  override timeout(): void {
    this.save(1);
  }
}

class PromptStore extends Store {
  override saveLater = () => this.save(1);
}

async function judged(store: typeof Store, options: Pick<Exploration, 'deferredWork'>) {
  const system: Exploration<Store, number, 'write'> = {
    processes: { store },
    calls: {
      store: [
        { label: 'saves 1', act: (it) => it.saveLater() },
        { label: 'saves 2', act: (it) => it.save(2) },
      ],
    },
    watch: {
      kinds: ['write'],
      start: 0,
      next: (last, { value }) => (Number(value) < last ? violated('It went back.') : Number(value)),
    },
    ...options,
  };
  const [guarantee] = await collect(async () => exhaustive('grows', 'It grows.', {}, () => system));
  return { guarantee: guarantee!, outcome: judge(guarantee!) };
}

const deferredWork = { isDeferred: (_: string, ms: number) => ms <= 50 };

test('deferred work is interrupted without any timeouts, and that run can be replayed', async () => {
  expect((await judged(Store, {})).outcome.verdict).toBe('holds');
  const { guarantee, outcome } = await judged(Store, { deferredWork });
  expect(outcome.story).toContain('It went back.');
  expect(outcome.failing?.route).toMatchObject({ system: 1 });
  expect(judge(guarantee, { replay: outcome.failing }).story).toContain('It went back.');
});

test('code that defers nothing is only searched once', async () => {
  const { outcome } = await judged(PromptStore, { deferredWork });
  expect(outcome.explored).toEqual({ states: 3, all: true });
});
