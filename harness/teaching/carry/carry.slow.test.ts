// How code is moved. harness/dev/checks/carry.mutation.test.ts judges what becomes of whole right answers.
import { describe, expect, test } from 'vitest';
import { needBlank } from '../../workspace/exercises/blank.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { storeOnALog } from '../../workspace/exercises/store-on-a-log.ts';
import { joinFiles, splitFiles } from '../attempt/own-files.ts';
import { findStepLabels } from '../attempt/step-labels.ts';
import { applyMistake, type Edit } from '../mutation-testing/mistakes.ts';
import { CARRIES, type Carry, carried } from './carry.ts';
import { type JudgeCode, testedCarry } from './tested-carry.ts';
import { trialOf } from './trial.ts';

const [intoLog, intoStore] = CARRIES as [Carry, Carry];
const [election, log] = ['06', '11'].map((number) =>
  solutionOf(findExercise(number)).replaceAll('\r\n', '\n'),
) as [string, string];
const edited = (code: string, ...edit: readonly Edit[]) => applyMistake(code, { edit });
const IN_STEP_3 = 'this.currentTerm += 1;';
/** An edit that adds a statement to the step in which a server campaigns. */
const campaigning = (statement: string): Edit => [IN_STEP_3, `${IN_STEP_3}\n    ${statement}`];
const member = (code: string): Edit => ['  /** TODO 1', `  ${code}\n\n  /** TODO 1`];
const helper = (code: string): Edit => ['// ── Yours', `${code}\n\n// ── Yours`];

describe('an election', () => {
  test('brings what it uses, with its comments, and leaves the rest', () => {
    const own = edited(
      election,
      ["'#harness';", "'#harness';\nimport assert from 'node:assert';"],
      helper('const { min: least, max: most } = electionTimeoutMs;\nconst unused = 1;'),
      helper('/* A tally.\n\n   It counts. */\nclass Tally {\n  size = most;\n}'),
      member('tally = new Tally(); // mine'),
      campaigning('const { tally } = this;\n    assert(tally);'),
    );
    const code = carried(intoLog, own, log);
    expect(code).toContain("import assert from 'node:assert';");
    expect(code).toContain('max: most } = electionTimeoutMs;');
    expect(code).toContain('/* A tally.\n\n   It counts. */\nclass Tally {\n  size = most;\n}\n');
    expect(code).toContain('tally = new Tally(); // mine');
    expect(code).not.toMatch(/unused|sendHeartbeats/);
  });

  test("gives way to the log's names, but not in messages, strings and comments", () => {
    const own = edited(
      election,
      helper('function linesOf(): number {\n  return 1;\n}'),
      member('leaderId: ProcessId | null = null;'),
      campaigning(
        "this.leaderId = null; // this.leaderId\n    const { leaderId } = this;\n    this.note('this.leaderId', { leaderId, linesOf });",
      ),
    );
    expect(carried(intoLog, own, log)).toContain(`this.leaderIdInElection = null; // this.leaderId
    const { leaderIdInElection: leaderId } = this;
    this.note('this.leaderId', { leaderId, linesOf: linesOfInElection });`);
  });

  test("leaves the log's steps and their numbers as they are", () => {
    const code = carried(intoLog, election.replaceAll('\n', '\r\n'), log);
    const stepsOf = (text: string) =>
      findStepLabels(text).map(({ name, number }) => [name, number]);
    expect(code.endsWith(log.slice(log.indexOf('// ── Yours: the log')))).toBe(true);
    expect(stepsOf(code)).toEqual(stepsOf(log));
  });

  test('replaces one that was carried before, except for what the log uses', () => {
    const first = edited(
      election,
      helper('const PATIENCE = 1;'),
      member('campaigns = 0;'),
      campaigning('this.campaigns += PATIENCE;'),
    );
    const once = carried(intoLog, first, log);
    expect(carried(intoLog, election, once)).toBe(carried(intoLog, election, log));
    const shared = edited(once, [
      'this.answerLater(from, id);',
      'this.answerLater(from, id + this.campaigns);',
    ]);
    expect(carried(intoLog, election, shared)).toContain('campaigns = 0;');
  });

  test('is refused if it is unfinished', () => {
    const own = edited(election, campaigning("todo('3', 'run');"));
    expect(() => carried(intoLog, own, log)).toThrow("Your 06 isn't finished");
  });

  test('only needs those methods that the log calls', () => {
    expect(carried(intoLog, election.replaceAll('isUpToDate', 'mayWin'), log)).toContain(
      'mayWin({',
    );
    expect(() => carried(intoLog, election.replaceAll('seeTerm', 'join'), log)).toThrow(
      'has no method seeTerm',
    );
  });

  test('has no trial in a course that hands out the blank class', () => {
    expect(trialOf(election, needBlank(findExercise('11')))).toBeUndefined();
  });

  test.for([
    ['is half typed', log.replace('handleWrite({', 'handleWrite(({'), 'a bracket too many'],
    ['has lost its class Election', log.replaceAll(/\bElection\b/g, 'Votes'), 'no class Election'],
  ] as const)('is refused by a log that %s', ([, code, reason]) => {
    expect(() => carried(intoLog, election, code)).toThrow(reason);
  });
});

