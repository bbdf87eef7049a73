// Says whom the built playground or slides are for, once there's a hand-out and that makes a difference.
import { wrap } from '../../engine/text/wrap.ts';
import type { PagesFolder } from '../../workspace/exercises/last-hand-out.ts';
import { formatPath } from '../../workspace/exercises/typed-path.ts';
import { width } from '../../workspace/terminal/plain.ts';

/**
 * @param lacks a sentence about what else the students' pages lack
 * @param ownCommand builds the instructor's own pages
 */
export function describeAudience(
  { handOut, isOwn }: PagesFolder,
  lacks: string,
  ownCommand: string,
): string {
  if (isOwn) return 'This has the solutions, so keep it to yourself.\n';
  if (handOut === undefined) return '';
  const audience = `This is for the class of your hand-out ${formatPath(handOut)}, and has no solutions. ${lacks}`;
  return `${wrap(audience, width()).join('\n')}\nFor yourself, with the solutions: ${ownCommand}\n`;
}
