import { describe, expect, test } from 'vitest';
import { csv } from './csv.ts';
import { drawLabTables } from './screen.ts';
import { svg } from './svg.ts';
import type { FilledTable } from '../../teaching/lab/tables.ts';

const rain: FilledTable = {
  title: 'Rain',
  rows: [
    ['', 'mm'],
    ['Athens', '3'],
    ['Byzantium', '120'],
  ],
  remark: 'It <rained> & rained.',
};
const model = 'Nothing evaporates.';

test('on the screen, labels are aligned to the left, and numbers to the right', () => {
  expect(drawLabTables([rain], model, (text) => text)).toBe(`\
 Rain

               mm
   Athens       3
   Byzantium  120

 It <rained> & rained.

 Nothing evaporates.
`);
});

describe('the picture of the tables', () => {
  const picture = svg('Rain <& shine>', [rain], model);

  test('is a single file that loads nothing else', () => {
    expect(picture.match(/(href|src)=|url\(|@import/g)).toBe(null);
    expect(picture).toContain('<title>Rain &#60;&#38; shine&#62;</title>');
    expect(picture).toContain('It &#60;rained&#62; &#38; rained.');
  });

  test('closes every element', () => {
    const open: string[] = [];
    const closed: string[] = [];
    for (const [, end, name = '', self] of picture.matchAll(/<(\/?)([a-z]+)[^>]*?(\/?)>/g)) {
      if (self === '/') continue;
      if (end === '') open.push(name);
      else closed.push(`${open.pop()} by ${name}`);
    }
    expect(open).toEqual([]);
    expect(closed.filter((pair) => !/^(\w+) by \1$/.test(pair))).toEqual([]);
  });
});

describe('CSV', () => {
  test('has every column of every sample, and escapes quotes', () => {
    const text = csv([
      { job: 'a "b"', samples: [{ virtualMs: 1, x: 2 }] },
      { job: 'c', samples: [{ virtualMs: 1, y: 'z' }] },
      { job: 'd', samples: [], trouble: { sentence: 'no' } },
    ]);
    expect(text).toBe('"job","seed","virtualMs","x","y"\n"a ""b""",1,1,2,""\n"c",1,1,"","z"\n');
  });
});
