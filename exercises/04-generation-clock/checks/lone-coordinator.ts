import {
  checkSmallest,
  type Crash,
  crashes,
  type Draw,
  fails,
  hangs,
  LARGE,
  list,
  type Process,
  type ProcessId,
  Puppet,
  RESTART,
  says,
  simulate,
  type Simulation,
  walks,
} from '#harness';
import { Coordinator, type Message } from '../generation-clock.ts';
import { distraction, messages } from './replies.ts';
import { judge, type Past } from './laws.ts';
import { cleanCrash } from './lone-replica.ts';
import { calls, idles, replicas } from './runs.ts';

interface Answer {
  readonly does: 'promise' | 'reject';
  /** Picks the replica, in a cluster of any size. */
  readonly from: number;
  /** It answers the last run, or one that many runs earlier. */
  readonly ago: number;
  /** How far the promise in a reject is above the generation that it rejects. */
  readonly above: number;
}

type Move = Answer | Crash | { readonly does: 'runs' | 'writes' | 'waits' };
type Trouble = 'rejects' | 'crashes';

/** One coordinator runs again and again, and gets any answers that three, four or five replicas could give. */
export function loneCoordinator(count: number, ...troubles: readonly Trouble[]): () => void {
  return () =>
    walks(
      count,
      (draw) => Array.from({ length: draw.pick([3, 3, 12]) }, () => anyRun(draw, troubles)).flat(),
      (moves, nth) => play(moves, 3 + (nth % 3)),
    );
}

/**
 * A coordinator runs more often than fits into a ring of 256, and restarts. As a leader, it outlasts many rejects
 * without news, and a long silence. Then an answer to its very first run reports a generation as large as a clock's time.
 */
export function longReign(): void {
  checkSmallest(260, (length) =>
    play([
      ...Array<Move>(length).fill(RUNS),
      RESTART,
      RUNS,
      answer('promise', 0),
      answer('promise', 1),
      ...Array<Move>(Math.min(length, LARGE.setbacks)).fill(answer('reject', 2)),
      { does: 'waits' },
      { does: 'writes' },
      answer('reject', 2, LARGE.clockMs, length),
      { does: 'writes' },
      RUNS,
      RESTART,
      RUNS,
    ]),
  );
}

const RUNS: Move = { does: 'runs' };

function answer(does: Answer['does'], from: number, above = 0, ago = 0): Move {
  return { does, from, ago, above };
}

function play(moves: readonly Move[], size = 3): void {
  const walk = new Walk(replicas.slice(0, size));
  for (const move of moves) walk.play(move);
}

function anyRun(draw: Draw, troubles: readonly Trouble[]): readonly Move[] {
  // Rejects without news only matter while no other one ends the run.
  const gaps = draw.pick([[0], [0, 0, 1], [0, 1, 2, 8, 95], [0, 1, 2_000]]);
  const ages = draw.pick([[0], [0, 0, 0, 1], [0, 1, 2, 10]]);
  const after = Array.from({ length: draw.pick([1, 4, 8, 12]) }, (): Move => {
    if (troubles.includes('crashes') && draw.chance(6)) return cleanCrash(draw);
    if (draw.chance(10)) return { does: draw.pick(['writes', 'waits']) };
    const does = troubles.includes('rejects') && draw.integer(1, 5) <= 2 ? 'reject' : 'promise';
    return { does, from: draw.integer(0, 59), ago: draw.pick(ages), above: draw.pick(gaps) };
  });
  // If the network repeats each prepare, the rejects of the copies can overtake all promises.
  const isOvertaken = troubles.includes('rejects') && draw.chance(12);
  const fromAll = (does: Answer['does']) => replicas.map((_, from) => answer(does, from));
  const first = isOvertaken ? [...fromAll('reject'), ...fromAll('promise')] : [];
  return [RUNS, ...first, ...after, { does: 'writes' }];
}

interface Run {
  readonly generation: number;
  readonly asked: readonly ProcessId[];
  /** The replicas that hadn't reported this generation, or a higher one, when it began. */
  readonly free: readonly ProcessId[];
  readonly promised: Set<ProcessId>;
}

