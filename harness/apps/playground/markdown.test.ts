import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { guidesOf, markdownIn } from './markdown.ts';

const WEB = 'https://example.com/kata';

test.each([
  ['../01-lamport-clock/README.md#story', '', '#01-lamport-clock'],
  ['../02-quorum-reads/README.md', '', undefined],
  ['../../docs/process.md', '', '#docs/process.md'],
  ['../PROCESS.md#the-disk', '', '#docs/process.md'],
  ['../../.github/CHECKS.md#slips', WEB, `${WEB}/blob/HEAD/docs/checks.md#slips`],
  ['../EXTRAS.md', WEB, `${WEB}/blob/HEAD/exercises/README.md#extras`],
  ['../../slides/00-welcome.md', '', undefined],
  ['../../slides/00-welcome.md#a', WEB, `${WEB}/blob/HEAD/slides/00-welcome.md#a`],
  ['../../slides/gone.md', WEB, undefined],
])('a link to %s, with the repository %j, leads to %s', (href, repository, expected) => {
  const site = { exercises: [findExercise('01')], root: ROOT, repository };
  const html = String(markdownIn('exercises/00-majority-quorum', site).parse(`[words](${href})`));
  expect(/href="(.*?)"/.exec(html)?.[1]).toBe(expected);
  expect(html).toContain('words');
});

test("an instructor's lesson shows our picture by its former path, too", () => {
  const markdown = markdownIn('exercises/90-mine', { exercises: [], root: ROOT, repository: '' });
  const show = (file: string) => markdown.parse(`![Two halves](../00-majority-quorum/${file})`);
  expect(show('half-of-four.svg')).toContain('<svg');
  expect(show('half-of-four.svg')).toBe(show('pictures/half-of-four.svg'));
});

test('the system model opens by its former path, in a lesson and as a stored address', () => {
  const site = { exercises: [], root: ROOT, repository: '' };
  const link = '[words](../../docs/system-model.md#the-flp-result)';
  expect(markdownIn('exercises/90-mine', site).parse(link)).toContain(
    'href="#docs/process.md" data-guide="the-flp-result"',
  );
  expect(guidesOf(site)['docs/system-model.md']).toContain('<h2>The system model</h2>');
});
