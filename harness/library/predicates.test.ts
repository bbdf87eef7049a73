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
const WARNING = /Warning: \S*predicates.test.ts:\d+:\d+: \w+\sreturned\sundefined/;
const NO_WARNING = /^(?!.*Warning)/s;

test.each([
  ['a missing value', ({ a }: Servers) => a.leaders[0]?.isReady, WARNING],
  [
    'a missing value beside the word expect',
    ({ a: expected }: Servers) => expected.leaders[0]?.isReady,
    WARNING,
  ],
  ['nothing, without reading an argument', () => {}, WARNING],
  ['nothing, from a helper that asserts', ({ a }: Servers) => checkLeaders(a), NO_WARNING],
])('returning %s', async (_, predicate, expected) => {
  for (const name of ['invariant', 'eventually']) {
    const system = { processes: { a: Server, b: Server }, [name]: predicate };
    await fuzz(system, { budget: 2 });
    expect(log.mock.lastCall?.[0]).toMatch(expected);
    await modelCheck(system);
    expect(log.mock.lastCall?.[0]).toMatch(expected);
  }
});
