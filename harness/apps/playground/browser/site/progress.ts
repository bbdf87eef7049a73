// What a visitor has done so far, as this browser remembers it.
import { kataStore } from '../../../../web/storage.ts';
import { brokenRules } from '../../../tour/browser/wins.ts';
import type { OutlineEntry, ExerciseStage } from './outline.ts';
import { isDone } from './points.ts';

/** Somebody has gone on from a lesson, has caused an outage, or has answered a lab's question. */
type Milestone = 'read' | 'caused' | `answered:${string}`;

export function markMilestone(id: string, milestone: Milestone): void {
  kataStore.set(`${id}:${milestone}`, 'yes');
  announceProgress();
}

export function hasReached(id: string, milestone: Milestone): boolean {
  return kataStore.get(`${id}:${milestone}`) !== undefined;
}

export function isAnswered(id: string, questionId: string): boolean {
  return hasReached(id, `answered:${questionId}`);
}

export function hasAttempt(id: string): boolean {
  return kataStore.get(id) !== undefined;
}

export function countBrokenRules({ id, ruleCount }: OutlineEntry): number {
  return Math.min(brokenRules(id).length, ruleCount);
}

export function isStageDone(entry: OutlineEntry, stage: ExerciseStage): boolean {
  const { id, outage, ruleCount, labQuestions = [] } = entry;
  if (stage === 'learn') return hasReached(id, 'read');
  if (stage === 'lab')
    return labQuestions.length > 0 && labQuestions.every((each) => isAnswered(id, each));
  if (stage !== 'break') return stage === 'build' && isDone(id);
  return outage ? hasReached(id, 'caused') : ruleCount > 0 && countBrokenRules(entry) === ruleCount;
}

export function hasBegun(entry: OutlineEntry): boolean {
  if (entry.labQuestions?.some((each) => isAnswered(entry.id, each))) return true;
  return hasAttempt(entry.id) || hasReached(entry.id, 'read') || countBrokenRules(entry) > 0;
}

/** Has the bar redraw its ticks. It belongs to the page's first script, which the stages can't import. */
export function announceProgress(): void {
  window.dispatchEvent(new Event(PROGRESS_EVENT));
}

export const PROGRESS_EVENT = 'kata-progress';
