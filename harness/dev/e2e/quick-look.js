// Takes a quick look at each guarantee of each solution in its checkout, and prints the outcomes by exercise.
// All share one process, because starting a worker takes longer than such a look.
import { readFileSync } from 'node:fs';
import { ensureCompiled } from '../../workspace/build/compiled.js';

const compiled = async (file) => import(new URL(file, await ensureCompiled()).href);
const { exercises } = await compiled('workspace/exercises/catalog.js');
const { compileTests } = await compiled('workspace/exercises/compiled-tests.js');
const { evaluate } = await compiled('workspace/exercises/load-attempt.js');
const { testsOf } = await compiled('attempt/load.js');
const { judge } = await compiled('engine/guarantee/judge.js');

const all = [];
for (const exercise of exercises()) {
  const load = testsOf(await compileTests(exercise), evaluate);
  const { id, solution: path } = exercise;
  const guarantees = await load({ code: readFileSync(path, 'utf8'), path });
  const outcomes = guarantees.map((each) => judge(each, { quick: true }));
  const why = outcomes.filter(({ verdict }) => verdict !== 'holds').map(({ story }) => story);
  all.push({ id, points: outcomes.reduce((sum, { points }) => sum + points, 0), why });
}
process.stdout.write(JSON.stringify(all));
