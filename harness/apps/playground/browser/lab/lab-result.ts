// Decides what the visitor's try at a question amounts to, and whether it earns the question's tick.
import type { LabSettings } from '../../../../teaching/lab/controls.ts';
import type { QuestionVerdict } from '../../../../teaching/lab/judge-question.ts';
import type { PageLabQuestion } from './page-lab.ts';

/** Our solution, the code in the editor, or code that came with a link. */
export type WhoseCode = 'ours' | 'mine' | 'link';

/** How the settings of a question came about. An answer that was given stays given until the visitor starts over. */
export interface LabEffort {
  /** Whether the visitor has changed a setting. Until then, "It can't be done" is a guess or a stray click. */
  readonly hasTried: boolean;
  /** Whether the visitor has pressed "Show me". */
  readonly wasShown: boolean;
  /** The settings that the question was opened with, if a link chose them. */
  readonly linkSettings?: LabSettings | undefined;
}

export interface LabTry {
  /** Undefined in free play. */
  readonly question: Pick<PageLabQuestion, 'answer' | 'whyImpossible'> | undefined;
  readonly effort: LabEffort;
  readonly whose: WhoseCode;
  /** Whether the code that runs passes its tests. It's undefined until they have run. */
  readonly isGreen?: boolean | undefined;
  /** Undefined if the code can't run these settings. */
  readonly verdict?: QuestionVerdict | undefined;
  /** Whether `effort.linkSettings` win the question too. */
  readonly hasLinkWon?: boolean | undefined;
  /** Whether the visitor has said, or has been shown, that no setting meets the goals. */
  readonly saysImpossible?: boolean | undefined;
}

export type LabResult =
  | { readonly kind: 'untested' | 'not green' | 'does the impossible' }
  | { readonly kind: 'won'; readonly explanation: string | undefined; readonly by: LabWinner };

/** Who found the answer. Only the visitor earns a tick. */
export type LabWinner = 'visitor' | 'show me' | 'linked settings' | 'linked code';

/** Undefined while the question is open. A bug can meet goals too, so code other than ours has to be green. */
export function judgeLabTry(labTry: LabTry): LabResult | undefined {
  const { question, verdict, whose, isGreen, saysImpossible } = labTry;
  if (question === undefined || verdict === undefined || verdict.kind === 'lucky') return undefined;
  const isImpossible = question.answer === 'impossible';
  if (verdict.kind === 'open' && !(isImpossible && saysImpossible)) return undefined;
  if (whose !== 'ours' && !isGreen) return { kind: isGreen === false ? 'not green' : 'untested' };
  const by = findWinner(labTry);
  if (verdict.kind === 'open') return { kind: 'won', explanation: question.whyImpossible, by };
  if (isImpossible) return { kind: 'does the impossible' };
  return { kind: 'won', explanation: verdict.explanation, by };
}

function findWinner({ effort, hasLinkWon, whose }: LabTry): LabWinner {
  if (effort.wasShown) return 'show me';
  if (hasLinkWon) return 'linked settings';
  return whose === 'link' ? 'linked code' : 'visitor';
}
