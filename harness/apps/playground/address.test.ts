import { expect, test } from 'vitest';
import { parseAddress } from './address.ts';
import type { OutlineEntry } from './browser/site/outline.ts';

const entries = [
  { id: '06-raft', stages: ['learn', 'break', 'build', 'why'] },
  { id: '22-store', stages: ['learn', 'build', 'why'], isLateAddition: true },
  { id: '22-mine', stages: ['learn', 'build', 'why'] },
  { id: 'aws-dns', stages: ['break', 'build'] },
] satisfies Partial<OutlineEntry>[] as unknown as OutlineEntry[];

function destinationOf(hash: string, hasAttempt = false): string {
  const place = parseAddress(hash, { entries, guides: ['docs/process.md'] }, () => hasAttempt);
  return place.kind === 'stage'
    ? `${place.entry.id} ${place.stage} ${place.path}`.trim()
    : place.kind;
}

test.each([
  ['', 'home'],
  ['#outages', 'home'],
  ['#docs/process.md', 'guide'],
  ['#exercises/PROCESS.md', 'guide'],
  ['#06', '06-raft learn'],
  ['#06-raft/why', '06-raft why'],
  ['#06/build/2', '06-raft build 2'],
  ['#06/break/a-rule/one.two', '06-raft break a-rule/one.two'],
  ['#06=2.abc', '06-raft build'],
  ['#22', '22-mine learn'],
  ['#22/break', '22-mine why'],
  ['#aws-dns', 'aws-dns break'],
  ['#99', 'unknown'],
  ['#06/constructor', 'unknown'],
  ['#aws-dns/learn', 'unknown'],
  ['#docs/gone.md', 'unknown'],
  ['#/build', 'unknown'],
  ['#%', 'unknown'],
])('the address %j leads to %s', (hash, destination) => {
  expect(destinationOf(hash)).toBe(destination);
});

test('a stored attempt opens in Build, unless the address names a stage', () => {
  expect(['#06', '#aws-dns', '#06/learn'].map((hash) => destinationOf(hash, true))).toEqual([
    '06-raft build',
    'aws-dns build',
    '06-raft learn',
  ]);
});
