// The worker's side of lab-thread.ts. It runs a lab with some code, and judges the question.
import { classifyFailure } from '../../../../engine/checks/failure.ts';
import { CannotLoad } from '../../../../engine/checks/missing-code.ts';
import { beginRun } from '../../../../engine/simulator/runaway.ts';
import { forgetBroken } from '../../../../engine/simulator/running.ts';
import { findLoadError, loadExports } from '../../../../teaching/attempt/load-exports.ts';
import {
  type Attempt,
  type CompiledTests,
  type Evaluate,
  exportsOf,
} from '../../../../teaching/attempt/load.ts';
import type { LabSettings } from '../../../../teaching/lab/controls.ts';
import type { InteractiveLab, LabOutcome } from '../../../../teaching/lab/interactive-lab.ts';
import {
  judgeQuestion,
  type MeasureFacts,
  type QuestionVerdict,
  rememberFacts,
} from '../../../../teaching/lab/judge-question.ts';
import { moveCloseUp } from '../../../../teaching/lab/lab-timeline.ts';
import { loadCompiledLab } from '../../../../teaching/lab/load-compiled-lab.ts';

export interface PageLabJob {
  readonly lab: CompiledTests;
  readonly attempt: Attempt;
  /** The exports that the attempt should have. */
  readonly names: readonly string[];
  readonly settings: LabSettings;
  readonly seed: number;
  readonly questionId: string | undefined;
  /** The settings that a link opened the question with. */
  readonly linkSettings: LabSettings | undefined;
}

/** The outcome is sent ahead, because judging may take several more runs. Either of the other reports ends the job. */
export type PageLabReport =
  | { readonly kind: 'outcome'; readonly outcome: LabOutcome }
  | {
      readonly kind: 'judged';
      readonly verdict: QuestionVerdict | undefined;
      /** Whether the link's settings win too. That's only tried after a win. */
      readonly hasLinkWon: boolean;
    }
  | PageLabTrouble;

export interface PageLabTrouble {
  readonly kind: 'trouble';
  readonly sentence: string;
  /** Such as `file.ts:12:7`. */
  readonly where?: string | undefined;
}

/** A worker only ever gets one lab and one attempt. */
let loaded: { readonly lab: InteractiveLab; readonly measure: MeasureFacts } | undefined;

export async function runPageLabJob(
  job: PageLabJob,
  evaluate: Evaluate,
  report: (report: PageLabReport) => void,
): Promise<void> {
  const { settings, seed, questionId, linkSettings } = job;
  try {
    const { lab, measure } = (loaded ??= await load(job, evaluate));
    const outcome = lab.run(settings, seed);
    const question = lab.questions.find(({ id }) => id === questionId);
    const picture = moveCloseUp(outcome.picture, question?.closeUpOf);
    report({ kind: 'outcome', outcome: { ...outcome, picture } });
    const measureOthers: MeasureFacts = (others, otherSeed) =>
      others === settings && otherSeed === seed ? outcome.facts : measure(others, otherSeed);
    const judge = (tried: LabSettings | undefined) =>
      question && tried && judgeQuestion(lab, question, tried, seed, measureOthers);
    const verdict = judge(settings);
    const hasLinkWon = verdict?.kind === 'won' && judge(linkSettings)?.kind === 'won';
    report({ kind: 'judged', verdict, hasLinkWon });
  } catch (error) {
    const loadError = findLoadError(error);
    const { sentence, where } = classifyFailure(loadError ? new CannotLoad(...loadError) : error);
    report({ kind: 'trouble', sentence, where });
  }
}

async function load({ lab: script, attempt, names }: PageLabJob, evaluate: Evaluate) {
  const exported = exportsOf(attempt, evaluate);
  // In place of a missing export, this has one that says so when it's used.
  const required = await loadExports(async () => exported, names, attempt.path);
  const defined = loadCompiledLab(script, { ...exported, ...required }, evaluate)();
  const lab: InteractiveLab = {
    ...defined,
    run(settings, seed) {
      beginRun(false);
      forgetBroken();
      return defined.run(settings, seed);
    },
  };
  return { lab, measure: rememberFacts(lab) };
}
