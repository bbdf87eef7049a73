// What the rows of a schedule mean, whether they're drawn or generated.
import {
  hangs,
  impossible,
  LEAP_MS,
  type ProcessId,
  restarts,
  type Run,
  type StubPeer,
  verbsFor,
} from '#harness';
import { controller, type Message, type ShardId, shardOf } from '../moving-a-shard.ts';
import { CONFIRMATION, type Controller, FIRST_OWNERS, KEYS, type StepName } from './cluster.ts';
import { isPauseExcused } from './obligations.ts';
import { countersOnDisk, type State } from './state.ts';

type Shards = Run<Message, State>;

const verb = verbsFor<Shards>({ key: KEYS, shard: Object.keys(FIRST_OWNERS) });

export const verbs = [
  // The request reaches each server that has a cell. The same row again is a retry.
  verb(
    '{who} requests {seq:number}: add {amount:number} to {key}',
    { cells: ['replies {number}', 'refuses'] },
    (run, { who, seq, amount, key, answers }) => {
      for (const [server, cell] of answers) {
        if (run.history.state.outcomes[key]!.length > MAX_OUTCOMES)
          impossible('too much is in doubt');
        const { label, act } = request(server, seq, key, amount);
        run.call(who, label, act);
        const news = run.arrive(run.history.last('request', { by: who })!);
        const find = () =>
          news.last('reply', { peer: who, seq }) ?? news.last('wrong-server', { peer: who, seq });
        run.until(() => find() ?? news.last('crash'));
        const answer = find();
        const observed = answer?.type === 'reply' ? `replies ${answer.value}` : 'refuses';
        const isPaused = answer?.type === 'wrong-server' && cell.startsWith('replies');
        // The table's later cells count on this request, so it ends here.
        if (isPaused && isPauseExcused(run.history, server)) return false;
        run.expect(server, cell, answer ? observed : 'is silent');
        if (answer) run.arrive(answer);
      }
      return true;
    },
  ),

  // The controller begins a move, and sends its freeze.
  verb('move {move:number} takes {shard} to {to:process}', (run, { move, shard, to }) => {
    if (!controllerOf(run).mayMove(shard as ShardId, to))
      impossible(`shard ${shard} can't move to ${to} now`);
    run.call(controller, `moves ${shard} to ${to}`, (it: Controller) =>
      it.begin(move, shard as ShardId, to),
    );
  }),

  // `freeze 1`: that step of move 1 arrives, for the first time or again, and so does its confirmation.
  verb('{step:freeze|install|drop} {move:number}', (run, { step, move }) => {
    // If a crash gets in the way, the controller repeats the step.
    const crashes = () => run.history.all('crash').length;
    const before = crashes();
    if (!deliver(run, step, move) && crashes() > before) deliver(run, step, move);
  }),

  verb('{step:freeze|install|drop} {move:number}, answer lost', (run, { step, move }) => {
    deliver(run, step, move, false);
  }),

  verb('{who} cleans up', (run, { who }) => cleanUp(run, who)),
];

/** No more faults: the controller gets through all steps that are left, and the old copies go, however slowly. @throws Broken */
export function finish(run: Shards): void {
  let tries = 0;
  while (controllerOf(run).open.length > 0) {
    const { step, move, from, to } = controllerOf(run).open[0]!;
    const id = step === 'install' ? to : from;
    tries = deliver(run, step, move) ? 0 : tries + 1;
    const never = `${id} never confirmed the ${step} of move ${move}`;
    if (tries === MAX_TRIES) hangs(run, id, `${never}, although it got it ${tries} times.`);
  }
  for (const id of run.history.members)
    if (run.history.last('got drop', { by: id })) cleanUp(run, id, KEYS.length);
}

/**
 * Soon, a server's disk must name no counter of a shard that has left. A restart must not change that.
 *
 * @param extraDays how much longer than the lesson's limit the server may take
 */
function cleanUp(run: Shards, id: ProcessId, extraDays = 0): void {
  const leftover = () => {
    const { state } = run.history;
    return countersOnDisk(state, id).find((key) => state.shards[shardOf(key)].owner !== id);
  };
  const expectClean = (why: string) => {
    for (let day = 0; day <= extraDays; day++) {
      if (day > 0) run.leap(LEAP_MS.days);
      if (run.until(() => !leftover(), CLEAN_UP_MS, id)) return;
    }
    const shard = `shard ${shardOf(leftover()!)}`;
    hangs(
      run,
      id,
      `${id} still has the name ${leftover()} on its disk, although it confirmed the drop of ${shard}. ${why}`,
    );
  };
  const hasWritten = run.history
    .since(run.history.all('got drop', { by: id })[0])
    .last('write', { by: id });
  if (run.history.last('crash', { by: id })) expectClean('Did its crash interrupt the deletion?');
  else if (hasWritten) expectClean('No counter and no saved reply may keep it.');
  else expectClean("It hasn't saved anything since the drop arrived.");
  restarts(run, id);
  expectClean("It hadn't flushed the deletion, so a restart undid it.");
}

/** A client's call. */
export const request = (server: string, seq: number, key: string, amount: number) => ({
  label: `asks ${server}`,
  act: (client: unknown) => (client as StubPeer).say(server, { type: 'request', seq, key, amount }),
});

const controllerOf = (run: Shards) => run.machine(controller).instance as Controller;

/** A step reaches its server. Returns whether the controller waited for it, and now has its confirmation. */
function deliver(run: Shards, step: StepName, move: number, isAnswerHeard = true): boolean {
  const isOpen = () =>
    controllerOf(run).open.some((each) => each.move === move && each.step === step);
  const wasOpen = isOpen();
  if (wasOpen && run.history.last(`got ${step}`, { move }))
    run.call(controller, 'repeats', (it: Controller) => it.sendStep(move));
  const sent =
    run.history.last(step, { move }) ?? impossible(`the controller hasn't sent ${step} ${move}`);
  const news = run.arrive(sent);
  const find = () => news.last(CONFIRMATION[step], { peer: controller, move });
  if (wasOpen) run.until(() => find() ?? news.last('crash'));
  const answer = find();
  if (answer && isAnswerHeard) run.arrive(answer);
  return wasOpen && !isOpen();
}

/** Limits the ways that a counter's requests may have gone, which the checks track. Each unanswered request doubles them. */
const MAX_OUTCOMES = 16;
/** How often `finish` delivers one step: more often than the crashes that a schedule can still have planned. */
const MAX_TRIES = 6;
/** The lesson's limit for code that deletes in the background. */
const CLEAN_UP_MS = 5_000;
