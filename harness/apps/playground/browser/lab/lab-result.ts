// Decides what the visitor's try at a question amounts to, and whether it earns the question's tick.
import type { QuestionVerdict } from '../../../../teaching/lab/judge-question.ts';
import { findWinner, type Gift, type Winner } from '../../../tour/browser/credit.ts';
import type { PageLabQuestion } from './page-lab.ts';

/** Our solution, the code in the editor, or code that came with a link. */
export type WhoseCode = 'ours' | 'mine' | 'link';

export interface LabTry {
  /** Undefined in free play. */
  readonly question: Pick<PageLabQuestion, 'answer' | 'whyImpossible'> | undefined;
  readonly gift: Gift | undefined;
  readonly whose: WhoseCode;
  /** Whether the code that runs passes its tests. It's undefined until they have run. */
  readonly isGreen?: boolean | undefined;
  /** Undefined if the code can't run these settings. */
  readonly verdict?: QuestionVerdict | undefined;
  /** Whether the settings of the `gift` win the question too. */
  readonly hasLinkWon?: boolean | undefined;
  /** Whether the visitor has said, or has been shown, that no setting meets the goals. */
  readonly saysImpossible?: boolean | undefined;
}

export type LabResult =
  | { readonly kind: 'untested' | 'not green' | 'does the impossible' }
  | { readonly kind: 'won'; readonly explanation: string | undefined; readonly by: LabWinner };

/** A link can also bring the code, and starting over doesn't make that the visitor's. */
export type LabWinner = Winner | 'linked code';

/** Undefined while the question is open. A bug can meet goals too, so code other than ours has to be green. */
export function judgeLabTry(labTry: LabTry): LabResult | undefined {
  const { question, verdict, whose, isGreen, saysImpossible } = labTry;
  if (question === undefined || verdict === undefined || verdict.kind === 'lucky') return undefined;
  const isImpossible = question.answer === 'impossible';
  if (verdict.kind === 'open' && !(isImpossible && saysImpossible)) return undefined;
  if (whose !== 'ours' && !isGreen) return { kind: isGreen === false ? 'not green' : 'untested' };
  const winner = findWinner(labTry.gift, labTry.hasLinkWon === true);
  const by = winner === 'player' && whose === 'link' ? 'linked code' : winner;
  if (verdict.kind === 'open') return { kind: 'won', explanation: question.whyImpossible, by };
  if (isImpossible) return { kind: 'does the impossible' };
  return { kind: 'won', explanation: verdict.explanation, by };
}
