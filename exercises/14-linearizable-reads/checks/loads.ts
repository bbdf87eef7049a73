// Random walks that test whether reads meet the lesson's deadline. s1 leads, and messages arrive by themselves. Each move
// sends a load of reads, often with a fault, using the rows of load-verbs.ts and fault-verbs.ts. The loads differ, to
// catch a leader that tunes its timeouts or batches to the last one. A "question" is a message with which a leader asks a
// follower whether it still leads.
import { type Draw, drawFor, effortFromNow, type ProcessId, withLongSteps } from '#harness';
import { LARGE } from '../../shared/variants.ts';
import { walksOfMoves } from '../../shared/walk-moves.ts';
import { readsThroughTheLog } from './approach.ts';
import { KIOSKS } from './client.ts';
import { FIVE } from './cluster.ts';
import { ANSWER_MS, COLLECT_MS, type Conditions, ROUND_TRIP_MS, TICK_MS } from './conditions.ts';
import { applyingAfter } from './partners.ts';
import { type Moves, repeat, SILENCES_MS, startRun } from './runs.ts';
import { ScriptedServer } from './server.ts';
import type { ReadProtocol } from './state.ts';

/** The groups of moves that a guarantee can choose. A move that's listed twice is twice as likely. */
// prettier-ignore
const MIXES = {
  loads: ['a read', 'a read', 'a burst', 'a steady load', 'a silence'],
  faults: [
    'other followers are in reach', 'messages get lost', 'messages get lost under load', 'an outage', 's1 pauses',
    "s1's clock races",
  ],
  elections: ['s1 is elected again', 's1 restarts'],
  lasting: [
    'replies take seconds', 'only one follower is quick', 'applying takes seconds', 'a long outage',
    'followers are away for days', 'a backlog lasts',
  ],
} as const;

type Mix = keyof typeof MIXES;
type Move = (typeof MIXES)[Mix][number];

/** The sizes that the moves choose from. */
const USUAL = {
  /** Reads at once, on a calm network and during a fault. */
  bursts: [2, 4, 12, 150],
  burstsWithFault: [1, 1, 8],
  /** Between the reads of a steady load. */
  gapsMs: [4, 45, 130],
  writes: [0, 1, 1],
  /** Terms that s1 begins in vain. */
  campaigns: [0, 1],
};
const SMALL = { ...USUAL, bursts: [2, 12], gapsMs: [45, 130] };
const HUGE = {
  bursts: [LARGE.many],
  burstsWithFault: [300],
  gapsMs: [0.5],
  writes: [0],
  campaigns: [10],
};

/** How long a very slow reply or apply takes: longer than the timeouts that people choose, of up to ten seconds. */
const STALL_MS = 12_000;
/** How long a long outage lasts: more than a month, and more than thirty retries. */
const DAYS_AWAY = 40;
/** With so many reads on each of those days, a follower that's away misses more than a hundred questions. */
const READS_A_DAY = 3;

/** Delays: the leader's round trip to its followers, and its time from committing an entry to applying it. */
const QUICK = { replyMs: ROUND_TRIP_MS, applyMs: 0 };
const SLOW = { replyMs: 196, applyMs: 0 };
const SLOW_APPLY = { ...QUICK, applyMs: 194 };
/** The slow ones are just under the 200 ms after which a client asks again. */
const DELAYS = [SLOW, { replyMs: 100, applyMs: 96 }, SLOW_APPLY, QUICK];

/** For an `example`: `count` walks. If `disksRest`, clients only read, and no server may write to its disk. */
export function loadWalks(
  protocol: ReadProtocol,
  count: number,
  mixes: Mix[],
  { disksRest = false } = {},
) {
  return () => {
    // The given log sends small batches, and only when it's told to. So reads through the log only get small loads.
    const usesLog = readsThroughTheLog(protocol);
    const mix = usesLog ? MIXES.loads : mixes.flatMap((name): readonly Move[] => MIXES[name]);
    const sizes = { ...(usesLog ? SMALL : USUAL), ...(disksRest && { writes: [0] }) };
    const begin = (first: Draw) => {
      const { play, moves } = underLoad(protocol, first.pick([3, 3, 4, 5]), sizes);
      if (disksRest) play('disks rest');
      return moves;
    };
    walksOfMoves({ count, length: 8, mix, last: 'a read', begin });
  };
}

