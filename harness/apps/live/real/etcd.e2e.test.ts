import { EventEmitter, once } from 'node:events';
import { existsSync } from 'node:fs';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { spawnCommand } from '../../../dev/e2e/command.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { Commentary } from '../commentary.ts';
import { etcdSide, etcdVersion, introduceEtcd } from './etcd.ts';
import { Reaper } from '../reaper.ts';

beforeAll(() => vi.stubEnv('KATA_FORGETS', '1'));
afterAll(() => vi.unstubAllEnvs());
const version = etcdVersion();

/** A cluster, and what the screen says about it. */
function played(installed: string | undefined) {
  const reaper = new Reaper();
  const etcd = etcdSide(reaper, installed);
  const said: string[] = [];
  const commentary = new Commentary(etcd.ids, (_, text) => said.push(text));
  const heard = new EventEmitter();
  const cluster = etcd.cluster({
    happened: (event) => {
      etcd.recorded?.(event);
      commentary.happened(event);
      heard.emit('event');
    },
    stopped: (id, sentence) => commentary.stopped(id, sentence),
  });
  const until = async (isTrue: () => boolean): Promise<void> => {
    while (!isTrue()) await once(heard, 'event');
  };
  return { etcd, reaper, cluster, commentary, said, until };
}

test('a recording goes on with the keys of that run, and tells it in the same words', async () => {
  const { etcd, reaper, cluster, said } = played(undefined);
  cluster.start();
  cluster.cut('s1');
  cluster.kill('s1');
  cluster.start();
  cluster.cut('s2');
  cluster.heal();
  for (const id of etcd.ids) cluster.kill(id);
  await reaper.reap();
  expect(said.map((text) => text.replace(/\d+ ms/, '… ms'))).toMatchInlineSnapshot(`
    [
      "s1, s2 and s3 are up.",
      "s1 leads term 2.",
      "kill -9 27486: leader s1 is dead.",
      "s2 hears from no leader: its timer 'election' ran out.",
      "s2 leads term 3 after … ms.",
      "s1 is back.",
      "s2 is cut off.",
      "s3 hears from no leader: its timer 'election' ran out.",
      "s3 leads term 4 after … ms.",
      "s2 hears from no majority, so it steps down.",
      "s2 reaches the others again.",
      "s3 leads term 13. 8 elections had no winner.",
      "kill -9 27882: s1 is dead.",
      "kill -9 27487: s2 is dead.",
      "kill -9 27489: leader s3 is dead.",
    ]
  `);
});

const told = version === undefined ? ': skipped, because etcd is not installed' : '';

test.skipIf(version === undefined)(`real servers replace a lost leader${told}`, async () => {
  const { etcd, reaper, cluster, commentary, until } = played(version);
  const leaderAfter = async (last?: string): Promise<string> => {
    await until(() => commentary.isWell && commentary.target() !== last);
    return commentary.target() as string;
  };
  cluster.start();
  const first = await leaderAfter();
  cluster.kill(first);
  const second = await leaderAfter(first);
  cluster.start();
  cluster.cut(second);
  await leaderAfter(second);
  expect(etcd.verdict(commentary)).toMatch(/^No term had two leaders in \d+ elections\.$/);
  await reaper.reap();
  await until(() => commentary.rows().every(({ words }) => words === 'dead'));
  expect(existsSync(reaper.folder)).toBe(false);
});

test('without etcd, you get a recording, and the command to install it', () => {
  expect(introduceEtcd(findExercise('06'), undefined)).toMatch(
    /, so this is a recording of 3\.4\.23\.\n To get it: .*install etcd/,
  );
  expect(etcdSide({} as Reaper, undefined).name).toBe('etcd 3.4.23, recorded');
});

test('a version that nobody has tried gets a sentence', () => {
  expect(introduceEtcd(findExercise('06'), '3.9.1')).toContain('You have etcd 3.9.1.');
});

test('next to another exercise, it says where etcd runs', () => {
  expect(spawnCommand(['live', '03', 'etcd']).stderr).toBe(
    'etcd runs next to exercise 06, not next to 03.\nNext: npm run live 06 etcd\n',
  );
});
