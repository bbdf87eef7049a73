import { mistakes } from '#harness';

const isOver = 'time < earliest';
const isDue = '({ until }) => this.hasPassed(until)';
const timestamp = 'Math.max(this.trueTime().latest, last + 1)';
const committed = "this.send(client, { type: 'committed', ...written })";
const waitForWrite = `this.waitOut(written.timestamp, () => ${committed});`;
const waitForRead = `    this.waitOut(at, () => this.send(client, { type: 'answer', at, value: this.valueAt(at) }));`;
const answer = `this.send(client, { type: 'answer', at, value: this.valueAt(at) });`;

/** Harmless by itself: each waiting write has its version, so that a mistake can tell it from a read. */
const marksWrites: [string, string][] = [
  ['readonly reply: () => void', 'readonly reply: () => void; written?: Version | undefined'],
  ['reply: () => void): void', 'reply: () => void, written?: Version): void'],
  ['push({ until, reply })', 'push({ until, reply, written })'],
  [committed, `${committed}, written`],
];

/** It answers some reads at once, and stamps later writes above them. */
const answersEarly = (condition: string): [string, string][] => [
  ...marksWrites,
  ['  versions: Version[] = [];', '  versions: Version[] = [];\n  answered = 0;'],
  [timestamp, 'Math.max(this.trueTime().latest, last + 1, this.answered + 1)'],
  [
    waitForRead,
    `    if (${condition} && !this.waiting.some(({ written }) => written)) {
      this.answered = Math.max(this.answered, at);
      ${answer}
      return;
    }
${waitForRead}`,
  ],
];

