import { expect, test } from 'vitest';
import { Commentary } from './commentary.ts';

test('says where a server is now, if its port was taken while it was down', () => {
  const said: string[] = [];
  const commentary = new Commentary(['s1'], (_, text) => said.push(text));
  const dies = { kind: 'crash', process: 's1', at: 1, data: { pid: 9, killed: true } } as const;
  const begins = (kind: 'start' | 'restart', port: number) =>
    commentary.happened({ kind, process: 's1', at: 1, gateway: port });
  begins('start', 2379);
  commentary.happened(dies);
  begins('restart', 2379);
  commentary.happened(dies);
  begins('restart', 40_123);
  expect(said.slice(1)).toEqual([
    'etcd endpoints: 127.0.0.1:2379',
    'kill -9 9: s1 is dead.',
    's1 is back.',
    'kill -9 9: s1 is dead.',
    's1 is back.',
    'Its old port is taken. s1 is at 127.0.0.1:40123 now.',
  ]);
});

test("a door that's only for curl offers neither etcd's API nor ?quick", () => {
  const said: string[] = [];
  const say = (_: number, text: string) => said.push(text.replace('curl.exe', 'curl'));
  const commentary = new Commentary(['s1'], say, undefined, { isOnlyForCurl: true });
  commentary.happened({ kind: 'start', process: 's1', at: 1, gateway: 80 });
  const data = { text: 'leads term 1', about: { leads: 1 } };
  commentary.happened({ kind: 'note', process: 's1', at: 2, data });
  const read = 'Read at s1: curl http://127.0.0.1:80/sky';
  const write = 'Write to s1: curl -d blue http://127.0.0.1:80/sky';
  expect(said.slice(1)).toEqual([read, 'To write, add: -d blue', 's1 leads term 1.', write, read]);
});

test.each([
  [undefined, '0 of 1 messages lost, 2% on purpose'],
  [2379, ''],
])('only a cluster that loses messages on purpose says so: gateway %s', (gateway, losses) => {
  const commentary = new Commentary(['s1'], () => {});
  commentary.happened({ kind: 'start', process: 's1', at: 1, gateway });
  commentary.happened({ kind: 'send', process: 's1', at: 2 });
  expect(commentary.score()[1]).toBe(losses);
});

test.each([
  [{}, 's1 leads 4. 2 elections had no winner.'],
  [{ skipsNumbers: true }, 's1 leads 4.'],
])('a gap between terms means failed elections, but not one between ballots: %o', (more, line) => {
  const said: string[] = [];
  const commentary = new Commentary(['s1'], (_, text) => said.push(text));
  for (const leads of [1, 4]) {
    const data = { text: `leads ${leads}`, about: { leads, ...more } };
    commentary.happened({ kind: 'note', process: 's1', at: leads, data });
  }
  expect(said.at(-1)).toBe(line);
});
