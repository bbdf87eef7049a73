import { mistakes } from '#harness';

const SAVES_BOTH = "this.send('db', { type: 'transaction', orders: [order], outbox: [order] });";
const SAVES_ORDER = "this.send('db', { type: 'transaction', orders: [order], outbox: [] });";
const ANNOUNCES = "this.send('log', { type: 'publish', event: order });";
const PUBLISHES = "this.send('log', { type: 'publish', event, rowId });";
const DELETES = "this.send('db', { type: 'delete', rowId });";
const IS_NEW = '!this.counted.includes(event.id)';
const REMEMBERS = 'this.counted.push(event.id);';

const TEA_IS_IN_THE_OUTBOX = {
  moves: ['shop sells tea', 'shop → db transaction'],
  position: 'The order for tea has committed, and its event waits in the outbox.',
};
const RELAY_POLLS = ['relay: poll timeout', 'relay → db select', 'db → relay rows'];
const CONSUMER_FETCHES = [
  'consumer: fetch timeout',
  'consumer → log fetch',
  'log → consumer records',
];

export default mistakes({
  // ── The shop ─────────────────────────────────────────────────────────────────────────────────
  'saves nothing': {
    edit: [SAVES_BOTH, ''],
    breaks: 'announces',
    lesson: 'A shop that does nothing never loses an event, but it never sells anything either.',
  },
  'saves, and then publishes': {
    classic: true,
    edit: [SAVES_BOTH, `${SAVES_ORDER}\n    ${ANNOUNCES}`],
    breaks: 'shop-crash',
    keeps: ['announces'],
    lesson: 'A crash between the two lines leaves an order that no other service ever hears of.',
  },
  'publishes, and then saves': {
    edit: [SAVES_BOTH, `${ANNOUNCES}\n    ${SAVES_ORDER}`],
    breaks: 'shop-crash',
    keeps: ['announces'],
    lesson: "A crash between the two lines leaves an event for an order that doesn't exist.",
  },
  'also publishes at once, to save time': {
    edit: [SAVES_BOTH, `${SAVES_BOTH}\n    ${ANNOUNCES}`],
    breaks: 'late-commit',
    bet: 'In step 1, also publish the event right after you send the transaction. The consumer ignores copies, so what could go wrong?',
    lesson: "The transaction may still roll back, and the log can't take the event back.",
  },

  // ── The relay ────────────────────────────────────────────────────────────────────────────────
  'deletes a row as soon as it has sent it': {
    edit: [
      [DELETES, ''],
      [PUBLISHES, `${PUBLISHES}\n      ${DELETES}`],
    ],
    breaks: 'publishes',
    bet: 'Delete each row in step 3, right after you publish it. Does the relay need the confirmation?',
    lesson: 'The message to the log may be lost, and then the row was the only copy of the event.',
    switch: {
      title: 'Wait for the log',
      rank: 1,
      step: 4,
      isPuzzle: true,
      flaw: 'The relay is done with a row as soon as it has sent its event.',
      rule: 'The relay is only done with a row once the log has confirmed it, because the event may be lost on its way.',
      hint: 'After a poll, the relay sends two messages. What if only one of them arrives?',
      opening: TEA_IS_IN_THE_OUTBOX,
      win: [...RELAY_POLLS, 'lose relay → log publish', 'relay → db delete'],
    },
  },
  'gives up on a row after twenty tries': {
    edit: [
      ['  /** TODO 2', '  tries: Record<number, number> = {};\n\n  /** TODO 2'],
      [
        PUBLISHES,
        `this.tries[rowId] = (this.tries[rowId] ?? 0) + 1;\n      if (this.tries[rowId] <= 20) ${PUBLISHES}`,
      ],
    ],
    breaks: 'publishes',
    lesson: 'The log can be out of reach for longer than any number of tries takes.',
  },
  'deletes a row that is a day old': {
    edit: [
      ['  /** TODO 2', '  seenAt: Record<number, number> = {};\n\n  /** TODO 2'],
      [
        PUBLISHES,
        `this.seenAt[rowId] ??= this.now();
      if (this.now() - this.seenAt[rowId] > 86_400_000) ${DELETES}
      else ${PUBLISHES}`,
      ],
    ],
    breaks: 'publishes',
    lesson: 'However long the log is out of reach, the row is still the only copy of the event.',
  },
  'leaves the publishing to the shop': {
    edit: [
      [SAVES_BOTH, `${SAVES_BOTH}\n    ${ANNOUNCES}`],
      [PUBLISHES, ''],
    ],
    breaks: 'publishes',
    lesson: "The shop's one message to the log may be lost, and only the relay would try again.",
  },
  'never deletes a row': {
    edit: [DELETES, ''],
    breaks: 'publishes',
    lesson: 'The revenue is right, but each poll publishes all events again, so the log fills up.',
  },
  'remembers only the highest id': {
    classic: true,
    edit: [
      ['  /** TODO 2', '  highest = 0;\n\n  /** TODO 2'],
      ['after: 0', 'after: this.highest'],
      [DELETES, 'this.highest = Math.max(this.highest, rowId);'],
    ],
    breaks: 'late-commit',
    keeps: ['publishes'],
    lesson:
      'A row gets its id at the insert, but only appears at the commit. By then, the relay may be past it.',
  },
  'waits for each missing id': {
    edit: [
      ['  /** TODO 2', '  highest = 0;\n\n  /** TODO 2'],
      ['after: 0', 'after: this.highest'],
      [PUBLISHES, `if (rowId === this.highest + 1) ${PUBLISHES}`],
      [DELETES, 'this.highest = Math.max(this.highest, rowId);'],
    ],
    breaks: 'late-commit',
    isUnsafe: false,
    lesson: 'A transaction that rolls back has used up its id, so that gap never closes.',
  },
  'takes a gap for a rollback after an hour': {
    edit: [
      ['  /** TODO 2', '  confirmedAt = new Map<number, number>();\n\n  /** TODO 2'],
      [
        "this.send('db', { type: 'select', after: 0 });",
        `const old = [...this.confirmedAt].filter(([, at]) => this.now() - at > 3_600_000);
    this.send('db', { type: 'select', after: Math.max(0, ...old.map(([rowId]) => rowId)) });`,
      ],
      [DELETES, `${DELETES}\n    this.confirmedAt.set(rowId, this.now());`],
    ],
    breaks: 'late-commit',
    lesson: 'A slow transaction looks like one that has rolled back, however long the relay waits.',
  },
  'only looks back a thousand ids': {
    edit: [
      ['  /** TODO 2', '  highest = 0;\n\n  /** TODO 2'],
      ['after: 0', 'after: Math.max(0, this.highest - 1_000)'],
      [DELETES, `${DELETES}\n    this.highest = Math.max(this.highest, rowId);`],
    ],
    breaks: 'late-commit',
    lesson: 'Other transactions can use up any number of ids while a slow one is open.',
  },
  'begins after its highest id when it restarts': {
    edit: [
      ['  /** TODO 2', '  from: number | undefined;\n\n  /** TODO 2'],
      ['after: 0', "after: (this.from ??= this.disk.read<number>('highest') ?? 0)"],
      [DELETES, `${DELETES}\n    this.disk.write('highest', rowId);\n    this.disk.flush();`],
    ],
    breaks: 'late-commit',
    lesson:
      'While the relay runs, it finds a row that commits late. But after a crash, it has only the highest id.',
  },
  'deletes the last batch at the next poll, if any of it was confirmed': {
    edit: [
      ['  /** TODO 2', '  batch: number[] = [];\n  isConfirmed = false;\n\n  /** TODO 2'],
      [DELETES, 'this.isConfirmed = true;'],
      [PUBLISHES, `${PUBLISHES}\n      this.batch.push(rowId);`],
      [
        "this.send('db', { type: 'select', after: 0 });",
        `for (const rowId of this.batch.splice(0)) if (this.isConfirmed) ${DELETES}
    this.isConfirmed = false;
    this.send('db', { type: 'select', after: 0 });`,
      ],
    ],
    breaks: 'late-commit',
    lesson: 'Each event of a batch travels alone, so a confirmation only speaks for its own row.',
  },

  // ── The consumer ─────────────────────────────────────────────────────────────────────────────
  'saves its offset first, by itself': {
    edit: [
      [
        'this.offset = offset + 1;',
        "this.offset = offset + 1;\n    this.disk.write('offset', this.offset);\n    this.disk.flush();",
      ],
      ['saved.offset;', "this.disk.read<number>('offset') ?? 0;"],
    ],
    breaks: 'consumer-crash',
    lesson:
      "That's another dual write. After a crash in between, the consumer is past an order that it hasn't counted.",
  },
  'does not flush': {
    edit: ['this.disk.flush();', ''],
    breaks: 'consumer-crash',
    lesson: 'A crash takes back revenue that the consumer has already reported.',
  },
  'relies on the offset alone': {
    classic: true,
    edit: [
      `if (${IS_NEW}) {\n      ${REMEMBERS}\n      this.revenue += event.price;\n    }`,
      'this.revenue += event.price;',
    ],
    breaks: 'counts-once',
    isUnsafe: true,
    keeps: ['consumer-crash'],
    lesson:
      'An event that was published twice has two offsets, so only its id shows that it is a copy.',
    switch: {
      title: 'Recognise a copy',
      rank: 2,
      step: 5,
      isPuzzle: true,
      flaw: 'The consumer counts each record of the log, whatever is in it.',
      rule: 'The consumer skips an order that it has counted before, because the relay may publish an event twice.',
      hint: "What does the relay's next poll find, if the log's confirmation hasn't arrived?",
      opening: TEA_IS_IN_THE_OUTBOX,
      win: [
        ...RELAY_POLLS,
        'relay → log publish',
        'relay: poll timeout',
        'relay → db select 2',
        'db → relay rows 2',
        'relay → log publish 2',
        ...CONSUMER_FETCHES,
      ],
    },
  },
  'keeps the ids only in memory': {
    edit: ['this.counted = [...saved.counted];', ''],
    breaks: 'counts-once',
    lesson: 'A copy may come after a restart, so the ids have to survive along with the revenue.',
    switch: {
      title: 'Remember what counted',
      rank: 3,
      step: 6,
      isPuzzle: true,
      flaw: 'After a restart, the consumer only knows its revenue and its offset.',
      rule: 'The consumer still knows after a restart which orders it has counted, because a copy may come at any time.',
      hint: 'Let the consumer count the tea while a copy of the event is still on its way to the log.',
      opening: {
        moves: [...TEA_IS_IN_THE_OUTBOX.moves, ...RELAY_POLLS],
        position: 'The order for tea has committed, and its event is on its way to the log.',
      },
      win: [
        'a copy of relay → log publish',
        ...CONSUMER_FETCHES,
        'consumer crashes',
        'consumer restarts',
        'relay → log publish',
        'consumer: fetch timeout',
        'consumer → log fetch 2',
        'log → consumer records 2',
      ],
    },
  },
  'keeps only the last thousand ids': {
    edit: [REMEMBERS, 'this.counted = [...this.counted, event.id].slice(-1_000);'],
    breaks: 'counts-once',
    lesson: 'Any number of other orders can come between an event and its copy.',
  },
  'does not move past a copy': {
    edit: ['offset !== this.offset', 'offset !== this.offset || this.counted.includes(event.id)'],
    breaks: 'counts-once',
    lesson: 'The consumer fetches that copy forever, and never gets to the orders behind it.',
  },
  'advances its offset for a repeated reply': {
    edit: [
      ['if (offset !== this.offset) return;', ''],
      ['this.offset = offset + 1;', 'this.offset += 1;'],
    ],
    breaks: 'any-faults',
    lesson:
      'The ids keep a repeated record from counting, but the offset runs ahead, and skips the next order.',
  },
});
