// Shows the part of the brief that the current step needs, below the verdict in Build. It copies that part from the
// whole brief, which is already on the page in `#brief`.
import { element, fill } from '../../../web/dom.ts';
import { Html } from '../../../web/html.ts';
import { itemOfStep } from './task.ts';

/** `filling` takes the room that no picture needs. `folded` is one click away, below a picture. */
export type ExcerptPlace = 'filling' | 'folded' | 'hidden';

/** Shows a step's part of the brief. Without a step, or if the brief has no item for it, that's the whole task. */
export function showExcerpt(step: string | undefined, place: ExcerptPlace): void {
  const [aids, lesson, text] = [
    element('aids'),
    element<HTMLDetailsElement>('lesson'),
    element('excerpt'),
  ];
  const item = itemOfStep(step);
  const blocks = [...(item ? blocksAround(item) : blocksOf('Your task')), ...blocksOf('The rules')];
  const before = text.firstChild;
  fill(
    'excerpt',
    blocks.map(({ outerHTML }) => new Html(outerHTML)),
  );
  fill('topic', item ? `The brief for step ${step}` : 'The task');
  for (const each of text.querySelectorAll(':scope > ol > li'))
    each.ariaCurrent = each.innerHTML === item?.innerHTML ? 'step' : null;
  if (text.firstChild !== before) aids.scrollTop = 0;
  lesson.hidden = place === 'hidden' || blocks.length === 0;
  // Within one place, it stays as the user has left it.
  if (aids.dataset['lesson'] !== place) lesson.open = place === 'filling';
  aids.dataset['lesson'] = place;
}

/** The section of a step, its neighbours that have no steps (such as a puzzle), and the rules for all steps. */
function blocksAround(item: Element): readonly Element[] {
  const sections: Element[][] = [];
  for (const block of blocksOf('Your task')) {
    if (block.matches('h3') || sections.length === 0) sections.push([]);
    sections.at(-1)?.push(block);
  }
  const own = sections.findIndex((blocks) => blocks.some((block) => block.contains(item)));
  const hasSteps = (blocks: readonly Element[]) => blocks.some((block) => block.matches('ol'));
  // A puzzle may be about the steps before it, or prepare those after it. The task's first lines only name the file.
  const previous = sections.findLastIndex((blocks, i) => i < own && (i === 0 || hasSteps(blocks)));
  const next = sections.findIndex((blocks, i) => i > own && hasSteps(blocks));
  const isNeighbour = (i: number) => i > previous && (next < 0 || i < next);
  const others = sections.filter(
    ([heading], i) => i !== own && (isNeighbour(i) || heading?.textContent.startsWith('The rules')),
  );
  return [sections[own] ?? [], ...others].flat();
}

/** The paragraphs, lists and headings below one of the README's `##` headings. */
function blocksOf(part: string): readonly Element[] {
  return [...element('brief').querySelectorAll(`[data-part="${part}"] > :not(summary)`)];
}
