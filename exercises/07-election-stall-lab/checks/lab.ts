// The lab in which people cut the links between five Raft servers, and try the remedies.
import type { InteractiveLab, LabTable } from '#harness';
import { quantile } from '../../shared/quantile.ts';
import type { Attempt } from './measured-run.ts';
import { collectFacts, HEALTHY_PERCENT, type StallFacts, summarize } from './lab/facts.ts';
import { drawRun } from './lab/picture.ts';
import { questions } from './lab/questions.ts';
import { createRecorder } from './lab/recorded-run.ts';
import {
  HUB,
  HUB_WITHOUT_LEADER,
  MENDED_AT_MS,
  SERVERS,
  START,
  type StallSettings,
  TWO_TAILS,
} from './lab/settings.ts';

const remediesByNetwork: LabTable<StallSettings, StallFacts> = {
  title: 'Time with a usable leader in percent (elections won)',
  rows: {
    'one link': { cut: ['s3-s4'] },
    'two tails': { cut: TWO_TAILS },
    'two tails, mended': { cut: TWO_TAILS, isMended: true },
    'quorum loss': { cut: HUB },
    constrained: { cut: HUB_WITHOUT_LEADER, isBehind: true },
  },
  columns: {
    plain: {},
    sticky: { stickiness: true },
    PreVote: { preVote: true },
    'PreVote+CQ': { preVote: true, checkQuorum: true },
    'all three': { stickiness: true, preVote: true, checkQuorum: true },
  },
  cell(runs) {
    const median = (fact: 'usable' | 'elections') =>
      quantile(
        runs.map((run) => run[fact]),
        0.5,
      );
    return `${median('usable')} (${median('elections')})`;
  },
  remark:
    'Each cell has the medians of its runs, and CQ is CheckQuorum. The lesson describes the networks under "Why it works".',
};

export function interactiveLab(attempt: Attempt): InteractiveLab<StallSettings, StallFacts> {
  let record: ReturnType<typeof createRecorder> | undefined;
  return {
    title: 'Election stalls',
    model:
      'A leader is usable while a majority answers it. It adds five entries a second, and one heartbeat brings a follower up to date. The picture gives the length of each log at the cut and at the end.',
    controls: {
      cut: { kind: 'links', label: 'Click a link to cut or mend it', nodes: SERVERS },
      stickiness: { kind: 'switch', label: 'Stickiness', says: 'Stay loyal to a leader you hear' },
      preVote: { kind: 'switch', label: 'PreVote', says: 'Ask before you start a term' },
      checkQuorum: {
        kind: 'switch',
        label: 'CheckQuorum',
        says: 'A third rule, for you to work out',
      },
      isBehind: {
        kind: 'switch',
        label: 's1 is behind',
        says: 'It misses an entry before the cut',
      },
      isMended: { kind: 'switch', label: `The links come back at ${MENDED_AT_MS / 1000} s` },
    },
    start: START,
    run(settings, seed) {
      record ??= createRecorder(attempt);
      const recorded = record(settings, seed);
      const facts = collectFacts(recorded, settings);
      return {
        facts,
        figures: [
          {
            label: 'Time with a usable leader',
            value: `${facts.usable}%`,
            isBad: facts.usable < HEALTHY_PERCENT,
          },
          { label: 'Elections won since the cut', value: `${facts.elections}` },
          { label: 'Terms started', value: `${facts.newTerms}` },
        ],
        summary: summarize(facts),
        picture: drawRun(recorded, settings),
      };
    },
    questions,
    tables: [remediesByNetwork],
  };
}
