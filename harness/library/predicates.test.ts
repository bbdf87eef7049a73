import { fuzz, modelCheck, notesIn, Process } from './index.ts';
import { expect, test, vi } from 'vitest';

const log = vi.spyOn(console, 'log').mockImplementation(() => {});

class Server extends Process<string> {
  leaders: { isReady: boolean }[] = [];
  override start(): void {
    this.broadcast('hello');
  }
  greetings = 0;
  receive(): void {
    this.greetings++;
  }
  async sell(item: string): Promise<string> {
    this.note('sells');
    if (item === 'jam') throw new Error('sold out');
    return 'ok';
  }
}

test("notesIn has no note for a call's result or rejection", async () => {
  const texts = new Set<string>();
  await fuzz(
    {
      processes: { a: Server },
      calls: { a: { sell: ['tea', 'jam'] } },
      mayReject: () => true,
      eventually: (_, history) => notesIn(history).every(({ text }) => texts.add(text)),
    },
    { budget: 1 },
  );
  expect([...texts]).toEqual(['sells']);
});

type Servers = { a: Server };
const checkLeaders = (server: Server) => void expect(server.leaders).toEqual([]);
const NO_PASS = /\(\S*predicates.test.ts:\d+:\d+\)\sreturned\sundefined/;

test.each([
  ['a missing value', ({ a }: Servers) => a.leaders[0]?.isReady],
  [
    'a missing value beside the word expect',
    ({ a: expected }: Servers) => expected.leaders[0]?.isReady,
  ],
  ['nothing, without reading an argument', () => {}],
])('returning %s is no pass', async (_, predicate) => {
  for (const name of ['invariant', 'eventually']) {
    const system = { processes: { a: Server, b: Server }, [name]: predicate };
    await expect(fuzz(system, { budget: 2 })).rejects.toThrow(NO_PASS);
    await expect(modelCheck(system)).rejects.toThrow(NO_PASS);
  }
});

test('returning nothing from a helper that asserts is a pass', async () => {
  const system = {
    processes: { a: Server, b: Server },
    invariant: ({ a }: Servers) => checkLeaders(a),
  };
  await fuzz(system, { budget: 2 });
  await modelCheck(system);
  expect(log.mock.lastCall?.[0]).not.toContain('Warning');
});
