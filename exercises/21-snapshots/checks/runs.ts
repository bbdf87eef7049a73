// Generates schedules from the rows of verbs.ts. `row(text, ids, cell)` is a row whose messages go to these servers,
// and `leader` is whoever leads by then. One server falls behind, so that it needs a snapshot.
// `draw.chance(n)` is true once in n times, and a choice that `draw.pick` gets twice is twice as likely. A message is
// delivered and answered (`ANY`), stays on its way (`DELAYED`), or its answer does (`UNHEARD`).
import { ANY, type AnyRow, anyRow, type Draw, GRACE_MS, row, type Situations } from '#harness';
import { times } from '../../shared/rows.ts';
import { KEYS, MAX_KEPT, servers } from './cluster.ts';
import { DELAYED, leaderOf, UNHEARD } from './exchange.ts';
import type { SnapshotRun } from './state.ts';

export const roles = { leader: (run: SnapshotRun) => leaderOf(run) ?? 's1' };

/** Some rows. `slow` is the server that misses most of what happens for a while. */
type Move = (draw: Draw, slow: string) => readonly AnyRow[];

const without = (id: string) => servers.filter((each) => each !== id);
const anyCount = (draw: Draw) => draw.pick([1, 1, 2, 4, 5]);
const anyCommand = (draw: Draw) =>
  draw.chance(3)
    ? draw.pick(['repeats', 'deletes all', ...KEYS.map((key) => `deletes ${key}`)])
    : `writes ${anyCount(draw)}`;

export const moves = {
  commit: (draw, slow) => [row(`leader ${anyCommand(draw)}`, without(slow))],
  /** The entries stay uncommitted, or their messages arrive later. */
  write: (draw) => [
    row(
      `leader ${anyCommand(draw)}`,
      without(draw.pick(servers)).slice(draw.integer(0, 2)),
      draw.pick([DELAYED, UNHEARD]),
    ),
  ],
  heartbeat: (draw, slow) => [
    row('leader sends', draw.chance(2) ? [slow] : servers, draw.pick([ANY, ANY, DELAYED, UNHEARD])),
  ],
  compaction: (draw) => [row(`${draw.pick(['leader', 'leader', ...servers])} compacts`)],
  election(draw, slow) {
    const candidate = draw.pick(without(slow));
    return [
      row(`${candidate} campaigns`, without(slow)),
      row(`${candidate} sends`, draw.chance(4) ? [] : without(slow)),
    ];
  },
  lateMessage: (draw, slow) => [
    draw.chance(3)
      ? anyRow.oldMessage(draw, draw.pick(servers))
      : row(`${slow} gets the ${draw.pick(['snapshot', 'first snapshot', 'entries'])}`),
  ],
  crash: (draw, slow) => [anyRow.crash(draw, draw.pick([slow, ...servers]))],
  /** `slow` leads, and is cut off with entries of its own. The others go on, and compact. */
  oldLeader(draw, slow) {
    const others = without(slow);
    const successor = draw.pick(others);
    const reelection = [row(`${successor} restarts`), row(`${successor} campaigns`, others)];
    return [
      row('leader sends', servers),
      row(`${slow} campaigns`, servers),
      row(`${slow} writes ${anyCount(draw)}`, servers),
      row(`${slow} sends`, draw.chance(2) ? others : []),
      row(`${slow} writes ${draw.pick([1, 3, 8])}`),
      row(`${slow} ${draw.pick(['restarts', 'compacts'])}`),
      row(`${successor} campaigns`, others),
      row(`${successor} ${anyCommand(draw)}`, draw.chance(3) ? [] : others),
      row(`${successor} compacts`),
      ...(draw.chance(2) ? reelection : []),
      row(`${successor} sends`, [slow]),
      ...(draw.chance(3) ? [anyRow.crash(draw, slow)] : []),
      row(`${successor} sends`, [slow]),
    ];
  },
  /** Entries that were sent before a snapshot arrive late, and the snapshot later still. */
  overtakenSnapshot: (draw, slow) => [
    row('leader sends', [slow]),
    row(`leader writes ${anyCount(draw)}`, without(slow), DELAYED),
    row(`leader ${anyCommand(draw)}`, [slow], DELAYED),
    ...without(slow).map((id) => row(`${id} gets the entries`)),
    row('leader compacts'),
    row('leader sends', [slow], DELAYED),
    row(`${slow} gets the entries`, [slow], draw.pick([ANY, ANY, UNHEARD])),
    ...Array.from({ length: draw.integer(0, 2) }, () => row(`leader ${anyCommand(draw)}`, [slow])),
    ...(draw.chance(3) ? [anyRow.crash(draw, slow)] : []),
    ...(draw.chance(2) ? [row(`${slow} compacts`)] : []),
    row(`${slow} gets the snapshot`),
  ],
  /** A follower that has just caught up leads, and passes on what it got. */
  newcomerLeads: (draw, slow) => [
    ...[1, 2, 3].map(() => row('leader sends', [slow])),
    row(`${slow} campaigns`, servers),
    ...[1, 2].map(() => row(`${slow} sends`, without(slow), draw.pick([ANY, ANY, DELAYED]))),
  ],
  /** A server compacts, perhaps in the background, just as a new leader replaces its last entries. */
  replacedWhileCompacting(draw, slow) {
    const others = without(slow);
    const successor = draw.pick(others);
    const [compaction, election] = [row(`${slow} compacts`), row(`${successor} campaigns`, others)];
    return [
      ...[1, 2].map(() => row('leader sends', servers)),
      row(`${slow} campaigns`, servers),
      row(`${slow} writes ${anyCount(draw)}`, servers),
      row(`${slow} writes ${anyCount(draw)}`),
      ...(draw.chance(2) ? [compaction, election] : [election, compaction]),
      row(`${successor} ${anyCommand(draw)}`, [slow]),
      row(`${slow} waits ${GRACE_MS} ms`),
    ];
  },
  /** A follower with applied entries falls behind, and compacts just as the snapshot arrives. Either may be done in the background. */
  installedWhileCompacting(draw, slow) {
    const [compaction, arrival] = [row(`${slow} compacts`), row(`${slow} gets the snapshot`)];
    return [
      row(`leader writes ${anyCount(draw)}`, servers),
      row('leader sends', servers),
      // That's more than a leader may keep for a slow follower, so it has to send its snapshot.
      row(`leader writes ${MAX_KEPT + anyCount(draw)}`, without(slow)),
      row('leader compacts'),
      row('leader sends', [slow], DELAYED),
      ...(draw.chance(3) ? [arrival, compaction] : [compaction, arrival]),
      row(`${slow} waits ${GRACE_MS} ms`),
    ];
  },
  longAbsence: (draw) => [anyRow.longAbsence(draw)],
} satisfies Record<string, Move>;

