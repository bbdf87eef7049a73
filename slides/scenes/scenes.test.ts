import { describe, expect, test } from 'vitest';
import type { Fault } from '../../harness/engine/faults/plan.ts';
import { isAsked } from '../../harness/dev/checks/asked.ts';
import { todo } from '../../harness/teaching/attempt/todo.ts';
import * as majority from '../../solutions/00-majority-quorum/majority-quorum.ts';
import * as clocks from '../../solutions/01-lamport-clock/lamport-clock.ts';
import * as quorums from '../../solutions/02-quorum-reads/quorum-reads.ts';
import * as register from '../../solutions/03-linearizable-register/linearizable-register.ts';
import * as paxos from '../../solutions/05-single-value-paxos/single-value-paxos.ts';
import * as raft from '../../solutions/06-raft-leader-election/raft-leader-election.ts';
import { pictureNamed } from '../pictures/picture-file.ts';
import { lossesOf } from './losses.ts';
import { tell } from '../../harness/web/stage/storyboard.ts';
import { ended, justAfter, runScene, type Scene, untouched } from './scene.ts';
import { scenes } from './scenes.ts';

function scene(name: string): Scene {
  return scenes.get(name) as Scene;
}

/** The captions of a scene, with whatever code runs. */
function captions(name: string, code = scene(name).code): readonly string[] {
  const run = runScene(scene(name), code, untouched(scene(name)));
  return tell(scene(name).storyboard, run).stops.map(({ caption }) => caption);
}

describe('the captions of', () => {
  test.each([
    ['majority-wins', 'Any two majorities share a server, so only one can win.'],
    ['quorum-overlap', 'Bob passes the new value on to r3: read repair.'],
    ['paxos-latecomer', "3 of 3 acceptors accept pizza, so it's chosen."],
    ['lamport-concurrent', "By the clocks, Corinth's 1 came first. It didn't!"],
    ['register-inversion', 'Both heard from r2, but only r1 has the new value.'],
    ['register-writeback', 'Bob gets the new value, too.'],
    ['paxos-value-trap', "3 of 3 acceptors accept sushi, so it's chosen."],
    ['paxos-duel', 'It goes on until p1 happens to wait long enough.'],
    ['raft-split-vote', "s2 has 3 votes. That's enough, so it leads."],
    ['raft-chain-stall', 'It goes on while nobody writes: 10 new leaders in 3 seconds.'],
    ['same-reply', 's2 has done #1 before, so it only repeats the reply.'],
    ['commit-wait-lie', 'Tokyo is 20 ms off, not 4, so the photo seems older!'],
    ['raft-chain-calm', 's2 says no each time, so s3 leads all the time.'],
    ['torn-write', 'db starts again, and drops the half. Blue is safe.'],
    ['raft-replication', 's1 is back, and egg replaces jam, which was never committed.'],
    ['lease-two-holders', 'Anna wakes up and writes. 1 is less than 2: refused!'],
  ])('%s are short, and end with “%s”', (name, end) => {
    const said = captions(name);
    expect(said.at(-1)).toBe(end);
    expect(said.filter((caption) => caption.split(' ').length > 14)).toEqual([]);
  });
});

test.each([
  ['torn-write-3', /on disk .*blue.*not flushed yet.*gold/],
  ['raft-replication-2', /first dashed.*first dashed/s],
])("the stop %s shows what isn't safe yet", (stop, drawn) => {
  expect(pictureNamed(stop)).toMatch(drawn);
});

describe.each([...scenes.keys()].filter((name) => isAsked(scene(name).exercise)))('%s', (name) => {
  const shown = scene(name);

  test('is the same each time', () => {
    // The raw trace may hold a process's callbacks, and no two of those are equal.
    const play = () => runScene(shown, shown.code, untouched(shown));
    expect(play()).toEqual(play());
  });

  test('a fault that is added leaves all before it as it was', () => {
    const before = runScene(shown, shown.code, untouched(shown)).data;
    const cursor = Math.floor(before.entries.length / 3);
    const atMs = justAfter(before.entries[cursor]?.at ?? 0);
    const [first = '', second = ''] = before.processes;
    const faults: Fault[] = [
      ...shown.faults,
      { kind: 'crash', process: first, atMs, downMs: 20 },
      { kind: 'partition', groups: [[first], [second]], atMs },
      { kind: 'pause', process: second, atMs, forMs: 30 },
    ];
    const { data, trouble } = runScene(shown, shown.code, { ...untouched(shown), faults });
    expect(trouble).toBeUndefined();
    expect(data.entries.slice(0, cursor + 1)).toEqual(before.entries.slice(0, cursor + 1));
    expect(data.entries.some(({ kind }) => kind === 'crash')).toBe(true);
  });

  test('no slider brings it into trouble', () => {
    for (const latencyMs of [1, 37, 200]) {
      for (const lossPercent of [0, 20, 60]) {
        expect(
          runScene(shown, shown.code, { ...untouched(shown), latencyMs, lossPercent }).trouble,
        ).toBeUndefined();
      }
    }
  });
});

