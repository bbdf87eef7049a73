// What the rows in the game of a replicated register mean. A row is one phase of an operation, and may end with a
// prediction of its outcome. Late and repeated messages are drawn, and so is time.
//
//                          r1          r2          r3
//   alice writes x         has null    has null    ·
//   alice sends → waits    acks        late        ·
//   alice hears → done     ·           ack         ·
//
// A function that returns false ends the run, because the program has taken another way that's allowed.
import {
  fails,
  GRACE_MS,
  hangs,
  impossible,
  list,
  type PlayedRow,
  type ProcessId,
  show,
  verbsFor,
  waitUntil,
} from '#harness';
import { lastOf, overdue } from '../client-operations.ts';
import { isAbove, versionOf } from '../versions.ts';
import { writeFirstValues } from './author.ts';
import {
  beginOperation,
  isStore,
  type RegisterRequest,
  SILENCE_MS,
  SOON_MS,
  TRY_ALL_HINT,
  withKey,
} from './exercise.ts';
import { deliverAndCrash, deliverAnswers, deliverRequest, sentSince } from './game-delivery.ts';
import { expectOutcome } from './game-expectations.ts';
import {
  type DrawnOperation,
  GAME_VALUES,
  type GameRun,
  isOver,
  operationOf,
} from './game-state.ts';

const verb = verbsFor<GameRun>({
  value: Object.keys(GAME_VALUES),
  outcome: ['waits', 'done', 'gave up', ...Object.keys(GAME_VALUES)],
  version: /\d+\.\w+/,
  key: /\w+/,
});

const REPLIES = { cells: ['has {value}', 'late'] };

export const gameVerbs = [
  verb('at first', { cells: ['{x|y} {version}'] }, setFirstValues),

  verb('{who} writes {value}', REPLIES, (run, row) =>
    playFetchPhase(run, row, { op: 'write', value: GAME_VALUES[row.value] }),
  ),

  verb(
    '{who} reads[ → {outcome}]',
    REPLIES,
    (run, row) =>
      playFetchPhase(run, row, { op: 'read' }) && expectOutcome(run, row.who, row.outcome),
  ),

  verb('{who} sends[ → {outcome}]', { cells: ['acks', 'late', 'crashes'] }, (run, row) => {
    playStorePhase(run, row);
    return expectOutcome(run, row.who, row.outcome);
  }),

  // A replica's last reply or ack arrives, late or again.
  verb('{who} hears[ → {outcome}]', { cells: ['reply', 'ack'] }, (run, row) => {
    deliverAnswers(run, row.who, row.answers);
    return expectOutcome(run, row.who, row.outcome);
  }),

  verb('{who} repairs', { cells: ['gets {value}'] }, playRepairs),

  verb('wait {ms:number} ms', (run, { ms }) => {
    run.runFor(ms).settle();
    for (const [client, operation] of run.context.lastOperations) {
      operation.leftMs -= ms;
      const last = lastOf(run.trace, client)!;
      if (operation.leftMs <= 0 && last.end === undefined)
        hangs(run, client, overdue(last, run.trace, run.context.exercise.patienceMs));
    }
  }),

  verb('use key {key}', ({ context }, { key }) => {
    context.key = key;
  }),
  verb('use {which:R|W} = {size:number}', ({ context }, { which, size }) => {
    context.quorum = { ...context.quorum, [which]: size };
  }),
];

/** Each cell is a value and its version: `x 9.dan`. */
function setFirstValues(run: GameRun, { answers }: PlayedRow): void {
  const { context } = run;
  if (context.hasFirstValues || context.lastOperations.size > 0)
    impossible('this row comes once, before all reads and writes');
  context.hasFirstValues = true;
  const writes = [...new Set(answers.values())]
    .map((cell) => ({ cell, value: cell.charAt(0), version: versionOf(cell.slice(2)) }))
    .toSorted((a, b) => (isAbove(a.version, b.version) ? 1 : -1));
  writeFirstValues(run, answers, writes, (to) => run.deliver('dora', to));
  run.settle();
}

/** A client begins an operation, and the replicas of the row reply with their values. */
function playFetchPhase(
  run: GameRun,
  { who, answers }: PlayedRow,
  request: RegisterRequest,
): boolean {
  const operation = beginDrawn(run, who, request);
  for (const [to, cell] of answers) {
    const sent = () => sentSince(run, operation.since, who, to);
    const fetch = () => sent().find(({ type }) => type === 'fetch');
    if (!waitUntil(run, () => fetch() !== undefined, SILENCE_MS)) {
      if (sent().length === 0) hangs(run, who, `${who} didn't ask ${to} in time. ${TRY_ALL_HINT}`);
      fails(run, who, `${who} sent ${to} a value without asking for its version first.`);
    }
    const message = deliverRequest(run, who, to, fetch()!);
    run.context.lastAnswers.set(`${to} ${who} reply`, { operation, message });
    const expected = valueIn(cell);
    if (expected === undefined || message.value === expected) continue;
    if (run.context.hasDeviated) return false;
    fails(
      run,
      to,
      `${to} told ${who} that it has ${show(message.value)}. It should have ${show(expected)}.`,
    );
  }
  deliverAnswers(run, who, promptAnswers(answers, 'reply'));
  return true;
}