/** Short and long schedules, with moves as often as their weights say. */
export function anyRows(weights: Partial<Record<keyof typeof moves, number>>) {
  const choices = Object.entries(weights).flatMap(([name, weight]) =>
    Array<Move>(weight).fill(moves[name as keyof typeof moves]),
  );
  return (draw: Draw): AnyRow[] => {
    const rows: AnyRow[] = [];
    let slow = 's3';
    const length = draw.pick([20, 50, 60]);
    while (rows.length < length) {
      if (draw.chance(12)) slow = draw.pick(servers);
      rows.push(...draw.pick(choices)(draw, slow));
      // It's skipped while there is a leader.
      if (draw.chance(3)) rows.push(row('elect a leader'));
    }
    return rows;
  };
}

/** Enough to fill a journal of 50 records twice, even if each snapshot only adds one record. */
const LONG_LIFE_SNAPSHOTS = 100;

/** s2 gets one entry after the other, and compacts after each. */
export const manySnapshots = (): AnyRow[] =>
  times(LONG_LIFE_SNAPSHOTS, () => [row('s1 writes 1', ['s2']), row('s2 compacts')]).flat();

/** What the generated runs have to get to, each with the percentage of runs in which it must happen. */
export const situations: Situations<SnapshotRun> = {
  'a follower got a snapshot': [15, ({ history }) => !!history.last('got InstallSnapshot')],
  'a server crashed after a snapshot': [
    10,
    ({ history }) => !!history.since(history.all('write', { key: 'snapshot' })[0]).last('crash'),
  ],
};