describe('the code of an attendee', () => {
  class HalfIsEnough extends raft.RaftServer {
    override handleRequestVoteReply(reply: raft.RequestVoteReply, from: string): void {
      super.handleRequestVoteReply(reply, from);
      if (this.state === 'candidate' && reply.voteGranted) this.becomeLeader();
    }
  }
  class NeverLeads extends raft.RaftServer {
    override becomeLeader(): void {}
  }
  class Stub extends raft.RaftServer {
    override start(): void {
      todo('1', 'start the timer');
    }
  }
  class Chatty extends raft.RaftServer {
    override start(): void {
      this.note('hi', { leads: {} });
    }
  }
  class OwnValue extends paxos.Proposer {
    override onPromise(ballot: paxos.Ballot, _: paxos.Proposal | undefined, from: string): void {
      super.onPromise(ballot, undefined, from);
    }
  }
  class AcceptsAll extends paxos.Acceptor {
    override onAccept(ballot: paxos.Ballot, value: paxos.Value, from: string): void {
      this.send(from, { type: 'accepted', ballot, value });
    }
  }
  class Hasty extends register.AbdRegister {
    override onFetched(reply: register.Fetched, from: string): void {
      super.onFetched(reply, from);
      if (this.operation?.op === 'read') this.respond(reply.value);
    }
  }
  class CountsNoAsYes extends majority.Coordinator {
    override receive(_: majority.Message, from: string): void {
      super.receive({ type: 'answer', answer: 'yes' }, from);
    }
  }
  class ReadsOneReply extends quorums.Client {
    override read(key: string, quorum: quorums.Quorum): void {
      super.read(key, { ...quorum, R: 1 });
    }
  }
  class IgnoresLetters extends clocks.LamportClock {
    override receive(): clocks.Timestamp {
      return this.tick();
    }
  }

  test.each([
    ['majority-wins', { Coordinator: CountsNoAsYes }, 'Ben wins with only 2 of 5 votes!'],
    [
      'quorum-overlap',
      { ...quorums, Client: ReadsOneReply },
      "Bob doesn't wait for R = 2 replies!",
    ],
    [
      'paxos-latecomer',
      { ...paxos, Proposer: OwnValue },
      'p2 proposes sushi, although pizza is already chosen!',
    ],
    ['raft-split-vote', { RaftServer: HalfIsEnough }, 's2 and s3 both lead, with 2 and 2 votes!'],
    [
      'raft-split-vote',
      { RaftServer: NeverLeads },
      's2 had a majority of votes, but it never led!',
    ],
    [
      'raft-split-vote',
      { RaftServer: Stub },
      "s1 stopped in start(): You haven't written step 1 yet: start the timer.",
    ],
    ['raft-split-vote', { RaftServer: Chatty }, 'No server ever asks for votes, so none leads.'],
    [
      'paxos-value-trap',
      { ...paxos, Proposer: OwnValue },
      'p3 proposes tacos, although pizza or sushi may already be chosen!',
    ],
    [
      'paxos-duel',
      { ...paxos, Acceptor: AcceptsAll },
      'a3 accepts pizza, although it has promised a higher ballot!',
    ],
    [
      'paxos-duel',
      { ...paxos, Acceptor: AcceptsAll },
      'Pizza was chosen, and then sushi. That must never happen!',
    ],
    [
      'register-writeback',
      { ...register, AbdRegister: Hasty },
      'Alice reads, but only waits for 1 answer!',
    ],
    [
      'lamport-concurrent',
      { LamportClock: IgnoresLetters },
      "The letter says 2, but Byzantium's clock only says 1!",
    ],
  ])('%s with %o says “%s”', (name, code, caption) => {
    expect(captions(name, code)).toContain(caption);
  });

  test('one that has no such class is told so in a sentence', () => {
    const split = scene('raft-split-vote');
    expect(runScene(split, {}, untouched(split)).trouble).toMatch(/RaftServer/);
    expect(runScene(split, undefined, untouched(split)).trouble).toMatch(/RaftServer/);
  });
});

test('who loses more loses all that was lost before', () => {
  const lost = (percent: number) =>
    lossesOf(percent, ['a', 'b']).map((fault) => JSON.stringify(fault));
  expect(lost(0)).toEqual([]);
  expect(lost(20).length).toBeGreaterThan(lost(10).length);
  expect(lost(20)).toEqual(expect.arrayContaining(lost(10)));
});

test('a crash, a pause and a cut end at the moment that is asked for, and not before they begin', () => {
  const crash = { kind: 'crash', process: 'a', atMs: 10 } as const;
  expect(ended(crash, 30)).toEqual({ ...crash, downMs: 20 });
  expect(ended(crash, 10)).toBeUndefined();
  expect(ended({ ...crash, downMs: 5 }, 30)).toBeUndefined();
  const cut = { kind: 'partition', groups: [['a'], ['b']], atMs: 10 } as const;
  expect(ended(cut, 15)).toEqual({ ...cut, forMs: 5 });
});