describe('code in several files', () => {
  /** The code with everything from `start` on in a file of its own. */
  const cut = (code: string, start: string, imports: string) =>
    joinFiles([
      { name: '', code: `export * from './raft.ts';\n${code.slice(0, code.indexOf(start))}` },
      { name: 'raft.ts', code: `${imports}\n\n${code.slice(code.indexOf(start))}` },
    ]);
  const ELECTION = 'export abstract class Election';
  const importing = (names: string) => `import { ${names} } from './main.ts';`;

  test('brings an election as one file does', () => {
    const own = cut(election, 'export class RaftServer', importing('Server'));
    expect(carried(intoLog, own, log)).toBe(carried(intoLog, election, log));
  });

  test("receives an election in the class's file, if that has the given names", () => {
    const names = 'Server, electionTimeoutMs, type RequestVote, type RequestVoteReply, PATIENCE';
    const receiver = cut(log, ELECTION, importing(names));
    const own = edited(election, helper('const PATIENCE = 1;'), campaigning('void PATIENCE;'));
    const [main, raft] = splitFiles(carried(intoLog, own, receiver), '');
    expect(main).toEqual(splitFiles(receiver, '')[0]);
    expect(raft?.code).toContain('const PATIENCEInElection = 1;');
    expect(() => carried(intoLog, own, receiver.replace(' electionTimeoutMs,', ''))).toThrow(
      'Your election uses electionTimeoutMs, but',
    );
  });

  test("is refused if it doesn't pass its tests as one file", async () => {
    const attempt = cut(election, 'export class RaftServer', importing('Server'));
    const judge: JudgeCode = async (_, code) => ({ isGreen: code === attempt, outcomes: [] });
    await expect(
      testedCarry(intoLog, { attempt, receiver: log, stub: log }, judge, () => {}),
    ).rejects.toThrow("as one file, it wouldn't pass its tests");
  });

  test('is refused if it renames what it imports', () => {
    const own = cut(election, 'export class RaftServer', importing('Server as Base'));
    expect(() => carried(intoLog, own, log)).toThrow('line 1 of raft.ts uses `as`');
  });
});

describe('a log', () => {
  const store = storeOnALog(findExercise('22')) as string;

  test("gives way to the store's names", () => {
    const own = edited(
      log,
      helper('type Request = Write;'),
      member('execute(request: Request): void {\n    this.execute(request);\n  }'),
    );
    const code = carried(intoStore, own, store);
    expect(code).toContain('executeInLog(request: LogRequest): void {\n    this.executeInLog(');
    expect(code).toContain('class LogServer extends Process<Message>');
    expect(code).toMatch(/^import \{ Process, type ProcessId, todo \} from '#harness';\n\n/);
    expect(findStepLabels(code)).toEqual([]);
  });

  test('is refused if it has renamed what the store builds on', () => {
    const own = log.replaceAll('answerLater', 'remember');
    expect(() => carried(intoStore, own, store)).toThrow('has no answerLater');
  });
});
