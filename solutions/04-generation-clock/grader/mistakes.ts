import { mistakes } from '#harness';

export default mistakes({
  // ── Replicas ─────────────────────────────────────────────────────────────────────────────────
  'promises the same number again': {
    classic: true,
    edit: ['if (generation > this.promised)', 'if (generation >= this.promised)'],
    breaks: 'one-coordinator',
    lesson:
      'Two coordinators can ask for the same generation, because it has no name on it. If a replica promises it to both, both can lead.',
  },
  'replies with its old promise': {
    edit: [
      "this.keep(generation);\n      this.send(from, { type: 'promise', generation });",
      "this.send(from, { type: 'promise', generation: this.promised });\n      this.keep(generation);",
    ],
    breaks: 'higher-only',
    lesson:
      'A promise names the generation that the coordinator asked for. `promised` is still the old one here.',
  },
  'promises, and then rejects as well': {
    edit: [
      "    } else {\n      this.send(from, { type: 'reject', generation, promised: this.promised });\n    }\n  }\n\n  /** TODO 2",
      "    }\n    this.send(from, { type: 'reject', generation, promised: this.promised });\n  }\n\n  /** TODO 2",
    ],
    breaks: 'higher-only',
    lesson:
      'Sending a message ends nothing: the code goes on. Use `else`, or return after the promise.',
  },
  'sends its promise to all replicas': {
    edit: [
      "this.send(from, { type: 'promise', generation });",
      "this.broadcast({ type: 'promise', generation });",
    ],
    breaks: 'higher-only',
    lesson: "`broadcast` only reaches replicas. The coordinator that asked isn't one of them.",
  },
  'promises whatever it is asked': {
    edit: ['if (generation > this.promised)', 'if (true)'],
    breaks: 'higher-only',
    lesson: 'A promise rules out everything older. Otherwise old leaders come back.',
  },
  'compares numbers as text': {
    edit: ['if (generation > this.promised)', 'if (String(generation) > String(this.promised))'],
    breaks: 'higher-only',
    lesson: 'As text, 10 comes before 9. You only notice in generation 10.',
  },
  'stays silent when it cannot promise': {
    edit: [
      `this.send(from, { type: 'promise', generation });
    } else {
      this.send(from, { type: 'reject', generation, promised: this.promised });
    }`,
      `this.send(from, { type: 'promise', generation });
    }`,
    ],
    breaks: 'higher-only',
    lesson:
      'Silence looks like a lost message. Only a reject tells the coordinator which generation to beat.',
  },
  'reports the generation that it was asked for, not its promise': {
    edit: [
      `this.send(from, { type: 'promise', generation });
    } else {
      this.send(from, { type: 'reject', generation, promised: this.promised });`,
      `this.send(from, { type: 'promise', generation });
    } else {
      this.send(from, { type: 'reject', generation, promised: generation });`,
    ],
    breaks: 'higher-only',
    lesson: 'The coordinator knows what it asked for. It needs to know which generation to beat.',
  },
  'accepts whatever it gets': {
    edit: ['if (generation >= this.promised)', 'if (true)'],
    breaks: 'nothing-below',
    lesson: "An old leader doesn't know that it's old. The replicas have to stop it.",
  },
  'accepts only above its promise': {
    edit: ['if (generation >= this.promised)', 'if (generation > this.promised)'],
    breaks: 'nothing-below',
    lesson:
      'It promised to follow this very generation. A new promise takes a higher generation, but a value only takes one that is not lower.',
  },
  'accepts only what it has promised': {
    edit: ['if (generation >= this.promised)', 'if (generation === this.promised)'],
    breaks: 'nothing-below',
    lesson:
      "A majority promised, and this replica may just have missed the request. A higher generation isn't a reason to refuse.",
  },
  'does not raise its promise when it accepts': {
    edit: [
      `this.keep(generation);
      this.send(from, { type: 'accepted', generation, value });`,
      `this.send(from, { type: 'accepted', generation, value });`,
    ],
    breaks: 'nothing-below',
    lesson:
      'It now knows that a higher generation has a leader. If it forgets that, it follows an older one again.',
  },
  'treats an empty value as none': {
    edit: [
      `type: 'accepted', generation, value }`,
      `type: 'accepted', generation, value: value || 'nothing' }`,
    ],
    breaks: 'nothing-below',
    lesson: '0, an empty text, false and null are values, too.',
  },
  'keeps its promise outside of the class': {
    edit: [
      ['/** Follows the newest leader', 'let memory = 0;\n\n/** Follows the newest leader'],
      [`promised = this.disk.read<number>('promised') ?? 0;`, 'promised = memory;'],
      [`this.disk.write('promised', generation);\n    this.disk.flush();`, 'memory = generation;'],
    ],
    breaks: 'higher-only',
    lesson:
      'It only seems to survive a crash, because all processes live in one program here. Real machines share no variables. They have disks.',
  },
  'keeps its promise in memory only': {
    edit: [`this.disk.write('promised', generation);\n    this.disk.flush();`, ''],
    breaks: 'survives-a-crash',
    lesson: 'A restart wipes its fields, so it promises the same generation a second time.',
  },
  'forgets to flush': {
    edit: [
      `this.disk.write('promised', generation);\n    this.disk.flush();`,
      `this.disk.write('promised', generation);`,
    ],
    breaks: 'survives-a-crash',
    lesson: 'Until the flush, a crash can lose the write. So flush before you send the promise.',
  },
  'keeps all its promises, and sorts them as text': {
    edit: [
      [
        "this.disk.read<number>('promised') ?? 0;",
        "[...(this.disk.read<number[]>('promised') ?? [0])].sort().at(-1) as number;",
      ],
      [
        "this.disk.write('promised', generation);",
        "this.disk.write('promised', [...(this.disk.read<number[]>('promised') ?? []), generation]);",
      ],
    ],
    breaks: 'survives-a-crash',
    lesson:
      '`sort()` compares numbers as text, so 10 comes before 9. After a restart, it has promised 9 only.',
  },
  'takes its promise off the disk when it restarts': {
    edit: [
      "promised = this.disk.read<number>('promised') ?? 0;",
      "promised = this.disk.read<number>('promised') ?? 0;\n\n  override start(): void {\n    this.disk.write('promised', undefined);\n    this.disk.flush();\n  }",
    ],
    breaks: 'survives-a-crash',
    lesson: 'It may crash again before it promises anything. Then its disk is empty.',
  },
  'has room for two digits on its disk': {
    edit: [
      "this.disk.write('promised', generation);",
      "this.disk.write('promised', generation % 100);",
    ],
    breaks: 'survives-a-crash',
    lesson: 'A generation clock never begins again, so its number must not run out of room.',
  },
  'saves who got its promise, and then the number': {
    edit: [
      [
        'if (generation > this.promised)',
        `if (
      generation > this.promised ||
      (generation === this.promised && from === this.disk.read('holder'))
    )`,
      ],
      [
        `this.keep(generation);
      this.send(from, { type: 'promise', generation });`,
        `this.disk.write('holder', from);
      this.keep(generation);
      this.send(from, { type: 'promise', generation });`,
      ],
      [
        `this.keep(generation);
      this.send(from, { type: 'accepted', generation, value });`,
        `if (generation > this.promised) this.disk.write('holder', from);
      this.keep(generation);
      this.send(from, { type: 'accepted', generation, value });`,
      ],
    ],
    breaks: 'survives-a-crash',
    needs: 'a crash between two writes, after which the disk has kept the first one',
    lesson:
      'A crash between the two writes leaves the old number with a new name, so a second coordinator gets that promise. Keep both in one record.',
  },
  'replies, then persists the promise': {
    classic: true,
    edit: [
      `this.keep(generation);
      this.send(from, { type: 'promise', generation });`,
      `this.send(from, { type: 'promise', generation });
      this.keep(generation);`,
    ],
    breaks: 'survives-a-crash',
    bet: 'In step 1, send the promise first and save it right afterwards. Only two lines trade places, so what could go wrong?',
    lesson:
      "It can crash between the two lines. Then the coordinator has a promise that the replica doesn't remember, and the next coordinator gets the same one.",
  },
  'persists promises, but not what it accepts': {
    edit: [
      `this.keep(generation);
      this.send(from, { type: 'accepted', generation, value });`,
      `this.promised = generation;
      this.send(from, { type: 'accepted', generation, value });`,
    ],
    breaks: 'survives-a-crash',
    lesson:
      'Accepting rules out everything older, just like a promise. So it belongs on disk, too.',
  },
  'persists its promise, but not who got it': {
    edit: [
      [
        'if (generation > this.promised)',
        `if (
      generation > this.promised ||
      (generation === this.promised && (this.holder ?? from) === from)
    )`,
      ],
      [
        `this.keep(generation);
      this.send(from, { type: 'promise', generation });`,
        `this.keep(generation);
      this.holder = from;
      this.send(from, { type: 'promise', generation });`,
      ],
      [
        `this.keep(generation);
      this.send(from, { type: 'accepted', generation, value });`,
        `if (generation > this.promised) this.holder = from;
      this.keep(generation);
      this.send(from, { type: 'accepted', generation, value });`,
      ],
      ['  keep(generation', '  holder: ProcessId | undefined;\n\n  keep(generation'],
    ],
    breaks: 'every-order',
    lesson:
      "Promising it to the same coordinator again is fine, as long as it remembers which one that was. After a restart, it doesn't.",
  },

  // ── Winning ──────────────────────────────────────────────────────────────────────────────────
  'leads with half': {
    edit: [
      'this.promises.size >= majority(this.everyone.length)',
      'this.promises.size >= this.everyone.length / 2',
    ],
    breaks: 'majority-leads',
    lesson: 'With four replicas, two can follow one coordinator and two another. Then both lead.',
  },
  'waits for a promise from everybody': {
    edit: ['majority(this.everyone.length)', 'this.everyone.length'],
    breaks: 'two-tries',
    lesson: 'Then nobody can lead while a single replica is down.',
  },
  'asks a majority only': {
    edit: [
      `this.broadcast({ type: 'prepare', generation: this.generation });`,
      `for (const to of this.everyone.slice(0, majority(this.everyone.length))) {
      this.send(to, { type: 'prepare', generation: this.generation });
    }`,
    ],
    breaks: 'majority-leads',
    lesson: 'If one of these is down, it never leads, although the others would have promised.',
  },
  'does not wait for late promises': {
    edit: [
      [`this.state = 'running';`, `this.state = 'running';\n    this.setTimer('patience', 300);`],
      [
        '  /** TODO 3',
        `  override timeout(): void {
    if (this.state === 'running') this.state = 'idle';
  }

  /** TODO 3`,
      ],
    ],
    breaks: 'majority-leads',
    lesson:
      'A late promise still counts. A run only ends when the coordinator hears of a higher number or runs again.',
  },
  'counts promises, not replicas': {
    edit: ['this.promises.add(from)', 'this.promises.add(from + this.promises.size)'],
    breaks: 'majority-leads',
    lesson: 'The network may deliver a promise twice. Remember who promised, not how often.',
  },
  'counts promises of any generation': {
    edit: [
      `if (this.state !== 'running' || generation !== this.generation) return;`,
      `if (this.state !== 'running') return;`,
    ],
    breaks: 'majority-leads',
    lesson:
      'A promise counts for one generation. A late one from an earlier run says nothing about this run.',
  },
  'counts the promises of each run, whichever is the last': {
    edit: [
      ['promises = new Set<ProcessId>();', 'runs = new Map<number, Set<ProcessId>>();'],
      ['this.promises.clear();', 'this.runs.set(this.generation, new Set());'],
      [
        '|| generation !== this.generation) return;\n    this.promises.add(from);\n    if (this.promises.size',
        ') return;\n    const promises = this.runs.get(generation);\n    promises?.add(from);\n    if (promises && promises.size',
      ],
    ],
    breaks: 'majority-leads',
    lesson:
      'A late promise can complete the majority of an earlier run. But that run has ended, and nobody has promised the generation that it would lead now.',
  },
  'lets a late promise replace a newer one': {
    edit: [
      ['promises = new Set<ProcessId>();', 'promises = new Map<ProcessId, number>();'],
      [`this.state !== 'running' || generation !== this.generation`, `this.state !== 'running'`],
      [
        `this.promises.add(from);
    if (this.promises.size >=`,
        `this.promises.set(from, generation);
    const own = [...this.promises.values()].filter((each) => each === this.generation);
    if (own.length >=`,
      ],
    ],
    breaks: 'majority-leads',
    lesson:
      "Messages overtake each other. A promise for an earlier run doesn't take back the one for this run.",
  },
  'gives up when a majority rejects': {
    edit: [
      ['  highest = 0;', '  highest = 0;\n  rejects = new Set<ProcessId>();'],
      ['return this.onReject(message.promised);', 'return this.onReject(message.promised, from);'],
      ['onReject(promised: number): void {', 'onReject(promised: number, from: ProcessId): void {'],
      ['this.promises.clear();', 'this.promises.clear();\n    this.rejects.clear();'],
      [
        `if (promised > this.generation) this.state = 'idle';`,
        `if (promised > this.generation) this.state = 'idle';
    this.rejects.add(from);
    if (this.state === 'running' && this.rejects.size >= majority(this.everyone.length)) {
      this.state = 'idle';
    }`,
      ],
    ],
    breaks: 'steps-down',
    lesson:
      'If its request arrives twice, a replica promises it and then rejects it. That reject can arrive first. Only a higher generation ends a run.',
  },
  'keeps the promises of its last run': {
    edit: ['this.promises.clear();', ''],
    breaks: 'majority-leads',
    lesson: 'Those replicas may follow somebody else by now. A new generation takes new promises.',
  },
  'leads with promises from before its restart': {
    edit: [
      `if (this.state !== 'running' || generation !== this.generation) return;`,
      `if (this.state === 'leading' || generation !== this.generation) return;`,
    ],
    breaks: 'majority-leads',
    lesson:
      'It may have led that generation before the crash, and nobody could tell its new values from its old ones. After a restart, it has to run again first.',
  },

  // ── Stepping down ────────────────────────────────────────────────────────────────────────────
  'never steps down': {
    edit: [`if (promised > this.generation) this.state = 'idle';`, ''],
    breaks: 'steps-down',
    breaksNoOther: true,
    isUnsafe: false,
    lesson:
      'A replica told it that its time is over. The others will soon reject its values, too, and its clients wait for nothing.',
  },
  'steps down for its own number': {
    edit: ['if (promised > this.generation)', 'if (promised >= this.generation)'],
    breaks: 'steps-down',
    lesson:
      'When its prepare arrives twice, the replica rejects the second one: it has already promised that generation, to this very coordinator.',
  },
  'ignores rejects for earlier runs': {
    edit: [
      [
        'return this.onReject(message.promised);',
        'return this.onReject(message.promised, message.generation);',
      ],
      [
        'onReject(promised: number): void {',
        'onReject(promised: number, generation: number): void {',
      ],
      [
        'this.highest = Math.max(this.highest, promised);',
        `if (generation < this.generation) return;
    this.highest = Math.max(this.highest, promised);`,
      ],
    ],
    breaks: 'steps-down',
    lesson: 'The question was old, but the answer is news: there is a higher generation.',
  },
  'leads again after a late promise': {
    edit: [
      `if (this.state !== 'running' || generation !== this.generation) return;`,
      `if (generation !== this.generation) return;`,
    ],
    breaks: 'steps-down',
    lesson: "The late promise is real, but it's too late: a higher generation is out there.",
  },
  'keeps leading while it runs again': {
    edit: [`this.state = 'running';`, `if (this.state === 'idle') this.state = 'running';`],
    breaks: 'steps-down',
    lesson:
      'It hands out values in a generation that nobody has promised it. Two coordinators could do that at once.',
  },

  // ── Numbers ──────────────────────────────────────────────────────────────────────────────────
  'adds one to its own number, whatever it heard': {
    edit: ['Math.max(this.generation, this.highest) + 1', 'this.generation + 1'],
    breaks: 'jumps-ahead',
    lesson: 'The replicas may be a thousand generations ahead. The reject says which one to beat.',
  },
  'ignores rejects until it has run': {
    edit: [
      [
        'this.highest = Math.max(this.highest, promised);',
        'if (this.hasRun) this.highest = Math.max(this.highest, promised);',
      ],
      ['  highest = 0;', '  highest = 0;\n  hasRun = false;'],
      ['this.promises.clear();', 'this.promises.clear();\n    this.hasRun = true;'],
    ],
    breaks: 'jumps-ahead',
    lesson:
      'After a restart, an answer to an old request may still arrive. It says which generation to beat.',
  },
  'remembers only the latest reject': {
    edit: ['this.highest = Math.max(this.highest, promised);', 'this.highest = promised;'],
    breaks: 'jumps-ahead',
    lesson: "The last reject to arrive needn't be the highest.",
  },
  'runs again at every reject': {
    edit: [
      `if (promised > this.generation) this.state = 'idle';`,
      `if (promised > this.generation) this.run();`,
    ],
    breaks: 'jumps-ahead',
    lesson:
      'Two coordinators that do this keep overtaking each other, and nobody gets to lead. Exercise 06 decides when to try again.',
  },
  'never leads again after it stepped down': {
    edit: [
      ['highest = 0;', 'highest = 0;\n  isOver = false;'],
      [
        `if (promised > this.generation) this.state = 'idle';`,
        `if (promised > this.generation) this.isOver = true;
    if (this.isOver) this.state = 'idle';`,
      ],
      [`if (this.state !== 'running' ||`, `if (this.isOver || this.state !== 'running' ||`],
    ],
    breaks: 'two-tries',
    lesson: 'Only that generation was over. The next run is about a new one.',
  },
  'shares its number with all coordinators': {
    edit: [
      ['/** Campaigns when', 'let last = 0;\n\n/** Campaigns when'],
      [
        'this.generation = Math.max(this.generation, this.highest) + 1;',
        'last = Math.max(last, this.highest) + 1;\n    this.generation = last;',
      ],
    ],
    breaks: 'jumps-ahead',
    lesson:
      'A shared counter would keep all numbers apart, but real coordinators run on different machines.',
  },
  'forgets its number in a crash': {
    edit: [`this.disk.write('generation', this.generation);\n    this.disk.flush();`, ''],
    breaks: 'every-order',
    bet: "In the given method `run`, don't save the generation to disk any more. The replicas remember what they promised, so would anybody notice?",
    lesson:
      'After a restart, it runs for the same generation again. Late promises from before the crash arrive and count, so one generation has two leaders: the coordinator before the crash, and the same one after it.',
  },
  'reserves ten numbers at a time, but only before the first restart': {
    edit: [
      [
        "generation = this.disk.read<number>('generation') ?? 0;",
        "generation = this.disk.read<number>('reserved') ?? 0;",
      ],
      [
        "this.disk.write('generation', this.generation);",
        "if (this.generation % 10 === 1) this.disk.write('reserved', this.generation + 10);",
      ],
    ],
    breaks: 'jumps-ahead',
    lesson:
      'After the first restart, it begins with 12 and reserves nothing. So after the second one, it begins with 12 again.',
  },
  'asks, then persists its number': {
    edit: [
      [`this.disk.write('generation', this.generation);\n    this.disk.flush();\n`, ''],
      [
        `this.broadcast({ type: 'prepare', generation: this.generation });`,
        `this.broadcast({ type: 'prepare', generation: this.generation });
    this.disk.write('generation', this.generation);
    this.disk.flush();`,
      ],
    ],
    breaks: 'jumps-ahead',
    lesson:
      "If it crashes in between, the replicas know the number, but its own disk doesn't. So it uses the number again.",
  },
  'accepts values only from the coordinator that got its promise': {
    edit: [
      [
        'if (generation >= this.promised)',
        'if (generation > this.promised || (generation === this.promised && (this.owners.get(generation) ?? from) === from))',
      ],
      [
        "this.send(from, { type: 'promise', generation });",
        "this.owners.set(generation, from);\n      this.send(from, { type: 'promise', generation });",
      ],
      [
        '  keep(generation: number)',
        '  owners = new Map<number, ProcessId>();\n\n  keep(generation: number)',
      ],
    ],
    breaks: 'nothing-below',
    lesson:
      'A rival can win the same generation with the other replicas. Only a leader sends values, so the number is enough.',
  },
  'reserves a thousand generations at each start, and saves no others': {
    edit: [
      ["    this.disk.write('generation', this.generation);\n    this.disk.flush();\n", ''],
      [
        '  promises = new Set<ProcessId>();\n',
        `  promises = new Set<ProcessId>();

  override start(): void {
    this.disk.write('generation', this.generation + 1000);
    this.disk.flush();
  }
`,
      ],
    ],
    breaks: 'jumps-ahead',
    lesson:
      'One reject can take a coordinator past its reserve. Check in every run that the number on disk is high enough.',
  },
  'stops answering a coordinator that keeps asking': {
    edit: [
      [
        '  keep(generation: number)',
        '  asked = new Map<string, number>();\n\n  keep(generation: number)',
      ],
      [
        '    if (generation > this.promised) {',
        `    const request = [from, generation].join();
    this.asked.set(request, (this.asked.get(request) ?? 0) + 1);
    if ((this.asked.get(request) ?? 0) > 10) return;
    if (generation > this.promised) {`,
      ],
    ],
    breaks: 'higher-only',
    lesson: 'All earlier answers may have been lost. Answer every request, however often it comes.',
  },
  'gives up a run after a minute': {
    edit: [
      [
        "    this.state = 'running';",
        "    this.state = 'running';\n    this.setTimer('give up', 60_000);",
      ],
      [
        '  promises = new Set<ProcessId>();\n',
        `  promises = new Set<ProcessId>();

  override timeout(): void {
    if (this.state === 'running') this.state = 'idle';
  }
`,
      ],
    ],
    breaks: 'majority-leads',
    lesson: "A promise doesn't expire. However late a majority is complete, the coordinator leads.",
  },
  'lets its promise expire after a day': {
    edit: [
      '  keep(generation: number): void {',
      `  override timeout(): void {
    this.promised = 0;
  }

  keep(generation: number): void {
    this.setTimer('expire', 86_400_000);`,
    ],
    breaks: 'higher-only',
    needs: 'a whole day without requests',
    lesson: 'An old leader can come back after any time. Only a higher generation ends a promise.',
  },
  'gives up when every replica has rejected its own generation': {
    edit: [
      ['  highest = 0;\n', '  highest = 0;\n  rejected = new Set<ProcessId>();\n'],
      ['    this.promises.clear();\n', '    this.promises.clear();\n    this.rejected.clear();\n'],
      [
        '        return this.onReject(message.promised);',
        `        if (message.generation === this.generation && !this.promises.has(from)) this.rejected.add(from);
        if (this.state === 'running' && this.rejected.size === this.everyone.length) this.state = 'idle';
        return this.onReject(message.promised);`,
      ],
    ],
    breaks: 'steps-down',
    lesson:
      'A replica rejects the second copy of a prepare, and that reject can overtake its promise. Only a higher generation ends a run.',
  },
  'knows who got its promise by the end of the name': {
    edit: [
      [
        'if (generation > this.promised) {',
        `const holder = this.disk.read<[number, ProcessId]>('holder');
    const isAgain = generation === this.promised && holder?.[0] === generation && holder[1].endsWith(from);
    if (generation > this.promised || isAgain) {
      this.disk.write('holder', [generation, from]);`,
      ],
    ],
    breaks: 'higher-only',
    lesson: 'east and northeast are two coordinators. Compare whole names.',
  },
});