/** Begins an operation, both in the program and in the game's own record. */
function beginDrawn(run: GameRun, client: ProcessId, request: RegisterRequest): DrawnOperation {
  const { lastOperations, quorum, exercise } = run.context;
  const last = lastOperations.get(client);
  if (last !== undefined && !isOver(last))
    impossible(
      `${client}'s ${last.op} is still open. It needs more answers, or its time has to be up`,
    );
  const operation: DrawnOperation = {
    ...quorum,
    ...withKey(run, request),
    since: run.trace.length,
    hasStorePhase: request.op === 'write' || exercise.writesBack,
    leftMs: exercise.patienceMs,
    replies: new Map(),
    acks: new Set(),
  };
  lastOperations.set(client, operation);
  beginOperation(run, client, request);
  run.settle();
  return operation;
}

/** The value of a write, or the write-back of a read, reaches the replicas of the row. */
function playStorePhase(run: GameRun, { who, answers }: PlayedRow): void {
  const operation = operationOf(run, who);
  const { op, since, replies, R, value, hasStorePhase } = operation;
  if (!hasStorePhase)
    impossible(`${who}'s last operation is a read, and a read only sends repairs`);
  if (replies.size < R)
    impossible(`${who} has sent no value, because that takes replies from ${R} replicas in time`);
  // A read may leave its write-back to a short timer.
  const hasGoneOn = () =>
    lastOf(run.trace, who)?.end !== undefined || sentSince(run, since, who).some(isStore);
  if (op === 'read') waitUntil(run, hasGoneOn, GRACE_MS);
  for (const [to, cell] of answers) {
    const findStore = () => sentSince(run, since, who, to).find(isStore);
    // A write may send its value to some replicas first, and to the others when those stay silent.
    if (op === 'write') waitUntil(run, () => findStore() !== undefined, SILENCE_MS);
    const store = findStore();
    if (store === undefined && op === 'write') {
      const why = sentSince(run, since, who).some(isStore)
        ? ` to ${to} in time. ${TRY_ALL_HINT}`
        : `, although ${list([...replies.keys()])} had replied in time. That's enough.`;
      hangs(run, who, `${who} didn't send ${show(value)}${why}`);
    }
    // A read needn't write back what a replica has already.
    if (store === undefined) run.context.hasDeviated = true;
    if (cell !== 'crashes') {
      const message = store && deliverRequest(run, who, to, store);
      run.context.lastAnswers.set(`${to} ${who} ack`, { operation, message });
    } else if (store !== undefined) deliverAndCrash(run, who, to, store);
  }
  deliverAnswers(run, who, promptAnswers(answers, 'ack'));
}

/** Read repair: the replicas of the row, which replied with something older, get the value that the read returned. */
function playRepairs(run: GameRun, { who, answers }: PlayedRow): boolean {
  const operation = operationOf(run, who);
  const { op, key, since, replies, R } = operation;
  if (op !== 'read' || replies.size < R)
    impossible(`${who}'s last operation has to be a read that returned a value`);
  for (const [to, cell] of answers) {
    const own =
      replies.get(to) ??
      impossible(`${to} wasn't among the first ${R} that replied to ${who}'s read`);
    const isStale = [...replies.values()].some(
      (each) => each && isAbove(each.version, own.version),
    );
    if (!isStale && run.context.hasDeviated) return false;
    if (!isStale) impossible(`no reply to ${who}'s read was newer than ${to}'s`);
    const repair = () =>
      sentSince(run, since, who, to).find((each) => isStore(each) && each.key === key);
    if (!waitUntil(run, () => repair() !== undefined, SOON_MS))
      hangs(
        run,
        who,
        `${who} didn't repair ${to} after this read, although ${to} had replied with something older.`,
      );
    const store = repair()!;
    const message = deliverRequest(run, who, to, store);
    run.context.lastAnswers.set(`${to} ${who} ack`, { operation, message });
    const expected = valueIn(cell);
    if (expected !== undefined && store.value !== expected)
      fails(
        run,
        who,
        `${who} repaired ${to} with ${show(store.value)}. It should have sent ${show(expected)}.`,
      );
  }
  return true;
}

/** The value of a cell such as `has x` or `gets 0`. Undefined for any other cell. */
const valueIn = (cell: string) => GAME_VALUES[cell.split(' ')[1] ?? ''];

/** The answers of a row that arrive at once. */
function promptAnswers(cells: PlayedRow['answers'], kind: 'reply' | 'ack'): PlayedRow['answers'] {
  const prompt = [...cells].filter(([, cell]) => cell !== 'late' && cell !== 'crashes');
  return new Map(prompt.map(([id]) => [id, kind]));
}
