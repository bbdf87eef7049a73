// Lab 07 only imitates replication, which could invent stalls. So each network that wins one of its questions also runs
// with the Raft of exercise 11. CI takes the question's answer and a few other networks, and `--full` all 1,024.
import { describe, expect, test } from 'vitest';
import { interactiveLab } from '../../../exercises/07-election-stall-lab/checks/lab.ts';
import {
  remediesOf,
  START,
  type StallSettings,
  topologyOf,
} from '../../../exercises/07-election-stall-lab/checks/lab/settings.ts';
import * as solution from '../../../solutions/07-election-stall-lab/election-stall-lab.ts';
import { listValues } from '../../teaching/lab/controls.ts';
import type { InteractiveLab } from '../../teaching/lab/interactive-lab.ts';
import { changeSettings, judgeQuestion, rememberFacts } from '../../teaching/lab/judge-question.ts';
import { isAsked } from './asked.ts';
import { isSample, sampleOf } from './sample.ts';
import { runWithWrites } from './stalls-with-writes.ts';

/** About twice as long as the lab, to see whether the trouble lasts. */
const RUN_MS = 20_000;
const SAMPLE_EVERY = 211;
/** With these cuts, PreVote's stall is real, but plain Raft does badly too. None is in CI's sample. */
const BAD_WITHOUT_PREVOTE_TOO = [
  's1-s2,s1-s3,s1-s4,s1-s5,s2-s3,s2-s4,s3-s5',
  's1-s2,s1-s3,s1-s5,s2-s3,s2-s4,s3-s4,s4-s5',
  's1-s2,s1-s3,s1-s4,s1-s5,s2-s3,s2-s4,s3-s4,s4-s5',
  's1-s3,s1-s4,s2-s3,s2-s4,s2-s5,s3-s4,s4-s5',
  's1-s3,s1-s5,s2-s3,s2-s4,s2-s5,s3-s5,s4-s5',
  's1-s2,s1-s4,s2-s3,s2-s4,s3-s4,s3-s5,s4-s5',
];

const lab = interactiveLab(solution) as unknown as InteractiveLab;
const measure = rememberFacts(lab);

function runFullRaft(settings: StallSettings) {
  return runWithWrites(topologyOf(settings), remediesOf(settings), { seed: 1, forMs: RUN_MS });
}

/** The networks that win a question in the lab, but for which `isConfirmed` is false. */
function listUnconfirmed(
  id: string,
  isConfirmed: (settings: StallSettings) => boolean,
): readonly string[] {
  const question = lab.questions.find((each) => each.id === id)!;
  const answer = changeSettings(
    START,
    question.start,
    question.answer as StallSettings,
  ) as StallSettings;
  const cuts = listValues(lab.controls['cut']!) as readonly StallSettings['cut'][];
  const wins = sampleOf(
    cuts,
    (cut, nth) => nth % SAMPLE_EVERY === 0 || cut.join() === answer.cut.join(),
  )
    .map((cut) => ({ ...answer, cut }))
    .filter((settings) => judgeQuestion(lab, question, settings, 1, measure).kind === 'won');
  expect(wins).toContainEqual(answer);
  return wins.filter((settings) => !isConfirmed(settings)).map(({ cut }) => cut.join());
}

describe.runIf(isAsked('07') || isAsked('11'))('with real replication', () => {
  test('plain Raft keeps electing leaders or failing writes wherever it keeps stalling in the lab', () => {
    const unconfirmed = listUnconfirmed('stall', (settings) => {
      const { wins, confirmed } = runFullRaft(settings);
      return wins.some(({ afterMs }) => afterMs > 0.75 * RUN_MS) || confirmed < 0.75;
    });
    expect(unconfirmed).toEqual([]);
  });

  test.for(['worse', 'stall-anyway'])('no write succeeds in a network that wins "%s"', (id) => {
    expect(listUnconfirmed(id, (settings) => runFullRaft(settings).confirmed === 0)).toEqual([]);
  });

  test('plain Raft confirms over a fifth of the writes where PreVote alone stalls', () => {
    const unconfirmed = listUnconfirmed(
      'worse',
      (settings) => runFullRaft({ ...settings, preVote: false }).confirmed > 0.2,
    );
    expect(unconfirmed).toEqual(isSample ? [] : BAD_WITHOUT_PREVOTE_TOO);
  });
});
