import type { ServerResponse } from 'node:http';
import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { raft } from '../dev/bench/planted/raft.ts';
import type { AnySystem } from '../engine/system/system.ts';
import { failureOf, failureText } from './failure-of.ts';
import type { FuzzOptions, KeptRun } from './fuzz-options.ts';
import { fuzz, type Process, serve, Service } from './index.ts';

const log = vi.spyOn(console, 'log').mockImplementation(() => {});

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

describe('a kept run of a sender', () => {
  const sending = (types: readonly string[], argument = 'tea') => {
    class Sender extends Service {
      sendAll = (_: string) => types.forEach((type) => this.send('b', { type }));
    }
    class Receiver extends Service {
      override receive(): void {}
    }
    return {
      processes: { a: Sender, b: Receiver },
      calls: { a: { sendAll: [argument] } },
      faults: ['lose'],
      invariant: () => true,
    } as const;
  };
  const replay = {
    seed: 1,
    isStorm: false,
    durationMs: 100,
    calls: [{ id: 'a', method: 'sendAll', argument: 'tea', atMs: 0 }],
    faults: [{ kind: 'lose', from: 'a', to: 'b', nth: 2, hits: "the 2nd message 'put'" }],
  };

  test('is refused if an added message moves its fault to another of the same type', async () => {
    expect(await failureText(fuzz(sending(['put', 'put']), { replay }))).toBe('passed');
    expect(await failureText(fuzz(sending(['ping', 'put', 'put']), { replay }))).toContain(
      "and now it hits the 1st message 'put'",
    );
  });

  test('says that it lacks calls, if eventually fails', async () => {
    const system = { ...sending(['put', 'put']), eventually: () => false };
    const failureWith = (...sendAll: string[]) =>
      failureText(fuzz({ ...system, calls: { a: { sendAll } } }, { replay }));
    expect(await failureWith('tea', 'cake')).toContain('This run only makes 1 of the 2 calls.');
    expect(await failureWith('tea')).not.toContain('only makes');
  });

  test('warns if the test no longer lists its argument', async () => {
    await fuzz(sending(['put', 'put'], 'cake'), { replay });
    expect(log.mock.lastCall?.[0]).toContain("this replay calls a.sendAll('tea')");
  });
});

describe('a kept steered run', async () => {
  const buggy = await raft.system('figure-8');
  const right = await raft.system(undefined);
  /** What version 0.10.0 kept for this bug. */
  const released: KeptRun = JSON.parse(
    readFileSync(new URL('../dev/e2e/fixtures/steered-run.json', import.meta.url), 'utf8'),
  );
  const renewed = async () => (await failureOf(fuzz(buggy, { replay: released }))).run;

  /** The same servers, whose messages of the type `from` have the type `to` while they travel. */
  function withRenamed(system: AnySystem, from: string, to: string): AnySystem {
    const retyped = (message: { type: string }, a: string, b: string) =>
      message.type === a ? { ...message, type: b } : message;
    const rename = (make: () => Process<never>) => () => {
      const server = Object(make());
      const { send, receive } = server;
      server.send = (id: string, it: never) => send.call(server, id, retyped(it, from, to));
      server.receive = (it: never, id: string) => receive.call(server, retyped(it, to, from), id);
      return server;
    };
    const makers = Object.entries(system.processes).map(([id, make]) => [
      id,
      rename(make as never),
    ]);
    return { ...system, processes: Object.fromEntries(makers) };
  }

  test('of the last release still shows its bug, and passes mended code with a warning', async () => {
    expect(await failureText(fuzz(buggy, { replay: released }))).toContain('not on a majority');
    expect(await failureText(fuzz(right, { replay: released }))).toBe('passed');
    expect(log.mock.lastCall?.[0]).toContain('kept by an older version');
  });

  test('names its tactic and what each turn did, and passes mended code without a warning', async () => {
    const replay = await renewed();
    expect(replay).toMatchObject({ tactic: 'steered run' });
    expect(replay.turns?.[1]).toMatchObject({
      did: expect.arrayContaining([expect.stringMatching(/sends 'ask'/)]),
    });
    expect(await failureText(fuzz(right, { replay }))).toBe('passed');
    expect(log.mock.lastCall?.[0]).not.toContain('Warning');
  });

  test('is refused if a message that it delivers has been renamed', async () => {
    const renamed = withRenamed(buggy, 'append', 'AppendEntries');
    expect(await failureText(fuzz(renamed, { replay: await renewed() }))).toMatch(
      /no longer fits the code \(in turn \d+, ".*'append'" no longer happens/,
    );
    expect(await failureText(fuzz(renamed, { replay: released }))).toMatch(
      /in turn \d+, nobody sends a message 'append'/,
    );
  });

  test.each<[object, RegExp]>([
    [{ faults: ['delay', 'crash', 'duplicate'] }, /allow the 'pause' of its turn \d/],
    [{ replicas: ['a', 'b'] }, /in turn \d+, c isn't one of the replicas/],
  ])('is refused after the change %j', async (changes, sentence) => {
    expect(await failureText(fuzz({ ...right, ...changes }, { replay: await renewed() }))).toMatch(
      sentence,
    );
  });

  test('tells and stores that another replica times out in a turn', async () => {
    class Peer extends Service<{}, { type: string }> {
      heard = 0;
      override start = () => this.setTimer('call', timeoutMs[this.id] ?? 900);
      override timeout = () => this.peers.forEach((id) => this.send(id, { type: 'call' }));
      override receive = () => void this.heard++;
    }
    const timeoutMs: Record<string, number> = { a: 100, b: 105 };
    const system = {
      processes: { a: Peer, b: Peer, c: Peer },
      faults: ['delay'],
      invariant: ({ a }: { a: Peer }) => a.heard === 0,
    } as const;
    const turns = [{ id: 0, who: 'a', act: 'wake', others: ['b'] }];
    const { message, run } = await failureOf(fuzz(system, { replay: { ...released, turns } }));
    expect(message).toContain('a times out, talks to b → b times out, too');
    timeoutMs['b'] = 500;
    expect(await failureText(fuzz(system, { replay: run }))).toContain(
      '"b times out, too" no longer',
    );
  });

  test("keeps its timers on time, if they were, although the test has got 'pause' since", async () => {
    const system = await raft.system('vote-not-saved');
    const faults = system.faults!.filter((name) => name !== 'pause');
    const { run } = await failureOf(fuzz({ ...system, faults }));
    expect(run.tactic).toBe('steered run');
    expect((await failureOf(fuzz(system, { replay: run }))).run).toEqual(run);
  });
});