/** For an `example`: each long fault once. Each hits a new leader, whose adaptive timeouts it would throw off most. */
export const lastingTroubles = (protocol: ReadProtocol) => () => {
  if (readsThroughTheLog(protocol)) return;
  for (const name of MIXES.lasting) {
    const draw = drawFor(name);
    // Of three servers, one quick follower would make a majority.
    const size = name === 'only one follower is quick' ? 5 : draw.pick([3, 5]);
    const { moves } = underLoad(protocol, size, USUAL);
    for (const next of [name, 'messages get lost', 'a read'] as const) moves[next](draw);
  }
};

/** The moves of `longLife`, in order. */
// prettier-ignore
const LIFE: readonly Move[] = [
  'messages get lost', 'messages get lost', 'an outage', 'an outage', 'a steady load', 'other followers are in reach',
  'a silence', 'a burst', 'other followers are in reach', ...MIXES.elections,
];
/** `longLife` ends early after so much computing, or so many trace entries, because right code may be far less frugal. */
const LIFE_BUDGET = { effort: 12_000_000, entries: 180_000 };

/** For an `example`: one leader goes through `LIFE` with hundreds of reads in each move, to catch fixed-size buffers. */
export const longLife = (protocol: ReadProtocol) => () => {
  if (readsThroughTheLog(protocol)) return;
  // A run is only judged between rows. A leader that repeats its answers would use up all memory within one huge row, so
  // a few reads in a cluster of their own come first.
  underLoad(protocol, 5, SMALL).moves['a read'](drawFor('a few reads'));
  const { run, moves } = underLoad(protocol, 5, HUGE);
  const draw = drawFor('long life');
  const effort = effortFromNow();
  // A leader with a queue handles thousands of answers in one step, and may go through all its reads for each.
  withLongSteps(() => {
    for (const name of LIFE)
      if (effort() <= LIFE_BUDGET.effort && run.trace.length <= LIFE_BUDGET.entries)
        moves[name](draw);
  });
};

/**
 * The row that sends so many writes and reads, `times` times, `gapMs` apart. A patient read is only retried when it's
 * refused. Odd reads have ids that a server could confuse.
 */
function loadRow({
  writes = 0,
  reads = 1,
  times = 1,
  gapMs = 0,
  isPatient = false,
  isOdd = false,
}) {
  const how = `${isPatient ? 'patient ' : ''}reads${isOdd ? ' with odd numbers' : ''}`;
  return `s1 faces ${writes} writes and ${reads} ${how}, ${times} times, every ${gapMs} ms`;
}

type Load = Parameters<typeof loadRow>[0];

