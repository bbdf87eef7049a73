// Which steps `npm run diff` blames in large exercises. It judges an attempt once more for each trial, so here the
// judging happens in this thread. Paxos and Raft are only judged by their examples, which find all these bugs, and are
// worth 50 points.
import { EventEmitter } from 'node:events';
import { basename, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { expect, test, vi } from 'vitest';
import { type Invocation, withInvocation } from '../../base/invocation.js';
import { command } from '../../cli/commands/diff.ts';
import { ownPaxos } from '../../dev/e2e/instructor/own-paxos.ts';
import { type Exercise, findExercise } from '../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import type * as store from '../../workspace/runner/judged-once.ts';
import { unwrap } from '../../workspace/runner/load-result.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';

vi.mock('../../workspace/runner/judged-once.ts', async (importOriginal) => {
  const { judgeOnce, loaderOf } = await import('../../dev/checks/judge-once.ts');
  const real = await importOriginal<typeof store>();
  const loaders = new Map<string, ReturnType<typeof loaderOf>>();
  const judgedOnce: typeof store.judgedOnce = async (task, ...rest) => {
    const { tests, attempt, source, guarantees, given, options } = task;
    // Only a worker records the lines that ran.
    if (given !== undefined) return real.judgedOnce(task, ...rest);
    const load = loaders.get(tests.path) ?? loaderOf(tests);
    loaders.set(tests.path, load);
    const outcomes = (await load({ code: unwrap(source), path: basename(attempt) }))
      .filter(({ kind }) => kind === 'example' || attempt.endsWith(quorum.file))
      .filter(({ id }) => guarantees.some((each) => each.id === id))
      .map((each) => judgeOnce(each, options));
    return { outcomes, rejected: undefined, printed: [], isComplete: true };
  };
  return { ...real, judgedOnce };
});

const quorum = findExercise('02');
const paxos = findExercise('05');
const raft = findExercise('06');

/** What `npm run diff -- --steps` prints about somebody's code. */
async function stepsOf({ id, file }: Exercise, code: string): Promise<string> {
  const from = join(makeTemporaryFolder(), id, file);
  save(from, code);
  const stdout = new PassThrough();
  const given = Object.assign(new EventEmitter(), {
    argv: [],
    env: { ...process.env, NO_COLOR: '1', KATA_FORGETS: '1' },
    stdout,
    stderr: new PassThrough(),
  });
  await withInvocation(given as unknown as Invocation, async () => {
    await command.parseAsync([id, '--steps', '--from', from], { from: 'user' });
  });
  return readText(stdout.end());
}

test('leads to a reversed sort in a Paxos with its own names and helpers', async () => {
  const text = await stepsOf(paxos, ownPaxos());
  const [, last = ''] = text.split(/^ \? Step 4, Proposer.onPromise$/m);
  expect(last).toMatch(/^ +\d+ - +seen.sort/m);
  expect(last).toMatch(/✗ value-trap: p\d proposed[^]*Step 4, Proposer.onPromise: look here first/);
  expect(last).toContain('✓ Steps 1 and 2 can stay');
  expect(last).toMatch(/of 50 points.*, and 50 with our steps 3, 4, 5, 6/);
  expect(text.match(/^ +solution$/gm)).toHaveLength(1);
  for (const side of last.split(/^ +solution$/m)) {
    const numbers = [...side.matchAll(/^ +(\d+)[› ][-+ ] /gm)].map(([, number]) => Number(number));
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  }
  expect(last).not.toMatch(/\d [-+] +}$/m);
  expect(text).not.toContain('remember');
});

test('if only a group of our steps mends the code, it clears none of them', async () => {
  const code = ownPaxos()
    .replace('compare(a.ballot, b.ballot)', 'compare(b.ballot, a.ballot)')
    .replace('this.replies = new Map();', '');
  const text = await stepsOf(paxos, code);
  expect(text).toContain('✗ The fault is in steps 3 to 6, which share fields');
  expect(text.match(/[✓✗?] Steps? \d.*/g)).toEqual([
    '? Step 3, Proposer.prepare',
    '? Step 3, Proposer.prepare: look here first',
    '✓ Steps 1 and 2 can stay',
  ]);
  expect(text).toContain('no step seems to reset replies');
});

test('blames only the step that ours mends, with their own fields and keys', async () => {
  const code = solutionOf(paxos)
    .replace('this.promised) < 0', 'this.promised) <= 0')
    .replace('if (compare(ballot, this.promised) <= 0', 'if (0 >= compare(ballot, this.promised)')
    .replaceAll(/\bpromised\b/g, 'floor');
  const text = await stepsOf(paxos, code);
  expect(text.match(/[✗?] Step \d/g)).toEqual(['✗ Step 2', '✗ Step 2']);
  expect(text).toContain('of 50 points, and 50 with our step 2');
});

test('shows both faulty steps whole, clears a third that only differs, and marks a missing line', async () => {
  const code = solutionOf(quorum)
    .replace('this.disk.flush();', '')
    .replace('Math.max(this.counter, latest.counter) + 1', 'latest.counter + 1')
    .replace('a.writer > b.writer', 'b.writer < a.writer && true');
  const text = await stepsOf(quorum, code);
  expect(text).toContain('✓ Steps 1, 2, 4, 6, 7 and 8 can stay');
  expect(text).toMatch(/✗ Step 3, .*: look here first/);
  expect(text).toMatch(/✗ Step 5, .*: red for time-out-is-pending/);
  expect(text).toMatch(/\d›\+ +this.disk.flush/);
  expect(text).toContain('and 100 with our steps 3, 5');
  const stepFive = code.slice(code.lastIndexOf('\n  store('), code.indexOf('\n  onTimeout('));
  expect(stepFive).toContain('onStored');
  const printed = text.replaceAll(/\s+/g, '');
  for (const line of stepFive.split('\n').filter((each) => /[;{]$/.test(each)))
    expect(printed).toContain(line.replaceAll(/\s+/g, ''));
});

test('a step that returns a constant is wrong, not unwritten', async () => {
  const code = solutionOf(raft).replace(/if \(lastLogTerm !==[^}]*/, 'return true;\n');
  expect(await stepsOf(raft, code)).toMatch(/✗ Step 5, .*look here first/);
});

test('code with other names gets the function that its counterexample points to, and no step', async () => {
  const code = solutionOf(raft)
    .replace(' || term !== this.currentTerm', '')
    .replaceAll(/\/\*\* TODO.*|\/\/ Step.*/g, '')
    .replaceAll(/\b(persist|on\w+Timeout|seeTerm|handle\w+|becomeLeader)\(/g, 'my_$1(');
  const said = (await stepsOf(raft, code)).replaceAll(/\s+/g, ' ');
  expect(said).toContain('points to RaftServer.my_handleRequestVoteReply');
  expect(said).toMatch(/\+ if \(.* term !== this.currentTerm.*✗ stale-grant.* 40 of 50/);
  expect(said).not.toMatch(/\bsteps?\b/i);
});
