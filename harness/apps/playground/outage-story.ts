import { marked } from 'marked';
import type { PageOutage } from './browser/exercise.ts';

/**
 * Divides an outage's story, which is one paragraph of Markdown. It tells the real incident up to the link to its source,
 * then describes our model, and ends with the task. An instructor's story may lack the first two.
 */
export function storyInParts(
  story: string,
): Pick<PageOutage, 'incident' | 'model' | 'task' | 'teaser'> {
  const text = story.trim().replaceAll(/\s+/g, ' ');
  const [incident = ''] = /^.*\)\)\. /.exec(text) ?? [];
  const rest = text.slice(incident.length);
  // A full stop in the words of a link doesn't end a sentence.
  const [model = ''] = /^.*[.!?] (?=[A-Z])(?![^[]*\])/.exec(rest) ?? [];
  return {
    incident: inline(incident),
    model: inline(model),
    task: inline(rest.slice(model.length)),
    teaser: rest
      .replace(/^In our model, (\w?)/, (_, first: string) => first.toUpperCase())
      .replaceAll(/\]\(.*?\)|[[`*]/g, ''),
  };
}

function inline(markdown: string): string {
  return String(marked.parseInline(markdown)).replaceAll('<a ', '<a target="_blank" ');
}
