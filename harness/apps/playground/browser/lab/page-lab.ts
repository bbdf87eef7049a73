import type { CompiledTests } from '../../../../teaching/attempt/load.ts';
import type { InteractiveLab, LabQuestion } from '../../../../teaching/lab/interactive-lab.ts';

/** A lab as the page gets it. Only a worker runs its `script`. */
export interface PageLab extends Pick<InteractiveLab, 'model' | 'controls' | 'start'> {
  readonly script: CompiledTests;
  readonly isOptional: boolean;
  readonly seeds: readonly number[];
  readonly questions: readonly PageLabQuestion[];
}

export interface PageLabQuestion extends Omit<LabQuestion, 'goals' | 'explanations' | 'closeUpOf'> {
  readonly whyImpossible?: string | undefined;
}
