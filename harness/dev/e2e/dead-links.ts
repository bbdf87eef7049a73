import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { marked } from 'marked';
import { git, linesOf } from '../../base/git.js';

/** The links and pictures in a repository's Markdown pages that lead to no file. */
export function deadLinksIn(root: string): readonly string[] {
  return linesOf(git(root, ['ls-files', '*.md'])).flatMap((page) => {
    const html = String(marked.parse(readFileSync(join(root, page), 'utf8')));
    return [...html.matchAll(/ (?:href|src|srcset)="(?!\w+:)([^"#]+)/g)]
      .filter(([, path = '']) => !existsSync(join(root, dirname(page), path)))
      .map(([, path]) => `${page}: ${path}`);
  });
}