export default mistakes({
  // ── Waiting ──────────────────────────────────────────────────────────────────────────────────
  'does not wait at all': {
    edit: [waitForWrite, `${committed};`],
    breaks: 'waits-it-out',
    lesson:
      "The timestamp is the latest that it can be, so it's probably still to come. Another store may be at an earlier time.",
  },
  'waits until the latest time is over': {
    edit: [
      'const { earliest } = this.trueTime();',
      'const { latest: earliest } = this.trueTime();',
    ],
    breaks: 'waits-it-out',
    lesson:
      '`latest` is above the timestamp after a single ms. That says that the time may be over, not that it is.',
  },
  'waits for the uncertainty, and no longer': {
    classic: true,
    edit: [isOver, 'time < this.now()'],
    breaks: 'waits-it-out',
    bet: "In step 2, compare the timestamp with this.now() instead of `earliest`. That's the middle between the two, so the wait is half as long. Which guarantee breaks?",
    lesson:
      "The clock may be ahead. The timestamp is too high by that much already, and then the same clock says too early that it's over. So it takes twice the uncertainty.",
  },
  'replies while it may still be that time': {
    edit: [isOver, 'time <= earliest'],
    breaks: 'waits-it-out',
    bet: 'In step 2, write <= instead of <. Does one ms make a difference?',
    lesson:
      'At `earliest`, it may still be that very ms. A write in another store can get the same timestamp, and then nobody knows which one came first.',
  },

  // ── Timestamps ───────────────────────────────────────────────────────────────────────────────
  'takes the earliest time that it can be': {
    classic: true,
    edit: [timestamp, 'Math.max(this.trueTime().earliest, last + 1)'],
    breaks: 'real-time-order',
    lesson:
      'It waits for hardly a ms, because that time is nearly over. But the next store may be further behind, and gives the later write a lower timestamp.',
  },
  'takes the time of its own clock': {
    edit: [timestamp, 'Math.max(this.now(), last + 1)'],
    breaks: 'real-time-order',
    lesson:
      "A clock that's behind gives timestamps from the past. Some other write may have been committed since then.",
  },
  'believes its clock too much': {
    edit: [
      'return { earliest: now - this.uncertaintyMs, latest: now + this.uncertaintyMs };',
      'return { earliest: now - 1, latest: now + 1 };',
    ],
    breaks: 'real-time-order',
    bet: "A clock lies: in trueTime(), say that it's never off by more than 1 ms, although it can be 4. Your own code stays as it is. Which guarantee breaks?",
    lesson:
      "That's to be expected. All of this stands on the bound. Your code did everything right, and the order is wrong all the same. Spanner takes machines out of service if their clocks drift too much.",
  },
  'asks TrueTime once, and uses the answer for 5 ms': {
    edit: [
      [
        '  versions: Version[] = [];',
        '  versions: Version[] = [];\n  clock = { earliest: 0, latest: 0 };',
      ],
      [
        timestamp,
        'Math.max((this.waiting.length > 0 ? this.clock : this.trueTime()).latest, last + 1)',
      ],
      [
        'const { earliest } = this.trueTime();',
        'this.clock = this.trueTime();\n    const { earliest } = this.clock;',
      ],
      ["this.setTimer('look again', 1)", "this.setTimer('look again', 5)"],
    ],
    breaks: 'real-time-order',
    lesson:
      'What TrueTime says is only true at that moment. A few ms later, the time can be above `latest`, and others have used it already.',
  },
  "doesn't count on from the last timestamp": {
    edit: [timestamp, 'this.trueTime().latest'],
    breaks: 'settled',
    lesson:
      'Two writes can come in the same ms, or after the clock was set back. Count on from the last timestamp.',
  },

  // ── Reads ────────────────────────────────────────────────────────────────────────────────────
  'shows a write that is still waiting': {
    edit: [waitForRead, `    ${answer}`],
    breaks: 'reads-the-past',
    lesson:
      "Bob has seen the write, so for him it's done. If he writes something now, it may get a lower timestamp.",
  },
  'looks up the value before the wait': {
    edit: [
      waitForRead,
      `    const value = this.valueAt(at);
    this.waitOut(at, () => this.send(client, { type: 'answer', at, value }));`,
    ],
    breaks: 'settled',
    lesson:
      'A read waits because more writes can still arrive. So look up the value when the wait is over.',
  },
  'reads only the newest value': {
    edit: ['this.versions.findLast(({ timestamp }) => timestamp <= time)', 'this.versions.at(-1)'],
    breaks: 'reads-the-past',
    lesson: "A read at t is about the past. That's why a store keeps all versions.",
  },
  'expects that a later write has a higher timestamp': {
    edit: [timestamp, 'this.trueTime().latest + (last === this.trueTime().latest ? 1 : 0)'],
    breaks: 'reads-the-past',
    lesson:
      "When the clock is set back during the wait, the next write gets a lower timestamp. That's allowed, because neither is committed yet. But then the last one in the list isn't the newest.",
  },
  'leaves out a write at the very time of the read': {
    edit: ['timestamp <= time', 'timestamp < time'],
    breaks: 'reads-the-past',
    lesson:
      'Up to t means t, too. Alice reads at the timestamp of her own write, and it has to be there.',
  },
  'keeps only the last ten versions': {
    edit: [
      'this.versions.push(written);',
      'this.versions.push(written);\n    this.versions = this.versions.slice(-10);',
    ],
    breaks: 'reads-the-past',
    needs: 'eleven writes in one store, a read of the first, and time to answer it: 13 rows',
    lesson:
      'It works until the eleventh write. After that, the store says that there was nothing, although there was.',
  },
  'compares timestamps as text': {
    edit: [
      'this.versions.findLast(({ timestamp }) => timestamp <= time)',
      'this.versions.findLast(({ timestamp }) => String(timestamp) <= String(time))',
    ],
    breaks: 'reads-the-past',
    lesson: "As text, '10002' comes before '9993'. It goes wrong whenever there's one more digit.",
  },
  'takes a read at 0 for a read without a time': {
    edit: [waitForRead, `    at ||= this.trueTime().latest;\n${waitForRead}`],
    breaks: 'reads-the-past',
    lesson:
      '`||` treats 0 like a missing number. 0 is a time like any other, and nothing was written yet.',
  },
  'takes an empty value for none': {
    edit: ['?.value ?? null', '?.value || null'],
    breaks: 'reads-the-past',
    lesson: "0, false and '' are values like any other.",
  },
  'waits only for the writes that it knows': {
    classic: true,
    edit: [
      ...marksWrites,
      [
        waitForRead,
        `    if (this.waiting.some(({ until, written }) => written && until <= at)) {
  ${waitForRead}
    } else {
      ${answer}
    }`,
      ],
    ],
    breaks: 'settled',
    lesson:
      'A write that arrives now can still get a timestamp up to t. Wait until t has passed, or give all later writes a higher one.',
  },
  'trusts that the latest time never goes back': {
    edit: [
      ...marksWrites,
      [
        waitForRead,
        `    const isWaiting = this.waiting.some(({ until, written }) => written && until <= at);
    if (at < this.trueTime().latest && !isWaiting) {
      ${answer}
      return;
    }
${waitForRead}`,
      ],
    ],
    breaks: 'settled',
    lesson:
      'It looks safe: the next write gets `latest`, and that is higher. But when the clock is set back, `latest` goes back, too. Either wait until t is over, or remember t and give all later writes a higher timestamp.',
  },
  'remembers its last answer, not the one about the latest time': {
    edit: [
      ...marksWrites,
      ['  versions: Version[] = [];', '  versions: Version[] = [];\n  answered = 0;'],
      [timestamp, 'Math.max(this.trueTime().latest, last + 1, this.answered + 1)'],
      [
        waitForRead,
        `    const isWaiting = this.waiting.some(({ until, written }) => written && until <= at);
    if (at < this.trueTime().latest && !isWaiting) {
      this.answered = at;
      ${answer}
      return;
    }
${waitForRead}`,
      ],
    ],
    breaks: 'settled',
    lesson:
      'The next write has to be above every time that somebody was told about. An answer about 50 takes none of that back, so keep the highest.',
  },
  'lets the time that it has closed follow the clock back': {
    edit: [
      ['  versions: Version[] = [];', '  versions: Version[] = [];\n  closed = 0;'],
      [timestamp, 'Math.max(this.trueTime().latest, last + 1, this.closed + 1)'],
      [
        waitForRead,
        `    if (at <= this.closed && this.versions.every((each) => this.hasPassed(each.timestamp)))
      return ${answer}
${waitForRead}`,
      ],
      [
        'override timeout(): void {',
        `override start(): void {
    this.timeout('close');
  }

  override timeout(timer?: string): void {
    if (timer === 'close') {
      this.closed = this.trueTime().latest + 25;
      return this.setTimer('close', 20);
    }`,
      ],
    ],
    breaks: 'settled',
    needs: 'a clock that jumps back by more than 20 ms',
    lesson:
      'Closing a time is a promise that no write will get it, and readers have relied on that. So the closed time may only rise, whatever the clock does.',
  },
  'answers at once when the time is over': {
    edit: [
      ...marksWrites,
      [
        waitForRead,
        `    if (at < this.trueTime().earliest) {
      const done = this.versions.filter((each) => !this.waiting.some(({ written }) => written === each));
      const value = done.findLast(({ timestamp }) => timestamp <= at)?.value ?? null;
      this.send(client, { type: 'answer', at, value });
      return;
    }
${waitForRead}`,
      ],
    ],
    breaks: 'settled',
    lesson:
      "No new write can get that time. But an old one may have it, and its timer hasn't run out yet. Look after the writes first, and then answer.",
  },

  // ── Clocks ───────────────────────────────────────────────────────────────────────────────────
  'expects the same uncertainty everywhere': {
    edit: ['const { earliest } = this.trueTime();', 'const earliest = this.now() - 4;'],
    breaks: 'any-clocks',
    lesson:
      "Some clocks are better than others, and a clock gets worse until it's set again. Only TrueTime knows.",
  },
  'looks at the clock only once': {
    edit: [
      "if (this.waiting.length > 0) this.setTimer('look again', 1);",
      "if (done.length === 0) this.setTimer('look again', 9);",
    ],
    breaks: 'in-time',
    lesson: 'Others may still be waiting when the timer has run out. Who looks after them?',
  },
  'starts its timer again with each write': {
    edit: [
      [
        waitForWrite,
        `this.waitOut(written.timestamp, () => ${committed}, 2 * this.uncertaintyMs + 1);`,
      ],
      ['reply: () => void): void', 'reply: () => void, afterMs?: number): void'],
      [
        '    this.timeout();',
        "    if (afterMs === undefined) this.timeout();\n    else this.setTimer('look again', afterMs);",
      ],
    ],
    breaks: 'in-time',
    needs: 'writes that keep coming for 100 ms, less than 9 ms apart',
    lesson:
      'A timer with the same name replaces the old one. If writes keep coming, it never runs out, and nobody gets a reply.',
  },
  'serves its clients strictly in turn': {
    edit: [
      'const done = this.waiting.filter(({ until }) => this.hasPassed(until));',
      'const done = this.waiting.slice(0, 1).filter(({ until }) => this.hasPassed(until));',
    ],
    breaks: 'in-time',
    lesson:
      "Somebody asks for a time that's far away. All who came later wait with them, although their own time has long been over.",
  },
  'answers only once to the same question': {
    edit: [
      ['  versions: Version[] = [];', '  versions: Version[] = [];\n  asked = new Set<string>();'],
      [
        waitForRead,
        `    if (this.asked.has(client + at)) return;
    this.asked.add(client + at);
    this.waitOut(at, () => {
      this.asked.delete(client + at);
      ${answer}
    });`,
      ],
    ],
    breaks: 'reads-the-past',
    lesson: 'A client that asks twice waits for two answers.',
  },
  'tells writes apart by their values': {
    edit: [
      ...marksWrites,
      [
        'this.versions.push(written);',
        `this.waiting = this.waiting.filter(({ written }) => !written || written.value !== value);
    this.versions.push(written);`,
      ],
    ],
    breaks: 'in-time',
    lesson:
      'Two clients can write the same value. Those are two writes, and each client waits for its own reply.',
  },
  'waits for half a second, to be safe': {
    edit: [isOver, 'time < earliest - 500'],
    breaks: 'in-time',
    breaksNoOther: true,
    lesson:
      "It's safe, but every write pays for it. TrueTime says exactly how long is long enough.",
  },
  'keeps no version of a value that it has had before': {
    edit: [
      'this.versions.findLast(',
      'this.versions.filter((each, i, all) => all.findIndex(({ value }) => value === each.value) === i).findLast(',
    ],
    breaks: 'reads-the-past',
    lesson: 'After x, y and x, the value is x. Every write is a version of its own.',
  },
  'skips a null that was written': {
    edit: [
      '({ timestamp }) => timestamp <= time',
      '({ timestamp, value }) => value !== null && timestamp <= time',
    ],
    breaks: 'reads-the-past',
    lesson: 'A client who writes null wants the old value gone.',
  },
  'looks at the clock less and less often': {
    edit: [
      ['  versions: Version[] = [];', '  versions: Version[] = [];\n  pauseMs = 1;'],
      [
        "this.setTimer('look again', 1);",
        "this.setTimer('look again', this.pauseMs++);\n    else this.pauseMs = 1;",
      ],
    ],
    breaks: 'in-time',
    needs: 'a read that has been waiting for five seconds when a write comes',
    lesson: 'While one read waits for a distant time, the pauses grow. New writes pay for that.',
  },
  'answers reads so far ahead that the next write has to wait': {
    edit: answersEarly('at < this.now() + 100'),
    breaks: 'in-time',
    lesson:
      "The reader doesn't wait, so the next writer does: for that time, and for the uncertainty on top.",
  },
  'lets at most a hundred reads wait': {
    edit: [waitForRead, `    if (this.waiting.length >= 100) return;\n${waitForRead}`],
    breaks: 'reads-the-past',
    needs: 'more than a hundred requests that wait at once',
    lesson: 'No client asks again here, so a request that you drop waits forever.',
  },
  'rounds timestamps to 32 bits': {
    edit: [timestamp, 'Math.max(this.trueTime().latest | 0, last + 1)'],
    breaks: 'any-clocks',
    lesson:
      '`| 0` keeps 32 bits, and those last for 25 days. After that, each store only counts its own writes.',
  },
  'copies a list as an object': {
    edit: [
      'this.versions.push(written);',
      "this.versions.push({ ...written, value: typeof value === 'object' && value !== null ? { ...value } : value });",
    ],
    breaks: 'any-clocks',
    lesson: 'Any value can be written. Messages are copies already, so keep the value as it is.',
  },
  'merges an object into the last one': {
    edit: [
      'this.versions.push(written);',
      `const old = this.versions.at(-1)?.value;
    const areObjects = [old, value].every((each) => each?.constructor === Object);
    this.versions.push(areObjects ? { ...written, value: Object.assign({}, old, value) } : written);`,
    ],
    breaks: 'reads-the-past',
    lesson: 'A write replaces the whole value. Nothing of the old one stays.',
  },
  'takes a time before 0 for 0': {
    edit: [waitForRead, `    at = Math.max(0, at);\n${waitForRead}`],
    breaks: 'reads-the-past',
    lesson:
      'A client recognises its answer by the time in it. So send back the time that it asked for.',
  },
  'shows a write once its own clock has passed it': {
    edit: [
      waitForRead,
      `    if (at < this.now() && at <= (this.versions.at(-1)?.timestamp ?? -1)) return ${answer}\n${waitForRead}`,
    ],
    breaks: 'reads-the-past',
    lesson:
      'The clock may be ahead. Only `earliest` tells that a timestamp has passed, for a reader as for the writer.',
  },
  'answers at once while it is empty': {
    edit: [
      waitForRead,
      `    if (this.versions.length === 0 && at <= this.now()) return ${answer}\n${waitForRead}`,
    ],
    breaks: 'settled',
    lesson: 'If the clock is set back, the first write can still get that time.',
  },
  'commits 64 writes at a time, and answers all reads': {
    edit: [
      ...marksWrites,
      ['last + 1)', 'last + 0.01)'],
      [isDue, '({ until, written }, i) => this.hasPassed(until) && (!written || i < 64)'],
      [
        '({ timestamp }) => timestamp <= time',
        '(each) => each.timestamp <= time && !this.waiting.some(({ written }) => written === each)',
      ],
    ],
    breaks: 'reads-the-past',
    needs: 'more than 64 writes that are due at once, and a read of the last one',
    lesson:
      'A read has to see every write up to its time, even one that is left for the next batch.',
  },
  'answers reads of a version only while no write waits': {
    edit: [
      ...marksWrites,
      [
        isDue,
        `({ until, written }) =>
        this.hasPassed(until) &&
        (written !== undefined ||
          !this.versions.some((each) => each.timestamp === until) ||
          !this.waiting.some((each) => each.written && !this.hasPassed(each.until)))`,
      ],
    ],
    breaks: 'in-time',
    needs: 'a store in which some write is waiting all the time, for 100 ms',
    lesson:
      'In a busy store, some write is always waiting. Only those up to its own time matter to a read.',
  },
  'sleeps while only distant reads wait, and new requests do not wake it': {
    edit: [
      ['  versions: Version[] = [];', '  versions: Version[] = [];\n  isAsleep = false;'],
      [
        'override timeout(): void {',
        `override timeout(timer?: string): void {
    if (this.isAsleep && timer === undefined) return;`,
      ],
      [
        "if (this.waiting.length > 0) this.setTimer('look again', 1);",
        `const next = Math.min(...this.waiting.map(({ until }) => until));
    this.isAsleep = this.waiting.length > 0 && next > this.trueTime().earliest + 10_000;
    if (this.waiting.length > 0) this.setTimer('look again', this.isAsleep ? 1_000 : 1);`,
      ],
    ],
    breaks: 'in-time',
    lesson: 'A new request may be due long before the timer runs out. Then start the timer again.',
  },
  'tells the writes of one ms apart by tenths': {
    edit: [
      ['  versions: Version[] = [];', '  versions: Version[] = [];\n  ms = 0;\n  tenths = 0;'],
      [
        'const last = this.versions.at(-1)?.timestamp ?? 0;',
        `const { latest } = this.trueTime();
    this.tenths = latest > this.ms ? 0 : this.tenths + 1;
    this.ms = Math.max(this.ms, latest);`,
      ],
      [timestamp, 'this.ms + this.tenths / 10'],
    ],
    breaks: 'reads-the-past',
    needs: 'eleven writes in one ms, another one in the next, and their replies',
    lesson:
      'The eleventh write gets the timestamp of the next ms. Count on from the last timestamp instead.',
  },
  'skips every other write that is due, and answers all reads': {
    edit: [
      ...marksWrites,
      [
        'const done = this.waiting.filter(({ until }) => this.hasPassed(until));',
        `const writes = this.waiting.filter(({ written }) => written);
    const done = this.waiting.filter(({ until, written }) => !written && this.hasPassed(until));
    writes.forEach((each, i) => {
      if (this.hasPassed(each.until)) done.unshift(...writes.splice(i, 1));
    });`,
      ],
      [
        '({ timestamp }) => timestamp <= time',
        '(each) => each.timestamp <= time && !this.waiting.some(({ written }) => written === each)',
      ],
    ],
    breaks: 'any-clocks',
    lesson:
      'After splice, the loop skips the next write. That only shows when several waits end at once: a read then misses a write up to its time.',
  },
});