/** Starts a cluster that s1 leads, and returns the moves that act on it. */
function underLoad(protocol: ReadProtocol, size: number, sizes: typeof USUAL) {
  const Leader = applyingAfter(() => conditions.applyMs * conditions.speed);
  const serverFor = (id: ProcessId) => (id === 's1' ? Leader : ScriptedServer);
  const { run, play } = startRun(protocol, FIVE.slice(0, size), ['alice', ...KIOSKS], 1, serverFor);
  const conditions: Conditions = run.history.state.conditions;
  const followers = FIVE.slice(1, size);
  const followersForMajority = Math.floor(size / 2);
  let inReach = followers;
  play('s1 leads', followers);
  play('s1 replicates', followers);
  play('release');

  const wait = (ms: number) => play(`wait ${ms} ms`);
  const away = () => followers.filter((id) => !inReach.includes(id));
  /** Long enough for what is on its way to arrive and be applied. */
  const drainMs = () => 2 * (conditions.replyMs + conditions.applyMs);
  /** All that's on its way arrives first, so no read meets both the old and the new delays. */
  const setDelays = ({ replyMs, applyMs }: typeof QUICK, afterMs = drainMs()) => {
    if (replyMs === conditions.replyMs && applyMs === conditions.applyMs) return;
    wait(afterMs);
    play(`s1 takes ${replyMs} ms for replies and ${applyMs} to apply`);
  };
  /** All followers catch up. Then only these are in reach. */
  const reachOnly = (ids: ProcessId[]) => {
    wait(drainMs());
    for (const id of away()) play(`s1 heals links: ${id} is out of reach`, [id], 'both');
    play(`s1 replicates its whole log, a batch every ${drainMs()} ms`, followers);
    inReach = ids;
    for (const id of away()) play(`s1 cuts links: ${id} is out of reach`, [id], 'both');
  };
  const whileCut = (
    words: string,
    ids: readonly ProcessId[],
    way: string,
    meanwhile: () => void,
  ) => {
    play(`s1 cuts links: ${words}`, ids, way);
    meanwhile();
    play(`s1 heals links: ${words}`, ids, way);
  };
  /** s1 wins a new term, whose first entry is still on the way afterwards. */
  const elect = () => {
    play('s1 campaigns');
    wait(conditions.replyMs + 1);
  };
  const passDay = () => {
    play('1 days later');
    wait(TICK_MS);
  };
  /** Starts a load, injects a fault, and checks that all reads are answered in time. */
  const serve = (load: Load = {}, injectFault = () => {}) => {
    play(loadRow(load));
    injectFault();
    play('s1 serves', inReach);
  };
  const serveWith = (delays: typeof QUICK, load: Load) => {
    setDelays(delays);
    serve(load);
  };
  const serveOneMore = () => serveWith(QUICK, { isPatient: true });
  const anyCalmLoad = (draw: Draw) => {
    const isPatient = draw.pick([false, true, true]);
    return { isPatient, writes: draw.pick(sizes.writes), isOdd: draw.chance(2) };
  };
  /** Sets random delays, and returns the load for a move with a fault. */
  const prepareLoadForFault = (draw: Draw) => {
    setDelays(sizes === HUGE || draw.chance(2) ? QUICK : draw.pick(DELAYS));
    return { reads: draw.pick(sizes.burstsWithFault) };
  };
  /** For a while, the leader's questions, the answers to it, or its values get lost. */
  const loseMessages = (draw: Draw, forMs: number, meanwhile = () => {}) => {
    const what = draw.pick(['questions', 'answers', 'values']);
    // Of four or five, one follower gets through. So the leader is left with a part of its majority.
    const cutOff = size > 3 ? inReach.slice(0, -1) : inReach;
    const way = what === 'answers' ? 'from' : 'to';
    play(`loss: ${what} got lost for ${forMs} ms`);
    whileCut(`${what} get lost`, what === 'values' ? KIOSKS : cutOff, way, () => {
      wait(forMs);
      meanwhile();
    });
    play('s1 sends a heartbeat');
  };
  /** Serves a load while these rows delay it. Nothing is lost, so no read is retried. Earlier losses must be over. */
  const stall = (load: Load, words: string, ...rows: string[]) =>
    serve({ ...load, isPatient: true }, () => {
      for (const text of [`stall: ${words}`, ...rows]) play(text);
    });
  /** While reads are open, `first` happens, and then s1 is elected again. */
  const electAfter = (draw: Draw, first: () => void) => {
    serve(prepareLoadForFault(draw), () => {
      play('loss: s1 was elected again');
      // The reads have just arrived, or a leader that collects them has asked. Hundreds of them should all be waiting.
      if (sizes === HUGE) whileCut('questions get lost', inReach, 'to', () => wait(COLLECT_MS));
      else wait(draw.pick([2, COLLECT_MS + 10]));
      first();
      elect();
    });
    serve();
  };
  /** s1 stays a candidate for so long that the attempt's timers run out. */
  const campaignInVain = () =>
    whileCut('all that s1 sends gets lost', [...inReach, ...KIOSKS], 'to', () => {
      play('s1 campaigns');
      wait(150);
    });

  const moves: Moves<Move> = {
    'a read'(draw) {
      for (const delays of DELAYS) serveWith(delays, anyCalmLoad(draw));
    },
    'a burst'(draw) {
      serveWith(SLOW, { ...anyCalmLoad(draw), reads: draw.pick(sizes.bursts) });
      serveOneMore();
    },
    'a steady load'(draw) {
      const gapMs = draw.pick(sizes.gapsMs);
      const steady = () => ({
        ...anyCalmLoad(draw),
        gapMs,
        times: Math.ceil(ANSWER_MS / gapMs) + 2,
      });
      // With hundreds of writes or slow replies, it would take too long to play.
      if (gapMs < 30) return serveWith(QUICK, { ...steady(), writes: 0 });
      const writes = Math.max(...sizes.writes);
      for (const delays of DELAYS)
        serveWith(delays, { ...steady(), reads: draw.pick([1, 2]), writes });
    },
    'a silence': (draw) => play(`rest ${draw.pick(SILENCES_MS)} ms`),
    'other followers are in reach'() {
      serveWith(QUICK, { gapMs: 5, times: 25 });
      reachOnly([...inReach, ...away()].slice(-followersForMajority));
      serveOneMore();
    },
    'messages get lost'(draw) {
      const replay = () => play('s1 replays 20 answers', followers);
      serve(prepareLoadForFault(draw), () => loseMessages(draw, draw.pick([150, 450]), replay));
    },
    'messages get lost under load'(draw) {
      setDelays(draw.pick([QUICK, SLOW]));
      const gapMs = draw.pick([30, 70]);
      serve({ gapMs, times: Math.ceil((3 * ANSWER_MS) / gapMs) }, () => loseMessages(draw, 150));
    },
    'an outage'(draw) {
      const giveUp = () => {
        play('abandon');
        moves['a silence'](draw);
      };
      serve({}, () =>
        loseMessages(draw, draw.pick([3_000, 8_000]), draw.chance(2) ? giveUp : undefined),
      );
      play(`rest ${2 * ANSWER_MS} ms`);
      serve();
    },
    's1 pauses'(draw) {
      const afterMs = draw.pick([1, 2, 100]);
      const forMs = draw.pick(SILENCES_MS);
      const load = prepareLoadForFault(draw);
      serve();
      stall(load, `s1 was paused for ${forMs} ms`, `wait ${afterMs} ms`, `s1 pauses ${forMs} ms`);
    },
    "s1's clock races"(draw) {
      const race = ['s1 runs 1000 times as fast', 'wait 190 ms', 's1 runs 1 times as fast'];
      for (const delays of DELAYS.slice(0, -1)) {
        serveWith(delays, {});
        // The reads may also wait for a write, or for the first entry of a term.
        const { writes } = anyCalmLoad(draw);
        if (writes > 0 && draw.chance(2)) elect();
        stall({ reads: 8, writes }, "s1's clock raced", ...race);
      }
    },
    's1 is elected again': (draw) =>
      electAfter(draw, () => repeat(draw.pick(sizes.campaigns), campaignInVain)),
    's1 restarts': (draw) => electAfter(draw, () => play('s1 restarts')),
    'replies take seconds'() {
      serve();
      play('s1 holds links', inReach, 'from');
      stall({}, `replies took ${STALL_MS} ms`, `wait ${STALL_MS} ms`, 'release');
      serveOneMore();
    },
    'only one follower is quick'() {
      play('s1 holds links', inReach.slice(1), 'from');
      stall(
        { times: 3, gapMs: 150 },
        'only one follower was quick',
        `wait ${ANSWER_MS} ms`,
        'release',
      );
    },
    'applying takes seconds'() {
      setDelays({ ...QUICK, applyMs: STALL_MS });
      play('alice writes x at s1');
      setDelays(QUICK, TICK_MS);
      stall({}, `applying a write took ${STALL_MS} ms`, `wait ${STALL_MS} ms`);
      serveOneMore();
    },
    'a long outage': () =>
      serve({}, () => {
        play(`loss: s1 was cut off for ${DAYS_AWAY} days`);
        whileCut('s1 is cut off', inReach, 'both', () => {
          wait(STALL_MS);
          repeat(DAYS_AWAY, passDay);
        });
        play('s1 sends a heartbeat');
      }),
    'followers are away for days'() {
      reachOnly(followers.slice(0, followersForMajority));
      repeat(DAYS_AWAY, () => {
        repeat(READS_A_DAY, serve);
        passDay();
      });
      reachOnly(followers.slice(-followersForMajority));
      serveOneMore();
    },
    // More than a hundred entries wait at any time, but none for 200 ms.
    'a backlog lasts': () => serveWith(SLOW_APPLY, { writes: 18, gapMs: 30, times: 22 }),
  };
  return { run, play, moves };
}
