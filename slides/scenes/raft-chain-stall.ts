import { simulate } from '../../harness/engine/faults/simulate.ts';
import { fits } from '../../harness/engine/simulator/message-pattern.ts';
import type { TraceEvent } from '../../harness/engine/simulator/trace.ts';
import * as solution from '../../solutions/07-election-stall-lab/election-stall-lab.ts';
import type { Scene, World, WorldSetting } from './scene.ts';
import type { Now } from '../../harness/web/stage/storyboard.ts';
import { election, leads, noLeader } from './raft.ts';

type Code = typeof solution;

const servers = ['s1', 's2', 's3'] as const;
const cutAtMs = 200;

/** s1 – s2 – s3: the ends can't reach each other, and take turns at leading while no write makes their logs differ. */
export const raftChainStall: Scene<Code> = {
  title: 'The chain, with plain Raft',
  exercise: '07-election-stall-lab',
  code: solution,
  latencyMs: 10,
  untilMs: 3000,
  faults: [{ kind: 'partition', groups: [['s1'], ['s3']], atMs: cutAtMs }],
  fields: ['state', 'currentTerm', 'votedFor'],
  hidden: ['AppendEntriesReply'],
  start: chainWith({ stickiness: false, preVote: false, checkQuorum: false }),
  // One story for both: with the remedies, s1 asks first, and the lead never changes.
  storyboard: {
    ...election,
    servers,
    shapes: { s1: 'burst' },
    count: {
      ...election.count,
      begins(event) {
        if (event.kind !== 'send') return undefined;
        const sent = event.message as solution.Message;
        if (sent.type === 'PreVote') return ['yes'];
        return sent.type === 'RequestVote' ? [event.process] : undefined;
      },
    },
    turn(event) {
      if (event.kind !== 'note' || !leads(event)) return undefined;
      return `${event.process} ${(event.about as { leads: number }).leads}`;
    },
    stops: [
      {
        when: leads,
        say: (now) => `s3 leads term ${termOf(now, 's3')}, and the other two follow.`,
        otherwise: (end) => noLeader(end, 2),
      },
      {
        when: (event) => event.kind === 'lose' && event.from === 's3',
        on: ['s3'],
        say: 'The link between s1 and s3 breaks.',
      },
      {
        when: (event) => asks(event, 's1', 'PreVote'),
        counts: true,
        say: "s1 doesn't hear a leader. First it asks: would I win?",
      },
      {
        when: (event) =>
          event.kind === 'deliver' &&
          event.process === 's1' &&
          event.from === 's2' &&
          'nextTerm' in Object(event.message),
        counts: true,
        say: (now) =>
          now['s1']?.heard.some(({ value }) => value === 'no')
            ? 's2 still hears s3, so it says no.'
            : 's2 says yes, although it still hears s3!',
      },
      {
        when: (event) => asks(event, 's1', 'RequestVote'),
        counts: true,
        say: (now) => `s1 doesn't hear a leader, so it runs for term ${termOf(now, 's1')}.`,
      },
      {
        when: (event) => leads(event) && event.process === 's1',
        counts: true,
        say: (now) => `s2 hears s3, but votes for s1: term ${termOf(now, 's1')} is newer.`,
      },
      {
        when: (event) => leads(event) && event.process === 's3',
        counts: true,
        say: (now) =>
          `s3 hears of term ${termOf(now, 's1')} from s2, runs for ${termOf(now, 's3')}, and wins.`,
      },
      {
        when: 'end',
        on: [],
        turns: true,
        say: (_, { length }) =>
          length === 1
            ? 's2 says no each time, so s3 leads all the time.'
            : `It goes on while nobody writes: ${length - 1} new leaders in 3 seconds.`,
      },
    ],
  },
};

function termOf(now: Now, id: string): string {
  return now[id]?.role?.split(' ').at(-1) ?? '';
}

function asks(event: TraceEvent, id: string, type: solution.Message['type']): boolean {
  return event.kind === 'send' && event.process === id && fits(event.message, type);
}

/** Servers of which s3 is elected at once, with some of the remedies. */
export function chainWith(
  remedies: Omit<solution.Settings, 'electionTimeoutMs'>,
): (code: Code, setting: WorldSetting) => World {
  return ({ RaftServer }, { latencyMs, faults }) => {
    class Chosen extends RaftServer {
      override get settings(): solution.Settings {
        return { ...remedies, electionTimeoutMs: { min: 150, max: 300 } };
      }
    }
    const server = () => new Chosen({ currentTerm: 2, log: [2, 2] });
    const processes = Object.fromEntries(servers.map((id) => [id, server]));
    return simulate({ processes, latencyMs, faults, seed: SEED }).fire('s3', 'election');
  };
}

/** One in which each reign is long enough to be seen. */
const SEED = 20;
