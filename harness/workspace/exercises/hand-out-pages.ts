import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unescape } from 'node:querystring';
import { marked } from 'marked';
import { git } from '../../base/git.js';
import { GRADING_PAGE } from '../../base/hand-out.js';
import { GRADING_POLICY } from '../../engine/guarantee/marking/mark.ts';
import { headingOf } from './catalog.ts';
import type { Course } from './course.ts';
import { withPrivateNotice } from './private-notice.ts';
import { privatePartOf } from './private-tests.ts';

/** Gives a hand-out its grading rule, a README that lists its course, and pages that link to nothing that it lacks. */
export function writePages(handOut: string, { modules, cap, isCustom }: Course): void {
  const rows = modules.map(
    (each) =>
      `| [${headingOf(each)}](${each.folder}/README.md)${each.isBlank ? ', from a blank class' : ''} | ${each.minutes} | ${each.weight} |`,
  );
  const table = ['| exercise | minutes | weight |', '|---|---|---|', ...rows].join('\n');
  const withPrivate = modules.filter((each) => privatePartOf(each));
  for (const { folder } of withPrivate) {
    const brief = join(handOut, folder, 'README.md');
    writeFileSync(brief, withPrivateNotice(readFileSync(brief, 'utf8')));
  }
  const onTop = `Your instructor also grades ${withPrivate.map(({ id }) => id).join(', ')} with private guarantees, whose points come on top of the public ones.`;
  const rules = [
    ...GRADING_POLICY,
    ...(withPrivate.length > 0 ? [onTop] : []),
    ...(cap === undefined ? [] : [`Unsafe code gets at most ${cap} % of its exercise's points.`]),
    ...(isCustom ? ["The total is the sum of each exercise's mark times its weight."] : []),
  ].map((line, i) => `${i + 1}. ${line}`);
  writeFileSync(join(handOut, GRADING_PAGE), `# Grading\n\n${rules.join('\n')}\n\n${OWN_MARK}\n`);
  for (const page of ['README.md', 'exercises/README.md'].map((file) => join(handOut, file))) {
    if (!existsSync(page)) continue;
    const text = readFileSync(page, 'utf8')
      .replace('docs/teaching/grading.md', GRADING_PAGE)
      .replace(LISTS, (lists) => (isCustom ? `## Your course\n\n${table}\n\n` : lists));
    writeFileSync(page, text);
  }
  const pages = git(handOut, [
    'ls-files',
    '-z',
    '--cached',
    '--others',
    '--exclude-standard',
    '*.md',
  ]);
  for (const page of pages.split('\0').filter(Boolean)) removeDeadLinks(join(handOut, page));
}

/** A link to a file that isn't there becomes its words, and such a picture goes. */
function removeDeadLinks(page: string): void {
  const isDead = (href: string) =>
    !/^(\w+:|\/)/.test(href) &&
    !existsSync(join(dirname(page), unescape(href.replace(/[#?].*/, ''))));
  const dead = new Map<string, string>();
  const text = readFileSync(page, 'utf8');
  void marked.walkTokens(marked.lexer(text), (token) => {
    if ('href' in token && isDead(token.href))
      dead.set(token.raw, token.type === 'link' ? token.text : '');
  });
  // `[name]` is a part of its own definition, so the longest go first.
  const sorted = [...dead].toSorted(([a], [b]) => b.length - a.length);
  writeFileSync(
    page,
    sorted.reduce((rest, [raw, words]) => rest.replaceAll(asWritten(raw), () => words), text),
  );
}

/** The parser has normalized line ends, and has taken the indentation of lists and quotes away. */
function asWritten(raw: string): RegExp {
  const literal = raw.trim().replaceAll(/[^\w\s]/g, '\\$&');
  return new RegExp(literal.replaceAll(/\s+/g, '[\\s>]+'), 'g');
}

const OWN_MARK =
  '`npm run grade` adds up your own marks. Your instructor grades with their own copy of the tests.';
/** The README's lists of all our exercises. */
const LISTS = /^## The core\n[^]*?^## After the core\n[^]*?(?=^## )/m;
