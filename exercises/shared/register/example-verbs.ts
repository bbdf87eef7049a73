// What the rows in the examples of a replicated register mean. Only replicas with a cell get a client's messages.
//
//                        r1            r2            r3
//   at first             old           new           old           what they have
//   alice writes newer   stored        new           ·             r2 replies, but never gets newer
//   alice is done        ·             ·             stored
//   bob reads newer      newer         new           ·
//   bob repairs          ·             newer         ·             he sends it to r2
import { hangs, type PlayedRow, type ProcessId, unexpected, verbsFor, waitUntil } from '#harness';
import { lastOf, overdue } from '../client-operations.ts';
import { versionOf } from '../versions.ts';
import { writeFirstValues } from './author.ts';
import {
  deliverNew,
  deliverReplies,
  exchange,
  nextMessage,
  repeatOldReplies,
  talkUntil,
} from './example-delivery.ts';
import {
  expectRepair,
  expectReplies,
  expectResponse,
  failUnsentValue,
} from './example-expectations.ts';
import { type ExampleRun, VALUE_SETS, VALUE_WORDS } from './example-state.ts';
import {
  beginOperation,
  isRequest,
  isStore,
  type RegisterRequest,
  SOON_MS,
  TRY_ALL_HINT,
} from './exercise.ts';

const verb = verbsFor<ExampleRun>({
  value: VALUE_WORDS,
  versions: /\d+\.\w+ \d+\.\w+ \d+\.\w+/,
  valueSet: Object.keys(VALUE_SETS),
});

const HAS_VALUE = { cells: ['{value}'] };
const STORES = { cells: ['stored'] };

export const exampleVerbs = [
  verb('at first', HAS_VALUE, (run, { answers }) => {
    const { values, versions } = run.context;
    const writes = VALUE_WORDS.map((cell, nth) => ({
      cell,
      value: values[cell],
      version: versions[nth]!,
    }));
    writeFirstValues(run, answers, writes, (to) => deliverNew(run, 'dora', to));
  }),

  verb('{who} writes {value}', { cells: ['{value}', 'stored'] }, (run, row) => {
    const storing = [...row.answers.keys()].filter((id) => row.answers.get(id) === 'stored');
    playFetchPhase(run, row, { op: 'write', value: run.context.values[row.value] });
    playStorePhase(run, row.who, storing, [...row.answers.keys()]);
    expectReplies(run, row);
    if (storing.length < run.context.quorum.W) return;
    talkUntil(run, row.who, storing);
    expectResponse(run, row.who);
  }),

  // More replicas get the value of an open write, and that makes a quorum.
  verb('{who} is done', STORES, (run, { who, answers }) => {
    playStorePhase(run, who, [...answers.keys()]);
    talkUntil(run, who, [...answers.keys()]);
    expectResponse(run, who);
  }),

  // Messages go back and forth until the read returns. The rest of them are late.
  verb('{who} reads[ {value}]', HAS_VALUE, (run, row) => {
    const { who, answers, value } = row;
    playFetchPhase(run, row, { op: 'read' });
    talkUntil(run, who, [...answers.keys()]);
    expectReplies(run, row);
    expectResponse(run, who, value && run.context.values[value]);
  }),

  // Only the first phase of a read.
  verb('{who} asks', HAS_VALUE, (run, row) => {
    playFetchPhase(run, row, { op: 'read' });
    expectReplies(run, row);
  }),

  // The write-back of an open read arrives, if the client has sent one.
  verb('{who} tells', STORES, (run, { who, answers }) => {
    for (const id of answers.keys()) exchange(run, who, [id], isStore);
  }),

  verb('{who} repairs', HAS_VALUE, (run, { who, answers }) => {
    for (const [to, cell] of answers) {
      expectRepair(run, who, to, run.context.values[cell]);
      exchange(run, who, [to]);
    }
  }),

  verb('{who} gives up', (run, { who }) => awaitEnd(run, who)),

  // ── The rows that variants add ─────────────────────────────────────────────────────────────────

  verb('use key {key:x|y}', ({ context }, { key }) => {
    context.key = key;
  }),
  verb('use value set {valueSet}', ({ context }, { valueSet }) => {
    context.values = VALUE_SETS[Number(valueSet)]!;
  }),
  verb('use versions {versions}', ({ context }, { versions }) => {
    context.versions = versions.split(' ').map(versionOf);
  }),
  verb('replies come twice', ({ context }) => {
    context.repeatsReplies = true;
  }),
  verb('clients rewind their clocks', ({ context }) => {
    context.rewindsClocks = true;
  }),
  verb('all late messages arrive', (run) => void run.release().runFor(SOON_MS)),
];

/** A client begins an operation, and asks the replicas of the row for their values. Their replies arrive. */
function playFetchPhase(
  run: ExampleRun,
  { who, answers }: PlayedRow,
  request: RegisterRequest,
): void {
  const { context, trace } = run;
  const reached = [...answers.keys()];
  awaitEnd(run, who);
  for (const message of run.held(who)) context.oldMessages.add(message);
  if (context.rewindsClocks) run.stepClock(who, (lastOf(trace, who)?.at ?? 0) - run.nowMs);
  context.quorum = context.exercise.quorumOf(context.replicas, reached);
  beginOperation(run, who, request);
  repeatOldReplies(run, who);
  for (const to of reached) {
    // A client may ask some replicas first, and the others when those stay silent. It may also begin with a question of its own.
    const isAsked = () => nextMessage(run, who, to, isRequest) !== undefined;
    talkUntil(run, who, reached, isAsked, (message) => !isRequest(message));
    if (deliverNew(run, who, to, (message) => !isStore(message))) continue;
    const store = nextMessage(run, who, to);
    if (store === undefined) hangs(run, who, `${who} didn't ask ${to} in time. ${TRY_ALL_HINT}`);
    const sent = trace.all('send').findLast((each) => each.to === to && each.message === store);
    unexpected(`${who} sent ${to} a value without asking for its version first.`, trace, sent);
  }
  deliverReplies(run, who, reached);
}

/**
 * The value of a write reaches one of these replicas, and then the others. So a response after one ack shows. The client's
 * other messages get to all replicas `inReach`.
 */
function playStorePhase(
  run: ExampleRun,
  client: ProcessId,
  replicas: readonly ProcessId[],
  inReach = replicas,
): void {
  for (const group of [replicas.slice(0, 1), replicas.slice(1)]) {
    // A client may first ask the replicas something else, or send its value to only some of them.
    const unsent = () => group.filter((to) => nextMessage(run, client, to, isStore) === undefined);
    talkUntil(
      run,
      client,
      inReach,
      () => unsent().length === 0,
      (message) => !isStore(message),
    );
    if (unsent().length > 0) failUnsentValue(run, client, unsent());
    exchange(run, client, group, isStore);
  }
}

/** Lets a client's operation time out, if it's still open. */
function awaitEnd(run: ExampleRun, client: ProcessId): void {
  const { patienceMs, overtimeMs = 0 } = run.context.exercise;
  const last = () => lastOf(run.trace, client);
  if (last() && !waitUntil(run, () => last()?.end !== undefined, patienceMs + overtimeMs))
    hangs(run, client, overdue(last()!, run.trace, patienceMs));
  run.settle();
}
