import type { Fault } from '../../harness/engine/faults/plan.ts';
import { simulate } from '../../harness/engine/faults/simulate.ts';
import type { Process } from '../../harness/engine/simulator/process.ts';
import * as solution from '../../solutions/03-linearizable-register/linearizable-register.ts';
import { about, isStore, register, shortVersions } from './register.ts';
import type { Scene, WorldSetting } from './scene.ts';
import type { Now, OrderArrow } from '../../harness/web/stage/storyboard.ts';

type Code = typeof solution;
type Client = InstanceType<Code['AbdRegister']>;

class Hasty extends solution.AbdRegister {
  override writeBack(_: solution.Operation, latest: solution.Versioned): void {
    this.respond(latest.value);
  }
}

/** Two readers, one after the other: the second sees the older value, because nobody wrote back. */
export const registerInversion: Scene<Code> = {
  title: 'Two readers, without write-back',
  exercise: '03-linearizable-register',
  code: { ...solution, AbdRegister: Hasty },
  latencyMs: 10,
  untilMs: 600,
  // The new value reaches r1 soon and the others late; bob does not wait for r3, nor carol for r1.
  faults: [
    late('alice', 'r2', 4, 120),
    late('alice', 'r3', 4, 120),
    late('bob', 'r3', 1, 60),
    late('carol', 'r1', 1, 60),
  ],
  fields: ['disk register'],
  short: shortVersions,
  hidden: [],
  start({ AbdRegister, Replica }, setting: WorldSetting) {
    const replicas = Object.fromEntries(['r1', 'r2', 'r3'].map((id) => [id, Replica]));
    const clients = { alice: AbdRegister, bob: AbdRegister, carol: AbdRegister };
    return simulate<Process<solution.Message>>({ processes: replicas, clients, ...setting })
      .callAt(0, 'alice', 'writes', (client) => (client as Client).write('old'))
      .callAt(60, 'alice', 'writes', (client) => (client as Client).write('new'))
      .callAt(110, 'bob', 'reads', (client) => (client as Client).read())
      .callAt(160, 'carol', 'reads', (client) => (client as Client).read());
  },
  // A write-back adds a stop, and changes the end.
  storyboard: {
    ...register,
    people: ['alice', 'bob', 'carol'],
    stops: [
      {
        when: (event) => about(event).invoked?.value === 'new',
        say: 'Alice wants to write a new value to three replicas.',
      },
      {
        when: (event) => event.kind === 'write' && event.process === 'r1',
        on: ['alice'],
        say: 'r1 has it. The other two messages are slow.',
      },
      {
        when: (event) => event.process === 'bob' && (isStore(event) || 'responded' in about(event)),
        on: ['alice', 'bob'],
        counts: true,
        say: readOf,
        otherwise: () => 'Bob never finishes his read.',
      },
      {
        when: (event) => event.process === 'bob' && 'responded' in about(event),
        say: (now) =>
          holdersOf(now).length < 2
            ? 'Bob returns it before a majority has it!'
            : 'Bob writes it back, and waits until a majority has it.',
      },
      {
        when: (event) => event.process === 'carol' && about(event).invoked !== undefined,
        on: ['bob', 'carol'],
        order,
        say: (now) =>
          holdersOf(now).length < 2
            ? 'Then Carol reads. Will she get the new value, too?'
            : "Now a majority has it, so Carol can't miss it.",
      },
      {
        when: (event) => event.process === 'carol' && 'responded' in about(event),
        on: ['bob', 'carol'],
        counts: true,
        order,
        say: (now) =>
          isBackwards(now)
            ? 'Carol gets the old value, after Bob got the new one!'
            : `Carol gets the ${now['carol']?.has} value, too.`,
        otherwise: () => 'Carol never finishes her read.',
      },
      {
        on: ['bob', 'carol'],
        quorums: ['bob', 'carol'],
        order,
        say: reasonOf,
      },
    ],
  },
};

function order(now: Now): OrderArrow {
  if (now['carol']?.has === undefined) return { word: 'then' };
  return isBackwards(now) ? { word: '✗ older', look: 'bad' } : { word: '✓ same', look: 'good' };
}

function isBackwards({ bob, carol }: Now): boolean {
  return bob?.has === 'new' && carol?.has === 'old';
}

/** The replicas that have what Bob got. */
function holdersOf(now: Now): readonly string[] {
  return ['r1', 'r2', 'r3'].filter((id) => now[id]?.has === now['bob']?.has);
}

function readOf({ bob }: Now): string {
  const answers = bob?.heard ?? [];
  if (answers.length < 2) return `Bob reads, but only waits for ${answers.length} answer!`;
  const isOlder = bob?.has === 'old' && answers.some(({ value }) => value === 'new');
  return isOlder
    ? 'Bob reads. He takes the older of two answers!'
    : `Bob hears ${answers.map(({ from }) => from).join(' and ')}, and takes the newer value.`;
}

/** Why Carol got what she got. */
function reasonOf(now: Now): string {
  const { bob, carol } = now;
  const hears = (id: string) => carol?.heard.some(({ from }) => from === id);
  const shared = bob?.heard.find(({ from }) => hears(from))?.from;
  const holders = holdersOf(now);
  if (isBackwards(now) && shared !== undefined && !holders.some(hears)) {
    return `Both heard from ${shared}, but only ${holders.join(' and ')} has the new value.`;
  }
  if (shared === undefined) return "Bob and Carol didn't hear from any replica in common.";
  if (carol?.has === 'new') return `Both asked ${shared}, and Bob had told it about the new value.`;
  if (!isBackwards(now)) return `Both asked ${shared}, and both took the old value.`;
  return now[shared]?.has === 'new'
    ? `${shared} told Carol about the new value, but she didn't take it!`
    : `Both asked ${shared}, but the new value hadn't reached it yet.`;
}

function late(from: string, to: string, nth: number, byMs: number): Fault {
  return { kind: 'delay', from, to, nth, byMs };
}
