import { describe, expect, test } from 'vitest';
import {
  fuzz,
  isolated,
  linearizable,
  modelCheck,
  postgres,
  redis,
  register,
  Service,
} from './index.ts';

const system = { processes: { a: Service }, invariant: () => true };

describe.for<[string, (options: never) => unknown]>([
  ['fuzz', (options) => fuzz(system, options)],
  ['modelCheck', (options) => modelCheck(system, options)],
  ['isolated', (options) => isolated([], 'serializable', options)],
  ['linearizable', (options) => linearizable([], register, options)],
  ['postgres', postgres],
  ['redis', redis],
])('%s', ([, call]) => {
  const callWith = async (options: unknown) => call(options as never);

  test('refuses a misspelt option', async () => {
    await expect(callWith({ realtime: true })).rejects.toThrow(
      "There's no option 'realtime', only",
    );
  });

  test('refuses a value without the name of its option', async () => {
    await expect(callWith(100)).rejects.toThrow(/an object such as|as in postgres|no address/);
  });
});
