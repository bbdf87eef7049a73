// Compares lab 07 with figures that were measured on a real etcd.
//
// Method: five members of etcd 3.4.23 ran behind proxies that cut their links, with default timeouts, and with five writes
// a second to the latest leader. s3 led at the cut. Each case ran two or three times for sixty election timeouts, which
// is the lab's length. A range covers those runs. In each case marked †, one run without PreVote lost its leader at the
// very end, probably for lack of CPU. A batch with halved timeouts was discarded, because even its harmless cases failed
// under load, and one failed set-up was repeated.
//
// etcd always has CheckQuorum, which includes stickiness. So this confirms nothing about plain Raft or PreVote alone.
// Links that come back weren't measured.
import { describe, expect, test } from 'vitest';
import { interactiveLab } from '../../../exercises/07-election-stall-lab/checks/lab.ts';
import {
  HUB_WITHOUT_LEADER,
  START,
  type StallSettings,
  TWO_TAILS,
} from '../../../exercises/07-election-stall-lab/checks/lab/settings.ts';
import * as solution from '../../../solutions/07-election-stall-lab/election-stall-lab.ts';
import { listLabSeeds } from '../../teaching/lab/judge-question.ts';
import { quantile } from '../../../exercises/shared/quantile.ts';

/** Each result is: successful writes in percent / elections won / greatest rise in term. */
const MEASURED: readonly [
  name: string,
  Partial<StallSettings>,
  without: string,
  withPreVote: string,
][] = [
  ['a cut between followers', { cut: ['s1-s2'] }, '100/0/0', '100/0/0'],
  ['s4 alone †', { cut: ['s1-s4', 's2-s4', 's3-s4', 's4-s5'] }, '99-100/0-1/41', '100/0/0'],
  ['a cut at the leader', { cut: ['s3-s4'] }, '99-100/0/42-43', '100/0/0'],
  ['nobody reaches all', { cut: ['s1-s2', 's1-s5', 's3-s4'] }, '100/0/42', '100/0/0'],
  ['two tails †', { cut: TWO_TAILS }, '97-100/0/40-42', '100/0/0'],
  [
    'one follower left',
    { cut: ['s2-s3', 's2-s4', 's3-s4', 's3-s5', 's4-s5'] },
    '86-91/1/5-8',
    '96-98/1/1',
  ],
  ['a hub that is behind', { cut: HUB_WITHOUT_LEADER, isBehind: true }, '0/0/50-51', '0/0/0'],
  ['a hub that is up to date', { cut: HUB_WITHOUT_LEADER }, '97-98/1/38-39', '97-98/1/1'],
];

/** How far the lab's median may be from etcd's range. The lab measures time, not writes, and has its own latencies. */
const TOLERANCES = [
  { fact: 'usable', points: 5, share: 0 },
  { fact: 'elections', points: 0, share: 0 },
  { fact: 'newTerms', points: 0, share: 0.15 },
] as const;

const lab = interactiveLab(solution);

describe.for(MEASURED)('%s', ([, network, without, withPreVote]) => {
  test.for([false, true])('the lab agrees with etcd (PreVote: %s)', (preVote) => {
    const settings = { ...START, ...network, stickiness: true, checkQuorum: true, preVote };
    const runs = listLabSeeds(lab).map((seed) => lab.run(settings, seed).facts);
    const ranges = (preVote ? withPreVote : without).split('/');
    for (const [nth, { fact, points, share }] of TOLERANCES.entries()) {
      const range = ranges[nth]!.split('-').map(Number);
      const median = quantile(
        runs.map((run) => run[fact]),
        0.5,
      );
      expect(median, fact).toBeGreaterThanOrEqual(Math.min(...range) * (1 - share) - points);
      expect(median, fact).toBeLessThanOrEqual(Math.max(...range) * (1 + share) + points);
    }
  });
});
