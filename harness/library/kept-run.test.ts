import type { ServerResponse } from 'node:http';
import { expect, test } from 'vitest';
import type { FuzzOptions } from './fuzz-options.ts';
import { fuzz, serve, Service } from './index.ts';

/** What the client has seen, and when. It fails once two of its four slow responses have broken. */
class Client extends Service {
  seen: string[] = [];
  async run() {
    for (let i = 0; i < 4; i++) {
      const text = await fetch('http://server')
        .then((response) => response.text())
        .catch(({ message }) => message);
      this.seen.push(`${text} at ${this.now()}`);
    }
  }
}

class Server extends Service {
  override start() {
    serve((_: unknown, res: ServerResponse) => {
      res.write('a');
      setTimeout(() => res.end('b'), 30);
    });
  }
}

const failure = (options: FuzzOptions) =>
  fuzz(
    {
      processes: { client: Client, server: Server },
      calls: { client: { run: [undefined] } },
      faults: ['lose'],
      invariant: ({ client: { seen } }) =>
        seen.length < 4 || seen.filter((each) => each.startsWith('ab')).length > 2 || seen.join(),
    },
    options,
  ).catch((error) => error);

/** Version 0.3.0 found this run, and told it like this. */
const RELEASED = {
  seed: 928226365,
  isStorm: false,
  durationMs: 6000,
  calls: [{ id: 'client', method: 'run', atMs: 0 }],
  faults: [
    { kind: 'lose', from: 'server', to: 'client', nth: 1, hits: "a message '200'" },
    { kind: 'lose', from: 'client', to: 'server', nth: 1, hits: "a message 'GET /'" },
  ],
};
const TOLD = 'fetch failed at 10,fetch failed at 60,ab at 110,ab at 160';

test('a run that version 0.3.0 kept plays as it did, also when it is kept again', async () => {
  const { message, run } = await failure({ replay: RELEASED });
  expect(message).toContain(TOLD);
  expect((await failure({ replay: run })).message).toContain(TOLD);
});

test('the same faults break a body in a run that splits responses', async () => {
  const { message } = await failure({ replay: { ...RELEASED, splitsResponses: true } });
  expect(message).toContain('terminated');
});
