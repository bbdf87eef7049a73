// What the rows of a schedule mean, whether they're drawn or generated. Clients write to the store `db`, and its column
// has what it answers or recovers.
import { ANY, fails, hangs, impossible, type StubPeer, verbsFor } from '#harness';
import { HOLES, type LogRun, type Loss, LOSSES, planLoss } from './cluster.ts';
import { damageCharacter, damageFile, fileOf, planTear, tearFile } from './disk-faults.ts';
import {
  ask,
  crashAndRecover,
  deliverRequests,
  FLUSHED_MS,
  send,
  waitForFlush,
} from './operations.ts';
import { LINE_BREAKS, LONGEST_COPY } from './values.ts';
import { abridged, named } from './visible.ts';

const verb = verbsFor<LogRun>({
  who: ['alice', 'bob'],
  // A log has to cope with any key and any value on one line.
  key: /[^=\n]*/,
  text: /[^\n]*/,
  word: /[\w=▒]+/,
  character: /./,
  entries: /\w=[\w ]+(?:, \w=[\w ]+)*/,
  loss: [...LOSSES, ...HOLES],
});

/** More crashes than any table has. */
const MAX_CRASHES = 9;

export const verbs = [
  verb('{who} sets {key}={value:text}', (run, { who, key, value }) =>
    send(run, who, { type: 'set', key, value }),
  ),

  // The store picks a random number as the value.
  verb('{who} draws {key:word}', (run, { who, key }) => send(run, who, { type: 'draw', key })),

  // The value is what the store last added to its file, so it looks like a record of the attempt's own format.
  verb('{who} copies a record to {key:word}', (run, { who, key }) => {
    const record = `${run.trace.all('append').at(-1)?.text ?? ''}`;
    const value = record.replaceAll(LINE_BREAKS, '').slice(0, LONGEST_COPY);
    send(run, who, { type: 'set', key, value });
  }),

  // All at once: n=1, n=2, and so on.
  verb('{who} makes {count:number} writes', (run, { who, count }) => {
    run.call(who, `sends ${count} sets`, (client: StubPeer) => {
      for (let i = 1; i <= count; i++) client.say('db', { type: 'set', key: 'n', value: `${i}` });
    });
    deliverRequests(run);
  }),

  // A right store may flush early. So a cell with `yet` only demands an answer, and the invariants judge its value.
  verb(
    '{who} gets {key:word}',
    { in: { db: ['{word}', 'nothing yet', 'not {word} yet'] } },
    (run, { who, key, answers }) => {
      const reply = ask(run, who, { type: 'get', key });
      const value = reply?.type === 'value' ? named(reply.value ?? 'nothing') : 'no answer';
      const drawn = answers.get('db') ?? ANY;
      if (drawn === ANY || drawn === value || (reply && drawn.endsWith(' yet'))) return;
      fails(run, 'db', `db showed ${who} ${value} for ${key} instead of ${drawn}.`);
    },
  ),

  // `to 3` keeps three entries, and `by 1` removes one.
  verb(
    '{who} rewinds {how:to|by} {count:number}',
    { in: { db: ['rewound'] } },
    (run, { who, how, count, answers }) => {
      const to = how === 'by' ? Math.max(0, run.history.state.log.length - count) : count;
      const reply = ask(run, who, { type: 'rewind', to });
      if (answers.get('db') === 'rewound' && reply?.type !== 'rewound')
        hangs(run, 'db', `db never told ${who} that it had rewound.`);
    },
  ),

  // Every writer has to hear `saved`, with or without the cell.
  verb('db flushes', { in: { db: ['saved'] } }, waitForFlush),

  verb('db crashes', { in: { db: ['recovers {entries}', 'stops'] } }, (run, { answers }) =>
    expectRecovery(run, crashAndRecover(run), answers.get('db') ?? ANY),
  ),

  verb('each crash loses {loss}', (run, { loss }) => {
    for (let nth = 1; nth <= MAX_CRASHES; nth++) planLoss(run, loss as Loss, nth);
  }),

  // The end of the file never reaches the disk, or is noise. The store restarts.
  verb(
    'a crash tears {lost:number} characters[ into {noise:character}]',
    (run, { lost, noise = '' }) => {
      tearFile(run, lost, noise);
      crashAndRecover(run);
    },
  ),

  // bob sets this entry, and the power fails while the store appends it, whenever it does that. The store restarts.
  verb(
    'a crash tears {key}={value:text} after {kept:number} characters[, and leaves {noise:character}]',
    { in: { db: ['stops'] } },
    (run, { key, value, kept, noise = '', answers }) => {
      planTear(run, kept, noise);
      send(run, 'bob', { type: 'set', key, value });
      run.runFor(FLUSHED_MS);
      expectRecovery(run, crashAndRecover(run), answers.get('db') ?? ANY);
    },
  ),

  // `its disk turns blue into glue` hits the last `blue` in the file.
  verb('its disk turns {old:word} into {word}', (run, { old, word }) => {
    const last = new RegExp(`${old}(?!.*${old})`, 's');
    damageFile(run, `${old} into ${word}`, fileOf(run).replace(last, word));
  }),

  verb('its disk turns each {old:word} into {word}', (run, { old, word }) =>
    damageFile(run, `each ${old} into ${word}`, fileOf(run).replaceAll(old, word)),
  ),

  // Characters count from 0.
  verb('its disk turns character {at:number} into {character}', (run, { at, character }) =>
    damageCharacter(run, at, character),
  ),
];

/** Compares what the store has recovered with its cell. `recovered` is null if the store has stopped. */
function expectRecovery(run: LogRun, recovered: readonly string[] | null, drawn: string): void {
  if (drawn === 'stops' && !run.history.state.isDamaged) impossible("the log isn't damaged");
  // A store may repair damage instead of stopping. The invariants object if it loses anything that way.
  if (drawn === ANY || drawn === 'stops') return;
  const did = recovered
    ? `recovered ${abridged(recovered).join(', ') || 'nothing'}`
    : 'reported damage';
  const should = drawn.replace('recovers', 'recovered');
  if (did !== should) fails(run, 'db', `db ${did}. It should have ${should}.`);
}
