// What the rows of the game mean. A right store may keep more unflushed entries than the solution does. So the verbs keep
// a model of the solution's log. If a prediction agrees with that model, only the invariants judge the store.
import { ANY, fails, impossible, verbsFor } from '#harness';
import { isRunning } from '../../shared/timers.ts';
import { type DiskLoss, type LogRun, planLoss } from './cluster.ts';
import { damageCharacter, fileOf } from './disk-faults.ts';
import { VALUES } from './game.ts';
import { ask, crashAndRecover, send, waitForFlush } from './operations.ts';
import { named } from './visible.ts';

/** An entry, with its value as the game's menus name it. */
type Entry = readonly [key: string, value: string];

/** The context of a run: the log as the solution would have it. */
export class Model {
  flushed: Entry[] = [];
  waiting: Entry[] = [];
  isDamaged = false;
  hasStopped = false;
}

/** The value of an entry that was drawn at random. */
const NUMBER = 'a number';

/** Values that a menu can't show as they are. */
const TEXTS: Readonly<Record<string, string>> = {
  'red␣': 'red ',
  'red␀': 'red\0',
  'a bar': '|',
  '100 letters': 'long'.repeat(25),
};

/** What a crash does to the disk, by the menu's words for it. */
const LOSSES: Readonly<Record<string, DiskLoss>> = {
  'its buffer': 'unflushed',
  nothing: 'nothing',
  'half a line': 'torn-tail',
  'half a line to noise': 'garbage',
  'a line break': 'last-character',
};

const verb = verbsFor<LogRun<Model>>({
  key: ['a', 'b'],
  value: VALUES.split('|'),
  loss: Object.keys(LOSSES),
});

export const gameVerbs = [
  verb('alice sets {key} to {value}', (run, { key, value }) => {
    requireRunningModel(run).waiting.push([key, value]);
    send(run, 'alice', { type: 'set', key, value: TEXTS[value] ?? value });
  }),

  verb('alice draws {key}', (run, { key }) => {
    requireRunningModel(run).waiting.push([key, NUMBER]);
    send(run, 'alice', { type: 'draw', key });
  }),

  verb('db flushes', (run) => {
    const { flushed, waiting } = requireRunningModel(run);
    if (waiting.length === 0) impossible('no entry is waiting for a flush');
    flushed.push(...waiting.splice(0));
    if (isRunning(run.trace, 'db', 'flush')) run.fire('db', 'flush');
    waitForFlush(run);
  }),

  verb(
    'bob gets {key}',
    { in: { db: ['nothing', '{value}', NUMBER] } },
    (run, { key, answers }) => {
      const [, modelled = 'nothing'] =
        requireRunningModel(run).flushed.findLast(([each]) => each === key) ?? [];
      const reply = ask(run, 'bob', { type: 'get', key });
      const predicted = answers.get('db') ?? ANY;
      if (predicted === ANY || predicted === modelled) return;
      const value = (reply?.type === 'value' && reply.value) || 'nothing';
      if (predicted === NUMBER ? /^\d+$/.test(value) : value === (TEXTS[predicted] ?? predicted))
        return;
      fails(run, 'db', `db showed bob ${named(value)} for ${key}.`);
    },
  ),

  // The store flushes before it rewinds.
  verb('alice rewinds to {to:number}', (run, { to }) => {
    const model = requireRunningModel(run);
    if (model.isDamaged)
      impossible('a cut could make the damage look like a torn write, so rewind before it');
    model.flushed = [...model.flushed, ...model.waiting.splice(0)].slice(0, to);
    ask(run, 'alice', { type: 'rewind', to });
  }),

  verb(
    'db crashes and loses {loss}',
    { in: { db: ['recovers {number}', 'stops'] } },
    (run, { loss, answers }) => crashAndCompare(run, LOSSES[loss]!, answers.get('db') ?? ANY),
  ),

  // A crash turns one unflushed entry into noise, and keeps a later one.
  verb('db tears a hole', (run) => {
    const model = requireRunningModel(run);
    if (model.waiting.length < 2) impossible('a hole takes two entries that wait for a flush');
    model.hasStopped = true;
    planLoss(run, 'hole');
    crashAndRecover(run);
  }),

  verb(
    'disk damages the {part:value|first character|line break} of entry {nth:number}',
    (run, { part, nth }) => {
      const model = requireRunningModel(run);
      if (model.isDamaged) impossible('the disk only damages one character in a run');
      if (model.waiting.length > 0) impossible('the disk only damages old lines, so flush first');
      if (nth > model.flushed.length) impossible(`the log has no entry ${nth}`);
      if (nth === model.flushed.length)
        impossible('damage in the last entry looks like a torn write, so flush another one first');
      model.isDamaged = true;
      return damageEntry(run, nth, part);
    },
  ),
];

/** Returns the model. Once the store may have stopped, this refuses the row instead. */
function requireRunningModel({ context }: LogRun<Model>): Model {
  if (context.hasStopped) impossible('after a hole or damage, db may stop and wait for a human');
  return context;
}

/** Crashes the store and the model. The prediction has to be true of one of them. */
function crashAndCompare(run: LogRun<Model>, loss: DiskLoss, predicted: string): void {
  const model = requireRunningModel(run);
  const waiting = model.waiting.splice(0);
  const isTorn = loss !== 'unflushed' && loss !== 'nothing';
  if (isTorn && waiting.length === 0)
    impossible('a crash can only tear an entry that waits for a flush, and there is none');
  if (loss !== 'unflushed') model.flushed.push(...(isTorn ? waiting.slice(0, -1) : waiting));
  model.hasStopped = model.isDamaged;
  planLoss(run, loss);
  const found = crashAndRecover(run);
  const modelled = model.isDamaged ? 'stops' : `recovers ${model.flushed.length}`;
  const did = found === null ? 'stops' : `recovers ${found.length}`;
  if ([ANY, modelled, did].includes(predicted)) return;
  if (found === null) fails(run, 'db', 'db reported damage, and stopped.');
  const count = `${found.length} ${found.length === 1 ? 'entry' : 'entries'}`;
  const which = found.length === 0 ? '' : `: ${found.map(named).join(', ')}`;
  fails(run, 'db', `db recovered ${count}${which}.`);
}

/** Damages one character of the nth entry. Returns false, which ends the run, if this store's file has no such place. */
function damageEntry(run: LogRun, nth: number, part: string): boolean {
  const file = fileOf(run);
  // No value has an equals sign, so this finds the entries in any format.
  const [entryStart, nextEntryStart] = [...file.matchAll(/[ab]=/g)]
    .slice(nth - 1)
    .map(({ index }) => index);
  if (entryStart === undefined || nextEntryStart === undefined) return false;
  const end = file.indexOf('\n', entryStart);
  if (part === 'line break' && end < 0) return false;
  if (part === 'value') damageCharacter(run, entryStart + 'a='.length, 'x');
  else if (part === 'line break') damageCharacter(run, end, 'x');
  else damageCharacter(run, file.lastIndexOf('\n', entryStart) + 1, '9');
  return true;
}
