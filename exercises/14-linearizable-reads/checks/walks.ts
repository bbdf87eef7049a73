import { type Draw, flow, type ProcessId, shuffled, walksOfMoves } from '#harness';
import { checkCauses } from './causes.ts';
import { clients } from './figures.ts';
import { checkReads, notes } from './laws.ts';
import { isAppend } from './messages.ts';
import { Network } from './network.ts';
import { FIVE, THREE } from './scripts.ts';

// Random walks in which leaders are replaced.

const MIX = [
  'a leader is replaced',
  'a leader comes back',
  'a write is done',
  'a client reads',
  'a read is confirmed',
  'questions arrive',
  'answers arrive',
  'a leader lags or catches up',
  'a server restarts',
] as const;

/** They don't hear of it, and answers are late. */
export function withAnyLeaders(): void {
  walksOfMoves({ count: 18, length: 24, mix: [...MIX], begin: movesIn });
}

function movesIn(first: Draw) {
  const ids = FIVE.slice(0, first.pick([3, 3, 4, 5]));
  const network = new Network(ids, clients);
  const { world } = network;
  const leaders = () => notes(world.trace, 'leads').map(({ process }) => process);
  const leader = () => leaders().at(-1) ?? 's1';
  const recent = (draw: Draw) => draw.pick(leaders().slice(-2));
  const others = (draw: Draw, ...not: readonly ProcessId[]) =>
    shuffled(
      ids.filter((id) => !not.includes(id)),
      draw,
    );
  const some = (draw: Draw, id: ProcessId) => others(draw, id).slice(0, draw.integer(1, 3));
  let voters: readonly ProcessId[] = ids.slice(1);
  let writes = 0;
  const write = () => {
    network.write('alice', `v${++writes}`, leader());
    network.replicate(leader(), voters);
  };
  const elect = (draw: Draw, id: ProcessId, without: ProcessId) => {
    const asked = others(draw, id, without).slice(0, Math.floor(ids.length / 2));
    if (network.elect(id, asked)) voters = asked;
  };
  network.elect('s1', voters);
  write();
  const moves: Record<(typeof MIX)[number], (draw: Draw) => void> = {
    'a leader is replaced': (draw) => {
      elect(draw, draw.pick(voters), leader());
      if (draw.chance(2)) write();
    },
    'a leader comes back': (draw) => {
      const id = recent(draw);
      if (id !== leader()) network.replicate(leader(), [id]);
      elect(draw, id, id);
    },
    'a write is done': write,
    'a client reads': (draw) => network.read(draw.pick(['bob', 'carol']), recent(draw)),
    'a read is confirmed': (draw) => {
      const id = recent(draw);
      const reached = id === leader() ? voters : some(draw, id);
      network.read(draw.pick(['bob', 'carol']), id);
      network.ask(id, reached);
      network.hear(id, reached);
    },
    'questions arrive': (draw) => {
      const id = recent(draw);
      network.ask(id, some(draw, id));
    },
    'answers arrive': (draw) => {
      const id = recent(draw);
      const from = some(draw, id);
      const times = draw.pick([1, 1, 2]);
      network.hear(id, from, times);
      if (times > 1) network.replay(from, [id]);
    },
    'a leader lags or catches up': (draw) => {
      const id = recent(draw);
      if (network.lagging.has(id)) network.apply(id);
      else network.lagging.add(id);
    },
    'a server restarts': (draw) => {
      const id = draw.pick(ids);
      world.crash(id).restart(id);
    },
  };
  let judged = 0;
  for (const name of new Set(MIX)) {
    const move = moves[name];
    moves[name] = (draw) => {
      move(draw);
      const { length } = notes(world.trace, 'value');
      if (length === judged) return;
      checkReads(world.trace);
      checkCauses(world.trace, ids);
      judged = length;
    };
  }
  return moves;
}

const LOG_MIX = [
  'a write is taken',
  'entries arrive, but no answers',
  'all is committed and known',
  'a server restarts',
  'a server is elected',
  'a server is elected, and has to commit',
] as const;

/** A new leader finds its log in any state: with entries of any kind that it knows to be committed, or doesn't. */
export function withAnyLog(): void {
  walksOfMoves({ count: 40, length: 10, mix: LOG_MIX, begin: logMoves });
}

function logMoves(): Record<(typeof LOG_MIX)[number], (draw: Draw) => void> {
  const network = new Network(THREE, clients);
  const { world } = network;
  // Applying would call step 5, and this guarantee only needs step 1.
  for (const id of THREE) network.lagging.add(id);
  let leader: ProcessId | undefined;
  const followers = () => THREE.filter((id) => id !== leader);
  const elect = (draw: Draw) => {
    leader = draw.pick(THREE);
    if (!network.elect(leader, followers())) leader = undefined;
  };
  return {
    'a write is taken': () => leader && network.write('alice', `v${world.nowMs}`, leader),
    'entries arrive, but no answers': () => leader && flow(world, [leader], followers(), isAppend),
    'all is committed and known': () => {
      for (let n = 0; n < 2 && leader !== undefined; n++) network.replicate(leader, followers());
    },
    'a server restarts': (draw) => {
      const id = draw.pick(THREE);
      world.crash(id).restart(id);
      if (id === leader) leader = undefined;
    },
    'a server is elected': elect,
    'a server is elected, and has to commit': (draw) => {
      elect(draw);
      if (leader !== undefined) network.mustCommit(leader, followers());
    },
  };
}
