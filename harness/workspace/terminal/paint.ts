import { Chalk, type ChalkInstance } from 'chalk';
import { environment, invocation } from '../../base/invocation.js';
import { isPlain } from './plain.ts';

/**
 * Colours for the terminal: none for a pipe, with `--plain`, or under NO_COLOR. The words say the same, so
 * nothing is lost without them.
 */
export function paint(): ChalkInstance {
  const { FORCE_COLOR, NO_COLOR } = environment();
  const isWanted = (NO_COLOR === undefined || NO_COLOR === '') && !isPlain();
  const isOn = isWanted && (invocation().stdout.isTTY === true || (FORCE_COLOR ?? '0') !== '0');
  return new Chalk({ level: isOn ? 1 : 0 });
}

/** A story with its marks, arrows and lifelines in colour. */
export function paintStory(story: string): string {
  const colour = paint();
  return story
    .split('\n')
    .map((line, i) => {
      if (i === 0) return colour.bold(line);
      const inDiagram = /^ {2}[ ✗][ ⋮] *(\d+|ms)? {2}/.test(line);
      if (!inDiagram) return line;
      const painted = line.replace(/[│├┤─]+/g, (lines) => colour.dim(lines));
      return line.startsWith('  ✗') ? colour.red(painted) : painted;
    })
    .join('\n');
}