class Walk {
  readonly #ids: readonly ProcessId[];
  readonly #world: Simulation<Process<Message>>;
  readonly #judge: () => Past;
  readonly #runs: Run[] = [];
  readonly #reported = new Map<ProcessId, number>();
  /** The last run, until a crash or a higher generation ends it. */
  #current: Run | undefined;

  constructor(ids: readonly ProcessId[]) {
    this.#ids = ids;
    const processes = Object.fromEntries(ids.map((id) => [id, Puppet]));
    this.#world = simulate<Process<Message>>({
      processes,
      clients: { east: Coordinator },
      messages,
    });
    this.#judge = judge(this.#world.trace, 'leaders', 'values', 'numbers');
  }

  play(move: Move): void {
    if ('from' in move) this.#answers(move);
    else if (move.does === 'crashes') this.#step(() => crashes(this.#world, 'east', move));
    else if (move.does === 'waits') this.#step(() => idles(this.#world));
    else if (move.does === 'runs') this.#runsAgain();
    else this.#writes();
  }

  #runsAgain(): void {
    const { sent, hasCrashed } = this.#step(() => this.#world.call('east', 'runs', calls.runs));
    const requests = sent.filter(({ type }) => type === 'prepare');
    const asked = requests.map(({ to }) => to);
    const missed = this.#ids.filter((id) => !asked.includes(id));
    if (missed.length > 0 && !hasCrashed) {
      fails(
        this.#world,
        'east',
        `east ran, but sent no prepare to ${list(missed)}. Each run asks every replica.`,
      );
    }
    const generation = requests.at(-1)?.generation;
    if (generation === undefined) return;
    const free = asked.filter((id) => generation > (this.#reported.get(id) ?? 0));
    this.#runs.push({ generation, asked, free, promised: new Set() });
    if (!hasCrashed) this.#current = this.#runs.at(-1);
  }

  #answers({ does: type, from, ago, above }: Answer): void {
    const id = this.#ids[from % this.#ids.length]!;
    const run = this.#runs.at(-1 - ago) ?? this.#runs[0];
    if (!run?.[type === 'promise' ? 'free' : 'asked'].includes(id)) return;
    const { generation } = run;
    const reported = this.#reported.get(id) ?? 0;
    const promised = run.free.includes(id) ? generation + above : reported;
    this.#step(() =>
      says(this.#world, id, 'east', { type, generation, ...(type === 'reject' && { promised }) }),
    );
    if (type === 'reject') {
      this.#reported.set(id, Math.max(reported, promised));
      if (promised > (this.#current?.generation ?? 0)) this.#current = undefined;
      return;
    }
    run.promised.add(id);
    if (this.#won() !== run) return;
    if (this.#judge().some((each) => each.does === 'leads' && each.generation === generation))
      return;
    this.#isStuck(
      `east doesn't lead generation ${generation}, although ${list([...run.promised])} promised it. That's a majority.`,
    );
  }

  #writes(): void {
    const { sent } = this.#step(() => this.#world.call('east', 'writes', calls.writes));
    const won = this.#won();
    if (won === undefined || sent.some(({ type }) => type === 'accept')) return;
    this.#isStuck(
      `east stopped leading generation ${won.generation} without a reason, and handed out no value.`,
    );
  }

  #won(): Run | undefined {
    return 2 * (this.#current?.promised.size ?? 0) > this.#ids.length ? this.#current : undefined;
  }

  #isStuck(sentence: string): never {
    hangs(this.#world, 'east', sentence + distraction(this.#world.trace, 'east', this.#judge()));
  }

  /** Something happens, its messages arrive, and the laws judge it. */
  #step(act: () => unknown) {
    const { length } = this.#world.trace;
    act();
    const events = this.#world.runFor(LATENCY_MS).trace.events.slice(length);
    this.#judge();
    const hasCrashed = events.some(({ kind }) => kind === 'crash');
    if (hasCrashed) this.#current = undefined;
    const sent = events
      .filter((event) => event.kind === 'send')
      .map(({ message, to }) => {
        const { type, generation } = message as Message;
        return { type, generation, to };
      });
    return { sent, hasCrashed };
  }
}

const LATENCY_MS = 10;
